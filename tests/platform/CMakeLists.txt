# The POSIX platform, on Linux. clio-posix is linked from clio's own objects: what CLIO_PLATFORM=posix would choose comes first, so the
# linker leaves Linux's platform and the simulator in their libraries.
find_package(Python3 3.8 COMPONENTS Interpreter)
if(NOT Python3_Interpreter_FOUND)
  return()
endif()
add_test(NAME Platform.Sources COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/sources_test.py)
set_tests_properties(Platform.Sources PROPERTIES LABELS platform)
if(NOT CLIO_PLATFORM STREQUAL "linux" OR CLIO_SANITIZE)
  return()
endif()

clio_platform_object(clio_platform_posix posix)
add_executable(clio-posix $<TARGET_OBJECTS:clio> $<TARGET_OBJECTS:clio_platform_posix> ${PROJECT_SOURCE_DIR}/src/simulator/tracer/unavailable.cpp
  ${PROJECT_SOURCE_DIR}/src/simulator/tracer/network/endpoint.cpp)
target_link_libraries(clio-posix PRIVATE clio_program clio_build_options)
add_dependencies(clio-posix clio)

foreach(name IN ITEMS SameResults OutputFiles Programs OwnProgram Symbols SystemCalls)
  add_test(NAME Platform.${name} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/posix_test.py
    --clio $<TARGET_FILE:clio> --posix $<TARGET_FILE:clio-posix> ${name}Test)
  set_tests_properties(Platform.${name} PROPERTIES LABELS platform TIMEOUT 600 SKIP_REGULAR_EXPRESSION "OK [(]skipped=")
endforeach()
