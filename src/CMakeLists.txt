# The six parts, each after those that it depends on. For browsers, each builds only what the playground needs.
find_package(nlohmann_json REQUIRED)

add_subdirectory(support)
add_subdirectory(analysis)
add_subdirectory(simulator)
add_subdirectory(store)
add_subdirectory(testing)
add_subdirectory(apps)
