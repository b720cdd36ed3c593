# Evidence is held against the oracle's reference evaluator, on the oracle's random histories.
target_link_libraries(clio_evidence_tests PRIVATE clio_oracle)
