# Runs a mutant's tests and fails unless they caught it: a test failed, or the program aborted with the message of a CLIO_ASSERT or with one that matches DIES_OF.
# Any other crash proves nothing about the tests. GoogleTest would report an uncaught exception as a failed test, so it is told not to catch them.
execute_process(COMMAND "${PROGRAM}" "--gtest_filter=${FILTER}" --gtest_fail_fast --gtest_catch_exceptions=0 --gtest_color=no
                RESULT_VARIABLE result OUTPUT_VARIABLE output ERROR_VARIABLE output)
set(expected "clio: internal error: [^\n]* does not hold at [^\n]*")
if(DIES_OF)
  string(APPEND expected "|${DIES_OF}")
endif()

if(NOT output MATCHES "\\[ RUN ")
  message(FATAL_ERROR "not caught: no test was run (${result}): ${FILTER}\n${output}")
elseif(result STREQUAL "0")
  message(FATAL_ERROR "not caught: the tests pass: ${FILTER}")
elseif(result STREQUAL "1" AND output MATCHES "\\[  FAILED  \\] [0-9]+ tests?, listed below:\n\\[  FAILED  \\] ([^\n]*)")
  message(STATUS "caught by the test ${CMAKE_MATCH_1}")
elseif(result MATCHES "aborted" AND output MATCHES "${expected}")
  message(STATUS "caught by the message ${CMAKE_MATCH_0}")
else()
  message(FATAL_ERROR "not caught: the program crashed (${result})\n${output}")
endif()
