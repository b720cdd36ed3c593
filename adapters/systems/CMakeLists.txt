# Programs that let `clio record --system` ask real stores. Each needs its store's client library, and is left out where that is missing.
# They are built on demand (cmake --build build --target systems), since most people never need them and they would take a sixth of the first build.
# Each target is excluded by itself, because `cmake --install` skips a folder that is excluded as a whole.
add_custom_target(systems)
find_package(CLI11 REQUIRED)
find_package(nlohmann_json REQUIRED)

add_library(clio_systems STATIC system.cpp)
target_sources(clio_systems PRIVATE $<TARGET_OBJECTS:clio_platform>)
target_include_directories(clio_systems PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(clio_systems PUBLIC CLI11::CLI11 nlohmann_json::nlohmann_json PRIVATE clio_build_options)
target_compile_options(clio_systems PUBLIC ${clio_cold_code})

# clio_system(NAME HEADER LIBRARY...): the program clio-NAME
function(clio_system name header)
  string(TOUPPER ${name} upper)
  find_path(CLIO_${upper}_HEADERS ${header} PATH_SUFFIXES postgresql)
  set(libraries "")
  if(ARGN)
    find_library(CLIO_${upper}_LIBRARY NAMES ${ARGN})
    set(libraries ${CLIO_${upper}_LIBRARY})
  endif()
  if(NOT CLIO_${upper}_HEADERS OR (ARGN AND NOT libraries))
    message(STATUS "Clio: clio-${name} is left out, since ${header} or its library is missing")
    return()
  endif()
  add_executable(clio-${name} ${name}.cpp)
  target_include_directories(clio-${name} SYSTEM PRIVATE ${CLIO_${upper}_HEADERS})
  target_link_libraries(clio-${name} PRIVATE clio_systems ${libraries} clio_build_options)
  add_dependencies(systems clio-${name})
  set_target_properties(clio_systems clio-${name} PROPERTIES EXCLUDE_FROM_ALL TRUE)
  install(CODE "if(NOT EXISTS \"$<TARGET_FILE:clio-${name}>\")
    message(FATAL_ERROR \"clio-${name} is not built. First run: cmake --build ${PROJECT_BINARY_DIR} --target systems\")
  endif()" COMPONENT systems EXCLUDE_FROM_ALL)
  install(TARGETS clio-${name} RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT systems EXCLUDE_FROM_ALL)
endfunction()

clio_system(redis hiredis/hiredis.h hiredis)
clio_system(etcd boost/beast/http.hpp)
clio_system(postgres libpq-fe.h pq)
clio_system(zookeeper zookeeper/zookeeper.h zookeeper_mt)
if(TARGET clio-zookeeper)
  target_compile_definitions(clio-zookeeper PRIVATE THREADED)  # the blocking functions
endif()
