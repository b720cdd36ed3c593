# What differs between systems: the source in checker/platform/, and the linker's flags.

if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  set(clio_usual_platform linux)
else()
  set(clio_usual_platform posix)
endif()
set(CLIO_PLATFORM ${clio_usual_platform} CACHE STRING "The system calls that Clio may use: linux or posix")
set_property(CACHE CLIO_PLATFORM PROPERTY STRINGS linux posix)
if(NOT CLIO_PLATFORM MATCHES "^(${clio_usual_platform}|posix)$")
  message(FATAL_ERROR "Clio: CLIO_PLATFORM is '${CLIO_PLATFORM}'; expected posix, or linux on Linux")
endif()

# clio_platform_object(TARGET PLATFORM): that platform as one object file. It is no part of a unity batch, so that a program can
# replace it by linking another one first.
function(clio_platform_object target platform)
  add_library(${target} OBJECT ${PROJECT_SOURCE_DIR}/checker/platform/${platform}.cpp)
  set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
  target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(${target} PRIVATE clio_build_options)
endfunction()
clio_platform_object(clio_platform ${CLIO_PLATFORM})

# Homebrew, conda and the BSDs' ports put headers where the compiler does not look.
if(NOT EMSCRIPTEN)
  find_path(CLIO_CADICAL_HEADERS cadical.hpp)
  find_path(CLIO_XXHASH_HEADERS xxhash.h)
  foreach(folder IN ITEMS ${CLIO_CADICAL_HEADERS} ${CLIO_XXHASH_HEADERS})
    if(folder)
      include_directories(SYSTEM ${folder})
    endif()
  endforeach()
endif()

# clio_installed_program(TARGET): lets the program find the libraries that the .deb brings.
function(clio_installed_program target)
  set_target_properties(${target} PROPERTIES INSTALL_RPATH "${clio_origin}/../${CMAKE_INSTALL_LIBDIR}/clio" BUILD_WITH_INSTALL_RPATH ON)
endfunction()

# clio_origin: in a search path for libraries, the folder of the file that is being loaded.
# clio_export_only_c: a shared library hides the symbols of the static libraries inside it.
if(APPLE)
  set(clio_origin "@loader_path")
  set(clio_export_only_c "LINKER:-exported_symbol,_clio_*")
elseif(NOT EMSCRIPTEN)
  set(clio_origin "\$ORIGIN")
  include(CheckLinkerFlag)
  check_linker_flag(CXX "LINKER:--exclude-libs,ALL" CLIO_LINKER_EXCLUDES_LIBRARIES)
  if(CLIO_LINKER_EXCLUDES_LIBRARIES)
    set(clio_export_only_c "LINKER:--exclude-libs,ALL")
  endif()
endif()
