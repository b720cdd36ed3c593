# Each folder with *_test.cpp files becomes one GoogleTest program, clio_<folder>_tests; a folder with a CMakeLists.txt of its own adds to that.
find_package(GTest REQUIRED)
include(GoogleTest)

file(GLOB clio_test_support_sources CONFIGURE_DEPENDS support/*.cpp)
add_library(clio_test_support STATIC ${clio_test_support_sources})
target_link_libraries(clio_test_support PUBLIC clio_adapters clio_checker GTest::gtest PRIVATE clio_build_options)
set_property(SOURCE support/paths.cpp PROPERTY COMPILE_DEFINITIONS
  CLIO_SOURCE_DIR="${PROJECT_SOURCE_DIR}" CLIO_BINARY_DIR="${PROJECT_BINARY_DIR}" CLIO_PROGRAM="$<TARGET_FILE:clio>" CLIO_PLANTED="$<TARGET_FILE:clio_planted>")

# Tests are compiled more often than they are run: half of their compile time at -O3 is optimisation that only the reference evaluators and their random histories need.
set(clio_test_options $<$<CONFIG:Release>:-Og> $<$<CONFIG:Debug>:-O0>)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  list(APPEND clio_test_options -Wno-maybe-uninitialized)  # below -O2 GCC does not see that a variant's value is read only where it is set
endif()

# The reference evaluators and their histories, which several folders use.
file(GLOB clio_oracle_sources CONFIGURE_DEPENDS oracle/*.cpp)
list(FILTER clio_oracle_sources EXCLUDE REGEX "_test[.]cpp$")
add_library(clio_oracle STATIC ${clio_oracle_sources})
set_source_files_properties(oracle/enumerate_transactions.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # enumerate.cpp has a Walk too
target_link_libraries(clio_oracle PUBLIC clio_test_support PRIVATE clio_build_options)
target_compile_options(clio_oracle PRIVATE $<$<CONFIG:Debug>:-O1>)

# .ci/nightly builds this target with the sanitizers, and runs each program as one test of the configuration `short`, without the long tests.
# A process for each of thousands of tests costs more than most tests do. With --all, each test is one of its own.
add_custom_target(clio_short_tests)
add_dependencies(clio_short_tests clio clio_c clio_documents)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS long-tests.txt)
file(STRINGS long-tests.txt clio_long_tests REGEX "^[^#]")
list(JOIN clio_long_tests ":" clio_long_tests)

# Mutants of a header compile these again, and leave their objects out.
set_source_files_properties(checker/causal/session_guarantees_test.cpp checker/linearizable/methods_test.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

file(GLOB clio_test_folders CONFIGURE_DEPENDS LIST_DIRECTORIES true RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}
  * adapters/* analysis/* apps/* checker/* simulator/* testing/*)
foreach(path IN LISTS clio_test_folders)
  if(NOT IS_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/${path})
    continue()
  endif()
  cmake_path(GET path FILENAME folder)
  file(GLOB sources CONFIGURE_DEPENDS ${path}/*_test.cpp)
  if(sources)
    file(GLOB parts CONFIGURE_DEPENDS ${path}/*.cpp)
    list(REMOVE_ITEM parts ${clio_oracle_sources})
    add_executable(clio_${folder}_tests ${parts})
    target_link_libraries(clio_${folder}_tests PRIVATE clio_test_support clio_build_options GTest::gtest_main)
    target_compile_options(clio_${folder}_tests PRIVATE ${clio_test_options})
    if(folder MATCHES "^(cli|draw|maelstrom|playground|report|servers|systems|tracer)$")
      target_compile_options(clio_${folder}_tests PRIVATE -O0)  # they mostly wait for other programs, and compile a quarter faster
    endif()
    # Only what speaks of the program waits for it: the small suites are built under the sanitizers too.
    file(GLOB files CONFIGURE_DEPENDS ${path}/*.cpp ${path}/*.hpp)
    set(of_the_program "")
    foreach(file IN LISTS files)
      file(STRINGS ${file} includes REGEX "#include \"src/" LIMIT_COUNT 1)
      string(APPEND of_the_program "${includes}")
    endforeach()
    if(TARGET clio_program AND of_the_program)
      target_link_libraries(clio_${folder}_tests PRIVATE clio_program)
      add_dependencies(clio_${folder}_tests clio)
    endif()
    gtest_discover_tests(clio_${folder}_tests DISCOVERY_MODE PRE_TEST PROPERTIES LABELS ${folder} TIMEOUT 3600)
    if(NOT folder STREQUAL systems)
      add_dependencies(clio_short_tests clio_${folder}_tests)
      add_test(NAME Short.${folder} CONFIGURATIONS short COMMAND clio_${folder}_tests --gtest_brief=1 --gtest_filter=-${clio_long_tests})
      set_tests_properties(Short.${folder} PROPERTIES LABELS short TIMEOUT 3600)
    endif()
  endif()
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${path}/CMakeLists.txt)
    add_subdirectory(${path})
  endif()
endforeach()
