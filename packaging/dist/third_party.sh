#!/bin/sh
# Prints the libraries that the portable programs contain, followed by their licences.
set -eu
source=$(dirname "$0")/../..
libraries='Boost       libboost1.81-dev    BSL-1.0
bzip2       libbz2-dev          bzip2-1.0.6
expected    libexpected-dev     CC0-1.0
fmt         libfmt-dev          MIT
json        nlohmann-json3-dev  MIT
libgcc      libgcc-12-dev       GPL-3.0-or-later WITH GCC-exception-3.1
libsodium   libsodium-dev       ISC
libstdc++   libstdc++-12-dev    GPL-3.0-or-later WITH GCC-exception-3.1
libyaml     libyaml-dev         MIT
ncurses     libncurses-dev      X11
pugixml     libpugixml-dev      MIT'

echo "The portable programs of Relevo contain these libraries. Except for Preact, they come from Debian 12."
echo
echo "$libraries" | while read -r name package licence; do
  # shellcheck disable=SC2016  # dpkg-query expands the variable.
  printf '%-12s %-10s %s\n' "$name" "$(dpkg-query -W -f '${source:Upstream-Version}' "$package")" "$licence"
done
printf '%-12s %-10s %s\n' Preact "$(grep -om 1 '[0-9]\+\.[0-9]\+\.[0-9]\+' "$source/cli/hostd/web/vendor/README.md")" MIT
# libstdc++ has the same file as libgcc.
echo "$libraries" | grep -v '^libstdc++' | while read -r name package _; do
  printf '\n======== %s\n\n' "$name"
  cat "/usr/share/doc/$package/copyright"
done
printf '\n======== Preact\n\n'
cat "$source/cli/hostd/web/vendor/preact/LICENSE"
