# What is installed: the program with its manual page and completions, the libraries with their headers, the CMake package, the pkg-config file, the Python module.
#
# Headers go to include/clio/, so that consumers write #include <clio/checker/check.hpp>; the headers themselves include "checker/..." from the repository
# root, which is include/clio/ there; include_folder.cmake does the same for the build tree.
include(CMakePackageConfigHelpers)

# The headers that docs/compatibility.md names, and those that they include.
file(GLOB clio_public_headers RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS checker/history/*.hpp checker/models/*.hpp checker/relations/*.hpp checker/measures/*.hpp)
list(APPEND clio_public_headers checker/check.hpp adapters/format.hpp adapters/lint.hpp adapters/objects/lua_object.hpp adapters/process_memory.hpp)
set(clio_installed_headers "")
while(clio_public_headers)
  list(POP_FRONT clio_public_headers header)
  if(NOT header IN_LIST clio_installed_headers)
    list(APPEND clio_installed_headers ${header})
    cmake_path(GET header PARENT_PATH folder)
    install(FILES ${PROJECT_SOURCE_DIR}/${header} DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/clio/${folder})
    file(STRINGS ${PROJECT_SOURCE_DIR}/${header} included REGEX "^#include \"")
    list(TRANSFORM included REPLACE "^#include \"([^\"]+)\".*" "\\1")
    list(APPEND clio_public_headers ${included})
  endif()
endwhile()
install(FILES ${PROJECT_SOURCE_DIR}/adapters/formats/recording/recorder.hpp DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/clio)

clio_installed_program(clio)
install(TARGETS clio RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
include(${CMAKE_CURRENT_LIST_DIR}/playground_page.cmake)
# A set for each thing that is found alone: who records needs none of the libraries that the checker is linked with.
install(TARGETS clio_checker clio_adapters EXPORT clio_libraries ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR} INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})
install(TARGETS clio_recorder EXPORT clio_recorder INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})
install(TARGETS clio_c EXPORT clio_c LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR}
  INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} PUBLIC_HEADER DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})

set(clio_package_folder ${CMAKE_INSTALL_LIBDIR}/cmake/clio)
foreach(set IN ITEMS libraries recorder c)
  install(EXPORT clio_${set} NAMESPACE clio:: FILE clio-${set}.cmake DESTINATION ${clio_package_folder})
endforeach()
configure_package_config_file(${PROJECT_SOURCE_DIR}/cmake/clioConfig.cmake.in ${PROJECT_BINARY_DIR}/clioConfig.cmake INSTALL_DESTINATION ${clio_package_folder})
write_basic_package_version_file(${PROJECT_BINARY_DIR}/clioConfigVersion.cmake COMPATIBILITY SameMajorVersion)  # later versions only add
install(FILES ${PROJECT_BINARY_DIR}/clioConfig.cmake ${PROJECT_BINARY_DIR}/clioConfigVersion.cmake DESTINATION ${clio_package_folder})

# clio.pc finds the folders from its own place, so it holds for any prefix and wherever the tarball is unpacked.
file(RELATIVE_PATH clio_headers_from_libraries ${CMAKE_INSTALL_FULL_LIBDIR} ${CMAKE_INSTALL_FULL_INCLUDEDIR})
configure_file(${CMAKE_CURRENT_LIST_DIR}/clio.pc.in ${PROJECT_BINARY_DIR}/clio.pc @ONLY)
install(FILES ${PROJECT_BINARY_DIR}/clio.pc DESTINATION ${CMAKE_INSTALL_LIBDIR}/pkgconfig)

install(FILES ${PROJECT_BINARY_DIR}/share/clio.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
install(FILES ${PROJECT_BINARY_DIR}/share/clio.bash DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions RENAME clio)
install(FILES ${PROJECT_BINARY_DIR}/share/_clio DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/site-functions)
install(FILES ${PROJECT_BINARY_DIR}/share/clio.fish DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d)

# Debian's python3 finds modules in /usr/lib/python3/dist-packages; below /usr/local only in a folder of its own version.
install(CODE "set(clio_module \"${PROJECT_SOURCE_DIR}/python/clio.py\")")
install(CODE [[
  set(folder python3)
  if(CMAKE_INSTALL_PREFIX STREQUAL "/usr/local")
    execute_process(COMMAND /usr/bin/python3 -c "import sys; print('python%d.%d' % sys.version_info[:2], end='')" OUTPUT_VARIABLE version RESULT_VARIABLE failed ERROR_QUIET)
    if(NOT failed)
      set(folder ${version})
    endif()
  endif()
  file(INSTALL "${clio_module}" DESTINATION "${CMAKE_INSTALL_PREFIX}/lib/${folder}/dist-packages")
]])

# `clio recipe` looks in ../share/clio/recipes, seen from the program's folder. The links between recipes stay links.
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/recipes ${PROJECT_BINARY_DIR}/share/clio/recipes SYMBOLIC)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/recipes DESTINATION ${clio_playground_folder} USE_SOURCE_PERMISSIONS PATTERN __pycache__ EXCLUDE PATTERN clio-gate EXCLUDE)

install(DIRECTORY ${PROJECT_SOURCE_DIR}/go DESTINATION ${CMAKE_INSTALL_DATADIR}/clio PATTERN "*_test.go" EXCLUDE)

# The histories that the README begins with, and the pages that the program's help names, as they stand in the repository, so that their links hold.
set(clio_pages ${CMAKE_INSTALL_DOCDIR})
foreach(page IN ITEMS README.md CHANGELOG.md GLOSSARY.md CONTRIBUTING.md ARCHITECTURE.md LICENSE checker/engines/README.md tests/oracle/README.md tests/mutants/README.md tests/races/README.md tests/raft/README.md tests/runtimes/README.md tests/testing/search/README.md src/apps/c_api/clio.h)
  cmake_path(GET page PARENT_PATH folder)
  install(FILES ${PROJECT_SOURCE_DIR}/${page} DESTINATION ${clio_pages}/${folder})
endforeach()
install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs ${PROJECT_SOURCE_DIR}/histories DESTINATION ${clio_pages} USE_SOURCE_PERMISSIONS)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/adapters ${PROJECT_SOURCE_DIR}/recipes DESTINATION ${clio_pages} FILES_MATCHING PATTERN README.md PATTERN "*.lua" PATTERN clio_client.py PATTERN clio_client.cjs)
