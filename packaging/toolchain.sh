#!/bin/sh
# Installs build tools from conda-forge into a directory, for systems whose own packages are too old. Needs micromamba.
#
# usage: toolchain.sh native DIRECTORY    GCC 16 and CMake 4.4 for this x86-64 machine. Put DIRECTORY/bin first in PATH.
#        toolchain.sh arm64 DIRECTORY     the cross compiler that `make dist` uses
#        toolchain.sh check               fails if PATH has no compiler or no CMake. CMake checks their versions.
#
# The compilers use the headers and libraries of the distribution, and not those of conda-forge.
set -eu
case ${1:-}:$# in
  check:1)
    { [ -n "${CXX:-}" ] || command -v c++ >/dev/null; } && command -v cmake >/dev/null && exit 0
    echo "Cannot build: the C++ compiler or CMake is missing. Install GCC 16 and CMake 4.4, as docs/guide/install.md describes." >&2
    exit 1 ;;
  native:2) target=x86_64 prefix='' sysroot=--sysroot=/ packages='gxx_impl_linux-64=16 cmake=4.4' ;;
  arm64:2) target=aarch64 prefix=aarch64-linux-gnu- sysroot='' packages='gxx_impl_linux-aarch64>=15' ;;
  *) sed -n '4,6s/^# //p' "$0" >&2; exit 2 ;;
esac
directory=$(realpath -m "$2")
# The stamp is written last, so an interrupted installation is repeated.
[ "$(cat "$directory/packages" 2>/dev/null)" != "$packages" ] || exit 0
command -v micromamba >/dev/null || { echo "Cannot install $packages: micromamba is missing. Install micromamba, and try again." >&2; exit 1; }

# shellcheck disable=SC2086  # One argument for each package.
micromamba create --yes --quiet --prefix "$directory/conda" --override-channels --channel conda-forge $packages
# This file would write the toolchain's directory into every program as a library search path.
rm -f "$directory"/conda/lib/gcc/*/*/specs

mkdir -p "$directory/bin"
for name in cc gcc c++ g++; do
  printf '#!/bin/sh\nexec "%s" %s "$@"\n' "$directory/conda/bin/$target-conda-linux-gnu-$name" "$sysroot" > "$directory/bin/$prefix$name"
  chmod 755 "$directory/bin/$prefix$name"
done
[ "$1" != native ] || ln -sf ../conda/bin/cmake ../conda/bin/ctest "$directory/bin"
echo "$packages" > "$directory/packages"
