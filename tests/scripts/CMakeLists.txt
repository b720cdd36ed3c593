# The comparison of scripts/compare_builds.py, with shell scripts in place of the two builds.
find_package(Python3 3.9 COMPONENTS Interpreter)
if(Python3_Interpreter_FOUND)
  add_test(NAME Scripts.CompareBuilds COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/compare_builds_test.py)
  set_tests_properties(Scripts.CompareBuilds PROPERTIES LABELS python TIMEOUT 600)
endif()
