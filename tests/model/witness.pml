/* The witness of two nodes, with its deadlines and the watchdog. The rules are those of docs/internals/witness.md.
 *
 * The search asserts that no holder has missed a change, that there is one holder, and that the service is active on
 * one node at most. With PROGRESS, the service must return after the faults have ended. If both nodes are then
 * together, it must also survive the loss of either one without an administrator.
 *
 * WATCHDOG selects watchdog fencing instead of none. ROLLBACK adds restored stores, and RESTORE restored node disks.
 * The environment variable PLANT removes one rule:
 *   1  The holder gives up the vote before a record is opened (rule 1).
 *   2  A node stores the newest record only with a CIB that is in sync (rule 1).
 *   3  The nodes open a record after they have met (rule 1).
 *   4  Only a node's own nonce means success (rule 2).
 *   5  No claim directly follows the peer's claim (rule 3).
 *   6  A node passes only one open record (rule 3).
 *   7  A node remembers that it has seen the peer's claim (rule 3).
 *   8  The read-back (rule 4).
 *   9  The vote survives a restart of the daemon (rule 5).
 *  10  The vote ends with a reboot (rule 5).
 *  11  The holder recreates missing records (rule 5).
 *  12  It recreates them in descending order (rule 5).
 *  13  A late claim waits (rule 6).
 *  14  Records are deleted in ascending order (rule 7).
 *  15  Both nodes discard a damaged log before either adopts a new one (rule 7).
 *  16  A node claims before it accepts a change that the peer cannot store.
 *  17  Without fencing, the winner waits for the end of the peer's doubt.
 *  18  Doubt ends at the deadline.
 *  19  Doubt does not count as a vouch.
 *  20  The silence of the witness begins with the open record after the peer's claim.
 *  21  A claim ends at the peer's unblock (rule 8).
 */
#ifndef FAULTS
#define FAULTS 3
#endif
#define RECORDS 5 /* in one log, after its first */
#define NEW_LOG 7 /* the slots of one log */
#define SLOTS 21
#define NONE 22
#define OPEN 2

/* Times, in ticks */
#define DEADLINE 1
#define LATE 2     /* longer than the one tick within which a holder checks its records */
#define LIFETIME 2 /* of a proof, and also the wait of a fence */
#define RECOVERY 8

#define author(record) ((record) % 4)
#define peer(n) (1 - n)
#define kept(n, slot) chain[n * SLOTS + (slot)]
#define stored(n) kept(n, position[n])

byte plant;
byte store[SLOTS];     /* 0, or 4 * nonce + author */
byte chain[2 * SLOTS]; /* each node's records since its last open record */
byte position[2];
byte last_log, fresh_log; /* first slots. No node has adopted the fresh log */
byte unblocks, known_unblocks[2];
bool is_out_of_logs;
byte flying[3], target[3]; /* the last request of each author, which the store may execute at any later time */
byte open_records, faults, calm_ticks;
bool together = true, is_store_up = true, is_calm, is_last_loss, was_damaged;

bool is_up[2] = true, holds[2], is_beaten[2], is_active[2];
bool misses_change[2], has_won[2], has_run[2], has_seen_loss[2]; /* known only to the search */
byte doubt[2], quiet[2], watched[2], proof_age[2], own_silence[2], store_silence[2];
bool is_store_silent[2] = true;

/* A claim in progress. `cursor` is 0 without one. */
byte cursor[2], previous[2], opens[2], mine[2];
bool is_sent[2], is_created[2], has_failed[2], needs_vote[2];

/* The cycle of rule 1. A node that has left it by a claim keeps the phase that it has announced. */
#define SURVEYED 1
#define RELEASED 2
#define CONFIRMED 3
#define STORED 4
#define DONE 5
byte phase[2] = DONE, found, found_record, opened;
bool has_left[2];
hidden byte i, k;

#define has_gap(n) (holds[n] && needs_repair[n])
bool needs_repair[2];
#define may_fail (!is_calm && faults < FAULTS)
#define can_claim(n) (is_up[n] && !holds[n] && !is_beaten[n] && position[n] != NONE)
#define is_due(n) (together -> needs_vote[n] && !holds[peer(n)] : doubt[n] > 0 || watched[n] >= LATE || plant == 13)
#define has_quorum(n) (is_up[n] && (together || (holds[n] && quiet[n] == 0)))
#define in_cycle(n, p) (together && !has_left[n] && phase[n] == p && phase[peer(n)] >= p)
#define same_log(a, b) (a / NEW_LOG == b / NEW_LOG)

