# The tests run what is there of these; the others are skipped.
foreach(system IN ITEMS redis etcd postgres zookeeper)
  if(TARGET clio-${system})
    add_dependencies(clio_systems_tests clio-${system})
  endif()
endforeach()
# It needs no library, so its tests run even where the programs are left out.
target_sources(clio_systems_tests PRIVATE ${PROJECT_SOURCE_DIR}/adapters/systems/access.cpp)

# Clio's own workloads have no deletes, so this test has a client of its own.
find_package(Python3 3.9 COMPONENTS Interpreter)
if(Python3_Interpreter_FOUND)
  add_test(NAME EtcdWithDeletes.IsJudgedByItsRevisions COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/etcd_deletes_test.py $<TARGET_FILE:clio>)
  set_tests_properties(EtcdWithDeletes.IsJudgedByItsRevisions PROPERTIES LABELS systems SKIP_REGULAR_EXPRESSION "there is no etcd" TIMEOUT 300)
endif()
