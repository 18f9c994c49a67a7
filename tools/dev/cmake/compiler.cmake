# Tanji is compiled with GCC 16. Clang serves the linter, the fuzzers and the coverage report.
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
    # By itself, Clang takes the system's standard library, which may be older than that of the g++ on the PATH.
    execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
    cmake_path(GET libgcc PARENT_PATH gcc_folder)
    add_compile_options(--gcc-install-dir=${gcc_folder})
    add_link_options(--gcc-install-dir=${gcc_folder})
elseif(CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
    message(FATAL_ERROR "Tanji needs GCC 16 or newer, but ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_VERSION}.")
else()
    # g++ collects its garbage only above 1 GB, which saves a tenth of its time.
    add_compile_options(--param=ggc-min-heapsize=1048576)
endif()
