# Read by cpack once for each kind of package, after it has installed and before it packs.
set(prefix "${CPACK_TEMPORARY_INSTALL_DIRECTORY}${CPACK_PACKAGING_INSTALL_PREFIX}")
if(NOT CPACK_GENERATOR STREQUAL "DEB")
  execute_process(COMMAND ${CMAKE_COMMAND} -D "ROOT=${prefix}" -D "BUILD=${CPACK_CLIO_BUILD}" -P "${CMAKE_CURRENT_LIST_DIR}/bundle_libraries.cmake"
                  COMMAND_ERROR_IS_FATAL ANY)
  return()
endif()

# The .deb depends on what clio and libclio.so need, and only recommends what the systems' programs need beyond that.
# cpack's own call of dpkg-shlibdeps cannot tell the two apart. That program wants to run in a source package, so it gets an empty one.
file(GLOB_RECURSE library "${prefix}/libclio.so.*.*")
file(GLOB systems "${prefix}/bin/clio-*")
include(${CMAKE_CURRENT_LIST_DIR}/relative_rpaths.cmake)
clio_keep_relative_rpaths("${prefix}/bin/clio" ${library} ${systems})

# Debian 12 has older libraries than GCC 16 needs, so the package brings them.
cmake_path(GET library PARENT_PATH library_folder)
file(MAKE_DIRECTORY "${library_folder}/clio")
foreach(name IN ITEMS libstdc++.so.6 libgcc_s.so.1)
  execute_process(COMMAND "${CPACK_CLIO_COMPILER}" -print-file-name=${name} OUTPUT_VARIABLE path OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  file(COPY_FILE "${path}" "${library_folder}/clio/${name}")
endforeach()
file(COPY_FILE /usr/share/doc/libstdc++6/copyright "${library_folder}/clio/copyright")

set(source_package "${CPACK_TOPLEVEL_DIRECTORY}/dependencies")
file(WRITE "${source_package}/debian/control" "")
execute_process(COMMAND dpkg-shlibdeps -O --ignore-missing-info -dDepends "${prefix}/bin/clio" ${library} -dRecommends ${systems}
                WORKING_DIRECTORY "${source_package}" OUTPUT_VARIABLE fields ERROR_VARIABLE errors RESULT_VARIABLE failed)
if(failed)
  message(FATAL_ERROR "dpkg-shlibdeps (of the package dpkg-dev) failed: ${failed}\n${errors}")
endif()
foreach(field IN ITEMS Depends Recommends)
  if(fields MATCHES "shlibs:${field}=([^\n]*)")
    string(TOUPPER ${field} field)
    set(CPACK_DEBIAN_PACKAGE_${field} "${CMAKE_MATCH_1}")
  endif()
endforeach()
