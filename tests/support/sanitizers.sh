#!/bin/sh
# Builds and runs the unit tests and a short run of each simulator under AddressSanitizer and UndefinedBehaviorSanitizer.
#
# usage: sanitizers.sh build JOBS
#        sanitizers.sh test JOBS [OPTION...]    the options go to run_tests.py
set -eu
cd "$(dirname "$0")/../.."
action=$1 jobs=$2
shift 2
if [ "$action" = build ]; then
  [ -f build/asan/build.ninja ] || cmake --preset asan
  exec ninja -C build/asan -j"$jobs" relevo_sanitizer_tests
fi
export UBSAN_OPTIONS="${UBSAN_OPTIONS:-print_stacktrace=1}"
exec python3 tests/support/run_tests.py build/asan "$@" -- -j"$jobs" -L '^(unit|short_simulation)$'
