/* Rules P14 to P16 of docs/internals/safety.md.
 *
 * Without RACE: one node fences a lost node that runs a service. The device may act late, fail or be away, the
 * watchdog may overlap it, and the fencing node may lose its quorum or its resource manager.
 * With RACE: two nodes in a split, with every combination of carriers, standby, preference, disks and devices.
 *
 * PLANT breaks one part of a rule:
 *   1  the watchdog counts from the start of its call, without a proof
 *   2  the abandoned call is not killed
 *   3  the outlet of an abandoned call is not switched on
 *   4  the first `on` needs quorum
 *   5  a failed `on` is not repeated
 *   6  a restarted resource manager does not know of the `on`
 *   7  a node that cannot serve adds no delay
 *   8  that delay omits the wait of the higher ID before it writes to the disks
 *   9  the overlap does not wait for the delays
 *  10  the arbiter ignores whether a node can serve
 *  11  a node that cannot serve adds its fence delay to a claim of the witness
 */
#ifndef PLANT
#define PLANT 0
#endif

#ifndef RACE
bool has_power = true, target_runs = true, survivor_runs, is_member;
bool is_fenced, is_calling, has_acted, overlaps;
bool owes_on, is_first_on;
bool device_works = true, has_quorum = true;
byte faults;

inline succeed(switches_on) {
  is_fenced = true; owes_on = switches_on; is_first_on = true; overlaps = false
}

active proctype cluster() {
  do
  :: atomic {
    if
    :: !is_fenced && !is_calling && has_quorum -> is_calling = true; has_acted = false
    :: is_calling && device_works && !has_acted ->
       assert(!is_member);
       has_acted = true; has_power = false; target_runs = false
    :: is_calling && has_acted && device_works -> is_calling = false; if :: !is_fenced -> succeed(true) :: else fi
    :: is_calling && !is_fenced && !overlaps -> overlaps = true
    /* The watchdog resets the target, or the target stops its service in time. */
    :: target_runs -> target_runs = false
    :: overlaps && (!target_runs || PLANT == 1) -> succeed(PLANT != 3); is_calling = (PLANT == 2)
    :: is_fenced && has_quorum && !survivor_runs -> survivor_runs = true
    :: is_fenced && has_power && !is_member -> is_member = true; has_quorum = true

    :: owes_on && device_works && (has_quorum || (is_first_on && PLANT != 4)) -> has_power = true; owes_on = false
    :: owes_on && !device_works && is_first_on -> is_first_on = false; owes_on = (PLANT != 5)

    /* A node without quorum whose device fails too cannot switch its peer on, and neither could a `reboot`. */
    :: faults < 3 && device_works && has_quorum -> faults++; device_works = false
    :: !device_works -> device_works = true
    :: faults == 0 && has_acted && !is_member -> faults = 3; has_quorum = false
    :: faults < 3 && owes_on -> faults++; is_first_on = false; owes_on = (PLANT != 6)
    :: else -> assert(has_power && is_member && survivor_runs); break
    fi;
    assert(!(target_runs && survivor_runs))
  }
  od
}

#else
#define FIRST_TRY 3
#define MARGIN 7
#define reasons(n) (no_carrier[n] + (PLANT == 7 -> 0 : cannot_serve[n]))
#define rank(n) (2 * no_carrier[n] + cannot_serve[n])
bit no_carrier[2], cannot_serve[2], is_device_dead[2];
byte delay[2], disk_delay, n;
short acts[2], yielding;

active proctype split() {
  for (n : 0 .. 1) {
    if :: no_carrier[n] = 0 :: no_carrier[n] = 1 fi;
    if :: cannot_serve[n] = 0 :: cannot_serve[n] = 1 fi;
    if :: is_device_dead[n] = 0 :: is_device_dead[n] = 1 fi
  }
  if :: delay[0] = 10 :: delay[1] = 10 :: skip fi;
  if :: disk_delay = 5 :: disk_delay = 15 fi;

  /* The fence race, in seconds. Node 1 has the higher ID. */
  yielding = delay[0] + delay[1] + (PLANT == 8 -> 0 : disk_delay) + 10;
  for (n : 0 .. 1) {
    acts[n] = (PLANT == 9 && is_device_dead[n] -> 0 : delay[n] + reasons(n) * yielding);
    if :: is_device_dead[n] -> acts[n] = acts[n] + FIRST_TRY + (n == 1 && delay[0] == delay[1] -> disk_delay : 0) :: else fi
  }
  for (n : 0 .. 1) {
    if
    :: no_carrier[n] + cannot_serve[n] < no_carrier[1 - n] + cannot_serve[1 - n] -> assert(acts[n] + MARGIN <= acts[1 - n])
    :: no_carrier[n] + cannot_serve[n] == no_carrier[1 - n] + cannot_serve[1 - n] && delay[n] < delay[1 - n] ->
       assert(acts[n] + MARGIN <= acts[1 - n])
    :: else
    fi
  }

  /* The arbiter's choice. The lowest value wins, and node 0 is the tie breaker. */
  for (n : 0 .. 1) { acts[n] = 4 * no_carrier[n] + (PLANT == 10 -> 0 : 2 * cannot_serve[n]) + n }
  for (n : 0 .. 1) { assert(rank(n) >= rank(1 - n) || acts[n] < acts[1 - n]) }

  /* The claims of a witness, in tenths of a second. Half of the deadline of 3 s must remain. */
  for (n : 0 .. 1) {
    acts[n] = (cannot_serve[n] > cannot_serve[1 - n] || (cannot_serve[n] == cannot_serve[1 - n] && n == 1) -> 5 : 0) + 8 * no_carrier[n];
    if :: PLANT == 11 -> acts[n] = acts[n] + 10 * yielding * cannot_serve[n] :: else fi;
    assert(acts[n] <= 15)
  }
  for (n : 0 .. 1) { assert(rank(n) >= rank(1 - n) || acts[n] < acts[1 - n]) }
}
#endif
