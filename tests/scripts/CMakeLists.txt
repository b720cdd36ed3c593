# Scripts of scripts/, with shell scripts in place of the programs that they call.
find_package(Python3 3.9 COMPONENTS Interpreter)
if(Python3_Interpreter_FOUND)
  add_test(NAME Scripts.CompareBuilds COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/compare_builds_test.py)
  add_test(NAME Scripts.InstallDependencies COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/install_dependencies_test.py)
  set_tests_properties(Scripts.CompareBuilds Scripts.InstallDependencies PROPERTIES LABELS scripts TIMEOUT 600)
endif()
