# Run while files are installed: writes a package's software bill of materials in CycloneDX 1.5. It lists the code that
# is in it, and the system's libraries that the programs link directly. Those have no version, as apt upgrades them.
# REQUIRES: `bundled`, `demo` and `sysroot` from install.cmake, and the variables of write_files.cmake.

file(STRINGS ${CMAKE_CURRENT_LIST_DIR}/licences.txt shared_licences REGEX "^[^#]")
cmake_host_system_information(RESULT system QUERY DISTRIB_INFO)
set(components "")

# Sets `purl` to this Debian package, if it is installed, so that scanners find its advisories.
function(find_debian_package name)
    set(format [[${Package}@${Version}?arch=${Architecture}&distro=DISTRO&upstream=${source:Package}]])
    execute_process(COMMAND dpkg-query --admindir=${sysroot}/var/lib/dpkg --show -f ${format} ${name}
        OUTPUT_VARIABLE package ERROR_QUIET)
    if(package MATCHES "@[0-9]")
        string(REPLACE DISTRO "${system_ID}-${system_VERSION_ID}" package "${package}")
        string(REPLACE + %2B package "${package}")
        set(purl "pkg:deb/${system_ID}/${package}" PARENT_SCOPE)
    endif()
endfunction()

# add_bundled(TYPE LINE…): TYPE is that of the package URL, and each line is NAME VERSION (LICENCE) [DEBIAN_PACKAGE].
function(add_bundled type)
    foreach(line ${ARGN})
        if(NOT line MATCHES "^([^ ]+) ([^ ]+) \\((.+)\\) ?(.*)$")
            message(FATAL_ERROR "a component lacks its version or licence: ${line}")
        endif()
        set(licence ${CMAKE_MATCH_3})
        if(CMAKE_MATCH_1 STREQUAL "dialog-polyfill")
            set(licence BSD-3-Clause)  # its package.json says only "BSD", which is no SPDX identifier
        endif()
        string(REPLACE "@" "%40" escaped ${CMAKE_MATCH_1})
        set(purl pkg:${type}/${escaped}@${CMAKE_MATCH_2})
        if(CMAKE_MATCH_4)
            find_debian_package(${CMAKE_MATCH_4})
        endif()
        string(CONFIGURE [[{
            "type": "library", "name": "${CMAKE_MATCH_1}", "version": "${CMAKE_MATCH_2}",
            "purl": "${purl}", "licenses": [{"expression": "${licence}"}]
        }]] component)
        list(APPEND components "${component}")
    endforeach()
    set(components "${components}" PARENT_SCOPE)
endfunction()

function(add_shared library)
    set(licence "")
    foreach(row ${shared_licences})
        string(REPLACE "=" ";" cells "${row}")
        list(POP_FRONT cells pattern expression)
        if(library MATCHES "^(${pattern})")
            set(licence "{\"expression\": \"${expression}\"}")
            break()
        endif()
    endforeach()
    string(CONFIGURE [[{
        "type": "library", "name": "${library}", "licenses": [${licence}],
        "description": "Shared library of the operating system"
    }]] component)
    set(components "${components};${component}" PARENT_SCOPE)
endfunction()

add_bundled(generic ${bundled})
file(STRINGS ${manual}/copyright.pages in_pages REGEX "^[@a-z][^ ]* [0-9][^ ]* \\(.+\\)$")
add_bundled(npm ${in_pages})

execute_process(COMMAND readelf --dynamic ${program} ${others} ${demo} OUTPUT_VARIABLE sections COMMAND_ERROR_IS_FATAL ANY)
string(REGEX MATCHALL "(lib|ld-)[A-Za-z0-9_+-]+\\.so[.0-9]*" libraries "${sections}")
list(REMOVE_DUPLICATES libraries)
foreach(library ${libraries})
    if(NOT EXISTS "$ENV{DESTDIR}${CMAKE_INSTALL_PREFIX}/lib/${name}/gcc/${library}")
        add_shared(${library})
    endif()
endforeach()

string(CONFIGURE [[{
    "bomFormat": "CycloneDX", "specVersion": "1.5", "version": 1,
    "metadata": {"component": {
        "type": "application", "name": "${name}", "version": "${version}", "licenses": [{"expression": "Apache-2.0"}]
    }}
}]] sbom)
list(JOIN components "," components)
string(JSON sbom SET "${sbom}" components "[${components}]")
file(WRITE ${manual}/sbom.cdx.json "${sbom}\n")
