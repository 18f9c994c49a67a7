# The programs need the libstdc++ of their compiler, which is newer than any server's. So each package has a private
# copy. The system's C++ libraries then use it too. Linked statically, it would be a second one in the process.

# install_gcc_runtime(PACKAGE PROGRAM…): each program is given by its path under the prefix.
function(install_gcc_runtime package)
    set(prefix "\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}")
    set(folder lib/${package}/gcc)  # one level higher, CPack would take them for public libraries
    foreach(library libstdc++.so.6 libgcc_s.so.1)
        execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=${library}
            OUTPUT_VARIABLE path OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
        file(REAL_PATH ${path} path)
        install(FILES ${path} RENAME ${library} DESTINATION ${folder} COMPONENT ${package})
        # Debugging information is nine tenths of them, and names the folders of whoever built the compiler.
        install(CODE "execute_process(COMMAND \"${CMAKE_STRIP}\" \"${prefix}/${folder}/${library}\"
            COMMAND_ERROR_IS_FATAL ANY)" COMPONENT ${package})
    endforeach()
    # apt needs libstdc++6, so the host has this notice.
    install(FILES /usr/share/doc/libstdc++6/copyright RENAME copyright.gcc
        DESTINATION share/doc/${package} COMPONENT ${package} OPTIONAL)

    foreach(program ${ARGN})
        cmake_path(GET program FILENAME target)
        cmake_path(GET program PARENT_PATH origin)
        cmake_path(RELATIVE_PATH folder BASE_DIRECTORY ${origin} OUTPUT_VARIABLE relative)
        # Not INSTALL_RPATH: its padding makes the built program load libraries from the working directory.
        target_link_options(${target} PRIVATE LINKER:--enable-new-dtags,-rpath,$ORIGIN/${relative})
        # Some compilers add a folder of their own.
        install(CODE "file(RPATH_SET FILE \"${prefix}/${program}\" NEW_RPATH [[$ORIGIN/${relative}]])"
            COMPONENT ${package})
    endforeach()
endfunction()
