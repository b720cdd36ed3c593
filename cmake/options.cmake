# What a build can be told, and the two interface targets that every target of the project links: warnings and sanitizers.

option(CLIO_BUILD_PROGRAM "Build the program and the C interface, not only the libraries" ${PROJECT_IS_TOP_LEVEL})
# Within another project (FetchContent) only what that links is built, and only what that needs has to be installed.
if(PROJECT_IS_TOP_LEVEL)
  set(clio_required REQUIRED)
else()
  set(clio_required "")
  set_property(DIRECTORY ${PROJECT_SOURCE_DIR} PROPERTY EXCLUDE_FROM_ALL TRUE)
endif()
option(CLIO_BUILD_TESTS "Build the tests" ${PROJECT_IS_TOP_LEVEL})
option(CLIO_BUILD_BENCHMARKS "Build the benchmarks" OFF)
option(CLIO_BUILD_FUZZERS "Build the libFuzzer targets (clang)" OFF)
if(CLIO_BUILD_MUTANTS)  # a mutant links the libraries of its test program, which other directories have found
  set(CMAKE_FIND_PACKAGE_TARGETS_GLOBAL ON)
endif()
option(CLIO_WERROR "Warnings are errors" OFF)
set(CLIO_SANITIZE "" CACHE STRING "Sanitizers, as -fsanitize takes them: address,undefined or thread")

if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Build type" FORCE)
endif()

