# One test program per layer, linked with that layer alone: if it links, the layer stands alone.
set(tanji_precompiled ${tanji_precompiled} <gmock/gmock.h> <gtest/gtest.h>)
tanji_headers(test_headers)
target_link_libraries(test_headers PRIVATE GTest::gmock)

configure_file(support/folders.cpp.in folders.cpp @ONLY)

# Before the command of every test but the stories with elections, which go first when they need a
# processor.
set(yielding nice -n 10)

# The tests are not optimised, and the linker takes the first copy of an inline function that it meets. So the
# optimised libraries stand before the tests.
function(prefer_optimised program)
    if((TANJI_HOT_FLAGS OR TANJI_TEST_FLAGS) AND ARGN)
        list(TRANSFORM ARGN REPLACE "(.+)" "$<TARGET_FILE:\\1>" OUTPUT_VARIABLE archives)
        list(JOIN archives " " archives)
        target_link_options(${program} PRIVATE
            "SHELL:-Wl,--whole-archive ${archives} -Wl,--no-whole-archive")
    endif()
endfunction()

# All that `dev` has to build: its end-to-end tests run the programs of `release`.
add_custom_target(test_programs)

function(tanji_tests name)
    cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "LINK;HOT")
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${name}/*.h ${name}/*.cpp)
    if(NOT sources)
        return()
    endif()
    tanji_isolate_edited(sources)
    add_executable(${name}_tests ${sources})
    add_dependencies(test_programs ${name}_tests)
    target_compile_options(${name}_tests PRIVATE ${tanji_warnings} -Wno-shadow
        "$<$<CXX_COMPILER_ID:GNU>:-Wno-sign-conversion;-Wno-useless-cast>")
    tanji_reuse_headers(${name}_tests test_headers)
    target_include_directories(${name}_tests PRIVATE ${PROJECT_SOURCE_DIR})
    target_sources(${name}_tests PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/folders.cpp)
    target_link_libraries(${name}_tests PRIVATE ${arg_LINK} GTest::gmock GTest::gtest_main)
    prefer_optimised(${name}_tests ${arg_HOT})
    # The other programs test the checks of keys themselves, or see few keys.
    if(name MATCHES "^(anchor|ledger|model|node|simulation|tools)$")
        target_sources(${name}_tests PRIVATE support/remembered_keys.cpp)
        target_link_options(${name}_tests PRIVATE LINKER:--wrap=crypto_sign_seed_keypair
            LINKER:--wrap=_ZN5tanji15has_prime_orderERKNS_10FixedBytesINS_12PublicKeyTagELm32EEE)
    endif()
    if(name MATCHES "^(ledger|model|simulation)$")
        target_sources(${name}_tests PRIVATE support/remembered_signatures.cpp)
        target_link_options(${name}_tests PRIVATE
            LINKER:--wrap=crypto_sign_detached,--wrap=crypto_sign_verify_detached)
    endif()
    if(name STREQUAL simulation)
        return()  # in parts, below
    endif()
    target_compile_options(${name}_tests PRIVATE ${TANJI_TEST_FLAGS})
    # Asked for their tests by ctest, not by the build: with sanitizers that is slow.
    set(suites ${CMAKE_CURRENT_BINARY_DIR}/${name}_suites.cmake)
    file(GENERATE OUTPUT ${suites} CONTENT
        "set(program $<TARGET_FILE:${name}_tests>)\nset(label ${name})\nset(all_tests ${TANJI_ALL_TESTS})
include(${CMAKE_CURRENT_SOURCE_DIR}/support/suites.cmake)\n")
    set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${suites})
endfunction()

# Whole clusters in one thread, one seed each. What was signed is remembered: real signatures at the
# price of a hash.
if(TANJI_SIMULATION)
    tanji_tests(simulation LINK node PkgConfig::sodium $<$<CONFIG:Release>:PkgConfig::jemalloc>
        HOT proof ledger consensus replica)
    # The people of lives that take years are those of the model.
    file(GLOB people CONFIGURE_DEPENDS
        model/act*.cpp model/bodies*.cpp model/calendar.cpp model/child.cpp model/city.cpp
        model/generator*.cpp model/key_history.cpp model/model*.cpp model/orders.cpp)
    list(FILTER people EXCLUDE REGEX "_test.cpp$")
    target_sources(simulation_tests PRIVATE
        ${people} ledger/documents.cpp ledger/world.cpp ledger/world_genesis.cpp)
    target_link_options(simulation_tests PRIVATE LINKER:--wrap=_ZN5tanji12has_lib25519Ev)
endif()

include(stories.cmake)

# The simulator, in parts that run side by side.
if(TANJI_SIMULATION)
    set(simulation_parts 4)
    foreach(part RANGE 1 ${simulation_parts})
        math(EXPR index "${part} - 1")
        add_test(NAME simulation.part-${part}-of-${simulation_parts}
            COMMAND ${yielding} ${TANJI_PROGRAMS}/tests/simulation_tests --gtest_brief=1)
        set_tests_properties(simulation.part-${part}-of-${simulation_parts} PROPERTIES
            LABELS "simulation;full" COST 100
            ENVIRONMENT "GTEST_TOTAL_SHARDS=${simulation_parts};GTEST_SHARD_INDEX=${index}")
    endforeach()
endif()

if(NOT TANJI_TESTS)
    return()
endif()

tanji_tests(consensus LINK consensus HOT consensus)
tanji_tests(proof     LINK proof HOT proof)
tanji_tests(anchor    LINK anchors files client HOT proof ledger anchor anchors)
target_sources(anchor_tests PRIVATE ledger/world.cpp ledger/world_genesis.cpp)
tanji_tests(ledger    LINK ledger rocks_store HOT proof ledger)
tanji_tests(model     LINK ledger HOT proof ledger)
target_sources(model_tests PRIVATE ledger/documents.cpp ledger/world.cpp ledger/world_genesis.cpp)
tanji_tests(api       LINK api client HOT proof ledger anchor)
tanji_tests(node      LINK demo HOT proof ledger consensus replica anchor anchors)
target_sources(node_tests PRIVATE ledger/world.cpp ledger/world_genesis.cpp)
# These files are compiled last. As several units they use all processors.
set_target_properties(node_tests PROPERTIES UNITY_BUILD_BATCH_SIZE 32)
tanji_tests(table     LINK table PkgConfig::zip)
tanji_tests(facts     LINK facts)
tanji_tests(seal      LINK audit)
tanji_tests(gateway_tables LINK gateway)
tanji_tests(tools     LINK bench cli HOT proof ledger anchor)
target_sources(tools_tests PRIVATE anchor/stamp_authority.cpp ledger/world.cpp ledger/world_genesis.cpp)

add_test(NAME house.layering
    COMMAND ${CMAKE_COMMAND} -P ${CMAKE_CURRENT_SOURCE_DIR}/layering.cmake)
add_test(NAME house.layering_faults COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/layering_faults.sh)
set_tests_properties(house.layering house.layering_faults PROPERTIES LABELS house)
add_test(NAME house.catalogue COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/catalogue.py)
set_tests_properties(house.catalogue PROPERTIES LABELS house SKIP_RETURN_CODE 77)
if(TANJI_ALL_TESTS)
    add_test(NAME house.pages_build COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/pages_build.sh)
    set_tests_properties(house.pages_build PROPERTIES LABELS "house;full" SKIP_RETURN_CODE 77 COST 500)
    add_test(NAME house.alarm_rules COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/alarm_rules.py)
    set_tests_properties(house.alarm_rules PROPERTIES LABELS "house;full" SKIP_RETURN_CODE 77)
endif()
# Also for the unit tests and Python scripts that skip a part by themselves.
add_test(NAME house.packages COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/needs)
set_tests_properties(house.packages PROPERTIES LABELS house SKIP_RETURN_CODE 77)
add_test(NAME house.skipping COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/skipping.sh)
set_tests_properties(house.skipping PROPERTIES LABELS house)
add_test(NAME house.failing_stories COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/failing_stories.sh)
set_tests_properties(house.failing_stories PROPERTIES LABELS house SKIP_RETURN_CODE 77)

# A fuzz target is an ordinary function. libFuzzer gets a program for each; the ordinary tests replay
# the corpora of all with one program, with any compiler.
file(GLOB fuzz_sources CONFIGURE_DEPENDS fuzz/*_fuzz.cpp)
set(fuzz_libraries ledger api cluster table anchors node gateway audit)
if(TANJI_FUZZ)
    add_custom_target(fuzz)
    foreach(source ${fuzz_sources})
        cmake_path(GET source STEM name)
        add_executable(${name} ${source})
        target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR})
        target_link_libraries(${name} PRIVATE ${fuzz_libraries})
        target_link_options(${name} PRIVATE -fsanitize=fuzzer)
        add_dependencies(fuzz ${name})
    endforeach()
    return()
endif()

function(add_replay program)
    set(fuzz_headers "")
    set(fuzz_units "")
    set(fuzz_entries "")
    foreach(source ${ARGN})
        cmake_path(GET source STEM name)
        file(STRINGS ${source} headers REGEX "^#include")
        list(APPEND fuzz_headers ${headers})
        set(unit "#include \"tests/fuzz/${name}.cpp\"")
        if(ARGC GREATER 2)
            set(unit "namespace ${name} {\n${unit}\n}\nusing ${name}::run_${name};")
        endif()
        string(APPEND fuzz_units
            "#define LLVMFuzzerTestOneInput run_${name}\n${unit}\n#undef LLVMFuzzerTestOneInput\n")
        string(APPEND fuzz_entries "        {\"${name}\", run_${name}},\n")
        add_test(NAME fuzz.${name}
            COMMAND ${yielding} $<TARGET_FILE:${program}> ${name}
                ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/corpus/${name})
        set_tests_properties(fuzz.${name} PROPERTIES LABELS fuzz COST 10)
    endforeach()
    list(REMOVE_DUPLICATES fuzz_headers)
    list(JOIN fuzz_headers "\n" fuzz_headers)
    configure_file(fuzz/replay_targets.cpp.in ${program}_targets.cpp @ONLY)
    add_executable(${program} fuzz/replay.cpp ${CMAKE_CURRENT_BINARY_DIR}/${program}_targets.cpp)
    target_include_directories(${program} PRIVATE ${PROJECT_SOURCE_DIR})
    target_link_libraries(${program} PRIVATE ${fuzz_libraries})
    target_compile_options(${program} PRIVATE ${TANJI_TEST_FLAGS})
    add_dependencies(test_programs ${program})
endfunction()

# One target counts the memory of its whole program.
set(alone_fuzz ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/allocation_fuzz.cpp)
list(REMOVE_ITEM fuzz_sources ${alone_fuzz})
add_replay(fuzz_replay ${fuzz_sources})
add_replay(allocation_replay ${alone_fuzz})
