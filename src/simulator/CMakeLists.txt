# What every run is made of. The browser needs neither records nor their files.
file(GLOB clio_run_sources CONFIGURE_DEPENDS run/*.cpp)
if(EMSCRIPTEN)
  list(FILTER clio_run_sources EXCLUDE REGEX "/run/(finding|record|record_file)\\.cpp$")
endif()
add_library(clio_run STATIC ${clio_run_sources})
clio_optimise_little(clio_run)
target_link_libraries(clio_run PUBLIC clio_support PRIVATE clio_build_options)
if(EMSCRIPTEN)
  add_library(clio_servers STATIC servers/server_faults.cpp)
  target_link_libraries(clio_servers PUBLIC clio_run PRIVATE clio_build_options)
  clio_optimise_little(clio_servers)
  return()
endif()

add_subdirectory(tracer)

# The built-in client, and the probe of `clio try`.
find_package(Boost 1.74 REQUIRED)
file(GLOB clio_api_sources CONFIGURE_DEPENDS api/*.cpp)
add_library(clio_api STATIC ${clio_api_sources} ${PROJECT_SOURCE_DIR}/adapters/systems/timed_socket.cpp)
target_include_directories(clio_api SYSTEM PRIVATE ${Boost_INCLUDE_DIRS})
target_link_libraries(clio_api PUBLIC clio_run PRIVATE clio_build_options)
clio_optimise_little(clio_api ONCE)

# Starts the user's servers and clients, for real or in the tracer, and injects faults.
file(GLOB clio_servers_sources CONFIGURE_DEPENDS runtime/*.cpp clients/*.cpp servers/*.cpp)
add_library(clio_servers STATIC ${clio_servers_sources})
target_include_directories(clio_servers SYSTEM PUBLIC ${Boost_INCLUDE_DIRS})
target_link_libraries(clio_servers PUBLIC clio_api clio_run clio_tracer Threads::Threads PRIVATE clio_build_options)
clio_optimise_little(clio_servers)
