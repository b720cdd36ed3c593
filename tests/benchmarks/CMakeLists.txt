# The generator of large histories (tests/generator holds it to what it says), and what is measured with them.
add_library(clio_simulation STATIC arguments.cpp history_text.cpp simulation.cpp
            transaction_arguments.cpp transaction_plants.cpp transaction_stores.cpp transaction_text.cpp transactions.cpp run_history.cpp)
target_link_libraries(clio_simulation PUBLIC clio_checker PRIVATE clio_build_options)

add_executable(clio-generate generate.cpp)
target_link_libraries(clio-generate PRIVATE clio_simulation clio_adapters clio_build_options)

add_executable(clio-stream stream.cpp)
target_link_libraries(clio-stream PRIVATE clio_simulation clio_build_options)

add_executable(clio-lagging lagging.cpp ../support/lagging_store.cpp)
target_link_libraries(clio-lagging PRIVATE clio_adapters clio_build_options)

if(NOT CLIO_BUILD_BENCHMARKS)
  return()
endif()

find_package(benchmark REQUIRED)
add_executable(clio-benchmarks engine_benchmarks.cpp reading_benchmarks.cpp step_benchmarks.cpp)
target_link_libraries(clio-benchmarks PRIVATE clio_simulation clio_adapters clio_checker clio_build_options benchmark::benchmark)

add_executable(clio-linear-benchmarks linear_benchmarks.cpp)
target_link_libraries(clio-linear-benchmarks PRIVATE clio_simulation clio_checker clio_build_options benchmark::benchmark)

add_executable(clio-store-benchmarks store_benchmarks.cpp)
target_link_libraries(clio-store-benchmarks PRIVATE clio_testing clio_build_options benchmark::benchmark)
