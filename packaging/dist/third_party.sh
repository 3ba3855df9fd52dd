#!/bin/sh
# Prints the libraries that the portable programs contain, followed by their licences.
#
# usage: third_party.sh GCC_VERSION
set -eu
source=$(dirname "$0")/../..
libraries='Boost       libboost1.81-dev    BSL-1.0
bzip2       libbz2-dev          bzip2-1.0.6
expected    libexpected-dev     CC0-1.0
fmt         libfmt-dev          MIT
json        nlohmann-json3-dev  MIT
libsodium   libsodium-dev       ISC
libyaml     libyaml-dev         MIT
ncurses     libncurses-dev      X11
pugixml     libpugixml-dev      MIT'

echo "The portable programs of Relevo contain these libraries. Except for Preact and the runtime of GCC, they come from Debian 12."
echo
echo "$libraries" | while read -r name package licence; do
  # shellcheck disable=SC2016  # dpkg-query expands the variable.
  printf '%-12s %-10s %s\n' "$name" "$(dpkg-query -W -f '${source:Upstream-Version}' "$package")" "$licence"
done
printf '%-12s %-10s %s\n' Preact "$(grep -om 1 '[0-9]\+\.[0-9]\+\.[0-9]\+' "$source/cli/hostd/web/vendor/README.md")" MIT
printf '%-12s %-10s GPL-3.0-or-later WITH GCC-exception-3.1\n' libgcc "$1" libstdc++ "$1"
echo "$libraries" | while read -r name package _; do
  printf '\n======== %s\n\n' "$name"
  cat "/usr/share/doc/$package/copyright"
done
# All versions of the runtime have the same licence. Debian's copy of it is always installed.
printf '\n======== libgcc and libstdc++\n\n'
cat /usr/share/doc/libstdc++6/copyright
printf '\n======== Preact\n\n'
cat "$source/cli/hostd/web/vendor/preact/LICENSE"
