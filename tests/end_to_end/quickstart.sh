#!/usr/bin/env bash
# The quickstart's curl, Python and Java programs work: tests/end_to_end/quickstart.sh BUILD_DIR
python3 -c 'import cryptography' 2>/dev/null || PATH=/usr/bin:$PATH  # Debian's package is for Debian's Python
"$(dirname "$0")/../needs" cryptography javac || exit
exec "$(dirname "${BASH_SOURCE[0]}")/replay" "${1:?usage: quickstart.sh BUILD_DIR}" docs/quickstart.md
