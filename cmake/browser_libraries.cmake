# The libraries themselves; included once, from the project's top folder.
enable_language(C)
set(CMAKE_POSITION_INDEPENDENT_CODE OFF)  # a module stands alone

set(clio_headers ${PROJECT_BINARY_DIR}/headers)
file(MAKE_DIRECTORY ${clio_headers})
foreach(header IN ITEMS boost nlohmann uriparser utf8cpp xxhash.h xxh3.h)
  file(CREATE_LINK /usr/include/${header} ${clio_headers}/${header} SYMBOLIC)
endforeach()
include_directories(SYSTEM ${clio_headers})
add_compile_definitions(BOOST_NO_CXX98_FUNCTION_BASE)  # Boost 1.74 would use std::unary_function, which libc++ has removed

# clio_library(NAME FOLDER SOURCE...): FOLDER, below CLIO_SOURCES, has the headers
function(clio_library name folder)
  set(sources ${ARGN})
  list(TRANSFORM sources PREPEND ${CLIO_SOURCES}/${folder}/)
  file(GLOB sources CONFIGURE_DEPENDS ${sources})
  add_library(${name} STATIC ${sources})
  target_include_directories(${name} SYSTEM PUBLIC ${CLIO_SOURCES}/${folder})
  target_compile_options(${name} PRIVATE -w)
  target_compile_features(${name} PRIVATE cxx_std_17)
  set_target_properties(${name} PROPERTIES UNITY_BUILD OFF)
endfunction()

clio_library(clio_cadical cadical/src *.cpp)
get_target_property(sources clio_cadical SOURCES)
list(FILTER sources EXCLUDE REGEX "/(cadical|mobical|ipasir|ccadical)\\.cpp$")  # programs, and interfaces for others
set_target_properties(clio_cadical PROPERTIES SOURCES "${sources}" UNITY_BUILD ${CLIO_UNITY} UNITY_BUILD_BATCH_SIZE 0)
list(FILTER sources INCLUDE REGEX "/(internal|probe)\\.cpp$")  # they repeat names of other files
set_source_files_properties(${sources} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_compile_definitions(clio_cadical PRIVATE NBUILD NTRACING NUNLOCKED)
set(CLIO_CADICAL clio_cadical)

clio_library(clio_simdjson simdjson/singleheader simdjson.cpp)
add_library(simdjson::simdjson ALIAS clio_simdjson)

clio_library(clio_zlib zlib adler32.c crc32.c inffast.c inflate.c inftrees.c zutil.c)
add_library(ZLIB::ZLIB ALIAS clio_zlib)

clio_library(clio_zstd libzstd/lib common/*.c decompress/*.c)
add_library(zstd::libzstd_shared ALIAS clio_zstd)

clio_library(clio_utf8proc utf8proc utf8proc.c)
set(CLIO_UTFCPP_HEADERS ${clio_headers})
add_library(clio_uriparser INTERFACE)  # the playground calls none of its functions

clio_library(clio_lua lua5.4/src l*.c)
get_target_property(sources clio_lua SOURCES)
list(FILTER sources EXCLUDE REGEX "/luac?\\.c$")
set_target_properties(clio_lua PROPERTIES SOURCES "${sources}")
set_source_files_properties(${sources} PROPERTIES LANGUAGE CXX)  # so its errors are exceptions
file(CONFIGURE OUTPUT ${clio_headers}/lua5.4-deb-multiarch.h CONTENT "#define DEB_HOST_MULTIARCH \"\"\n")  # a folder of modules, which Clio does not load
set(CLIO_LUA clio_lua)
set(CLIO_LUA_HEADERS ${CLIO_SOURCES}/lua5.4/src)

add_library(Threads::Threads INTERFACE IMPORTED GLOBAL)
add_library(nlohmann_json::nlohmann_json INTERFACE IMPORTED GLOBAL)
