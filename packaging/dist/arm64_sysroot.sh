#!/bin/sh
# Downloads Debian 12's libraries for arm64, and unpacks them into a directory. Nothing is installed on this machine.
#
# usage: arm64_sysroot.sh DIRECTORY
set -eu
directory=$1
libraries=$("$(dirname "$0")/../dependencies.sh" list build | grep -e '-dev$' | tr '\n' ,)dash,  # the shell is for the container image
# The stamp has the list, so that a new build dependency causes a new download.
[ "$(cat "$directory/packages" 2>/dev/null)" != "$libraries" ] || exit 0
rm -rf "$directory"
mkdir -p "$(dirname "$directory")"
mmdebstrap --quiet --mode=chrootless --variant=extract --architectures=arm64 --include="${libraries}catch2" bookworm "$directory"
# An absolute link would lead to the libraries of this machine.
find "$directory" -type l -lname '/*' | while read -r link; do
  ln -sfnr "$directory$(readlink "$link")" "$link"
done
echo "$libraries" > "$directory/packages"
