# A consumer project that finds the installed package: installed into the build tree, then configured, built and run there.
add_test(NAME Package.IsFoundAndUsedByAProjectOfItsOwn
  COMMAND ${CMAKE_COMMAND} -DBUILD=${PROJECT_BINARY_DIR} -DCONSUMER=${CMAKE_CURRENT_SOURCE_DIR}/consumer -DWORK=${CMAKE_CURRENT_BINARY_DIR}/consumer
          -DGENERATOR=${CMAKE_GENERATOR} -DSANITIZE=${CLIO_SANITIZE} -DCXX=${CMAKE_CXX_COMPILER} -DTYPE=${CMAKE_BUILD_TYPE}
          -P ${CMAKE_CURRENT_SOURCE_DIR}/install_and_consume.cmake)
set_tests_properties(Package.IsFoundAndUsedByAProjectOfItsOwn PROPERTIES LABELS package TIMEOUT 1200)

# The first of these tests makes the packages, and the others use its tarball. Each is told the systems whose libraries were found.
set(clio_packages ${CMAKE_CURRENT_BINARY_DIR}/packages)
set(clio_packaged_systems "")
foreach(system IN ITEMS redis etcd postgres zookeeper)
  if(TARGET clio-${system})
    list(APPEND clio_packaged_systems ${system})
  endif()
endforeach()
add_test(NAME Package.RunsWhereItIsUnpacked COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/packages.sh ${PROJECT_BINARY_DIR} ${clio_packages} ${clio_packaged_systems})
add_test(NAME Package.RunsOnGlibc228 COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/old_glibc.sh ${CMAKE_CXX_COMPILER} ${clio_packages} ${clio_packaged_systems})
add_test(NAME Package.IsLinkedThroughPkgConfig COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/pkg_config.sh ${CMAKE_CXX_COMPILER} ${clio_packages} ${PROJECT_VERSION})
add_test(NAME Package.RunsRecipes COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/recipes.sh ${clio_packages})
set_tests_properties(Package.RunsWhereItIsUnpacked PROPERTIES LABELS package TIMEOUT 600 SKIP_RETURN_CODE 77 FIXTURES_SETUP packages RESOURCE_LOCK build_folder)
set_tests_properties(Package.RunsOnGlibc228 Package.IsLinkedThroughPkgConfig Package.RunsRecipes PROPERTIES LABELS package TIMEOUT 1200 SKIP_RETURN_CODE 77 FIXTURES_REQUIRED packages)

add_test(NAME Package.IsNotReleasedUnderAnotherVersionsTag COMMAND ${PROJECT_SOURCE_DIR}/scripts/release.sh ${CMAKE_CURRENT_BINARY_DIR}/release v0.0.1)
set_tests_properties(Package.IsNotReleasedUnderAnotherVersionsTag PROPERTIES LABELS package TIMEOUT 60
  PASS_REGULAR_EXPRESSION "^clio: the tag is v0.0.1, but CMakeLists.txt has the version ${PROJECT_VERSION}[^\n]*\n$")

add_test(NAME Package.GivesOnePartWithoutTheOthers
  COMMAND ${CMAKE_COMMAND} -DBUILD=${PROJECT_BINARY_DIR} -DSOURCE=${PROJECT_SOURCE_DIR} -DPARTS=${CMAKE_CURRENT_SOURCE_DIR}/parts -DWORK=${CMAKE_CURRENT_BINARY_DIR}/parts
          -DGENERATOR=${CMAKE_GENERATOR} -DCXX=${CMAKE_CXX_COMPILER} -DTYPE=${CMAKE_BUILD_TYPE} -P ${CMAKE_CURRENT_SOURCE_DIR}/one_part.cmake)
set_tests_properties(Package.GivesOnePartWithoutTheOthers PROPERTIES LABELS package TIMEOUT 600)

add_test(NAME Package.IncludesThePlaygroundWhereItWasBuilt
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/playground.sh ${PROJECT_SOURCE_DIR} $<TARGET_FILE:clio> ${CMAKE_CURRENT_BINARY_DIR}/playground)
set_tests_properties(Package.IncludesThePlaygroundWhereItWasBuilt PROPERTIES LABELS package TIMEOUT 600)
