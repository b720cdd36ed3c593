# The small stores that need a compiler. Tests skip the one in Go where there is no Go.
add_executable(clio-small-store-cpp store.cpp)
target_link_libraries(clio-small-store-cpp PRIVATE Threads::Threads)
add_dependencies(clio_servers_tests clio-small-store-cpp)

find_program(CLIO_GO go)
if(CLIO_GO)
  set(program ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/clio-small-store-go)
  add_custom_command(OUTPUT ${program} DEPENDS store.go VERBATIM
    COMMAND ${CMAKE_COMMAND} -E env GOCACHE=${CMAKE_CURRENT_BINARY_DIR}/go-cache ${CLIO_GO} build -o ${program} ${CMAKE_CURRENT_SOURCE_DIR}/store.go)
  add_custom_target(clio_small_store_go DEPENDS ${program})
  add_dependencies(clio_servers_tests clio_small_store_go)
endif()
