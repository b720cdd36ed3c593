# The launcher of the tarball and the wheel. It is not installed: cmake/bundle_libraries.cmake takes it from this folder of the build.
if(CLIO_SANITIZE OR NOT CMAKE_SYSTEM_NAME STREQUAL "Linux")
  return()
endif()

# Since glibc 2.34 the loader takes --argv0, and libc itself resolves host names.
include(CheckCXXSourceCompiles)
set(CMAKE_REQUIRED_LINK_OPTIONS -static)
check_cxx_source_compiles([[
  #include <features.h>
  #if !__GLIBC_PREREQ(2, 34)
  #error
  #endif
  int main() {}
]] CLIO_HAS_STATIC_GLIBC)
if(NOT CLIO_HAS_STATIC_GLIBC)
  return()
endif()

add_executable(clio_launcher launcher.cpp)
set_target_properties(clio_launcher PROPERTIES OUTPUT_NAME launcher RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(clio_launcher PRIVATE clio_build_options)
target_link_options(clio_launcher PRIVATE -static -s)
add_dependencies(clio clio_launcher)
