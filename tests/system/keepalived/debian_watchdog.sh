#!/bin/bash
# Tests the kernel's watchdog interface in a QEMU guest with an emulated i6300esb. This machine's watchdog is not used.
#   tests/system/keepalived/debian_watchdog.sh build/release
# It has the same requirements as debian_kernel.sh, and is not part of `make test`.
set -eu
here=$(dirname "$0") output=$(mktemp)
trap 'rm -f "$output"' EXIT
# Debian's cloud kernel lacks the driver. QEMU exits when the watchdog resets the guest, so the test must not finish.
KERNEL_FLAVOR=amd64 GUEST_MODULES=veth QEMU_DEVICE=i6300esb "$here/debian_kernel.sh" "$1" "$here/../sbd/in_guest.py" | tee "$output"
if ! grep -q '^waiting for the reset' "$output" || grep -q '^ended with' "$output"; then
  echo "FAILED: the test did not end with a reset by the watchdog"
  exit 1
fi
echo "passed: the watchdog reset the guest"
