#!/usr/bin/env bash
# Replays docs/reference/methodologies.md: tests/end_to_end/methodologies.sh BUILD_DIR
exec "$(dirname "${BASH_SOURCE[0]}")/replay" "${1:?usage: methodologies.sh BUILD_DIR}" docs/reference/methodologies.md
