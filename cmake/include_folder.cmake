# What installed headers are called, <clio/checker/check.hpp>, holds in the build tree too: a folder there has links to the sources.
set(clio_link_folder ${PROJECT_BINARY_DIR}/include/clio)
file(MAKE_DIRECTORY ${clio_link_folder})
foreach(folder IN ITEMS checker adapters)
  file(CREATE_LINK ${PROJECT_SOURCE_DIR}/${folder} ${clio_link_folder}/${folder} SYMBOLIC)
endforeach()
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/adapters/formats/recording/recorder.hpp ${clio_link_folder}/recorder.hpp SYMBOLIC)
target_include_directories(clio_recorder INTERFACE $<BUILD_INTERFACE:${PROJECT_BINARY_DIR}/include> $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
if(TARGET clio_checker)
  target_include_directories(clio_checker PUBLIC
    $<BUILD_INTERFACE:${PROJECT_BINARY_DIR}/include> $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}> $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}/clio>)
endif()
