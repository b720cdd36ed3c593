cmake_minimum_required(VERSION 4.4)
project(consumer LANGUAGES C CXX)

find_package(clio 0.1 REQUIRED)  # as projects that were written for 0.1 ask; the examples ask for 0.2

# Every installed header must find the headers that it includes.
get_target_property(folders clio::checker INTERFACE_INCLUDE_DIRECTORIES)
list(GET folders 0 folder)
file(GLOB_RECURSE headers ${folder}/*.hpp)
list(TRANSFORM headers REPLACE ".+" "#include \"\\0\"\n")
file(WRITE ${CMAKE_BINARY_DIR}/all_headers.cpp ${headers})

add_executable(consumer consumer.cpp ${CMAKE_BINARY_DIR}/all_headers.cpp)
target_link_libraries(consumer PRIVATE clio::checker clio::adapters)
target_compile_options(consumer PRIVATE -Wall -Wextra -Werror)

add_executable(consumer_records recorder.cpp)
set_target_properties(consumer_records PROPERTIES CXX_STANDARD 17 CXX_STANDARD_REQUIRED ON CXX_EXTENSIONS OFF)
target_link_libraries(consumer_records PRIVATE clio::recorder)
target_compile_options(consumer_records PRIVATE -Wall -Wextra -Wpedantic -Wshadow -Werror)

add_executable(consumer_in_c consumer.c)
set_target_properties(consumer_in_c PROPERTIES C_STANDARD 11 C_EXTENSIONS OFF)
target_link_libraries(consumer_in_c PRIVATE clio::c)
target_compile_options(consumer_in_c PRIVATE -Wall -Wextra -Wpedantic -Werror)
