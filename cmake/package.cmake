# Packages: `cpack --config build/CPackConfig.cmake` writes a .deb, which depends on Debian's libraries, and a tarball, which brings its own.
# Both hold the systems' programs, which cpack builds first.
set(CPACK_GENERATOR DEB TGZ)
set(CPACK_PACKAGE_NAME clio)
set(CPACK_PACKAGE_VENDOR "Clio")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "${PROJECT_DESCRIPTION}")
set(CPACK_PACKAGE_DESCRIPTION "Clio decides which consistency models a recorded history satisfies, from linearizability to\nthe session guarantees, and shows the smallest reason when one is violated.")
set(CPACK_RESOURCE_FILE_LICENSE ${PROJECT_SOURCE_DIR}/LICENSE)
if(NOT CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")  # whose tarball keeps its released name
  set(CPACK_SYSTEM_NAME ${CMAKE_SYSTEM_NAME}-${CMAKE_SYSTEM_PROCESSOR})
endif()
set(CPACK_STRIP_FILES ON)
set(CPACK_PROJECT_CONFIG_FILE ${PROJECT_SOURCE_DIR}/cmake/package_of_generator.cmake)
set(CPACK_PRE_BUILD_SCRIPTS ${PROJECT_SOURCE_DIR}/cmake/package_contents.cmake)
set(CPACK_CLIO_BUILD ${PROJECT_BINARY_DIR})
set(CPACK_CLIO_COMPILER ${CMAKE_CXX_COMPILER})
set(CPACK_INSTALL_CMAKE_PROJECTS ${PROJECT_BINARY_DIR} clio ALL / ${PROJECT_BINARY_DIR} clio systems /)

set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_MAINTAINER "The authors of Clio")
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "python3, libcadical-dev, liblua5.4-dev, libsimdjson-dev, libzstd-dev, zlib1g-dev")  # for clio.py, and for programs that link the libraries

include(CPack)
