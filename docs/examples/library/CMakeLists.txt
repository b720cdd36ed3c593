cmake_minimum_required(VERSION 4.4)
project(example LANGUAGES C CXX)

find_package(clio 0.2 REQUIRED)

add_executable(example_cpp example.cpp)
target_link_libraries(example_cpp PRIVATE clio::checker clio::adapters clio::recorder)

add_executable(example_c example.c)
target_link_libraries(example_c PRIVATE clio::c)
