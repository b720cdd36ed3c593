find_package(Python3 3.9 COMPONENTS Interpreter)
if(NOT Python3_Interpreter_FOUND OR NOT CLIO_PLATFORM STREQUAL linux)
  return()
endif()

# They are built as users would build them. A sanitizer has no place in the simulator.
foreach(program IN ITEMS store client)
  add_executable(races-${program} ${program}.cpp)
  target_include_directories(races-${program} PRIVATE ${PROJECT_SOURCE_DIR})
  target_compile_options(races-${program} PRIVATE -O2 -g -Wall -Wextra)
  target_link_libraries(races-${program} PRIVATE Threads::Threads)
endforeach()
target_link_options(races-client PRIVATE -static)

find_program(CLIO_GO go)
if(CLIO_GO)
  set(program ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/races-raft)
  add_custom_command(OUTPUT ${program} DEPENDS raft.go VERBATIM
    COMMAND ${CMAKE_COMMAND} -E env GOCACHE=${CMAKE_CURRENT_BINARY_DIR}/go-cache ${CLIO_GO} build -trimpath -ldflags=-s -o ${program} ${CMAKE_CURRENT_SOURCE_DIR}/raft.go)
  add_custom_target(clio_races_raft ALL DEPENDS ${program})
endif()

function(races_test name script)
  add_test(NAME Races.${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${ARGN})
  set_tests_properties(Races.${name} PROPERTIES LABELS races TIMEOUT 3600 SKIP_REGULAR_EXPRESSION "may not be traced")
endfunction()
races_test(HoldsAreOrdinaryFaults holds_test.py)
races_test(SwarmFindsThem find_bugs.py store-append-gap python-append-gap)
