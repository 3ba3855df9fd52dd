/* Watchdog fencing of one target by two voters. See docs/internals/watchdog.md.
 *
 * The target forms a quorum with either voter. Time passes in ticks, and every step can be delayed for any number of
 * them. All times are stored as ages, so the state space is finite. The clocks are exact, so the fence wait equals the
 * lifetime of a proof. Both silences are read at one moment. The simulator covers drift and delayed reports.
 *
 * PLANT selects a deliberate mistake:
 *   1  a decision assumes that its feed happens at once
 *   2  a proof counts from the arrival of the vouch
 *   3  a restarted voter claims a long silence
 *   4  the silences of the voters need not coincide
 *   5  a restart of the target's daemon feeds the watchdog
 *   6  a voter confirms a withdrawal before it has stored it
 */
#ifndef PLANT
#define PLANT 0
#endif
#define TIMEOUT 3
#define LIFETIME 5
#define age(x) x = (x < LIFETIME -> x + 1 : x)
#define count_down(x) x = (x > 0 -> x - 1 : 0)
#define allows(w) (proof + (PLANT == 1 -> 0 : latest) + w <= LIFETIME)
#define is_silent(v) (silence[v] == LIFETIME && promised[v])

/* The target */
bool alive = true, holding = true, armed = true, withdrawing;
byte remaining = TIMEOUT; /* until the watchdog expires */
byte latest = TIMEOUT;    /* the daemon's upper bound for that */
byte decided, fed;        /* the timeout of a feed before and after it reaches the device */
byte proof;
byte vouch = LIFETIME;    /* the age of the request whose answer is in transit */
bool in_transit;

/* The voters */
byte silence[2];
bool promised[2] = true, stored[2] = true, was_silent;

active [2] proctype voter() {
end:
  do
  :: d_step { alive -> silence[_pid] = 0; vouch = 0; in_transit = true; promised[_pid] = !withdrawing }
  :: d_step { stored[_pid] != promised[_pid] -> stored[_pid] = promised[_pid] }
  :: d_step { true -> promised[_pid] = stored[_pid]; silence[_pid] = (PLANT == 3 -> LIFETIME : 0) } /* restart */
  :: d_step { !promised[_pid] && (!stored[_pid] || PLANT == 6) -> armed = false }
  od
}

active proctype target() {
end:
  do
  :: d_step { in_transit -> proof = (PLANT == 2 -> 0 : vouch); in_transit = false; vouch = LIFETIME }
  :: d_step { !decided && !fed && (!holding || allows(TIMEOUT)) -> decided = TIMEOUT }
  :: d_step { !decided && !fed && allows(TIMEOUT - 1) -> decided = TIMEOUT - 1 }
  :: d_step { alive && decided -> remaining = decided; fed = decided; decided = 0 }
  :: d_step { fed -> latest = (fed > latest -> fed : latest); fed = 0 }
  :: d_step { holding -> holding = false }
  :: d_step { alive && !decided && !fed && proof + latest <= LIFETIME -> holding = true }
  :: d_step { !withdrawing -> withdrawing = true }
  :: d_step { /* restart */
       alive -> decided = 0; fed = 0; proof = LIFETIME; latest = TIMEOUT;
       remaining = (PLANT == 5 -> TIMEOUT : remaining)
     }
  od
}

active proctype clock() {
end:
  do
  :: d_step {
       age(proof); age(vouch); age(silence[0]); age(silence[1]);
       count_down(remaining); count_down(latest);
       alive = alive && (remaining > 0 || !armed)
     }
  od
}

active proctype fencer() {
end:
  do
  :: d_step { PLANT == 4 && is_silent(0) -> was_silent = true }
  :: d_step { (is_silent(0) || was_silent) && is_silent(1) -> assert(!alive || !holding) }
  od
}
