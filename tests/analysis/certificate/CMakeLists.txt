# Certificates are held against the oracle's reference evaluators, on the oracle's random histories.
target_link_libraries(clio_certificate_tests PRIVATE clio_oracle clio_report)
