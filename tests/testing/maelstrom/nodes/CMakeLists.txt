# Tests skip the node in Go where there is no Go.
find_program(CLIO_GO go)
if(CLIO_GO)
  set(program ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/clio-maelstrom-node-go)
  set(sources ${CMAKE_CURRENT_SOURCE_DIR}/node.go ${CMAKE_CURRENT_SOURCE_DIR}/workloads.go)
  add_custom_command(OUTPUT ${program} DEPENDS ${sources} VERBATIM
    COMMAND ${CMAKE_COMMAND} -E env GOCACHE=${CMAKE_CURRENT_BINARY_DIR}/go-cache ${CLIO_GO} build -o ${program} ${sources})
  add_custom_target(clio_maelstrom_node_go DEPENDS ${program})
  add_dependencies(clio_maelstrom_tests clio_maelstrom_node_go)
endif()