# Sources of a library are compiled several at once, since half of the time went into reading the same headers; so names within a library are unique.
option(CLIO_UNITY "Compile the sources of a library several at once" ON)
set(CMAKE_UNITY_BUILD ${CLIO_UNITY})
set(CMAKE_UNITY_BUILD_BATCH_SIZE 48)
set(CLIO_EDITED "" CACHE STRING "Sources that are compiled alone, so that an edit does not compile their whole batch. scripts/test.sh --quick sets it")
# clio_compile_alone(FOLDER): takes CLIO_EDITED out of the batches of all targets in and below FOLDER.
function(clio_compile_alone folder)
  foreach(source IN LISTS CLIO_EDITED)
    set_source_files_properties(${PROJECT_SOURCE_DIR}/${source} DIRECTORY ${folder} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  endforeach()
  get_directory_property(subfolders DIRECTORY ${folder} SUBDIRECTORIES)
  foreach(subfolder IN LISTS subfolders)
    clio_compile_alone(${subfolder})
  endforeach()
endfunction()
# As measured with GCC 12, compiling takes about five parts of time at -O3 or -O2, three at -O1 and two at -Og.
# Code then runs a fifth more instructions at -O1, and half more at -Og. So only sources that are hot in a benchmark get -O3.
set(clio_cold_code $<$<CONFIG:Release>:-O1> $<$<CONFIG:Release>:-fstrict-aliasing>)
if(EMSCRIPTEN)
  set(clio_cold_code $<$<CONFIG:Release>:-Os>)  # the playground is downloaded whole
endif()
# clio_optimise_little(LIBRARY [ONCE]): compiles a cold library in one piece. ONCE: its code runs once for a command or a run.
function(clio_optimise_little library)
  if(ARGV1 STREQUAL "ONCE" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    target_compile_options(${library} PRIVATE "$<$<CONFIG:Release>:-Og;-Wno-maybe-uninitialized>")
  else()
    target_compile_options(${library} PRIVATE ${clio_cold_code})
  endif()
  set_target_properties(${library} PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
endfunction()
# clio_tiered_library(NAME SOURCES file... HOT pattern... [ONCE pattern...]): a static library with up to three levels of optimisation.
# A pattern matches the end of a path without ".cpp". The sources that match none are cold, and make the object library NAME_cold.
function(clio_tiered_library name)
  cmake_parse_arguments(PARSE_ARGV 1 given "" "" "SOURCES;HOT;ONCE")
  set(cold ${given_SOURCES})
  foreach(kind IN ITEMS hot once)
    string(TOUPPER ${kind} keyword)
    set(${kind} ${cold})
    foreach(pattern IN LISTS given_${keyword})
      list(FILTER cold EXCLUDE REGEX "/${pattern}\\.cpp$")
    endforeach()
    list(REMOVE_ITEM ${kind} ${cold})
  endforeach()
  add_library(${name} STATIC ${hot})
  set_target_properties(${name} PROPERTIES UNITY_BUILD_BATCH_SIZE 40)
  foreach(kind IN ITEMS cold once)
    if(NOT ${kind})
      continue()
    endif()
    add_library(${name}_${kind} OBJECT ${${kind}})
    target_include_directories(${name}_${kind} PRIVATE $<TARGET_PROPERTY:${name},INCLUDE_DIRECTORIES>)
    target_compile_definitions(${name}_${kind} PRIVATE $<TARGET_PROPERTY:${name},COMPILE_DEFINITIONS>)
    target_link_libraries(${name}_${kind} PRIVATE clio_build_options)
    string(TOUPPER ${kind} keyword)
    clio_optimise_little(${name}_${kind} ${keyword})
    target_sources(${name} PRIVATE $<TARGET_OBJECTS:${name}_${kind}>)
  endforeach()
endfunction()

# Checkouts in different folders share the compiler cache: ccache makes paths relative, and -ffile-prefix-map keeps them out of the objects.
find_program(CLIO_CCACHE ccache)
foreach(language C CXX)
  if(CLIO_CCACHE AND NOT CMAKE_${language}_COMPILER_LAUNCHER)
    set(CMAKE_${language}_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} ${CLIO_CCACHE})
  endif()
endforeach()
add_compile_options(-ffile-prefix-map=${PROJECT_SOURCE_DIR}=.)

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR "Clio needs GCC 16 or later, but ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_VERSION}. "
                      "Put g++-16 on the PATH, or run scripts/install-toolchain.sh. Then unset CXX, and delete ${PROJECT_BINARY_DIR}/CMakeCache.txt.")
endif()
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # a scanned source is left out of its unity batch

add_library(clio_build_options INTERFACE)
target_compile_options(clio_build_options INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wno-missing-field-initializers)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # GCC collects garbage only from twice this many KiB on. That saves up to a tenth of the time of a large unit, and costs about 400 MB.
  target_compile_options(clio_build_options INTERFACE --param=ggc-min-heapsize=500000)
  # Below -O2, GCC does not see that a variant's or an optional's value is read only where it is set.
  target_compile_options(clio_build_options INTERFACE $<$<CONFIG:Debug>:-Wno-maybe-uninitialized>)
  target_compile_definitions(clio_build_options INTERFACE $<$<CONFIG:Debug>:XXH_NO_INLINE_HINTS=1>)  # -Og cannot inline what xxHash forces
endif()
if(CMAKE_SYSTEM_PROCESSOR MATCHES "^(aarch64|arm64)$")
  # As on x86-64, so that verdicts and seeds are the same. GCC's notes are about passing arguments to code of version 10 and before.
  target_compile_options(clio_build_options INTERFACE -fsigned-char -ffp-contract=off $<$<CXX_COMPILER_ID:GNU>:-Wno-psabi>)
  # On Arm, xxHash 0.8.1 otherwise reads its input against the rules of aliasing, and GCC may drop the stores before that.
  target_compile_definitions(clio_build_options INTERFACE XXH_FORCE_MEMORY_ACCESS=0 XXH_VECTOR=0)
endif()
if(CLIO_WERROR)
  target_compile_options(clio_build_options INTERFACE -Werror)
endif()
if(CLIO_SANITIZE)
  target_compile_options(clio_build_options INTERFACE -fsanitize=${CLIO_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
  target_link_options(clio_build_options INTERFACE -fsanitize=${CLIO_SANITIZE})
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # What a sanitizer adds hides from GCC that a variant's or an optional's value is read only where it is set.
    target_compile_options(clio_build_options INTERFACE -Wno-maybe-uninitialized)
  endif()
endif()

set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
find_package(Threads REQUIRED)
