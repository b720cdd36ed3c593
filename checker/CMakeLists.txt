# The verdict library. Depends on the standard library, Boost.Graph (headers) and CaDiCaL only.
file(GLOB_RECURSE clio_checker_sources CONFIGURE_DEPENDS *.cpp)
list(FILTER clio_checker_sources EXCLUDE REGEX "/checker/platform/[a-z]+\\.cpp$")  # cmake/platform.cmake chooses one
find_package(Boost 1.74 ${clio_required})
find_library(CLIO_CADICAL cadical ${clio_required})
if(NOT Boost_FOUND OR NOT CLIO_CADICAL)
  message(STATUS "Clio: clio::checker is left out, since Boost or CaDiCaL is not installed")
  return()
endif()

# What finds words for a violation that has been found, and what works on few operations.
clio_cold_sources(clio_checker clio_checker_sources "explain/(objects/)?[a-z]+_(story|teller)" explain/anomaly explain/cause explain/contradiction explain/describe explain/headline
  explain/impossible_read explain/sentence explain/short_values explain/words explain/version_words asynchronous/stories asynchronous/counterexamples "models/[a-z_]+"
  "explain/(ambiguous_cas|difference|explain|explaining_time|inquiry|offered_answers|phrases|right_answers|rounded_time|story|suspect)" "kafka/[a-z_]+" checker/inference
  checker/unsure_cas checker/verdict history/duration history/notes scans/scans support/assert support/nearest)
add_library(clio_checker STATIC ${clio_checker_sources} $<TARGET_OBJECTS:clio_platform>)
add_library(clio::checker ALIAS clio_checker)
set_target_properties(clio_checker PROPERTIES EXPORT_NAME checker)
target_include_directories(clio_checker PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>)
target_include_directories(clio_checker SYSTEM PRIVATE ${Boost_INCLUDE_DIRS})
target_link_libraries(clio_checker PUBLIC Threads::Threads PRIVATE $<BUILD_INTERFACE:clio_build_options> $<BUILD_INTERFACE:${CLIO_CADICAL}> $<INSTALL_INTERFACE:clio::cadical>)
target_compile_features(clio_checker PUBLIC cxx_std_20)
