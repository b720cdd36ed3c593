# The same history in every notation and through every interface; skipped where there is no Python 3.8.
find_package(Python3 3.8 COMPONENTS Interpreter)
set(clio_roads_library --library $<TARGET_FILE:clio_c>)
if(CLIO_SANITIZE)
  set(clio_roads_library "")  # a library with a sanitizer cannot be loaded into a program without it
endif()
if(Python3_Interpreter_FOUND)
  add_test(NAME Roads.GiveTheNativeVerdictOrRefuse COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/roads_test.py --clio $<TARGET_FILE:clio> ${clio_roads_library})
else()
  add_test(NAME Roads.GiveTheNativeVerdictOrRefuse COMMAND ${CMAKE_COMMAND} -E echo "Skipped: there is no Python 3.8")
endif()
set_tests_properties(Roads.GiveTheNativeVerdictOrRefuse PROPERTIES LABELS roads SKIP_REGULAR_EXPRESSION "^Skipped: there is no Python" TIMEOUT 1800)
