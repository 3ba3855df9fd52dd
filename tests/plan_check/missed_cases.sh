#!/bin/sh
# Compares the plans for the cases in corpus/scheduler/missed.txt with the expected ones.
# Usage: missed_cases.sh CRM_SIMULATE SHARED_DIRECTORY
# Cases that tests/scheduler/crm_simulate/differences.txt lists are left out. At least 14 must remain, and all of them must match.
set -eu
simulate=$1
checker=$2/tools/check_plan.py
corpus=$2/corpus/scheduler
differences=$(dirname "$0")/../scheduler/crm_simulate/differences.txt

if [ ! -f "$checker" ] || [ ! -f "$corpus/missed.txt" ]; then
  echo "skipped: the scheduler corpus is not in $2"
  exit 77
fi
set --
while read -r name; do
  grep -q "^$name |" "$differences" || set -- "$@" "$name"
done < "$corpus/missed.txt"
if [ "$#" -lt 14 ]; then
  echo "only $# cases are expected to match, and at least 14 must"
  exit 1
fi
exec python3 -B "$checker" --binary "$simulate" --corpus "$corpus" --verbose "$@"
