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
option(CLIO_WERROR "Warnings are errors" OFF)
set(CLIO_SANITIZE "" CACHE STRING "Sanitizers, as -fsanitize takes them: address,undefined or thread")

if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Build type" FORCE)
endif()

# Sources of a library are compiled several at once, since half of the time went into reading the same headers; so names within a library are unique. Those who change one file after the other switch it off.
option(CLIO_UNITY "Compile the sources of a library several at once" ON)
set(CMAKE_UNITY_BUILD ${CLIO_UNITY})
set(CMAKE_UNITY_BUILD_BATCH_SIZE 48)
# A megabyte of code takes GCC 12 about five parts of time at -O3 or -O2, three at -O1 and two at -Og. So only the loops over operations get -O3.
# Cold code mostly waits for the system, or sees few operations.
set(clio_cold_code $<$<CONFIG:Release>:-O1>)
# clio_optimise_little(LIBRARY [ONCE]): compiles a cold library in one piece. ONCE: its code runs once for a command or a run.
function(clio_optimise_little library)
  if(ARGV1 STREQUAL "ONCE" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    target_compile_options(${library} PRIVATE "$<$<CONFIG:Release>:-Og;-Wno-maybe-uninitialized>")
  else()
    target_compile_options(${library} PRIVATE ${clio_cold_code})
  endif()
  set_target_properties(${library} PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
endfunction()
# clio_cold_sources(LIBRARY LIST PATTERN...): takes the sources that match, without ".cpp", out of a library's list, and compiles them so.
function(clio_cold_sources library list)
  list(JOIN ARGN "|" patterns)
  set(cold ${${list}})
  list(FILTER cold INCLUDE REGEX "/(${patterns})\\.cpp$")
  list(REMOVE_ITEM ${list} ${cold})
  add_library(${library}_cold OBJECT ${cold})
  target_include_directories(${library}_cold PRIVATE $<TARGET_PROPERTY:${library},INCLUDE_DIRECTORIES>)
  target_link_libraries(${library}_cold PRIVATE clio_build_options)
  clio_optimise_little(${library}_cold)
  set(${list} ${${list}} $<TARGET_OBJECTS:${library}_cold> PARENT_SCOPE)
endfunction()

# Checkouts in different folders share the compiler cache: ccache makes paths relative, and -ffile-prefix-map keeps them out of the objects.
find_program(CLIO_CCACHE ccache)
foreach(language C CXX)
  if(CLIO_CCACHE AND NOT CMAKE_${language}_COMPILER_LAUNCHER)
    set(CMAKE_${language}_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} ${CLIO_CCACHE})
  endif()
endforeach()
add_compile_options(-ffile-prefix-map=${PROJECT_SOURCE_DIR}=.)

add_library(clio_build_options INTERFACE)
target_compile_features(clio_build_options INTERFACE cxx_std_20)
target_compile_options(clio_build_options INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wno-missing-field-initializers)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 13)
  target_compile_options(clio_build_options INTERFACE -Wno-restrict)  # GCC 12 sees overlaps in string concatenation that are not there
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # GCC collects garbage only from twice this many KiB on. That saves up to a tenth of the time of a large unit, and costs about 400 MB.
  target_compile_options(clio_build_options INTERFACE --param=ggc-min-heapsize=500000)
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
