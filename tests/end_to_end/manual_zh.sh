#!/usr/bin/env bash
# The Chinese manual's examples run on one city, too: tests/end_to_end/manual_zh.sh FOLDER_OF_THE_PROGRAMS
exec "$(dirname "${BASH_SOURCE[0]}")/manual.sh" "${1:?usage: manual_zh.sh FOLDER_OF_THE_PROGRAMS}" zh