#define is_full (store[RECORDS] + store[NEW_LOG + RECORDS] + store[2 * NEW_LOG + RECORDS] != 0 || is_out_of_logs)
#define has_free_log (last_log + NEW_LOG < SLOTS)

/* The nonce is higher than any other of that author that still exists, which keeps the number of states small. */
inline new_record(record, who) {
  record = (flying[who] == 0 -> who : flying[who]);
  for (i : 0 .. SLOTS - 1) { record = (author(store[i]) == who && store[i] > record -> store[i] : record) }
  for (i : 0 .. 2 * SLOTS - 1) { record = (author(chain[i]) == who && chain[i] > record -> chain[i] : record) }
  record = record + 4
}
inline end_claim(n) {
  cursor[n] = 0; previous[n] = 0; opens[n] = 0; is_sent[n] = false; is_created[n] = false
}
inline new_cycle() {
  phase[0] = 0; phase[1] = 0; has_left[0] = false; has_left[1] = false; found = 0; found_record = 0; opened = 0
}
inline new_ring() {
  for (k : 0 .. 1) { end_claim(k); mine[k] = 0; needs_vote[k] = false; has_failed[k] = false; watched[k] = 0; doubt[k] = 0 }
  new_cycle()
}
inline forget(n) {
  for (i : 0 .. SLOTS - 1) { kept(n, i) = 0 }
  position[n] = NONE; is_beaten[n] = false; needs_repair[n] = false
}
inline adopt(n, slot, record) {
  if
  :: author(record) == OPEN -> forget(n); is_store_silent[n] = true
  :: author(record) == peer(n) && plant != 20 -> is_store_silent[n] = false; store_silence[n] = 0
  :: else
  fi;
  position[n] = slot; kept(n, slot) = record; is_beaten[n] = false
}
inline split() {
  if
  :: together ->
     together = false; new_ring();
     for (k : 0 .. 1) {
       misses_change[k] = misses_change[k] || holds[peer(k)];
       doubt[k] = (can_claim(k) -> DEADLINE : 0);
#ifndef WATCHDOG
       quiet[k] = (plant == 17 -> 0 : DEADLINE);
#endif
     }
  :: else
  fi
}
inline end_daemon(n) {
  split(); end_claim(n); mine[n] = 0;
  doubt[n] = 0; watched[n] = 0; has_failed[n] = false;
  own_silence[n] = 0; store_silence[n] = 0; is_store_silent[n] = holds[n]
}
inline power_off(n) {
  holds[n] = holds[n] && plant == 10; has_won[n] = false;
  end_daemon(n);
  is_up[n] = false; is_active[n] = false; proof_age[n] = 0; quiet[n] = 0
}
inline win(n) {
  for (i : position[n] + 1 .. cursor[n] - 1) { kept(n, i) = store[i] }
  position[n] = cursor[n]; stored(n) = mine[n];
  holds[n] = true; has_won[n] = true; is_store_silent[n] = true;
#ifdef RESTORE
  has_run[n] = true;
#endif
  misses_change[peer(n)] = true; needs_vote[n] = false; doubt[n] = 0; watched[n] = 0;
  end_claim(n); mine[n] = 0
}
inline give_up_claim(n) { end_claim(n); has_failed[n] = true; doubt[n] = 0; needs_vote[n] = false; watched[n] = 0 }
inline lose(n) { give_up_claim(n); is_beaten[n] = plant != 7; has_seen_loss[n] = true }

inline check() {
#ifndef WATCHDOG
  for (k : 0 .. 1) { is_active[k] = is_active[k] && (together || holds[k] || doubt[k] > 0) }
#endif
  assert(!(is_active[0] && is_active[1]));
  for (k : 0 .. 1) { assert(!(is_up[k] && holds[k] && misses_change[k])) }
  assert(!(is_up[0] && holds[0] && is_up[1] && holds[1]))
}

