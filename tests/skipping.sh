#!/bin/sh
# A missing tool skips a test, CI=true makes that a failure, and the summary gives the reasons. A failure is never
# a skip: tests/skipping.sh
set -eu
tests=$(cd "$(dirname "$0")" && pwd)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

# Stand-ins for Node.js, and for an npm that reaches no registry.
mkdir bin package
printf '#!/bin/sh\necho v26.0.0\n' >bin/node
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
expect 0 0 node bin/node
expect 77 1 ./package
expect 77 1 bin/tanjid node
expect 2 2 misspelt
printf '#!/bin/sh\necho v100.1.0\n' >bin/node
expect 0 0 node
printf '#!/bin/sh\necho v25.9.0\n' >bin/node
expect 77 1 node
(unset TANJI_SHARED_DATA && expect 77 77 shared_data && expect 77 1 node shared_data)
(export TANJI_SHARED_DATA=folder && expect 0 0 shared_data)

cat >CTestTestfile.cmake <<CMAKE
add_test(whole "$tests/needs" node)
add_test(partly sh -c "'$tests/needs' node || true")
add_test(silent sh -c "exit 77")
add_test(unit printf "a_test.cpp:1: Skipped\\\\nonly as root\\\\n")
add_test(passing true)
set_tests_properties(whole silent PROPERTIES SKIP_RETURN_CODE 77)
CMAKE
CI='' ctest --output-log said >/dev/null
"$tests/skipped.py" said Testing/Temporary/LastTest.log | sed 's/ (put one.*//' >summary
diff summary - <<'SUMMARY'
Skipped tests by reason (* only in part):
  no Node.js 26 or newer with npm
      partly* whole
  no reason given
      silent
  only as root
      unit*
SUMMARY

# A stand-in for a GoogleTest program. Each suite skips a test, and then does what its name says.
cat >program <<'PROGRAM'
#!/bin/sh
summary() { printf '[  PASSED  ] %s.\n[  SKIPPED ] 1 test, listed below:\n[  SKIPPED ] A.B\n' "$1"; }
case ${1#*=} in
    --gtest_list_tests) printf '%s.\n  Test\n' Skips Passes Fails Leaks Crashes Exits0 Exits77 ;;
    Skips.*) summary '0 tests' ;;
    Passes.*) summary '10 tests' ;;
    Fails.*) summary '0 tests' && echo '[  FAILED  ] 1 test, listed below:' && exit 1 ;;
    Leaks.*) summary '0 tests' && echo '==1==ERROR: LeakSanitizer' >&2 && exit 23 ;;
    Crashes.*) summary '0 tests' && kill -KILL $$ ;;
    Exits0.*) echo '[  SKIPPED ] A.B' ;;
    Exits77.*) echo '[  SKIPPED ] A.B' && exit 77 ;;
esac
PROGRAM
chmod +x program
cat >CTestTestfile.cmake <<CMAKE
set(label unit)
foreach(program "$folder/program" "$folder/absent")
    include("$tests/support/suites.cmake")
endforeach()
CMAKE
ctest -L unit 2>/dev/null | sed -n 's/.*Test *#.* unit\.\([^ ]*\) [ .*]*\(.*[a-z]\) .* sec$/\1 \2/p' | LC_ALL=C sort >results
diff results - <<'RESULTS'
Crashes Failed
Exits0 Failed
Exits77 Failed
Fails Failed
Leaks Failed
Passes Passed
Skips Skipped
is_not_built Not Run
RESULTS
