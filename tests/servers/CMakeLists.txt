add_subdirectory(stores)