/* `vouches` is false if the peers' vouches are lost, although the ring stands. */
inline tick(vouches) {
  for (k : 0 .. 1) {
    if
    :: is_up[k] ->
#ifdef WATCHDOG
       own_silence[k] = (together && vouches -> 0 : own_silence[k] + (own_silence[k] < LIFETIME));
       store_silence[k] = store_silence[k] + (is_store_silent[k] && store_silence[k] < LIFETIME);
       proof_age[k] = (!is_active[k] || together && vouches || holds[k] || plant == 19 && doubt[k] > 0
                       -> 0 : proof_age[k] + 1);
#endif
       quiet[k] = quiet[k] - (quiet[k] > 0);
       if
       :: doubt[k] > 0 && plant != 18 -> doubt[k]--; if :: doubt[k] == 0 -> end_claim(k) :: else fi
       :: doubt[k] == 0 && !together && can_claim(k) && cursor[k] == 0 ->
          /* Rule 6: the node reads its stored record and the next one. */
          if
          :: !is_store_up || store[position[k]] != stored(k) -> watched[k] = 0
          :: else ->
             watched[k] = watched[k] + (watched[k] < LATE);
             if
             :: store[position[k] + 1] != 0 && author(store[position[k] + 1]) == peer(k) && plant != 5 -> lose(k)
             :: else
             fi
          fi
       :: else
       fi;
       has_failed[k] = false
    :: else
    fi
  }
  if :: proof_age[0] >= LIFETIME -> power_off(0) :: else fi;
  if :: proof_age[1] >= LIFETIME -> power_off(1) :: else fi;
  check()
}

/* The stated risk is a lost claim that the loser has not seen, and that it overtakes before the repair. The search
 * therefore keeps the holder running until then, and the loser must not already be about to claim. */
#define is_exposed(n) (has_gap(n) && !has_seen_loss[peer(n)])
#define is_at_risk (is_exposed(0) || is_exposed(1))
#define may_lose_claim(n) (!holds[n] && !misses_change[peer(n)] || has_seen_loss[peer(n)] || \
                           holds[n] && !together && doubt[peer(n)] == 0 && watched[peer(n)] == 0)

