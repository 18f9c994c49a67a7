#!/bin/sh
# The sources of the pages are sound: tests/pages_build.sh. With TANJI_COMPARE_DIST=1, which `tools/test --full` sets,
# the committed api/pages/dist also has to be what they give.
#
# Builds the pages in a temporary folder, holds the sources against tsc and prettier, looks for texts of shipped
# documents that have one language only, and checks the sums of inventories, the reading of bills, and that the oldest
# browsers have what styles and scripts use.
set -eu
cd "$(dirname "$0")/.."
tests/needs node20 api/pages
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT INT TERM

cd api/pages
npm run --silent lint
node test/translations.mjs
node test/reasons.mjs "$folder"
node test/draws.mjs "$folder"
node test/inventories.mjs
node test/bills.mjs "$folder"
node test/tables.mjs "$folder"
node test/declared_files.mjs "$folder"
node test/key_text.mjs "$folder"
node test/lists.mjs "$folder"
node build.mjs "$folder/dist"
node test/compatibility.mjs "$folder/dist"
if [ -n "${TANJI_COMPARE_DIST:-}" ] && ! diff -rq dist "$folder/dist"; then
    echo "pages_build: api/pages/dist is not what the sources give: run \`npm run build\` there"
    exit 1
fi
echo "pages_build: ok"
