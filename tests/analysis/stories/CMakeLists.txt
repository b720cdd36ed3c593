# The pictures are judged by the reference evaluators.
target_link_libraries(clio_stories_tests PRIVATE clio_oracle)