proctype node(byte n) {
  byte slot;
end:
  do
  /* Rules 2 to 4 */
  :: d_step { can_claim(n) && is_due(n) && cursor[n] == 0 && !has_failed[n] ->
       if :: together -> mine[n] = 0 :: else fi;
       cursor[n] = position[n] + 1; previous[n] = stored(n);
       has_left[n] = together;
       if :: known_unblocks[n] < unblocks && plant != 21 -> lose(n) :: else fi;
       check() }
  :: d_step { cursor[n] > 0 && !is_sent[n] && (author(previous[n]) != peer(n) || plant == 5) && store[cursor[n]] == 0 &&
              cursor[n] % NEW_LOG <= RECORDS ->
       if :: mine[n] == 0 -> new_record(mine[n], n) :: else fi;
       flying[n] = mine[n]; target[n] = cursor[n]; is_sent[n] = true }
  :: d_step { cursor[n] > 0 && !is_created[n] && is_store_up && store[cursor[n]] != 0 ->
       previous[n] = store[cursor[n]];
       opens[n] = opens[n] + (author(previous[n]) == OPEN);
       if
       :: previous[n] == mine[n] || plant == 4 && is_sent[n] -> is_created[n] = true; is_sent[n] = true
       :: else ->
          if
          :: author(previous[n]) == peer(n) && plant != 5 || opens[n] > 1 && plant != 6 -> lose(n)
          :: else -> cursor[n]++; is_sent[n] = false
          fi
       fi;
       check() }
  :: d_step { cursor[n] > 0 && !is_created[n] && is_store_up && store[cursor[n]] == 0 &&
              author(previous[n]) == peer(n) && plant != 5 -> give_up_claim(n); check() }
  :: d_step { is_created[n] && is_store_up ->
       if :: store[position[n]] == stored(n) || plant == 8 -> win(n) :: else -> give_up_claim(n) fi;
       check() }

  /* Rule 5. The holder repairs one record in each step. */
  :: d_step { is_up[n] && has_gap(n) && is_store_up && plant != 11 ->
       slot = NONE;
       for (i : 0 .. SLOTS - 1) {
         if :: kept(n, i) != 0 && store[i] != kept(n, i) && (slot == NONE || plant != 12) -> slot = i :: else fi
       }
       if
       :: slot == NONE -> needs_repair[n] = false
       :: slot != NONE && store[slot] == 0 -> store[slot] = kept(n, slot)
       :: else -> holds[n] = false; has_won[n] = false; needs_repair[n] = false; lose(n)
       fi;
       slot = 0; check() }

  /* Rules 1 and 7 */
  :: d_step { in_cycle(n, SURVEYED) && !needs_vote[n] && !(holds[n] && is_at_risk) ->
       holds[n] = holds[n] && plant == 1; has_won[n] = false; phase[n] = RELEASED }
  :: d_step { in_cycle(n, RELEASED) && (!misses_change[n] || plant == 2) -> phase[n] = CONFIRMED }
  :: d_step { in_cycle(n, CONFIRMED) ->
       if
       :: position[n] != NONE && same_log(position[n], found) || plant == 15 -> adopt(n, found, found_record)
       :: else -> forget(n); is_store_silent[n] = false; store_silence[n] = 0
       fi;
       known_unblocks[n] = unblocks; has_seen_loss[n] = false; phase[n] = STORED }
  :: d_step { in_cycle(n, STORED) && opened == 0 && found % NEW_LOG < RECORDS && plant != 3 ->
       new_record(opened, OPEN); flying[OPEN] = opened; target[OPEN] = found + 1 }
  :: d_step { in_cycle(n, STORED) && is_store_up && store[found + 1] != 0 ->
       if :: store[found + 1] == opened -> adopt(n, found + 1, opened); phase[n] = DONE; fresh_log = 0 :: else -> new_cycle() fi }
  :: d_step { together && misses_change[n] -> misses_change[n] = false }
  :: d_step { together && has_left[n] && cursor[n] == 0 && cursor[peer(n)] == 0 -> new_cycle() }

  /* The service. Nodes that are together know each other's state. */
#ifdef WATCHDOG
  :: d_step { has_quorum(n) && !is_active[n] &&
              (together -> !is_active[peer(n)] : own_silence[n] >= LIFETIME && store_silence[n] >= LIFETIME) ->
       is_active[n] = true; own_silence[peer(n)] = (together -> 0 : own_silence[peer(n)]); check() }
#else
  :: d_step { has_quorum(n) && !is_active[n] && !(together && is_active[peer(n)]) -> is_active[n] = true; check() }
#endif

  /* The administrator unblocks a node only if the peer is off, and the rules leave no other way. */
  :: d_step { is_up[n] && !is_up[peer(n)] && !holds[n] && is_store_up && !is_last_loss && has_free_log &&
              (position[n] == NONE || is_beaten[n] || author(stored(n)) == peer(n) || store[position[n]] != stored(n)) ->
       end_claim(n); forget(n); unblocks++; known_unblocks[n] = unblocks;
       last_log = last_log + NEW_LOG; cursor[n] = last_log; mine[n] = 4 + n; store[last_log] = mine[n];
       has_seen_loss[n] = false; misses_change[n] = false; store_silence[n] = 0; win(n); check() }

  /* Faults */
  :: d_step { may_fail && is_up[n] && !is_at_risk -> faults++; power_off(n); check() }
  /* A last node that has missed its deadline is reset, and one of the nodes boots. */
  :: d_step { !is_up[n] && (!is_calm || !is_up[peer(n)] && !is_last_loss) -> is_up[n] = true; check() }
#ifndef RESTORE
  :: d_step { may_fail && is_up[n] -> faults++; holds[n] = holds[n] && plant != 9; end_daemon(n); check() }
  :: d_step { may_fail && together && !misses_change[n] && !is_at_risk ->  /* a change that the peer cannot store */
       faults++;
       if
       :: holds[n] && !needs_repair[n] || plant == 16 -> misses_change[peer(n)] = true
       :: else -> needs_vote[n] = can_claim(n) && !holds[peer(n)]
       fi }
#else
  /* The witness can detect a backup only if it is from before the peer's claim, or two cycles old. */
  :: d_step { !is_calm && !is_up[n] && !was_damaged ->
       misses_change[n] = has_run[peer(n)] || open_records > 1;
       forget(n); known_unblocks[n] = 0; position[n] = 0; stored(n) = 4 + OPEN; was_damaged = true }
#endif
  od
}

inline execute(who) {
#ifdef RESTORE
  open_records = open_records + (who == OPEN && store[target[who]] == 0);
#endif
  if :: store[target[who]] == 0 -> store[target[who]] = flying[who] :: else fi;
  /* The other requests for that position can no longer have an effect. */
  k = target[who];
  for (i : 0 .. OPEN) { if :: target[i] == k -> flying[i] = 0; target[i] = 0 :: else fi }
  skip
}
inline roll_back(keep) {
  faults++; was_damaged = true;
  for (i : keep .. SLOTS - 1) { store[i] = 0 }
  needs_repair[0] = holds[0]; needs_repair[1] = holds[1]
}
#define may_roll_back (may_fail && !was_damaged && cursor[0] + cursor[1] + flying[0] + flying[1] + flying[OPEN] == 0)
#define may_delete(slot) (together && phase[0] == DONE && phase[1] == DONE && store[slot] != 0 && position[0] > slot && \
                          flying[0] + flying[1] + flying[OPEN] == 0)
