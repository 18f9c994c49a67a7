# Writes OUTPUT: one string_view in tanji::assets per file of PAIRS (file, name, file, name, …) below ROOT.
# The assembler reads the files. The node's contract is embedded without its line breaks and indentation.
#
#     cmake -DOUTPUT=out.cpp "-DPAIRS=api/openapi.json;openapi_json" -DROOT=. -P tools/dev/cmake/embed.cmake
include(${CMAKE_CURRENT_LIST_DIR}/embed_file.cmake)

set(text "// Made by tools/dev/cmake/embed.cmake.\n#include <string_view>\n\nnamespace tanji::assets {\n")
while(PAIRS)
    list(POP_FRONT PAIRS file name)
    set(path ${ROOT}/${file})
    if(name STREQUAL openapi_json)
        # A string in JSON has no line breaks, so all of them stand between its parts.
        file(READ ${path} json)
        string(REGEX REPLACE "\n *" "" json "${json}")
        set(path ${OUTPUT}.json)
        file(WRITE ${path} "${json}")
    endif()
    embed_file(${path} ${name} text view)
    string(APPEND text "extern const std::string_view ${name};\nconst std::string_view ${name}${view};\n")
endwhile()
file(WRITE ${OUTPUT} "${text}}  // namespace tanji::assets\n")
