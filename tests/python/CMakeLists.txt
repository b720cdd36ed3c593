# The Python module: a test for each class of clio_test.py, skipped where there is no Python 3.8.
find_package(Python3 3.8 COMPONENTS Interpreter)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/clio_test.py)
file(STRINGS clio_test.py clio_python_classes REGEX "^class [A-Za-z]+Test\\(ClioTest\\)")
foreach(line IN LISTS clio_python_classes)
  string(REGEX REPLACE "^class ([A-Za-z]+)Test.*" "\\1" name "${line}")
  if(Python3_Interpreter_FOUND)
    add_test(NAME Python.${name} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/clio_test.py --clio $<TARGET_FILE:clio> ${name}Test)
  else()
    add_test(NAME Python.${name} COMMAND ${CMAKE_COMMAND} -E echo "Skipped: there is no Python 3.8")
  endif()
  set_tests_properties(Python.${name} PROPERTIES LABELS python SKIP_REGULAR_EXPRESSION "^Skipped: there is no Python" TIMEOUT 600)
endforeach()

# The wheel, packed from this build and installed in a new virtual environment. A program with a sanitizer is not packed.
if(Python3_Interpreter_FOUND AND NOT CLIO_SANITIZE)
  add_test(NAME Package.IsInstalledByPip COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/wheel_test.py --build ${PROJECT_BINARY_DIR})
  set_tests_properties(Package.IsInstalledByPip PROPERTIES LABELS package TIMEOUT 600 SKIP_RETURN_CODE 77 RESOURCE_LOCK build_folder)  # it runs the build tool, as cpack does
endif()
