#!/bin/sh
# A missing tool skips a test, CI=true makes that a failure, and the summary gives the reasons: tests/skipping.sh
set -eu
tests=$(cd "$(dirname "$0")" && pwd)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

# Stand-ins for Debian 12's Node.js, and for an npm that reaches no registry.
mkdir bin package
printf '#!/bin/sh\necho v18.20.4\n' >bin/node
printf '#!/bin/sh\nexit 1\n' >bin/npm
printf '#!/bin/sh\n' >bin/sleep
chmod +x bin/*
: >package/package-lock.json
PATH=$folder/bin:$PATH

# expect STATUS STATUS_IN_CI NEED…
expect() {
    wanted="$1 $2" plain=0 in_ci=0
    shift 2
    CI='' "$tests/needs" "$@" >said 2>&1 || plain=$?
    CI=true "$tests/needs" "$@" >said 2>&1 || in_ci=$?
    [ "$plain $in_ci" = "$wanted" ] || { echo "needs $*: statuses $plain $in_ci, not $wanted" && exit 1; }
}
expect 0 0 npm bin/node
expect 77 77 node20
expect 77 1 ./package
expect 77 1 bin/tanjid node20
expect 2 2 misspelt

cat >CTestTestfile.cmake <<CMAKE
add_test(whole "$tests/needs" node20)
add_test(partly sh -c "'$tests/needs' node20 || true")
add_test(silent sh -c "exit 77")
add_test(unit printf "a_test.cpp:1: Skipped\\\\nonly as root\\\\n")
add_test(passing true)
set_tests_properties(whole silent PROPERTIES SKIP_RETURN_CODE 77)
CMAKE
ctest --output-log said >/dev/null
"$tests/skipped.py" said Testing/Temporary/LastTest.log | sed 's/ (Debian.*//' >summary
diff summary - <<'SUMMARY'
Skipped tests by reason (* only in part):
  no Node.js 20 or newer
      partly* whole
  no reason given
      silent
  only as root
      unit*
SUMMARY
