# The description of a test, scenario files, and the included store as processes. A browser gets the files that need no process or socket.
if(EMSCRIPTEN)
  set(clio_record_sources record/by_hand.cpp record/expectations.cpp record/history_of_run.cpp record/scenario_file.cpp record/settings.cpp)
else()
  file(GLOB clio_record_sources CONFIGURE_DEPENDS record/*.cpp)
endif()
add_library(clio_record STATIC ${clio_record_sources})
target_link_libraries(clio_record PUBLIC clio_servers clio_store PRIVATE clio_build_options)
clio_optimise_little(clio_record)
if(EMSCRIPTEN)
  return()
endif()

target_link_libraries(clio_record PUBLIC clio_store_net)

# Tests of programs that speak Maelstrom's protocol.
file(GLOB_RECURSE clio_maelstrom_sources CONFIGURE_DEPENDS maelstrom/*.cpp)
add_library(clio_maelstrom STATIC ${clio_maelstrom_sources})
target_link_libraries(clio_maelstrom PUBLIC clio_jepsen clio_record clio_report PRIVATE nlohmann_json::nlohmann_json clio_build_options)
clio_optimise_little(clio_maelstrom ONCE)

# Subjects, and what is written once against them: seeds, second runs, shrinking, replay scripts and tables of measured runs.
file(GLOB clio_search_sources CONFIGURE_DEPENDS search/*.cpp subjects/*.cpp compare/*.cpp)
add_library(clio_search STATIC ${clio_search_sources})
target_link_libraries(clio_search PUBLIC clio_maelstrom clio_record clio_report PRIVATE clio_build_options)
clio_optimise_little(clio_search ONCE)

# The gate for protocol changes: runs, judgements, evidence, reports.
file(GLOB clio_gate_sources CONFIGURE_DEPENDS gate/*.cpp)
add_library(clio_gate STATIC ${clio_gate_sources})
target_link_libraries(clio_gate PUBLIC clio_search PRIVATE nlohmann_json::nlohmann_json clio_build_options)
clio_optimise_little(clio_gate ONCE)
