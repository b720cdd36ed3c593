# The sample histories are held to the reference evaluators.
target_link_libraries(clio_histories_tests PRIVATE clio_oracle)
