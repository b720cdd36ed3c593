file(GLOB clio_support_sources CONFIGURE_DEPENDS text/*.cpp json/*.cpp)
add_library(clio_support STATIC ${clio_support_sources})
target_link_libraries(clio_support PUBLIC clio_adapters clio_checker nlohmann_json::nlohmann_json clio_uriparser PRIVATE clio_utf8proc clio_build_options)
clio_optimise_little(clio_support ONCE)
