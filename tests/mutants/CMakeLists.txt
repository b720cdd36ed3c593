# Mutants of the checker: each drops one thing that an engine, the validator or the explainer must do, and a named test must notice.
#
# A mutant is a patched copy of one source file, linked before the archive that holds the original, with the objects of a test program. Its test passes only if
# the tests named by CAUGHT_BY were run and caught it (expect_caught.cmake). Templates of a patched header are also in the objects of the tests that name them, and the linker takes whichever
# comes first: such tests are compiled again. See README.md for how to add one.
set(CLIO_BUILD_MUTANTS OFF CACHE STRING "Mutants of the checker to build and to run the tests on: OFF, few (those that CI has time for) or ALL")
include(patched.cmake)

# Whether the tables still fit the sources is always tested.
add_test(NAME Mutants.FitTheSources COMMAND ${CMAKE_COMMAND} -P "${CMAKE_CURRENT_SOURCE_DIR}/check_tables.cmake")
set_tests_properties(Mutants.FitTheSources PROPERTIES LABELS mutants)

# So is what counts as caught. ending(NAME FILTER DIES_OF VERDICT)
add_executable(clio_mutant_endings endings.cpp)
target_link_libraries(clio_mutant_endings PRIVATE clio_checker clio_build_options GTest::gtest_main)
set_target_properties(clio_mutant_endings PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}")
function(ending name filter dies_of verdict)
  add_test(NAME Mutants.Ending.${name} COMMAND ${CMAKE_COMMAND} -D PROGRAM=$<TARGET_FILE:clio_mutant_endings> -D FILTER=Ending.${filter} -D "DIES_OF=${dies_of}"
                                               -P "${CMAKE_CURRENT_SOURCE_DIR}/expect_caught.cmake")
  set_tests_properties(Mutants.Ending.${name} PROPERTIES LABELS mutants PASS_REGULAR_EXPRESSION "${verdict}")
endfunction()
set(crashed "CMake Error.*not caught: the program crashed")
ending(AFailedTestCounts Fails "" "^-- caught by the test Ending.Fails")
ending(ABrokenAssertionCounts BreaksAnAssertion "" "^-- caught by the message clio: internal error")
ending(ADeclaredExceptionCounts Throws "no such key" "^-- caught by the message no such key")
ending(AnotherExceptionDoesNotCount Throws "no such value" "${crashed}")
ending(ASilentAbortDoesNotCount Aborts "" "${crashed}")
ending(ASegfaultNeverCounts Segfaults ".+" "${crashed}")
ending(AnEarlyExitDoesNotCount Exits "" "${crashed}")
ending(APassDoesNotCount Passes "" "CMake Error.*not caught: the tests pass")
ending(AFilterWithoutTestsDoesNotCount Missing "" "CMake Error.*not caught: no test was run")

if(NOT CLIO_BUILD_MUTANTS)
  return()
endif()

# mutant(NAME name FILE source [COMPILE source...] FIND text REPLACE text [TESTS program] CAUGHT_BY filter [DIES_OF regex] [FEW])
# FIND must occur exactly once in FILE. Where FILE is a header, COMPILE are the sources that include it, those of the test program among them. TESTS is the test program that notices, by default the oracle's. FEW: one of those that CI runs.
# DIES_OF: the message with which the mutant is expected to abort, unless that comes from a CLIO_ASSERT.
function(mutant)
  cmake_parse_arguments(PARSE_ARGV 0 M "FEW" "NAME;FILE;FIND;REPLACE;TESTS;CAUGHT_BY;DIES_OF" "COMPILE")
  if(CLIO_BUILD_MUTANTS STREQUAL "few" AND NOT M_FEW)
    return()
  endif()
  if(NOT M_TESTS)
    set(M_TESTS clio_oracle_tests)
  endif()
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/${M_FILE}")
  patched_text("${PROJECT_SOURCE_DIR}" "${M_FILE}" "${M_FIND}" "${M_REPLACE}" "${M_NAME}" text)
  set(patched "${CMAKE_CURRENT_BINARY_DIR}/${M_NAME}/${M_FILE}")
  set(compiled "${patched}")
  set(objects "$<TARGET_OBJECTS:${M_TESTS}>")
  if(M_COMPILE)
    list(TRANSFORM M_COMPILE PREPEND "${PROJECT_SOURCE_DIR}/" OUTPUT_VARIABLE compiled)
    foreach(source IN LISTS M_COMPILE)
      if(source MATCHES "^tests/(.*)$")
        string(REPLACE "." "[.]" object "${CMAKE_MATCH_1}")
        set(objects "$<FILTER:${objects},EXCLUDE,${object}>")
      endif()
    endforeach()
  endif()
  set(before "")
  if(EXISTS "${patched}")
    file(READ "${patched}" before)
  endif()
  if(NOT before STREQUAL text)
    file(WRITE "${patched}" "${text}")
  endif()

  set(program clio_mutant_${M_NAME})
  add_executable(${program} EXCLUDE_FROM_ALL ${compiled} ${objects})
  target_include_directories(${program} BEFORE PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/${M_NAME}")  # a patched header, before the original
  target_include_directories(${program} SYSTEM PRIVATE ${Boost_INCLUDE_DIRS} ${CLIO_LUA_HEADERS})
  target_link_libraries(${program} PRIVATE $<TARGET_PROPERTY:${M_TESTS},LINK_LIBRARIES>)
  set_target_properties(${program} PROPERTIES UNITY_BUILD OFF)
  target_compile_options(${program} PRIVATE -w)  # what a mutant leaves unused is its point
  target_link_options(${program} PRIVATE "${take_the_patched_one}")
  set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}")
  add_dependencies(clio_mutants ${program})
  add_test(NAME "Mutants.${M_NAME}" COMMAND ${CMAKE_COMMAND} -D PROGRAM=$<TARGET_FILE:${program}> -D FILTER=${M_CAUGHT_BY} -D "DIES_OF=${M_DIES_OF}"
                                            -P "${CMAKE_CURRENT_SOURCE_DIR}/expect_caught.cmake")
  set_tests_properties("Mutants.${M_NAME}" PROPERTIES LABELS mutants TIMEOUT 600)
endfunction()

add_custom_target(clio_mutants ALL)

mutant_tables(tables)
foreach(table IN LISTS tables)
  include("${table}")
endforeach()
