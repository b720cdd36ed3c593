target_link_libraries(clio_oracle_tests PRIVATE clio_oracle)

# Writes the histories that separate the models (histories/classics/separates_*.history).
add_executable(clio_find_separations tools/find_separations.cpp)
set_target_properties(clio_find_separations PROPERTIES OUTPUT_NAME clio-find-separations)
target_link_libraries(clio_find_separations PRIVATE clio_oracle clio_build_options)
