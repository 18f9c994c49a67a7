#!/usr/bin/env bash
# A developer makes a first sale with curl from one page of the manual: gateway_shop.sh FOLDER_OF_THE_PROGRAMS
exec "$(dirname "${BASH_SOURCE[0]}")/replay" "$@" docs/gateway-api.md
