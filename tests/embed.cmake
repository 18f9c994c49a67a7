# Writes OUTPUT: one array of characters per file of PAIRS (file, name, file, name, …) below ROOT.
# The contract is embedded without its line breaks and indentation.
#
#     cmake -DOUTPUT=out.cpp "-DPAIRS=api/openapi.json;openapi_json" -DROOT=. -P tests/embed.cmake
set(text "// Made by tests/embed.cmake.\n#include <string_view>\n\nnamespace tanji::assets {\n")
list(LENGTH PAIRS length)
math(EXPR last "${length} - 1")
foreach(index RANGE 0 ${last} 2)
    math(EXPR next "${index} + 1")
    list(GET PAIRS ${index} file)
    list(GET PAIRS ${next} name)
    if(name STREQUAL openapi_json)
        # A string in JSON has no line breaks, so all of them stand between its parts.
        file(READ ${ROOT}/${file} json)
        string(REGEX REPLACE "\n *" "" json "${json}")
        string(HEX "${json}" bytes)
    else()
        file(READ ${ROOT}/${file} bytes HEX)
    endif()
    string(LENGTH "${bytes}" size)
    math(EXPR size "${size} / 2")
    string(REGEX REPLACE "([0-9a-f][0-9a-f])" "'\\\\x\\1'," bytes "${bytes}")
    string(APPEND text
        "static const char ${name}_bytes[] = {${bytes}};\n"
        "extern const std::string_view ${name};\n"
        "const std::string_view ${name}(${name}_bytes, ${size});\n")
endforeach()
string(APPEND text "}  // namespace tanji::assets\n")
file(WRITE ${OUTPUT} "${text}")
