# The recorder that programs write recordings with: a header that needs nothing else of Clio.
add_library(clio_recorder INTERFACE)
add_library(clio::recorder ALIAS clio_recorder)
set_target_properties(clio_recorder PROPERTIES EXPORT_NAME recorder)
target_compile_features(clio_recorder INTERFACE cxx_std_17)
target_link_libraries(clio_recorder INTERFACE Threads::Threads)

# Everything that turns something into a history.
file(GLOB_RECURSE clio_adapters_sources CONFIGURE_DEPENDS *.cpp)
list(FILTER clio_adapters_sources EXCLUDE REGEX "/adapters/systems/")  # programs of their own
find_package(simdjson ${clio_required})
find_package(ZLIB ${clio_required})
find_package(zstd ${clio_required})
find_library(CLIO_LUA NAMES lua5.4 lua-5.4 lua54 ${clio_required})
find_path(CLIO_LUA_HEADERS lua.hpp PATH_SUFFIXES lua5.4 lua-5.4 lua54 ${clio_required})
if(NOT TARGET clio_checker OR NOT simdjson_FOUND OR NOT ZLIB_FOUND OR NOT zstd_FOUND OR NOT CLIO_LUA OR NOT CLIO_LUA_HEADERS)
  message(STATUS "Clio: clio::adapters is left out, since clio::checker, simdjson, zlib, Zstandard or Lua 5.4 is missing")
  return()
endif()

# The objects that ship with Clio become string literals.
set(clio_shipped ${PROJECT_BINARY_DIR}/generated/adapters/objects/shipped_objects.cpp)
file(GLOB clio_shipped_texts CONFIGURE_DEPENDS objects/shipped/*.lua objects/builtin/*.lua)
add_custom_command(OUTPUT ${clio_shipped}
  COMMAND ${CMAKE_COMMAND} -D FOLDER=${CMAKE_CURRENT_SOURCE_DIR}/objects -D OUTPUT=${clio_shipped} -P ${PROJECT_SOURCE_DIR}/cmake/embed_objects.cmake
  DEPENDS ${clio_shipped_texts} ${PROJECT_SOURCE_DIR}/cmake/embed_objects.cmake VERBATIM)

add_custom_target(clio_shipped_objects DEPENDS ${clio_shipped})

# What looks at a file once, or at few lines of it, and formats whose files are small.
clio_cold_sources(clio_adapters clio_adapters_sources adapters/format adapters/gaps asked_durations moved_times folder_contents session_files "input/[a-z_]+" "names/[a-z_]+" configuration_text shell_word
  shipped object_workload "formats/[a-z]+/write_[a-z]+" "formats/(axe|awdit|dbcop|etcd|fastlin|jepsen_log|lecture|limo|maelstrom|porcupine|schedule|timekiller|viper)/[a-z_]+" "table/(columns|command|read_as|skipped_lines|spellings)"
  "jepsen/(advice|beginning|closing_reads|drains|form|learned_values|locks|log|nemesis|words)" recording/torn)
add_library(clio_adapters STATIC ${clio_adapters_sources} ${clio_shipped})
target_include_directories(clio_adapters SYSTEM PRIVATE ${CLIO_LUA_HEADERS})
add_library(clio::adapters ALIAS clio_adapters)
set_target_properties(clio_adapters PROPERTIES EXPORT_NAME adapters)
target_link_libraries(clio_adapters PUBLIC clio_checker PRIVATE $<BUILD_INTERFACE:clio_build_options> $<BUILD_INTERFACE:${CLIO_LUA}> $<INSTALL_INTERFACE:clio::lua> simdjson::simdjson ZLIB::ZLIB zstd::libzstd_shared)
