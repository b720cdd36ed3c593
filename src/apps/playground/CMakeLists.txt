# The checker and the store for a page in the browser. What a browser runs is built with the preset "playground" (scripts/playground.sh).
add_library(clio_playground STATIC EXCLUDE_FROM_ALL goals.cpp open_reads.cpp playground.cpp scene.cpp store.cpp story.cpp timeline.cpp)
target_link_libraries(clio_playground PUBLIC clio_report clio_testing PRIVATE clio_build_options)
target_compile_options(clio_playground PRIVATE ${clio_cold_code})
if(NOT EMSCRIPTEN)
  return()
endif()

# clio_module.wasm, and a script that defines ClioModule, which starts it.
add_executable(clio_module module.cpp)
target_link_libraries(clio_module PRIVATE clio_playground clio_build_options)
target_link_options(clio_module PRIVATE
  -sMODULARIZE=1 -sEXPORT_NAME=ClioModule -sENVIRONMENT=web,worker
  -sEXPORTED_FUNCTIONS=_clio_playground_answer,_clio_playground_store,_malloc,_free -sEXPORTED_RUNTIME_METHODS=HEAPU8 -sINVOKE_RUN=0
  -sSTACK_SIZE=5MB -sALLOW_MEMORY_GROWTH=1 -sMAXIMUM_MEMORY=2GB -sFILESYSTEM=0)
