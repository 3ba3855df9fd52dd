/* Rule P9 of docs/internals/safety.md: an unfencing must not undo a later storage fence.
 *
 * One node runs the agent that unfences the target, which has an active resource. Two other members can fence the
 * target. An agent ends by its timeout, so a wait for that timeout is a wait for its end. The two members do not both
 * lose their restart state within one timeout.
 *
 * PLANT breaks one part of the rule:
 *   1  a fence does not wait for an interrupted call
 *   2  a sync does not carry the calls
 *   3  the restart state does not have the calls
 */
#ifndef PLANT
#define PLANT 0
#endif
#define BOTH 3
#define has(set, n) (((set) & (1 << (n))) != 0)
#define add(set, n) set = set | (1 << (n))
#define remove(set, n) set = set & ~(1 << (n))

bool has_access = true;  /* the target can write to the storage */
bool is_fenced;          /* the members have recovered its resource elsewhere */
bool agent_runs;
bool is_pending;         /* the fence history shows an unfencing in progress */

/* Each of these is a set of members. */
byte synced = BOTH;
byte knows;              /* its resource manager knows of a call without a result */
byte saved;              /* so does its restart state */
byte i;

inline save() {
  if :: PLANT != 3 -> saved = saved | knows :: else fi
}

active proctype cluster() {
  do
  :: atomic {
    select(i : 0 .. 1);
    if
    :: synced == BOTH && !is_pending && !agent_runs && !is_fenced ->
       is_pending = true; agent_runs = true; knows = BOTH; save()
    :: agent_runs -> has_access = true
    /* The agent ends, and its result arrives or its timeout passes. */
    :: agent_runs || knows != 0 || saved != 0 -> agent_runs = false; knows = 0; saved = 0
    /* The unfencing ends. If its node has stalled and departed, another node has repeated the call. */
    :: is_pending -> is_pending = false; has_access = true

    :: synced == BOTH && !is_pending && (!has(knows, i) || PLANT == 1) -> has_access = false; is_fenced = true
    /* The target reboots without its resource, and rejoins. */
    :: is_fenced -> is_fenced = false

    /* The resource manager dies. If its host reboots, the restart state is lost too. */
    :: has(synced, i) -> remove(synced, i); remove(knows, i)
    :: synced == BOTH -> remove(synced, i); remove(knows, i); remove(saved, i)
    /* Quorum needs both members, so they return with one sync. */
    :: synced != BOTH ->
       knows = knows | saved;
       if :: knows != 0 && PLANT != 2 -> knows = BOTH :: else fi;
       save(); synced = BOTH
    fi;
    assert(!(is_fenced && has_access));
    i = 0
  }
  od
}
