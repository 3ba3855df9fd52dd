/* The facts that let the cluster start a resource without powering a node off. See docs/internals/safety.md.
 *
 * Three nodes run one resource. Any majority can get quorum, or any set of nodes if ARBITER is defined. A node without
 * quorum may take any time to stop the resource. The wait of a watchdog fence is one step; watchdog.pml checks its timing.
 * With POWER_ONLY, there is no watchdog fence, and the agent of a stalled source can reach a migration's target after its reboot.
 * With CLEANUP, an administrator erases one history at a time, and nothing migrates. Both together have too many states.
 *
 * PLANT 1 to 6 or 8 breaks the rule with that number, and 7 breaks another part of rule P5:
 *   1  a device that a fence would not use proves that a node is off
 *   2  the proof about an absent node survives a loss of quorum
 *   3  a restarted process trusts the saved departures in another Totem ring, and after a loss of quorum
 *   4  a node that leaves the resource running disarms its watchdog and keeps its promise
 *   5  a live migration counts only on its source
 *   6  a node whose list of resources was not stored believes that it holds nothing
 *   7  a fence proves that its target holds nothing, although a migration to it is still running
 *   8  a node leaves before the probe that follows a cleanup
 */
#ifndef PLANT
#define PLANT 0
#endif
#define ALL 7
#define NONE 3
#define bit(n) (1 << (n))
#define has(set, n) (((set) & bit(n)) != 0)
#define add(set, n) set = set | bit(n)
#define remove(set, n) set = set & ~bit(n)
#define at_most_one(set) (((set) & ((set) - 1)) == 0)
#ifdef ARBITER
#define is_quorum(set) ((set) != 0)
#define MINORITY_ACTS 1
#else
#define is_quorum(set) (!at_most_one(set))
#define MINORITY_ACTS 0
#endif

#ifdef CLEANUP
#define HAS_CLEANUP 1
#else
#define HAS_CLEANUP 0
#endif

#ifdef POWER_ONLY
#define HAS_WATCHDOG 0
#else
#define HAS_WATCHDOG 1
#endif

/* Each of these is a set of nodes. */
byte runs;             /* the resource is active there */
byte holds;            /* its resource manager counts the resource as active */
byte cleaned;          /* a cleanup has erased its history of the resource, and no probe has followed */
byte up = ALL;         /* its daemons run */
byte armed = ALL, promised = ALL;
byte quorate = ALL;    /* the partition with quorum */
byte newest = ALL;     /* the members of the last such partition */
byte trusted[3];       /* for each node: the absent nodes that it believes to hold nothing */
byte saved[3];         /* for each node: `trusted` in its restart state */
byte same_ring;        /* it has kept its Totem ring and its quorum since its process died */
bool maintenance;
byte source = NONE, target = NONE;  /* of the migration in progress */
byte i, j, next, state;

inline trust(node) {
  for (j : 0 .. 2) { if :: has(quorate, j) -> add(trusted[j], node) :: else fi }
}

inline end_migration(node) {
  if :: source == node || (target == node && HAS_WATCHDOG) -> source = NONE; target = NONE :: else fi
}

inline reset(node) {
  remove(runs, node); remove(holds, node); remove(up, node); remove(armed, node); remove(same_ring, node);
  remove(cleaned, node);
  trusted[node] = 0; saved[node] = 0;
  end_migration(node)
}

/* The members of the new partition synchronize, and probe the resource. */
inline form_partition() {
  state = ALL;
  for (j : 0 .. 2) {
    /* A member of the last quorum brings the state. Without one, the members keep what all of them believe. */
    if :: has(next, j) && (has(newest, j) || (next & newest) == 0) -> state = state & trusted[j] :: else fi
  }
  for (j : 0 .. 2) {
    if
    :: has(next, j) ->
       trusted[j] = state & ~next;
       if :: has(runs, j) || (target == j && PLANT != 5) -> add(holds, j) :: else fi
    :: !has(next, j) && MINORITY_ACTS && PLANT != 2 -> trusted[j] = 0  /* P2 */
    :: else
    fi
  }
  quorate = next; same_ring = 0;
  if :: next != 0 -> newest = next :: else fi
}

