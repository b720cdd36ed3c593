# The included replicated store. clio_store: protocols, manager, clients and the simulator; knows neither sockets nor the checker (but for its assertions).
# clio_store_net: one replica as a process, with sockets and SQLite.
find_package(Boost 1.74 REQUIRED)
find_package(SQLite3 REQUIRED)

file(GLOB_RECURSE clio_store_sources CONFIGURE_DEPENDS *.cpp)
list(FILTER clio_store_sources EXCLUDE REGEX "/src/store/net/")
clio_tiered_library(clio_store SOURCES ${clio_store_sources} HOT "(client|core|manager|run|sim)/[a-z]+" "hand/(explore|successors|transitions)" "protocols/(async_)?primary_backup[a-z_]*")
target_link_libraries(clio_store PUBLIC clio_run PRIVATE clio_adapters ${CLIO_LUA} clio_build_options)
target_include_directories(clio_store SYSTEM PRIVATE ${CLIO_LUA_HEADERS})
target_include_directories(clio_store PUBLIC ${PROJECT_SOURCE_DIR})
if(EMSCRIPTEN)  # the playground's runs are short, and its page should be small
  target_compile_options(clio_store PRIVATE ${clio_cold_code})
  return()
endif()

file(GLOB clio_store_net_sources CONFIGURE_DEPENDS net/*.cpp)
add_library(clio_store_net STATIC ${clio_store_net_sources})
target_include_directories(clio_store_net SYSTEM PUBLIC ${Boost_INCLUDE_DIRS})
clio_optimise_little(clio_store_net ONCE)
target_link_libraries(clio_store_net PUBLIC clio_store Threads::Threads PRIVATE SQLite3::SQLite3 clio_checker clio_build_options)
