# This folder's tests are held to the reference evaluator.
target_link_libraries(clio_causal_tests PRIVATE clio_oracle)
