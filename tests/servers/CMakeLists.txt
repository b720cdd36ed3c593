add_subdirectory(stores)
target_sources(clio_servers_tests PRIVATE ${CMAKE_CURRENT_SOURCE_DIR}/../report/json_schema.cpp)
