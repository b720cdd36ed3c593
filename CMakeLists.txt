cmake_minimum_required(VERSION 4.4)
# GCC 16 may be in the private toolchain, or installed beside an older default compiler.
if(NOT DEFINED ENV{CXX} AND NOT CMAKE_TOOLCHAIN_FILE)
  find_program(CMAKE_CXX_COMPILER g++-16 HINTS ${CMAKE_CURRENT_SOURCE_DIR}/build-tools/toolchain/bin)
endif()
project(clio VERSION 0.9.0 LANGUAGES CXX
        DESCRIPTION "Judges recorded histories of replicated stores")

include(GNUInstallDirs)
include(cmake/options.cmake)
include(cmake/platform.cmake)

add_subdirectory(checker)
add_subdirectory(adapters)
if(CLIO_BUILD_PROGRAM)
  if(NOT EMSCRIPTEN)  # see cmake/browser_libraries.cmake
    include(cmake/libraries.cmake)
  endif()
  add_subdirectory(src)
  if(EMSCRIPTEN)  # the playground is all that a browser runs
    return()
  endif()
  add_subdirectory(adapters/systems)
endif()
include(cmake/include_folder.cmake)
if(PROJECT_IS_TOP_LEVEL)
  include(cmake/install.cmake)
  include(cmake/package.cmake)
endif()

if(CLIO_BUILD_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
clio_compile_alone(${PROJECT_SOURCE_DIR})
