#!/bin/sh
# Runs execute.py in a disposable copy of a Debian system, without network and hardware devices. Needs root.
#
# usage: run_peers.sh TREE EMPTY_DIRECTORY
set -eu
[ "$1" = --inside ] || exec unshare --mount --net --pid --ipc --fork --kill-child --propagation private "$0" --inside "$@"
tests=$(realpath "$(dirname "$0")/..")
mount -t tmpfs tmpfs "$3"
cd "$3"
mkdir upper work root
mount -t overlay -o "lowerdir=$2,upperdir=upper,workdir=work" overlay root
mount -t proc proc root/proc
mount -t tmpfs tmpfs root/run
mount -t tmpfs tmpfs root/dev
cp -a /dev/null /dev/zero /dev/urandom /dev/fd /dev/stdin /dev/stdout /dev/stderr root/dev
mkdir root/dev/shm root/run/resource-agents
cp -r "$tests" root/run/tests
chroot root /usr/bin/env -i LC_ALL=C TZ=UTC /usr/bin/python3 /run/tests/differential/execute.py