active proctype cluster() {
  do
  :: atomic {
    select(i : 0 .. 2);
    if
    :: select(next : 0 .. ALL);
       if :: (next & ~up) == 0 && (next == 0 || is_quorum(next)) -> form_partition() :: else fi
    :: maintenance = !maintenance

    /* The DC starts the resource if every member is known to be free, and every absent node is trusted. */
    :: has(quorate, i) && !maintenance && ((holds | cleaned) & quorate) == 0 && (quorate | trusted[i]) == ALL &&
       has(armed, i) ->
       add(runs, i); add(holds, i)
    :: has(up, i) && !maintenance && source != i ->
       remove(runs, i);
       if :: target != i -> remove(holds, i) :: else fi  /* P5 */
    :: has(quorate, i) && !has(armed, i) -> add(armed, i); add(promised, i)

    :: !HAS_CLEANUP && has(quorate, i) && has(runs, i) && source == NONE ->
       select(j : 0 .. 2);
       if
       :: j != i && has(quorate, j) && has(armed, j) ->
          source = i; target = j;
          if :: PLANT != 5 -> add(holds, j) :: else fi  /* P5 */
       :: else
       fi
    :: source == i -> remove(runs, i); add(runs, target); source = NONE; target = NONE
    :: source == i -> source = NONE; target = NONE

    /* A watchdog resets its node only if that node believes that it holds the resource. */
    :: HAS_WATCHDOG && quorate != 0 && !has(quorate, i) && has(promised, i) ->
       if :: has(armed, i) && has(holds, i) -> reset(i) :: else fi;
       trust(i)
    /* P1: the device that a fence would use reports "off" only after a power loss. */
    :: quorate != 0 && !has(quorate, i) ->
       if :: PLANT != 1 -> reset(i) :: else fi;
       if :: target != i || PLANT == 7 -> trust(i) :: else fi  /* P5 */

    /* A cleanup, and its probe. The DC starts nothing between the two. */
    :: HAS_CLEANUP && has(quorate, i) && has(runs, i) && cleaned == 0 -> add(cleaned, i)
    :: has(up, i) && has(cleaned, i) -> remove(cleaned, i)

    /* A clean stop. The node is trusted only if its history shows no active resource. */
    :: has(up, i) && source != i && target != i && (maintenance || !has(holds, i)) &&
       (!has(cleaned, i) || PLANT == 8) ->  /* P8 */
       if
       :: !has(holds, i) || has(cleaned, i) -> remove(armed, i); if :: has(quorate, i) -> trust(i) :: else fi
       :: has(holds, i) && PLANT == 4 -> remove(armed, i)
       :: has(holds, i) && PLANT != 4 && has(quorate, i) -> remove(promised, i); remove(armed, i)  /* P4 */
       :: else
       fi;
       remove(up, i); trusted[i] = 0; saved[i] = 0;
       next = quorate & ~bit(i);
       if :: !is_quorum(next) -> next = 0 :: else fi;
       form_partition()

    /* The resource manager dies. Its list of resources may be lost. */
    :: has(up, i) ->
       saved[i] = (has(quorate, i) -> trusted[i] : 0);
       trusted[i] = 0; remove(up, i); add(same_ring, i); remove(quorate, i);
       if :: !is_quorum(quorate) -> quorate = 0 :: else fi;
       if
       :: skip
       :: PLANT == 6 -> remove(holds, i)
       :: PLANT != 6 -> add(holds, i)  /* P6 */
       fi
    :: !has(up, i) ->
       add(up, i);
       if :: has(same_ring, i) || PLANT == 3 -> trusted[i] = saved[i] :: else fi;  /* P3 */
       saved[i] = 0; remove(same_ring, i)
    fi;
    assert(at_most_one(runs));
    i = 0; j = 0; next = 0; state = 0
  }
  od
}
