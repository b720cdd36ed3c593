# What is told and drawn about verdicts (clio_report), the program, and the C interface. Everything of the program but main() is a library, so that tests can call it.
find_package(nlohmann_json REQUIRED)

configure_file(analysis/report/version.hpp.in ${PROJECT_BINARY_DIR}/generated/src/analysis/report/version.hpp @ONLY)
# Looked up with every build; what hangs on it is linked anew only when the commit has changed.
set(clio_commit ${PROJECT_BINARY_DIR}/generated/src/analysis/report/commit.cpp)
add_custom_target(clio_commit BYPRODUCTS ${clio_commit} COMMAND ${CMAKE_COMMAND} -D SOURCE=${PROJECT_SOURCE_DIR} -D OUTPUT=${clio_commit} -P ${PROJECT_SOURCE_DIR}/cmake/commit.cmake VERBATIM)
# The report's page: its assets become string literals, with the hashes that its security policy names. Later scripts use what earlier ones define.
set(clio_page_assets ${CMAKE_CURRENT_SOURCE_DIR}/analysis/report/html/assets)
set(clio_page_scripts dom.js history.js filter.js lattice.js layout.js space_time.js timeline.js cycle.js trace_view.js message_label.js message_diagram.js message_list.js outcome.js replay.js gestures.js minimap.js index.js panels.js picked_model.js page.js story_messages.js story_events.js story_rows.js story_strip.js story_top.js story_page.js app.js)
set(clio_page ${PROJECT_BINARY_DIR}/generated/src/analysis/report/html/assets.cpp)
list(JOIN clio_page_scripts "," scripts)
list(TRANSFORM clio_page_scripts PREPEND ${clio_page_assets}/ OUTPUT_VARIABLE clio_page_files)
add_custom_command(OUTPUT ${clio_page}
  COMMAND ${CMAKE_COMMAND} -D ASSETS=${clio_page_assets} -D SCRIPTS=${scripts} -D OUTPUT=${clio_page} -P ${PROJECT_SOURCE_DIR}/cmake/embed_page.cmake
  DEPENDS ${clio_page_files} ${clio_page_assets}/page.html ${clio_page_assets}/style.css ${PROJECT_SOURCE_DIR}/cmake/embed_page.cmake
  COMMENT "Embedding the report's page" VERBATIM)

