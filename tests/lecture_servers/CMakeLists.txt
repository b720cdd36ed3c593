find_package(Python3 3.9 COMPONENTS Interpreter)
if(NOT Python3_Interpreter_FOUND OR NOT CLIO_PLATFORM STREQUAL linux)
  return()
endif()

add_test(NAME LectureServers.ChangingMajoritiesLoseAWrite COMMAND clio record --server-file servers.json --scenario changing_majorities.json
         WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/multi-paxos)
set_tests_properties(LectureServers.ChangingMajoritiesLoseAWrite PROPERTIES LABELS lecture_servers ENVIRONMENT PYTHONDONTWRITEBYTECODE=1
                     SKIP_REGULAR_EXPRESSION "may not be traced")

add_test(NAME LectureServers.SwarmFindsTheirBugs
         COMMAND Python3::Interpreter -B ${PROJECT_SOURCE_DIR}/tests/testing/search/find_bugs.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}
                 multi-paxos-2 quorum-register-1 quorum-register-2)
set_tests_properties(LectureServers.SwarmFindsTheirBugs PROPERTIES LABELS lecture_servers COST 200 TIMEOUT 3600 SKIP_REGULAR_EXPRESSION "may not be traced")
