# What every run is made of. The browser needs neither records nor their files.
file(GLOB clio_run_sources CONFIGURE_DEPENDS scenario/*.cpp faults/*.cpp swarm/*.cpp run/*.cpp)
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

# The runtimes handle every event of a run, so they are optimised together with clio_run.
find_package(Boost 1.74 REQUIRED)
file(GLOB clio_runtime_sources CONFIGURE_DEPENDS runtime/*.cpp)
target_sources(clio_run PRIVATE ${clio_runtime_sources})
target_include_directories(clio_run SYSTEM PUBLIC ${Boost_INCLUDE_DIRS})
target_link_libraries(clio_run PUBLIC clio_tracer Threads::Threads)

# Starts the user's servers and clients, or the built-in client, and injects faults.
file(GLOB clio_servers_sources CONFIGURE_DEPENDS api/*.cpp images/*.cpp compose/*.cpp servers/*.cpp clients/*.cpp)
add_library(clio_servers STATIC ${clio_servers_sources} ${PROJECT_SOURCE_DIR}/base/sockets/timed_socket.cpp)
target_link_libraries(clio_servers PUBLIC clio_run PRIVATE clio_archive clio_build_options)
clio_optimise_little(clio_servers ONCE)
