# Appends C++ that embeds the file to the variable `code`, and sets `view` to its `{address, size}`.
# `name` is unique in the program.
function(embed_file path name code view)
    file(SIZE ${path} size)
    set(${code} "${${code}}asm(R\"(
    .pushsection .rodata
    tanji_asset_${name}: .incbin \"${path}\"
    .popsection
)\");
extern \"C\" [[gnu::visibility(\"hidden\")]] const char tanji_asset_${name}[];
" PARENT_SCOPE)
    set(${view} "{tanji_asset_${name}, ${size}}" PARENT_SCOPE)
endfunction()
