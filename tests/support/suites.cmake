# Read by ctest: one test for each suite of `program`. Most of these tests are shorter than the start of
# a process with sanitizers. Suites that take long run test by test, to use all processors: those that
# run one test with several seeds or wrong rules, and the one that fails at every write to the disk.
set(long_suites "^(Part|Rule|Seeds)/|^FailingDisk$")
# A suite of many tests that takes long runs in parts.
set(parted_suites "^Text/Rules$")
set(parts 4)
# Only `tools/test --full` runs the seeds after the first, and the model's test of itself.
set(repetitions "^(Part|Seeds)/.*/[1-9][0-9]*$|^Rule/Canaries")

if(NOT EXISTS "${program}")
    add_test(${label}.is_not_built ${program})
    set_tests_properties(${label}.is_not_built PROPERTIES LABELS ${label})
    return()
endif()

# `cost`: before what comes later in this order, so that a long test is not the last one.
function(add_part filter cost tail environment)
    if(NOT all_tests AND filter MATCHES "${repetitions}")
        return()
    endif()
    string(REGEX REPLACE "\\.\\*$" "" name ${filter})
    set(test ${label}.${name}${tail})
    add_test(${test} nice -n 10 ${CMAKE_CURRENT_LIST_DIR}/run_suite ${program} --gtest_filter=${filter})
    set(labels ${label})
    if(filter MATCHES "${repetitions}")
        list(APPEND labels full)
    endif()
    set_tests_properties(${test} PROPERTIES
        LABELS "${labels}" COST ${cost} ENVIRONMENT "${environment}" SKIP_RETURN_CODE 77)
endfunction()

execute_process(COMMAND ${program} --gtest_list_tests OUTPUT_VARIABLE listed COMMAND_ERROR_IS_FATAL ANY)
string(REGEX MATCHALL "[^\n]+" lines "${listed}")
foreach(line IN LISTS lines)
    if(line MATCHES "^([^ ]+)\\.( .*)?$")
        set(suite ${CMAKE_MATCH_1})
        if(suite MATCHES "${parted_suites}")
            foreach(part RANGE 1 ${parts})
                math(EXPR index "${part} - 1")
                add_part(${suite}.* 100 .part-${part}-of-${parts}
                    "GTEST_TOTAL_SHARDS=${parts};GTEST_SHARD_INDEX=${index}")
            endforeach()
        elseif(NOT suite MATCHES "${long_suites}")
            add_part(${suite}.* 50 "" "")
        endif()
    elseif(suite MATCHES "${long_suites}" AND line MATCHES "^  ([^ ]+)")
        add_part(${suite}.${CMAKE_MATCH_1} 100 "" "")
    endif()
endforeach()
