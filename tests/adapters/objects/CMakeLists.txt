target_sources(clio_objects_tests PRIVATE ${PROJECT_SOURCE_DIR}/tests/checker/linearizable/random_histories.cpp)
