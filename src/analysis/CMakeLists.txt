configure_file(report/version.hpp.in ${PROJECT_BINARY_DIR}/generated/src/analysis/report/version.hpp @ONLY)
# Looked up with every build; what hangs on it is linked anew only when the commit has changed.
set(clio_commit ${PROJECT_BINARY_DIR}/generated/src/analysis/report/commit.cpp)
add_custom_target(clio_commit BYPRODUCTS ${clio_commit} COMMAND ${CMAKE_COMMAND} -D SOURCE=${PROJECT_SOURCE_DIR} -D OUTPUT=${clio_commit} -P ${PROJECT_SOURCE_DIR}/cmake/commit.cmake VERBATIM)
# The report's page: its assets become string literals, with the hashes that its security policy names. Later scripts use what earlier ones define.
set(clio_page_assets ${CMAKE_CURRENT_SOURCE_DIR}/report/html/assets)
set(clio_page_scripts dom.js history.js filter.js lattice.js layout.js space_time.js timeline.js cycle.js trace_view.js message_label.js message_diagram.js message_list.js outcome.js replay.js gestures.js minimap.js index.js panels.js picked_model.js anomalies.js page.js story_messages.js story_events.js story_rows.js story_strip.js story_top.js story_page.js app.js)
set(clio_page ${PROJECT_BINARY_DIR}/generated/src/analysis/report/html/assets.cpp)
list(JOIN clio_page_scripts "," scripts)
list(TRANSFORM clio_page_scripts PREPEND ${clio_page_assets}/ OUTPUT_VARIABLE clio_page_files)
add_custom_command(OUTPUT ${clio_page}
  COMMAND ${CMAKE_COMMAND} -D ASSETS=${clio_page_assets} -D SCRIPTS=${scripts} -D OUTPUT=${clio_page} -P ${PROJECT_SOURCE_DIR}/cmake/embed_page.cmake
  DEPENDS ${clio_page_files} ${clio_page_assets}/page.html ${clio_page_assets}/style.css ${PROJECT_SOURCE_DIR}/cmake/embed_page.cmake
  COMMENT "Embedding the report's page" VERBATIM)

file(GLOB clio_report_sources CONFIGURE_DEPENDS judgement/*.cpp draw/*.cpp report/*.cpp report/html/*.cpp ../migrations/trace.cpp ../migrations/results.cpp)
add_library(clio_report STATIC ${clio_report_sources} ${clio_commit} ${clio_page})
set_source_files_properties(${clio_commit} ${clio_page} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # a new commit must not recompile a whole batch
add_dependencies(clio_report clio_commit)
target_include_directories(clio_report PUBLIC ${PROJECT_BINARY_DIR}/generated)
target_link_libraries(clio_report PUBLIC clio_support PRIVATE clio_build_options)
clio_optimise_little(clio_report ONCE)
# This one visits every operation of most checks.
set_source_files_properties(judgement/reversed_writes.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON COMPILE_OPTIONS $<$<CONFIG:Release>:-O2>)
if(EMSCRIPTEN)
  return()
endif()

# The verifier of certificates. It takes the history from clio_checker and nothing else.
file(GLOB clio_verify_sources CONFIGURE_DEPENDS verify/*.cpp)
add_library(clio_verify STATIC ${clio_verify_sources})
target_link_libraries(clio_verify PUBLIC clio_checker PRIVATE clio_build_options)

# The playground needs neither certificates nor Jepsen's checkers.
file(GLOB clio_native_report_sources CONFIGURE_DEPENDS certificate/*.cpp jepsen/*.cpp
  ../migrations/certificate.cpp ../migrations/replay_script.cpp ../migrations/saved_run.cpp)
target_sources(clio_report PRIVATE ${clio_native_report_sources})
target_link_libraries(clio_report PUBLIC clio_verify PRIVATE ${CLIO_CADICAL})

# Judges a recording while it is written.
file(GLOB clio_watch_sources CONFIGURE_DEPENDS watch/*.cpp)
add_library(clio_watch STATIC ${clio_watch_sources})
clio_optimise_little(clio_watch)
target_link_libraries(clio_watch PUBLIC clio_report PRIVATE nlohmann_json::nlohmann_json clio_build_options)