file(GLOB clio_report_sources CONFIGURE_DEPENDS support/text/*.cpp analysis/judgement/*.cpp analysis/draw/*.cpp analysis/report/*.cpp analysis/report/html/*.cpp)
add_library(clio_report STATIC ${clio_report_sources} ${clio_commit} ${clio_page})
set_source_files_properties(${clio_commit} ${clio_page} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # a new commit must not recompile a whole batch
add_dependencies(clio_report clio_commit)
target_include_directories(clio_report PUBLIC ${PROJECT_BINARY_DIR}/generated)
target_link_libraries(clio_report PUBLIC clio_adapters clio_checker nlohmann_json::nlohmann_json PRIVATE clio_build_options)
clio_optimise_little(clio_report ONCE)

# What every run is made of. The browser needs neither records nor their files.
file(GLOB clio_run_sources CONFIGURE_DEPENDS simulator/run/*.cpp support/json/*.cpp)
if(EMSCRIPTEN)
  list(FILTER clio_run_sources EXCLUDE REGEX "/run/(finding|record|record_file)\\.cpp$")
endif()
add_library(clio_run STATIC ${clio_run_sources})
clio_optimise_little(clio_run)
target_link_libraries(clio_run PUBLIC clio_adapters clio_checker nlohmann_json::nlohmann_json PRIVATE clio_build_options)
add_subdirectory(store)
add_subdirectory(apps/playground)
if(EMSCRIPTEN)
  # The part of clio_record that needs no process and no socket: scenarios, and the history of a run.
  set(clio_record_sources testing/record/by_hand testing/record/expectations testing/record/history_of_run testing/record/scenario_file testing/record/settings simulator/servers/server_faults)
  list(TRANSFORM clio_record_sources APPEND .cpp)
  add_library(clio_record STATIC ${clio_record_sources})
  target_link_libraries(clio_record PUBLIC clio_store clio_adapters clio_checker PRIVATE clio_build_options)
  clio_optimise_little(clio_record)
  return()
endif()

find_package(CLI11 REQUIRED)
add_subdirectory(simulator/tracer)

# The verifier of certificates. It takes the history from clio_checker and nothing else; clio_certificate makes what it checks.
file(GLOB clio_verify_sources CONFIGURE_DEPENDS analysis/verify/*.cpp)
add_library(clio_verify STATIC ${clio_verify_sources})
target_link_libraries(clio_verify PUBLIC clio_checker PRIVATE clio_build_options)
file(GLOB clio_certificate_sources CONFIGURE_DEPENDS analysis/certificate/*.cpp)
add_library(clio_certificate STATIC ${clio_certificate_sources})
target_link_libraries(clio_certificate PUBLIC clio_verify clio_checker PRIVATE ${CLIO_CADICAL} clio_build_options)
clio_optimise_little(clio_certificate ONCE)

# The built-in client, and the probe of `clio try`.
find_package(Boost 1.74 REQUIRED)
file(GLOB clio_api_sources CONFIGURE_DEPENDS simulator/api/*.cpp)
add_library(clio_api STATIC ${clio_api_sources} ${PROJECT_SOURCE_DIR}/adapters/systems/timed_socket.cpp)
target_include_directories(clio_api SYSTEM PRIVATE ${Boost_INCLUDE_DIRS})
target_link_libraries(clio_api PUBLIC clio_run PRIVATE clio_build_options)
clio_optimise_little(clio_api ONCE)

# What `clio record` runs: the runtimes, clients and servers, and its settings and scenario files.
file(GLOB clio_record_sources CONFIGURE_DEPENDS simulator/runtime/*.cpp simulator/clients/*.cpp simulator/servers/*.cpp testing/record/*.cpp)
add_library(clio_record STATIC ${clio_record_sources})
target_link_libraries(clio_record PUBLIC clio_api clio_store clio_store_net clio_tracer clio_adapters clio_checker PRIVATE nlohmann_json::nlohmann_json clio_build_options)
clio_optimise_little(clio_record)

# Jepsen's checkers, and Elle's names and view of histories.
file(GLOB clio_jepsen_sources CONFIGURE_DEPENDS analysis/jepsen/*.cpp)
add_library(clio_jepsen STATIC ${clio_jepsen_sources})
target_link_libraries(clio_jepsen PUBLIC clio_report PRIVATE clio_build_options)
clio_optimise_little(clio_jepsen ONCE)

# Tests of programs that speak Maelstrom's protocol.
file(GLOB_RECURSE clio_maelstrom_sources CONFIGURE_DEPENDS testing/maelstrom/*.cpp)
add_library(clio_maelstrom STATIC ${clio_maelstrom_sources})
target_link_libraries(clio_maelstrom PUBLIC clio_jepsen clio_record clio_report PRIVATE nlohmann_json::nlohmann_json clio_build_options)
clio_optimise_little(clio_maelstrom ONCE)

# Subjects, and what is written once against them: seeds, second runs, shrinking and replay scripts.
file(GLOB clio_search_sources CONFIGURE_DEPENDS testing/search/*.cpp testing/subjects/*.cpp)
add_library(clio_search STATIC ${clio_search_sources})
target_link_libraries(clio_search PUBLIC clio_maelstrom clio_record clio_report PRIVATE clio_build_options)
clio_optimise_little(clio_search ONCE)

# The gate for protocol changes: runs, judgements, evidence, reports.
file(GLOB clio_gate_sources CONFIGURE_DEPENDS testing/gate/*.cpp)
add_library(clio_gate STATIC ${clio_gate_sources})
target_link_libraries(clio_gate PUBLIC clio_search PRIVATE nlohmann_json::nlohmann_json clio_build_options)
clio_optimise_little(clio_gate ONCE)

# Tables of measured runs.
file(GLOB clio_compare_sources CONFIGURE_DEPENDS testing/compare/*.cpp)
add_library(clio_compare STATIC ${clio_compare_sources})
target_link_libraries(clio_compare PUBLIC clio_search PRIVATE nlohmann_json::nlohmann_json clio_build_options)
clio_optimise_little(clio_compare ONCE)

# Judges a recording while it is written.
file(GLOB clio_watch_sources CONFIGURE_DEPENDS analysis/watch/*.cpp)
add_library(clio_watch STATIC ${clio_watch_sources})
clio_optimise_little(clio_watch)
target_link_libraries(clio_watch PUBLIC clio_report PRIVATE nlohmann_json::nlohmann_json clio_build_options)

file(GLOB clio_program_sources CONFIGURE_DEPENDS apps/cli/*.cpp)
list(FILTER clio_program_sources EXCLUDE REGEX "/cli/(main|large_allocations)\\.cpp$")
add_library(clio_program STATIC ${clio_program_sources})

target_link_libraries(clio_program PUBLIC clio_report clio_record clio_compare clio_gate clio_jepsen clio_maelstrom clio_watch clio_certificate CLI11::CLI11 PRIVATE clio_build_options)
clio_optimise_little(clio_program ONCE)
set_source_files_properties(apps/cli/shard_identity.cpp PROPERTIES COMPILE_OPTIONS -O1)  # it hashes whole files, and xxHash refuses -Og

# Of a template that several objects instantiate, the linker keeps the first copy. So the optimised objects come first.
set(clio_hot_objects $<TARGET_OBJECTS:clio_checker> $<TARGET_OBJECTS:clio_adapters>)
set(clio_cold_objects $<TARGET_OBJECTS:clio_checker_cold> $<TARGET_OBJECTS:clio_adapters_cold>)
add_executable(clio apps/cli/main.cpp ${clio_hot_objects} $<TARGET_OBJECTS:clio_store> ${clio_cold_objects}
  $<TARGET_OBJECTS:clio_store_cold> $<TARGET_OBJECTS:clio_run> $<TARGET_OBJECTS:clio_watch>)
if(NOT CLIO_SANITIZE)
  target_sources(clio PRIVATE apps/cli/large_allocations.cpp)
endif()
target_link_libraries(clio PRIVATE clio_program clio_build_options)
add_subdirectory(apps/launcher)

# libclio.so: the C interface alone is visible, everything else is inside.
add_library(clio_c SHARED apps/c_api/clio_c.cpp apps/c_api/function_object.cpp ${clio_hot_objects} ${clio_cold_objects})
clio_optimise_little(clio_c)
add_library(clio::c ALIAS clio_c)
set_target_properties(clio_c PROPERTIES OUTPUT_NAME clio EXPORT_NAME c VERSION ${PROJECT_VERSION} SOVERSION ${PROJECT_VERSION_MAJOR}
  CXX_VISIBILITY_PRESET hidden VISIBILITY_INLINES_HIDDEN ON INSTALL_RPATH "${clio_origin}/clio" PUBLIC_HEADER ${CMAKE_CURRENT_SOURCE_DIR}/apps/c_api/clio.h)
target_include_directories(clio_c INTERFACE $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/apps/c_api>)
target_link_options(clio_c PRIVATE ${clio_export_only_c})
target_link_libraries(clio_c PRIVATE $<BUILD_INTERFACE:clio_report> $<BUILD_INTERFACE:clio_build_options>)

# The manual page and the completion scripts, written by the program itself.
set(clio_documents ${PROJECT_BINARY_DIR}/share)
file(MAKE_DIRECTORY ${clio_documents})
set(clio_written)
foreach(document IN ITEMS "clio.1:man" "clio.bash:completion bash" "_clio:completion zsh" "clio.fish:completion fish")
  string(REGEX MATCH "^([^:]+):(.+)$" unused ${document})
  set(file ${clio_documents}/${CMAKE_MATCH_1})
  separate_arguments(arguments UNIX_COMMAND ${CMAKE_MATCH_2})
  add_custom_command(OUTPUT ${file} COMMAND clio ${arguments} > ${file} DEPENDS clio VERBATIM COMMENT "Writing ${CMAKE_MATCH_1}")
  list(APPEND clio_written ${file})
endforeach()
add_custom_target(clio_documents ALL DEPENDS ${clio_written})
