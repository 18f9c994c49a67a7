"""Prints the first of some free ports for the nodes of a test: ports.py [COUNT]

They are from the range that tests/story has reserved. Linux gives ports from 32768 on to clients, so those below stay
free while a node restarts.
"""

import os
import random
import socket
import sys
import time


def is_free(port: int) -> bool:
    with socket.socket() as probe:
        # As every server does. Otherwise a stopped server's connections block its port for a minute (TIME_WAIT).
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True


def free_ports(count: int = 3) -> int:
    begin, end = map(int, os.environ.get("TANJI_TEST_PORTS", "20000-32000").split("-"))
    while True:
        first = random.randrange(begin, end - count, 10)
        if all(is_free(port) for port in range(first, first + count)):
            return first
        time.sleep(0.02)


if __name__ == "__main__":
    print(free_ports(*map(int, sys.argv[1:])))
