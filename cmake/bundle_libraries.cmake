# Turns an installed prefix into one whose programs run on any Linux of this architecture. cpack's tarball and the wheel use it.
# usage: cmake -D ROOT=PREFIX -D BUILD=BUILD_FOLDER -P cmake/bundle_libraries.cmake
#
#   bin/NAME            the launcher (src/apps/launcher), once for each program
#   libexec/clio/NAME   the program
#   lib/clio/           the libraries that the programs need; libclio.so looks here too
#   lib/clio/runtime/   the loader, glibc and GCC's libraries; libclio.so runs in other people's processes, and must use theirs
#   lib/clio/licenses/  the libraries' copyright files, and the list of their source packages
#
# It makes no symbolic links, because a wheel cannot hold any.
cmake_minimum_required(VERSION 4.4)

if(NOT ROOT OR NOT BUILD)
  message(FATAL_ERROR "usage: cmake -D ROOT=PREFIX -D BUILD=BUILD_FOLDER -P ${CMAKE_CURRENT_LIST_FILE}")
endif()
cmake_path(ABSOLUTE_PATH ROOT)
cmake_path(ABSOLUTE_PATH BUILD)
set(launcher "${BUILD}/src/apps/launcher/launcher")
if(NOT EXISTS "${launcher}")
  message(FATAL_ERROR "${launcher} is not built. It needs Linux, glibc 2.34 or later with its static library, and a build without sanitizers.")
elseif(NOT EXISTS "${ROOT}/bin/clio")
  message(FATAL_ERROR "${ROOT}/bin/clio is missing. Install Clio there first.")
elseif(EXISTS "${ROOT}/libexec/clio")
  message(FATAL_ERROR "${ROOT} is bundled already. Install Clio into an empty folder.")
endif()

# Copies the copyright files of the Debian packages that hold these libraries, and the licence texts that they refer to.
function(clio_copy_licenses folder)
  find_program(dpkg_query dpkg-query)
  if(NOT dpkg_query)
    message(WARNING "There is no dpkg here. Add the licences of the bundled libraries to ${folder} before you distribute them.")
    return()
  endif()
  # dpkg knows a library under /lib or under /usr/lib, so it is asked for both.
  set(paths "")
  foreach(library IN LISTS ARGN)
    file(REAL_PATH "${library}" path)
    string(REGEX REPLACE "^/usr/" "/" other_path "${path}")
    list(APPEND paths "${path}" "${other_path}")
  endforeach()
  execute_process(COMMAND ${dpkg_query} --search ${paths} OUTPUT_VARIABLE owners ERROR_QUIET)
  set(packages "")
  set(of_gcc "")
  foreach(library IN LISTS ARGN)
    file(REAL_PATH "${library}" path)
    cmake_path(GET path FILENAME name)
    string(REGEX REPLACE "[+.]" "[\\0]" name "${name}")
    if("\n${owners}" MATCHES "\n([^ \n]+): [^\n]*/${name}\n")
      list(APPEND packages ${CMAKE_MATCH_1})
    elseif(library MATCHES "/lib(stdc[+][+]|gcc_s)[.]")
      cmake_path(GET path FILENAME name)
      string(APPEND of_gcc "${name} is not from a package, but from the GCC that built Clio. Its source is at https://gcc.gnu.org.\n")
    else()
      message(WARNING "${library} belongs to no package. Add its licence to ${folder} before you distribute it.")
    endif()
  endforeach()
  list(REMOVE_DUPLICATES packages)

  execute_process(COMMAND ${dpkg_query} --show "--showformat=\${Package}: \${source:Package}=\${source:Version}\n" ${packages}
                  OUTPUT_VARIABLE sources COMMAND_ERROR_IS_FATAL ANY)
  cmake_host_system_information(RESULT system QUERY DISTRIB_PRETTY_NAME)
  file(WRITE "${folder}/SOURCES" "The bundled libraries are unchanged files of these packages of ${system}.\n"
                                 "There, `apt-get source NAME=VERSION` gets their source.\n\n${sources}\n${of_gcc}")
  list(APPEND packages libstdc++6)  # its copyright file covers GCC's libraries
  list(TRANSFORM packages REPLACE ":.*" "")  # the architecture
  foreach(package IN LISTS packages)
    set(copyright /usr/share/doc/${package}/copyright)
    if(NOT EXISTS ${copyright})
      message(WARNING "${copyright} is missing. Add it to ${folder} before you distribute the libraries.")
      continue()
    endif()
    file(COPY_FILE ${copyright} "${folder}/${package}.copyright")
    file(READ ${copyright} text)
    string(REGEX MATCHALL "/usr/share/common-licenses/[-A-Za-z0-9.]*[A-Za-z0-9]" licenses "${text}")
    foreach(license IN LISTS licenses)
      cmake_path(GET license FILENAME name)
      if(EXISTS ${license})
        file(COPY_FILE ${license} "${folder}/${name}")
      endif()
    endforeach()
  endforeach()
endfunction()

file(GLOB programs "${ROOT}/bin/clio" "${ROOT}/bin/clio-*")
file(GLOB c_interface "${ROOT}/lib/libclio.so.?")
file(GET_RUNTIME_DEPENDENCIES EXECUTABLES ${programs} LIBRARIES ${c_interface} RESOLVED_DEPENDENCIES_VAR libraries UNRESOLVED_DEPENDENCIES_VAR missing)
if(missing)
  message(FATAL_ERROR "Clio's programs need ${missing}, which are not installed here.")
endif()

# To look up a host or a user, glibc loads the modules that the host's /etc/nsswitch.conf names. They may need these parts of glibc,
# which share private symbols with libc. So these are bundled too, and none comes from the host in another version.
set(glibc_parts "c|m|dl|rt|pthread|resolv|util|anl|nss_(files|dns|compat|hesiod)")
set(libc ${libraries})
list(FILTER libc INCLUDE REGEX "/libc[.]so[.]6$")
cmake_path(GET libc PARENT_PATH glibc_folder)
file(GLOB glibc "${glibc_folder}/lib*.so.?")
list(FILTER glibc INCLUDE REGEX "/lib(${glibc_parts})[.]so[.].$|/libnsl[.]so[.]1$")
list(APPEND libraries ${glibc})
list(REMOVE_DUPLICATES libraries)

file(MAKE_DIRECTORY "${ROOT}/lib/clio/runtime" "${ROOT}/libexec/clio")
foreach(library IN LISTS libraries)
  cmake_path(GET library FILENAME name)
  if(name MATCHES "^ld(-linux|64)")
    set(name runtime/ld-linux.so)  # one name on all architectures
  elseif(library IN_LIST glibc OR name MATCHES "^lib(stdc[+][+]|gcc_s)[.]")
    set(name runtime/${name})
  endif()
  file(COPY_FILE "${library}" "${ROOT}/lib/clio/${name}")
endforeach()
file(STRINGS "${BUILD}/CMakeCache.txt" static_libraries REGEX "^CLIO_[A-Z0-9_]+:FILEPATH=.*[.]a$")
list(TRANSFORM static_libraries REPLACE "^[^=]*=" "")
clio_copy_licenses("${ROOT}/lib/clio/licenses" ${libraries} ${static_libraries})

include(${CMAKE_CURRENT_LIST_DIR}/relative_rpaths.cmake)
clio_keep_relative_rpaths(${programs} ${c_interface})
foreach(program IN LISTS programs)
  cmake_path(GET program FILENAME name)
  file(RENAME "${program}" "${ROOT}/libexec/clio/${name}")
  file(COPY_FILE "${launcher}" "${program}")
endforeach()
