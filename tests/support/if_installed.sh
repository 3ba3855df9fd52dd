#!/bin/sh
# Runs a test if a file of a package exists, and reports a skip otherwise.
# usage: if_installed.sh FILE PACKAGE COMMAND...
if [ ! -e "$1" ]; then
  echo "skipped: $1 is missing (package $2)"
  exit 77
fi
shift 2
exec "$@"
