# libFuzzer programs, one for each property. What is fuzzed is compiled once more, with the instrumentation that guides the fuzzer.
if(NOT CLIO_BUILD_FUZZERS)
  return()
endif()

find_package(simdjson REQUIRED)
find_package(ZLIB REQUIRED)
find_package(zstd REQUIRED)
file(GLOB_RECURSE clio_fuzzed_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/adapters/*.cpp ${PROJECT_SOURCE_DIR}/base/*.cpp ${PROJECT_SOURCE_DIR}/checker/history/*.cpp ${PROJECT_SOURCE_DIR}/checker/kafka/*.cpp
     ${PROJECT_SOURCE_DIR}/checker/wording/short_values.cpp ${PROJECT_SOURCE_DIR}/checker/wording/describe.cpp ${PROJECT_SOURCE_DIR}/checker/models/*.cpp ${PROJECT_SOURCE_DIR}/checker/relations/*.cpp ${PROJECT_SOURCE_DIR}/checker/support/*.cpp)
list(FILTER clio_fuzzed_sources EXCLUDE REGEX "/adapters/lint/(lint|unwritten_reads)[.]cpp$")  # which need the explainer, and read nothing
list(FILTER clio_fuzzed_sources EXCLUDE REGEX "/(adapters/systems|base/sockets)/[a-z_]+[.]cpp$")  # only programs link these
set(clio_fuzzed_objects ${PROJECT_BINARY_DIR}/generated/adapters/objects/shipped_objects.cpp)
set_source_files_properties(${clio_fuzzed_objects} PROPERTIES GENERATED TRUE)
add_library(clio_fuzzed STATIC ${clio_fuzzed_sources} ${clio_fuzzed_objects} $<TARGET_OBJECTS:clio_platform> properties.cpp ${PROJECT_SOURCE_DIR}/tests/support/history_difference.cpp
            ${PROJECT_SOURCE_DIR}/tests/support/columnar_seal.cpp ${PROJECT_SOURCE_DIR}/tests/support/jepsen_readers.cpp ${PROJECT_SOURCE_DIR}/checker/graph/graph.cpp)
set(clio_fuzzed_for_warnings ${PROJECT_SOURCE_DIR}/checker/engines/likelihood.cpp ${PROJECT_SOURCE_DIR}/checker/scans/expansion.cpp ${PROJECT_SOURCE_DIR}/checker/scans/ranges.cpp
    ${PROJECT_SOURCE_DIR}/checker/wording/rounded_time.cpp)
set_source_files_properties(${clio_fuzzed_for_warnings} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_sources(clio_fuzzed PRIVATE ${clio_fuzzed_for_warnings})
set_source_files_properties(target/without_engines.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_sources(clio_fuzzed PRIVATE target/without_engines.cpp)
target_include_directories(clio_fuzzed PUBLIC ${PROJECT_SOURCE_DIR})
add_dependencies(clio_fuzzed clio_shipped_objects)
target_include_directories(clio_fuzzed SYSTEM PUBLIC ${CLIO_LUA_HEADERS})
target_link_libraries(clio_fuzzed PUBLIC clio_build_options ${CLIO_LUA} simdjson::simdjson ZLIB::ZLIB zstd::libzstd_shared)
target_compile_options(clio_fuzzed PUBLIC -fsanitize=fuzzer-no-link)

file(GLOB clio_fuzzed_run_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/src/simulator/scenario/*.cpp ${PROJECT_SOURCE_DIR}/src/simulator/faults/*.cpp
     ${PROJECT_SOURCE_DIR}/src/simulator/swarm/*.cpp ${PROJECT_SOURCE_DIR}/src/simulator/run/*.cpp)
list(FILTER clio_fuzzed_run_sources EXCLUDE REGEX "/record_file\\.cpp$")
add_library(clio_fuzzed_run STATIC ${clio_fuzzed_run_sources})
target_link_libraries(clio_fuzzed_run PUBLIC clio_fuzzed)

file(GLOB_RECURSE clio_fuzzed_store_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/src/store/*.cpp)
list(FILTER clio_fuzzed_store_sources EXCLUDE REGEX "/src/store/net/")
add_library(clio_fuzzed_store STATIC ${clio_fuzzed_store_sources} ${PROJECT_SOURCE_DIR}/src/store/net/frame.cpp store_properties.cpp)
set_source_files_properties(store_properties.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # it uses the whole namespace
target_link_libraries(clio_fuzzed_store PUBLIC clio_fuzzed_run)

file(GLOB clio_fuzzed_verify_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/src/analysis/verify/*.cpp)
add_library(clio_fuzzed_verify STATIC ${clio_fuzzed_verify_sources} certificate_property.cpp)
target_link_libraries(clio_fuzzed_verify PUBLIC clio_fuzzed)

find_package(nlohmann_json REQUIRED)
add_library(clio_fuzzed_scenario STATIC ${PROJECT_SOURCE_DIR}/src/testing/maelstrom/scenario_file.cpp ${PROJECT_SOURCE_DIR}/src/support/json/members.cpp
            ${PROJECT_SOURCE_DIR}/src/testing/maelstrom/test.cpp maelstrom_scenario_property.cpp)
target_link_libraries(clio_fuzzed_scenario PUBLIC clio_fuzzed_run PRIVATE nlohmann_json::nlohmann_json)

set(clio_api_parts simulator/api/api.cpp simulator/api/pattern.cpp simulator/api/request.cpp simulator/api/resemblance.cpp simulator/api/response.cpp
  simulator/api/rules.cpp support/json/members.cpp support/text/regex.cpp support/text/request_text.cpp
  support/text/secrets.cpp support/text/server_urls.cpp)
list(TRANSFORM clio_api_parts PREPEND ${PROJECT_SOURCE_DIR}/src/)
add_library(clio_fuzzed_api STATIC ${clio_api_parts} ${PROJECT_SOURCE_DIR}/base/sockets/timed_socket.cpp api_response_property.cpp)
target_link_libraries(clio_fuzzed_api PUBLIC clio_fuzzed PRIVATE clio_uriparser nlohmann_json::nlohmann_json)

add_custom_target(clio_fuzzers)
function(clio_add_fuzzer name library)
  add_executable(clio_fuzz_${name} target/fuzz_target.cpp)
  target_compile_definitions(clio_fuzz_${name} PRIVATE CLIO_FUZZ_PROPERTY=check_${name})
  target_link_libraries(clio_fuzz_${name} PRIVATE ${library})
  target_link_options(clio_fuzz_${name} PRIVATE -fsanitize=fuzzer)
  add_dependencies(clio_fuzzers clio_fuzz_${name})
endfunction()
foreach(reader native columnar schedule lecture jepsen_log recording plume awdit dbcop_json dbcop_text dbcop_bincode cobra etcd viper timekiller limo axe fastlin fptlin csv json jepsen_edn jepsen_json maelstrom porcupine_kv any)
  clio_add_fuzzer(${reader} clio_fuzzed)
endforeach()
foreach(part frames store_messages)
  clio_add_fuzzer(${part} clio_fuzzed_store)
endforeach()
clio_add_fuzzer(certificate clio_fuzzed_verify)
clio_add_fuzzer(maelstrom_scenario clio_fuzzed_scenario)
clio_add_fuzzer(api_response clio_fuzzed_api)
