# Writes version.cpp and, for cpack, package_version.cmake:
#
#     cmake -DROOT=DIR -DNEXT=0.2.0 -DOUTPUT=DIR [-DRELEASE=ON | -DANONYMOUS=ON] -P version.cmake
#
# Until NEXT is released, the version names the commit: 0.2.0~git20261222.044554.fa7423e1. For apt that is
# newer than all commits before it, and older than 0.2.0. Without a commit it is 0.2.0~dev.
set(commit "")
set(seconds "")
set(changed "")
if(NOT ANONYMOUS)
    file(STRINGS ${CMAKE_CURRENT_LIST_DIR}/archived.txt archived)
    if(EXISTS ${ROOT}/.git)
        execute_process(COMMAND git log -1 "--format=%H %ct"
            WORKING_DIRECTORY ${ROOT} OUTPUT_VARIABLE archived ERROR_QUIET)
        execute_process(COMMAND git --no-optional-locks status --porcelain --untracked-files=no
            WORKING_DIRECTORY ${ROOT} OUTPUT_VARIABLE changed ERROR_QUIET)
    endif()
    if(archived MATCHES "^([0-9a-f]+) ([0-9]+)")
        set(seconds ${CMAKE_MATCH_2})
        string(SUBSTRING ${CMAKE_MATCH_1} 0 8 commit)
    endif()
endif()

set(version ${NEXT})
if(commit AND NOT RELEASE)
    set(ENV{SOURCE_DATE_EPOCH} ${seconds})
    string(TIMESTAMP moment "%Y%m%d.%H%M%S" UTC)
    string(APPEND version "~git${moment}.${commit}")
elseif(NOT RELEASE)
    string(APPEND version "~dev")
endif()
if(commit AND changed)
    string(APPEND version "+changed")
    string(APPEND commit "-dirty")
endif()
if(NOT seconds)
    file(TIMESTAMP ${ROOT}/CHANGELOG.md seconds "%s" UTC)
endif()

configure_file(${CMAKE_CURRENT_LIST_DIR}/version.cpp.in ${OUTPUT}/version.cpp @ONLY)
file(CONFIGURE OUTPUT ${OUTPUT}/package_version.cmake @ONLY CONTENT
[[set(CPACK_PACKAGE_VERSION "@version@")
# Everything in the packages has the time of the commit.
if(NOT DEFINED ENV{SOURCE_DATE_EPOCH})
    set(ENV{SOURCE_DATE_EPOCH} @seconds@)
endif()
]])
