# The recorder that programs write recordings with: a header that needs nothing else of Clio.
add_library(clio_recorder INTERFACE)
add_library(clio::recorder ALIAS clio_recorder)
set_target_properties(clio_recorder PROPERTIES EXPORT_NAME recorder)
target_compile_features(clio_recorder INTERFACE cxx_std_17)
target_link_libraries(clio_recorder INTERFACE Threads::Threads)

# Everything that turns something into a history. The sources of base are compiled into this library, because another would need more batches.
file(GLOB_RECURSE clio_adapters_sources CONFIGURE_DEPENDS *.cpp ${PROJECT_SOURCE_DIR}/base/*.cpp)
list(FILTER clio_adapters_sources EXCLUDE REGEX "/(adapters/systems|base/sockets)/[a-z_]+[.]cpp$")  # only programs link these
find_package(Boost 1.74 ${clio_required})
find_package(simdjson ${clio_required})
find_package(ZLIB ${clio_required})
find_package(zstd ${clio_required})
find_library(CLIO_LUA NAMES lua5.4 lua-5.4 lua54 ${clio_required})
find_path(CLIO_LUA_HEADERS lua.hpp PATH_SUFFIXES lua5.4 lua-5.4 lua54 ${clio_required})
if(NOT TARGET clio_checker OR NOT simdjson_FOUND OR NOT ZLIB_FOUND OR NOT zstd_FOUND OR NOT CLIO_LUA OR NOT CLIO_LUA_HEADERS)
  message(STATUS "Clio: clio::adapters is not built, because clio::checker, simdjson, zlib, Zstandard or Lua 5.4 is missing")
  return()
endif()

# The objects that ship with Clio become string literals.
set(clio_shipped ${PROJECT_BINARY_DIR}/generated/adapters/objects/shipped_objects.cpp)
file(GLOB clio_shipped_texts CONFIGURE_DEPENDS objects/shipped/*.lua objects/builtin/*.lua)
add_custom_command(OUTPUT ${clio_shipped}
  COMMAND ${CMAKE_COMMAND} -D FOLDER=${CMAKE_CURRENT_SOURCE_DIR}/objects -D OUTPUT=${clio_shipped} -P ${PROJECT_SOURCE_DIR}/cmake/embed_objects.cmake
  DEPENDS ${clio_shipped_texts} ${PROJECT_SOURCE_DIR}/cmake/embed_objects.cmake VERBATIM)

add_custom_target(clio_shipped_objects DEPENDS ${clio_shipped})

clio_tiered_library(clio_adapters SOURCES ${clio_adapters_sources}
  HOT lint/lint load/lines fitting_order unwritten_reads edn/lexer events/pairing "json/(fast_json|json_cursor|read_json)" "text/(encoding|line_cursor|utf8)"
      "table/(cells|columns|read_outcome|read_row|read_row_times|read_table|read_values|read_words|reinterpret|times)"
      read_columnar "csv/(csv_rows|read_csv)" elle/transactions "jepsen/(jepsen_history|plain_event)" read_recording
      "native/(fast_call_line|fast_line|line|native_reader|plain_line)" "plume/(plume_line|read_plume)" "lua_(machine|values|variables)"
  # What looks at a file once, or at few lines of it, and formats whose files are small.
  ONCE load/format asked_durations moved_times folder_contents session_files "files/(files|temporary)" "load/(other_files|unrecognised)"
       configuration_text shell_word shipped object_workload native_header recording/torn "jepsen/(advice|nemesis)"
       "formats/(axe|etcd|fastlin|lecture|limo|maelstrom|porcupine|schedule|viper)/[a-z_]+" "table/(advice|column_questions|command|doubts|rules|read_as|skipped_lines|write_results)"
       names/hints "load/(assumptions|rereading|weighing)")
target_sources(clio_adapters PRIVATE ${clio_shipped})
target_include_directories(clio_adapters SYSTEM PRIVATE ${CLIO_LUA_HEADERS} ${Boost_INCLUDE_DIRS} ${CLIO_UTFCPP_HEADERS})
add_library(clio::adapters ALIAS clio_adapters)
set_target_properties(clio_adapters PROPERTIES EXPORT_NAME adapters)
target_link_libraries(clio_adapters PUBLIC clio_checker PRIVATE $<BUILD_INTERFACE:clio_build_options> $<BUILD_INTERFACE:${CLIO_LUA}> $<INSTALL_INTERFACE:clio::lua> simdjson::simdjson ZLIB::ZLIB zstd::libzstd_shared)
