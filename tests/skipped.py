#!/usr/bin/env python3
"""Lists what ctest skipped, grouped by reason: tests/skipped.py LOG…

The logs are ctest's own output, which names the tests that were skipped whole, and its LastTest.log, which has what
each test printed. A reason is the message of GTEST_SKIP, or a line `skipped: REASON` as tests/needs prints it.
"""
import re
import sys
import textwrap
from collections import defaultdict
from pathlib import Path


def reasons_in(output: str) -> set[str]:
    return set(re.findall(r"^(?:skipped: |\S+: Skipped\n)(.+)", output, re.M))


def summary(log: str) -> str:
    whole = set(re.findall(r"^\s*\d+ - (\S+) \(Skipped\)", log, re.M))
    outputs = dict(re.findall(r"^\d+/\d+ Test: (\S+)$(.*?)^<end of output>", log, re.M | re.S))
    tests = defaultdict(list)
    for test in sorted({*whole, *outputs}):
        reasons = reasons_in(outputs.get(test, "")) or ({"no reason given"} if test in whole else set())
        for reason in reasons:
            tests[reason].append(test if test in whole else f"{test}*")
    lines = ["Skipped tests by reason (* only in part):" if tests else "No test was skipped."]
    for reason in sorted(tests, key=lambda each: (-len(tests[each]), each)):
        lines.append(f"  {reason}")
        lines += textwrap.wrap(" ".join(tests[reason]), 100, initial_indent=" " * 6, subsequent_indent=" " * 6,
                               break_long_words=False, break_on_hyphens=False)
    return "\n".join(lines)


if __name__ == "__main__":
    print(summary("\n".join(Path(name).read_text(errors="replace") for name in sys.argv[1:])))
