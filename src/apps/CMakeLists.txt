add_subdirectory(playground)
if(EMSCRIPTEN)
  return()
endif()

# Everything of the program but main() is a library, so that tests can call it.
find_package(CLI11 REQUIRED)
file(GLOB_RECURSE clio_program_sources CONFIGURE_DEPENDS cli/*.cpp)
list(FILTER clio_program_sources EXCLUDE REGEX "/cli/(main|large_allocations)\\.cpp$")
add_library(clio_program STATIC ${clio_program_sources})
target_link_libraries(clio_program PUBLIC clio_testing clio_watch CLI11::CLI11 PRIVATE clio_build_options)
clio_optimise_little(clio_program ONCE)
set_source_files_properties(cli/check/shard_identity.cpp PROPERTIES COMPILE_OPTIONS -O1)  # it hashes whole files, and xxHash refuses -Og

# Of a template that several objects instantiate, the linker keeps the first copy. So the optimised objects come first.
set(clio_hot_objects $<TARGET_OBJECTS:clio_checker> $<TARGET_OBJECTS:clio_adapters>)
set(clio_cold_objects $<TARGET_OBJECTS:clio_checker_cold> $<TARGET_OBJECTS:clio_adapters_cold>)
add_executable(clio cli/main.cpp ${clio_hot_objects} $<TARGET_OBJECTS:clio_store> ${clio_cold_objects}
  $<TARGET_OBJECTS:clio_store_cold> $<TARGET_OBJECTS:clio_run> $<TARGET_OBJECTS:clio_watch>)
if(NOT CLIO_SANITIZE)
  target_sources(clio PRIVATE cli/large_allocations.cpp)
endif()
target_link_libraries(clio PRIVATE clio_program clio_build_options)
add_subdirectory(launcher)

# libclio.so: the C interface alone is visible, everything else is inside.
add_library(clio_c SHARED c_api/clio_c.cpp c_api/function_object.cpp ${clio_hot_objects} ${clio_cold_objects})
clio_optimise_little(clio_c)
add_library(clio::c ALIAS clio_c)
set_target_properties(clio_c PROPERTIES OUTPUT_NAME clio EXPORT_NAME c LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/src
  VERSION ${PROJECT_VERSION} SOVERSION ${PROJECT_VERSION_MAJOR}
  CXX_VISIBILITY_PRESET hidden VISIBILITY_INLINES_HIDDEN ON INSTALL_RPATH "${clio_origin}/clio" PUBLIC_HEADER ${CMAKE_CURRENT_SOURCE_DIR}/c_api/clio.h)
target_include_directories(clio_c INTERFACE $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/c_api>)
target_link_options(clio_c PRIVATE ${clio_export_only_c})
target_link_libraries(clio_c PRIVATE $<BUILD_INTERFACE:clio_report> $<BUILD_INTERFACE:clio_build_options>)

# The manual page and the completion scripts, written by the program itself.
set(clio_documents ${PROJECT_BINARY_DIR}/share)
file(MAKE_DIRECTORY ${clio_documents})
set(clio_written)
foreach(document IN ITEMS "clio.1:man" "clio.bash:completion bash" "_clio:completion zsh" "clio.fish:completion fish")
  string(REGEX MATCH "^([^:]+):(.+)$" unused ${document})
  set(file ${clio_documents}/${CMAKE_MATCH_1})
  separate_arguments(arguments UNIX_COMMAND ${CMAKE_MATCH_2})
  add_custom_command(OUTPUT ${file} COMMAND clio ${arguments} > ${file} DEPENDS clio VERBATIM COMMENT "Writing ${CMAKE_MATCH_1}")
  list(APPEND clio_written ${file})
endforeach()
add_custom_target(clio_documents ALL DEPENDS ${clio_written})
