#!/bin/sh
# A verifier that is not ours reads the log of an alliance of four, before and after its leader died:
# Go's sumdb, as Debian packages it (golang-go, golang-golang-x-mod-dev).
set -eu
here=$(cd "$(dirname "$0")" && pwd)
build=$1
"$here/../needs" go
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
trap 'exit 1' INT TERM

export GO111MODULE=off GOPATH=/usr/share/gocode GOCACHE="$folder/cache" GOFLAGS=
go build -o "$folder/verify" "$here/interop/verify.go"
python3 "$here/interop.py" "$build" "$folder"
