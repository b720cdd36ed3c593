# Read by cpack once for each kind of package, before it installs.
message(STATUS "Building the systems' programs")
execute_process(COMMAND ${CMAKE_COMMAND} --build "${CPACK_CLIO_BUILD}" --target systems COMMAND_ERROR_IS_FATAL ANY)
if(CPACK_GENERATOR STREQUAL "DEB")
  set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
endif()
