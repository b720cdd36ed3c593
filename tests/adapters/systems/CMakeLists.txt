# The tests run what is there of these; the others are skipped.
foreach(system IN ITEMS redis etcd postgres zookeeper)
  if(TARGET clio-${system})
    add_dependencies(clio_systems_tests clio-${system})
  endif()
endforeach()
# It needs no library, so its tests run even where the programs are left out.
target_sources(clio_systems_tests PRIVATE ${PROJECT_SOURCE_DIR}/adapters/systems/access.cpp)
