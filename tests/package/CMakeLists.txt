# A consumer project that finds the installed package: installed into the build tree, then configured, built and run there.
add_test(NAME Package.IsFoundAndUsedByAProjectOfItsOwn
  COMMAND ${CMAKE_COMMAND} -DBUILD=${PROJECT_BINARY_DIR} -DCONSUMER=${CMAKE_CURRENT_SOURCE_DIR}/consumer -DWORK=${CMAKE_CURRENT_BINARY_DIR}/consumer
          -DGENERATOR=${CMAKE_GENERATOR} -DSANITIZE=${CLIO_SANITIZE} -DCXX=${CMAKE_CXX_COMPILER} -DTYPE=${CMAKE_BUILD_TYPE}
          -P ${CMAKE_CURRENT_SOURCE_DIR}/install_and_consume.cmake)
set_tests_properties(Package.IsFoundAndUsedByAProjectOfItsOwn PROPERTIES LABELS package TIMEOUT 1200)

add_test(NAME Package.RunsWhereItIsUnpacked COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/packages.sh ${PROJECT_BINARY_DIR} ${CMAKE_CURRENT_BINARY_DIR}/packages)
set_tests_properties(Package.RunsWhereItIsUnpacked PROPERTIES LABELS package TIMEOUT 600 SKIP_RETURN_CODE 77)

add_test(NAME Package.GivesOnePartWithoutTheOthers
  COMMAND ${CMAKE_COMMAND} -DBUILD=${PROJECT_BINARY_DIR} -DSOURCE=${PROJECT_SOURCE_DIR} -DPARTS=${CMAKE_CURRENT_SOURCE_DIR}/parts -DWORK=${CMAKE_CURRENT_BINARY_DIR}/parts
          -DGENERATOR=${CMAKE_GENERATOR} -DCXX=${CMAKE_CXX_COMPILER} -DTYPE=${CMAKE_BUILD_TYPE} -P ${CMAKE_CURRENT_SOURCE_DIR}/one_part.cmake)
set_tests_properties(Package.GivesOnePartWithoutTheOthers PROPERTIES LABELS package TIMEOUT 600)

add_test(NAME Package.IncludesThePlaygroundWhereItWasBuilt
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/playground.sh ${PROJECT_SOURCE_DIR} $<TARGET_FILE:clio> ${CMAKE_CURRENT_BINARY_DIR}/playground)
set_tests_properties(Package.IncludesThePlaygroundWhereItWasBuilt PROPERTIES LABELS package TIMEOUT 600)
