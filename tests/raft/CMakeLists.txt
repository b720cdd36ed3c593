find_package(Python3 3.9 COMPONENTS Interpreter)
if(NOT Python3_Interpreter_FOUND OR NOT CLIO_PLATFORM STREQUAL linux)
  return()
endif()

# Static, because the simulator traces each start of a node. Without clio_build_options, because a sanitizer has no place in the simulator.
add_executable(raftkv client.cpp main.cpp node.cpp)
target_include_directories(raftkv PRIVATE ${PROJECT_SOURCE_DIR})
target_compile_options(raftkv PRIVATE -O1 -Wall -Wextra -Wno-missing-field-initializers)
target_link_options(raftkv PRIVATE -static)

function(raft_test name script)
  add_test(NAME Raft.${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${ARGN})
  set_tests_properties(Raft.${name} PROPERTIES LABELS raft TIMEOUT 3600 SKIP_REGULAR_EXPRESSION "may not be traced")
endfunction()
raft_test(WitnessesShowTheirBugs witnesses_test.py)
raft_test(PassesWithoutABug find_bugs.py --correct 16)
raft_test(SwarmFindsItsBugs find_bugs.py old-term-commit read-early two-changes field-dropped)
set_tests_properties(Raft.SwarmFindsItsBugs PROPERTIES COST 200)  # so that it starts early
