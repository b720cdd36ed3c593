# The libraries that several parts of the program use. Each shared library delays every start, so static ones are preferred.

# clio_find_library(NAME HEADER): defines the target clio_NAME if the library is installed.
function(clio_find_library name header)
  string(TOUPPER ${name} upper)
  find_path(CLIO_${upper}_HEADERS ${header} ${ARGN})
  find_library(CLIO_${upper} NAMES lib${name}.a ${name} ${ARGN})
  if(CLIO_${upper}_HEADERS AND CLIO_${upper})
    add_library(clio_${name} INTERFACE)
    target_include_directories(clio_${name} SYSTEM INTERFACE ${CLIO_${upper}_HEADERS})
    target_link_libraries(clio_${name} INTERFACE ${CLIO_${upper}})
  endif()
endfunction()

clio_find_library(utf8proc utf8proc.h REQUIRED)
clio_find_library(uriparser uriparser/Uri.h REQUIRED)
clio_find_library(lzma lzma.h REQUIRED)
clio_find_library(bz2 bzlib.h REQUIRED)
clio_find_library(archive archive.h REQUIRED)  # the shared one would also load libxml2 and ICU
clio_find_library(elf libelf.h)
clio_find_library(dw elfutils/libdwfl.h)

find_package(ZLIB REQUIRED)
find_package(zstd REQUIRED)
set(clio_decompressors clio_lzma clio_bz2 ZLIB::ZLIB zstd::libzstd_shared)
target_link_libraries(clio_archive INTERFACE ${clio_decompressors})
if(TARGET clio_dw AND TARGET clio_elf)
  target_link_libraries(clio_elf INTERFACE ${clio_decompressors})
  target_link_libraries(clio_dw INTERFACE clio_elf)
endif()
