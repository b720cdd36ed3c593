# The manual: its generated tables, its size, and the checks of its site. The stage `site` of .ci/run builds the real one.
find_package(Python3 COMPONENTS Interpreter)
if(Python3_FOUND)
  foreach(class IN ITEMS Manual Site)
    add_test(NAME Site.${class} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/site_test.py ${class})
    set_tests_properties(Site.${class} PROPERTIES LABELS site TIMEOUT 600 SKIP_REGULAR_EXPRESSION "skipped=" ENVIRONMENT "CLIO=$<TARGET_FILE:clio>")
  endforeach()
endif()
