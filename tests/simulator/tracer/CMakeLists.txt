# The program that must print the same natively and simulated. It is built without sanitizers, whose own system calls and use of ptrace
# are not what is compared.
if(CMAKE_SYSTEM_NAME STREQUAL "Linux" AND CMAKE_SYSTEM_PROCESSOR MATCHES "^(x86_64|aarch64)$")
  find_package(Threads REQUIRED)
  file(GLOB clio_conformance_sources CONFIGURE_DEPENDS programs/*.cpp)
  add_executable(clio_conformance ${clio_conformance_sources})
  target_include_directories(clio_conformance PRIVATE ${PROJECT_SOURCE_DIR})
  target_compile_options(clio_conformance PRIVATE -O0 -Wall -Wextra -Wshadow)
  target_link_libraries(clio_conformance PRIVATE Threads::Threads)

  # The calls that real_disks_test.cpp makes in the simulator, thousands of times. A static program starts sooner.
  add_executable(clio_disk_calls disk_calls/main.cpp)
  target_include_directories(clio_disk_calls PRIVATE ${PROJECT_SOURCE_DIR})
  target_compile_options(clio_disk_calls PRIVATE -O0 -Wall -Wextra -Wshadow -Wno-missing-field-initializers)
  target_link_options(clio_disk_calls PRIVATE -static)
  add_dependencies(clio_tracer_tests clio_conformance clio_disk_calls)
endif()
