# Records with clio::recorder, and may check with clio::checker. Clio is the source tree FETCH, or the installed package.
cmake_minimum_required(VERSION 4.4)
project(parts LANGUAGES CXX)

if(FETCH)
  include(FetchContent)
  FetchContent_Declare(clio SOURCE_DIR ${FETCH})
  FetchContent_MakeAvailable(clio)
else()
  find_package(clio REQUIRED COMPONENTS recorder)
endif()

add_executable(records ../consumer/recorder.cpp)
target_link_libraries(records PRIVATE clio::recorder)

if(TARGET clio::checker)
  add_executable(checks EXCLUDE_FROM_ALL ../consumer/consumer.cpp)
  target_link_libraries(checks PRIVATE clio::checker)
endif()
