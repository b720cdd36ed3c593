# What scripts/test.sh runs, together with the tests of the Python module. Only the oracle's tests are compiled for it, to keep it short.
add_custom_target(clio_smoke_tests ALL)
add_dependencies(clio_smoke_tests clio clio_c clio_oracle_tests)

function(smoke_test name)
  add_test(NAME Smoke.${name} COMMAND ${ARGN})
  set_tests_properties(Smoke.${name} PROPERTIES LABELS smoke TIMEOUT 1200)
endfunction()

set(tests_of_the_reference "*Lattice.*:*Reference*.*:*Enumeration.*")
smoke_test(CheckerAgreesWithBruteForce ${CMAKE_COMMAND} -E env CLIO_SHARE=0/31 CLIO_RANDOM=800
  $<TARGET_FILE:clio_oracle_tests> --gtest_brief=1 --gtest_filter=-${clio_long_tests}:${tests_of_the_reference})
smoke_test(SampleHistories clio litmus ${PROJECT_SOURCE_DIR}/histories)
smoke_test(IncludedStore clio gate --self-test --seeds 64 --out ${CMAKE_CURRENT_BINARY_DIR}/self-test)

find_package(Python3 3.9 COMPONENTS Interpreter)
if(Python3_Interpreter_FOUND)
  foreach(class IN ITEMS CorrectServer FaultyServer NoFalsePass Try)
    smoke_test(${class} Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/servers_test.py ${class})
    set_tests_properties(Smoke.${class} PROPERTIES ENVIRONMENT "CLIO=$<TARGET_FILE:clio>" SKIP_REGULAR_EXPRESSION "may not be traced")
  endforeach()
endif()
