# What is shared with the tests of reports: the checking of documents against JSON Schemas, and a judgement.
target_sources(clio_gate_tests PRIVATE ${PROJECT_SOURCE_DIR}/tests/analysis/report/json_schema.cpp ${PROJECT_SOURCE_DIR}/tests/analysis/report/made_judgement.cpp)
target_link_libraries(clio_gate_tests PRIVATE clio_testing)

# A team changes a protocol: the same program, but with a primary that answers once half of the backups hold a write. The patched source is
# linked before the archive that holds the original.
include(${PROJECT_SOURCE_DIR}/tests/mutants/patched.cmake)
set(changed src/store/protocols/primary_backup_views.cpp)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/${changed}")
patched_text("${PROJECT_SOURCE_DIR}" "${changed}" "policy_.synchronous ? backups :" "policy_.synchronous ? backups / 2 :" "the gate's planted change" text)
file(CONFIGURE OUTPUT "${CMAKE_CURRENT_BINARY_DIR}/planted/${changed}" CONTENT "${text}" @ONLY)
add_executable(clio_planted "${PROJECT_SOURCE_DIR}/src/apps/cli/main.cpp" "${CMAKE_CURRENT_BINARY_DIR}/planted/${changed}")
target_link_libraries(clio_planted PRIVATE clio_program clio_build_options)
target_link_options(clio_planted PRIVATE "${take_the_patched_one}")
set_target_properties(clio_planted PROPERTIES UNITY_BUILD OFF RUNTIME_OUTPUT_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}")
add_dependencies(clio_gate_tests clio_planted)