#define is_repair_due (is_store_up && (has_gap(0) || has_gap(1)) && plant != 11)
#define is_running(n) (is_active[n] && has_quorum(n))

init {
  c_code { now.plant = getenv("PLANT") ? atoi(getenv("PLANT")) : 0; };
  atomic {
    store[0] = 4 + OPEN; stored(0) = store[0]; stored(1) = store[0]; is_active[0] = true;
#ifdef WATCHDOG
    store_silence[0] = LIFETIME; store_silence[1] = LIFETIME;
#endif
    run node(0); run node(1)
  }
end:
  do
  :: d_step { is_store_up && flying[0] != 0 -> execute(0) }
  :: d_step { is_store_up && flying[1] != 0 -> execute(1) }
  :: d_step { is_store_up && flying[OPEN] != 0 -> execute(OPEN) }
  /* The survey finds the end of the log, or begins a new log. */
  :: d_step { together && is_store_up && phase[0] == 0 && !is_out_of_logs && !has_left[0] && !has_left[1] ->
       for (k : 0 .. 1) { if :: holds[peer(k)] -> lose(k) :: else fi } /* the holder's statement */
       k = (position[0] == NONE || position[1] != NONE && position[1] > position[0]);
       found = position[k];
       if
       :: found == NONE || store[found] != stored(k) || position[0] == position[1] && stored(0) != stored(1) ||
          position[peer(k)] != NONE && !same_log(position[0], position[1]) ->
          if :: fresh_log == 0 && has_free_log -> last_log = last_log + NEW_LOG; fresh_log = last_log :: else fi;
          is_out_of_logs = fresh_log == 0; found = fresh_log;
          if :: !is_out_of_logs -> store[found] = 4 + OPEN :: else fi
       :: else
       fi;
       for (i : 0 .. RECORDS) { found = found + (store[found + 1] != 0) }
       found_record = store[found]; phase[0] = (is_out_of_logs -> 0 : SURVEYED); phase[1] = phase[0] }
  :: d_step { may_fail && together && phase[0] == DONE && phase[1] == DONE -> faults++; new_cycle() }
  :: d_step { may_fail && together && !is_at_risk -> faults++; split(); check() }
  :: d_step { !together && is_up[0] && is_up[1] && !is_at_risk -> together = true; new_ring(); quiet[0] = 0; quiet[1] = 0 }
  :: d_step { !is_calm && !is_repair_due -> tick(true) }
#ifdef WATCHDOG
  :: d_step { !is_calm && together && (holds[0] || holds[1]) && !is_repair_due -> tick(false) }
#endif
#ifdef ROLLBACK
  :: d_step { may_roll_back -> roll_back(0) }
  :: d_step { may_roll_back && store[1] != 0 && may_lose_claim(0) && may_lose_claim(1) -> roll_back(1) }
  :: d_step { may_roll_back && store[2] != 0 && may_lose_claim(0) && may_lose_claim(1) -> roll_back(2) }
#endif
#ifdef RESTORE
  :: d_step { may_delete(0) -> store[0] = 0 }
  :: d_step { may_delete(1) && (store[0] == 0 || plant == 14) -> store[1] = 0 }
#endif
#ifdef PROGRESS
  /* Until now, any step could take any time, which includes an outage of the store. From now on, time passes only when
   * nothing else can happen. The store stays away if a lone node has won. */
  :: d_step { !is_calm && (is_up[0] || is_up[1]) ->
       is_calm = true; faults = 0;
       is_store_up = is_up[0] && is_up[1] || !has_won[0] && !has_won[1];
       if :: together -> new_ring() :: else fi }
  :: atomic { timeout && is_calm && calm_ticks < RECOVERY -> d_step { calm_ticks++; tick(true) } }
  :: atomic { timeout && calm_ticks == RECOVERY ->
       /* The search has a limited number of records and logs. */
       assert(is_running(0) || is_running(1) || is_full || !has_free_log && !together && !is_last_loss);
       if
       :: together -> is_last_loss = true; calm_ticks = 0; d_step { power_off(0) }
       :: together -> is_last_loss = true; calm_ticks = 0; d_step { power_off(1) }
       :: else -> break
       fi }
#endif
  od
}
