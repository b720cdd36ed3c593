# Puts the playground where `clio playground` looks for it: ../share/clio/clio.html, seen from the program's folder.
#
# scripts/playground.sh writes build/clio.html, whatever this build's folder is called. It may run after CMake, or never.
# So the build folder gets a link that may dangle, and the file is looked for only when Clio is installed or packaged.
set(clio_playground_page ${PROJECT_SOURCE_DIR}/build/clio.html)

file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/share/clio)
file(CREATE_LINK ${clio_playground_page} ${PROJECT_BINARY_DIR}/share/clio/clio.html SYMBOLIC)

cmake_path(SET clio_playground_folder NORMALIZE ${CMAKE_INSTALL_BINDIR}/../share/clio)
install(FILES ${clio_playground_page} DESTINATION ${clio_playground_folder} OPTIONAL)
