# The Go module's own tests, the examples of docs/library.md, and the pipe through which the program asks a model.
find_package(Python3 COMPONENTS Interpreter)
if(Python3_FOUND)
  foreach(class IN ITEMS Module Examples Pipe)
    add_test(NAME Go.${class} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/go_test.py ${class})
    set_tests_properties(Go.${class} PROPERTIES LABELS go TIMEOUT 600 SKIP_REGULAR_EXPRESSION "skipped="
      ENVIRONMENT "CLIO=$<TARGET_FILE:clio>;GOCACHE=${CMAKE_CURRENT_BINARY_DIR}/go-cache")
  endforeach()
endif()
