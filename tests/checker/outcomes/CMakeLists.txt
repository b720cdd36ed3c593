# This folder's tests are held to the reference evaluator.
target_link_libraries(clio_outcomes_tests PRIVATE clio_oracle)
