# A browser gets only the files that need no process or socket.
if(EMSCRIPTEN)
  set(clio_testing_sources record/by_hand.cpp record/expectations.cpp record/history_of_run.cpp record/scenario_file.cpp record/settings.cpp)
else()
  file(GLOB_RECURSE clio_testing_sources CONFIGURE_DEPENDS *.cpp)
endif()
add_library(clio_testing STATIC ${clio_testing_sources})
target_link_libraries(clio_testing PUBLIC clio_report clio_servers clio_store $<TARGET_NAME_IF_EXISTS:clio_store_net> PRIVATE clio_build_options)
clio_optimise_little(clio_testing ONCE)

# One batch makes the first build short. In a debug build, one batch for each directory makes the build after an edit short.
if(CMAKE_BUILD_TYPE STREQUAL "Debug")
  set_target_properties(clio_testing PROPERTIES UNITY_BUILD_MODE GROUP)
  foreach(source IN LISTS clio_testing_sources)
    string(REGEX REPLACE ".*/testing/([a-z]+)/.*" "\\1" directory ${source})
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${directory})
  endforeach()
endif()
