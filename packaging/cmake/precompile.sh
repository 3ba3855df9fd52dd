#!/bin/sh
# usage: precompile.sh COMPILER ARGUMENT...
#
# Runs the compiler. For a precompiled header FILE, also writes a checksum of the headers in it to FILE.sum.
# FILE differs each time it is compiled. ccache reads the checksum instead, so that checkouts can share their objects.
set -eu
output='' dependencies='' previous=''
for word; do
  case $previous in
    -o) output=$word ;;
    -MF) dependencies=$word ;;
  esac
  previous=$word
done
rm -f "$output.sum"
"$@"
case $output in *.gch | *.pch) ;; *) exit 0 ;; esac

# The files named cmake_pch.* only include the headers by their absolute paths.
# If a header cannot be read, there is no checksum, and ccache reads FILE.
contents=$(sed -e '1s/^[^:]*://' -e 's/\\$//' -e 's/[^ ]*cmake_pch\.[^ ]*//g' "$dependencies" | xargs cat) || exit 0
printf '%s' "$contents" | sha256sum > "$output.sum"
