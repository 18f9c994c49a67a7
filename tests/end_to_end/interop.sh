#!/usr/bin/env bash
# A verifier that is not ours reads the log of an alliance of four, before and after its leader died:
# Go's sumdb, as Debian packages it (golang-go, golang-golang-x-mod-dev).
set -eu
. "$(dirname "$0")/helpers"
begin_story "$@"
"$here/../needs" go

export GO111MODULE=off GOPATH=/usr/share/gocode GOCACHE="$work/cache" GOFLAGS=
go build -o "$work/verify" "$here/interop/verify.go"
python3 "$here/interop.py" "$programs" "$work"
