# Writes OUTPUT: the files of FOLDER as the table tanji::assets::NAME, each also compressed with gzip.
#
#     cmake -DOUTPUT=out.cpp -DFOLDER=api/pages/dist -DNAME=pages -P tools/dev/cmake/embed_folder.cmake
#
# In names and contents, `-VERSION.js` gets a digest of all scripts that are named so. They import each other and are
# cached for ever, so all need new names when one changes. Doing that here keeps their names in git stable.
include(${CMAKE_CURRENT_LIST_DIR}/embed_file.cmake)

set(placeholder -VERSION.js)
set(digests "")
file(GLOB scripts ${FOLDER}/*${placeholder})
foreach(path ${scripts})
    cmake_path(GET path FILENAME name)
    file(SHA256 ${path} digest)
    string(APPEND digests "${digest} ${name}\n")
endforeach()
string(SHA256 version "${digests}")
string(SUBSTRING ${version} 0 12 version)

set(arrays "")
set(table "")
file(GLOB paths LIST_DIRECTORIES false ${FOLDER}/*)
foreach(path ${paths})
    cmake_path(GET path FILENAME name)
    string(MAKE_C_IDENTIFIER ${NAME}_${name} symbol)
    set(compressed ${OUTPUT}.${name}.gz)
    file(READ ${path} text)
    string(FIND "${text}" ${placeholder} found)
    if(found GREATER_EQUAL 0)
        string(REPLACE ${placeholder} -${version}.js text "${text}")
        set(path ${OUTPUT}.${name})
        file(WRITE ${path} "${text}")
    endif()
    string(REPLACE ${placeholder} -${version}.js name ${name})
    execute_process(COMMAND gzip -9 --no-name INPUT_FILE ${path} OUTPUT_FILE ${compressed}
        COMMAND_ERROR_IS_FATAL ANY)
    embed_file(${path} ${symbol} arrays plain)
    embed_file(${compressed} ${symbol}_gzip arrays gzip)
    string(APPEND table "    {\"${name}\", ${plain}, ${gzip}},\n")
endforeach()
file(WRITE ${OUTPUT} "// Made by tools/dev/cmake/embed_folder.cmake.
#include \"api/routes/assets.h\"

namespace tanji::assets {
${arrays}static const File ${NAME}_files[] = {
${table}};
const std::span<const File> ${NAME}(${NAME}_files);
}  // namespace tanji::assets
")
