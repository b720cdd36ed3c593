# The toolchain file of the presets fuzz and tidy: Clang 22 with the standard library of GCC 16, which need not be the system's.
set(CMAKE_C_COMPILER clang-22)
set(CMAKE_CXX_COMPILER clang++-22)
find_program(CLIO_GCC NAMES g++-16 g++ REQUIRED)
execute_process(COMMAND ${CLIO_GCC} -print-libgcc-file-name OUTPUT_VARIABLE clio_libgcc OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
cmake_path(SET clio_libgcc NORMALIZE "${clio_libgcc}")
cmake_path(GET clio_libgcc PARENT_PATH clio_gcc_folder)
set(CMAKE_CXX_FLAGS_INIT "--gcc-install-dir=${clio_gcc_folder}")
set(CMAKE_EXE_LINKER_FLAGS_INIT "-Wl,-rpath,${clio_gcc_folder}")
