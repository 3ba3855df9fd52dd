/* The rules for two nodes: P7, P10 and P11 of docs/internals/safety.md, and the repair from the running node.
 *
 * The cluster runs one service. Any faults and commands occur until the faults end. The search asserts that:
 *   - the service is never active on both nodes
 *   - no acknowledged change is lost
 *   - no node is fenced that is known to be stopped, and a node with a carrier wins the fence race
 *   - after the faults, the service runs again. A node that is off, stopped or hung stays so, and the administrator
 *     only ends maintenance, corrects the fence device, and runs the command that the status names.
 *
 * Without options the cluster uses two_node and wait_for_all. ARBITER gives it an arbiter, and NO_FENCING then disables
 * fencing. Three more options each add one group of faults, because all of them together have too many states:
 *   DEVICE    the fence device is away, or the device of node 1 has a wrong password or controls another machine
 *   CARRIER   one node or both lose the carrier
 *   LOCK      shutdown-lock is enabled, and a start can fail
 *
 * The environment variable PLANT removes one rule. It is not a macro, because compiling takes longer than searching.
 *    1  a resource manager that may have missed changes of its peer accepts changes
 *    2  such a resource manager raises its lineage when it fences the peer
 *    3  a change is acknowledged while the peer is unfenced
 *    4  a device's "off" counts although the node is heard
 *    5  such a device is not distrusted
 *    6  a device is not distrusted when the node returns with the same boot ID
 *    7  a restart of the resource manager forgets the distrust
 *    8  a sync keeps only the distrust of the node whose CIB wins
 *    9  a change of the device's parameters does not end the distrust
 *   10  `stonith confirm` is refused while the device is distrusted
 *   11  the record of a lone node does not end the wait for all nodes
 *   12  the record does not make the peer clean again
 *   13  the record does not restore the right to change
 *   14  the record outlasts a meeting with the peer
 *   15  the record outlasts a clean stop
 *   16  the record outlasts a reboot
 *   17  the arbiter keeps the tenure when the other node gets the vote
 *   18  a loss of quorum leaves the peer clean (rule P2)
 *   19  a waiting change of the device is not used for the fence
 *   20  a waiting end of maintenance does not fence the peer
 *   21  a failed fence is not retried
 *   22  a node without a carrier does not delay its fence
 *   23  a node without a carrier never fences
 *   24  the entry of an unclean node can be deleted
 *   25  a node stops at once during a short outage
 *   26  a failed start does not end the shutdown lock
 */
#define NOBODY 2
#define BOTH 3
#define peer(n) (1 - (n))
/* After the faults, the cluster may fence and start this often. Every cycle of its steps contains one of the two. */
#define RECOVERY_STEPS 5

/* CRASHED: both daemons are about to be restarted. HUNG: the host does nothing, and its service stays active. */
mtype = { UP, CRASHED, HUNG, STOPPED, OFF, RIGHT, WRONG_PASSWORD, WRONG_PORT };

byte plant;

/* ---- hosts, network and devices */
mtype host[2] = UP;
bool is_active[2];
bool is_linked = true, is_device_away;
byte without_carrier = NOBODY;

/* ---- the membership daemons and the arbiter */
bool in_ring = true;
bool has_seen_all[2] = true;
byte vote = BOTH;

/* ---- the resource managers */
bool is_running[2] = true;
bool in_sync = true;
bool is_current[2] = true;  /* the peer has not continued without this process */
bool is_peer_clean[2];      /* the peer is known to be stopped or fenced */
bool believed_off[2];       /* a device has reported this boot of the peer as off */
bool has_given_up[2];
byte locked_to = NOBODY, failed_on = NOBODY;

/* ---- the record of a lone node, for as long as its tenure is the current one */
bool has_record[2], was_current[2];

/* ---- the disks */
bool in_maintenance[2];
mtype parameters[2] = RIGHT;  /* of the device that fences node 1 */
bool distrusts[2];
bool is_ahead[2];  /* it has an acknowledged change that the peer lacks */
byte higher_lineage = NOBODY;

/* ---- what only the assertions know */
bool was_disproved[2];      /* this node has had evidence that the device reports a wrong "off" */
bool must_spare_peer[2];    /* the peer was stopped or fenced, and cannot have acted since */
bool is_deceived;           /* a wrong "off" without any evidence, against which no rule helps */
bool accepts_loss;          /* that, or the administrator continues without a node that has the newer CIB */
bool have_faults_ended;
byte recovery_steps;

#ifdef ARBITER
#define has_quorum(n) (host[n] == UP && (in_ring || vote == n))
#define may_continue_in_ring (vote == BOTH)
#define waits_for_fence(n) false
#else
#define has_quorum(n) (host[n] == UP && has_seen_all[n])
#define may_continue_in_ring true
#define waits_for_fence(n) (!is_peer_clean[n] && plant != 3)
#endif
#define can_meet (!in_ring && is_linked && host[0] == UP && host[1] == UP)
#define is_alone(n) (is_running[n] && has_quorum(n) && !in_ring)
#define takes_changes(n) (is_current[n] || plant == 1)
#define may_change(n) (in_sync || (is_alone(n) && takes_changes(n) && !waits_for_fence(n)))
#define lacks_carrier(n) (without_carrier == n || without_carrier == BOTH)
#define has_unclean_peer(n) (is_alone(n) && !is_peer_clean[n])
#define plans_fence(n) (has_unclean_peer(n) && !in_maintenance[n] && !distrusts[n] && !has_given_up[n])
#define must_lose_race(n) (without_carrier == n && plans_fence(peer(n)))
#define device_of(n) (n == 0 -> parameters[0] : RIGHT)
#define may_call_device(n) (!is_device_away && (plant == 23 -> !lacks_carrier(n) : (plant == 22 || !must_lose_race(n))))
#define may_repair(n) (has_unclean_peer(n) && takes_changes(n) && may_call_device(n))
#define needs_repair(n) (in_maintenance[n] || device_of(n) != RIGHT)
#define may_run(n) (failed_on != n && locked_to != peer(n))
#define has_won(n) (higher_lineage == n || (higher_lineage == NOBODY && (is_ahead[n] || !is_ahead[peer(n)])))

inline count_step() {
  if :: have_faults_ended -> recovery_steps++; assert(recovery_steps <= RECOVERY_STEPS) :: else fi
}

inline drop_record(n) { has_record[n] = false; was_current[n] = false }

inline end_process(n) {
  is_running[n] = false; in_sync = false;
  is_current[n] = false; is_peer_clean[n] = false; believed_off[n] = false; has_given_up[n] = false;
  if :: plant == 7 -> distrusts[n] = false :: else fi
}

inline give_vote(n) {
  vote = n;
  must_spare_peer[peer(n)] = false;
  if :: plant != 17 -> drop_record(peer(n)) :: else fi
}

inline break_ring() {
  in_ring = false; in_sync = false;
#ifdef ARBITER
  if
  :: vote == BOTH && host[0] == UP -> give_vote(0)
  :: vote == BOTH && host[1] == UP -> give_vote(1)
  :: vote == BOTH || (vote != NOBODY && vote != BOTH && host[vote % 2] != UP) -> vote = NOBODY
  :: else
  fi
#endif
}

inline take_down(n, state) {
  host[n] = state; has_seen_all[n] = false;
  end_process(n);
  break_ring()
}

inline power_off(n) {
  take_down(n, OFF);
  is_active[n] = false; believed_off[peer(n)] = false; must_spare_peer[n] = false;
  if :: plant != 16 -> drop_record(n) :: else fi
}

inline acknowledge(n) {
  if
  :: in_sync ->
     in_maintenance[peer(n)] = in_maintenance[n];
     take_parameters(peer(n), parameters[n])
  :: else -> is_ahead[n] = true
  fi
}

inline take_parameters(n, value) {
  if
  :: parameters[n] != value ->
     parameters[n] = value; was_disproved[n] = false;
     if :: plant != 9 -> distrusts[n] = false :: else fi
  :: else
  fi
}

inline record_fence(n) {
  is_peer_clean[n] = true;
  if :: is_current[n] || plant == 2 -> higher_lineage = n :: else fi
}

inline fence(n) {
  count_step();
  assert(!must_spare_peer[n] && !must_lose_race(n));
  if
  :: power_off(peer(n)); if :: host[peer(n)] = UP :: skip fi
#ifdef ARBITER
  /* With watchdog fencing, a node without quorum that holds nothing counts as fenced, and keeps running. */
  :: host[peer(n)] == UP && !is_active[peer(n)]
#endif
  fi;
  record_fence(n)
}

/* The administrator powers the peer off first, unless the cluster has been stopped there. */
inline continue_without_peer(n) {
  if :: host[peer(n)] != STOPPED -> power_off(peer(n)) :: else fi;
  if :: is_ahead[peer(n)] || higher_lineage == peer(n) -> accepts_loss = true :: else fi;
  is_current[n] = true
}

/* What a resource manager concludes at once from its quorum and from its record. */
inline review(n) {
  if
  :: is_running[n] && !has_quorum(n) ->
     is_current[n] = false;
     if :: plant != 18 -> is_peer_clean[n] = false :: else fi
  :: is_alone(n) ->
     if :: has_record[n] && plant != 12 -> is_peer_clean[n] = true :: else fi;
     if :: was_current[n] && plant != 13 -> is_current[n] = true :: else fi;
     if
     :: is_peer_clean[n] ->
        has_record[n] = true; must_spare_peer[n] = true; was_current[n] = was_current[n] || is_current[n]
     :: else
     fi;
#ifdef ARBITER
     if :: is_current[n] -> higher_lineage = n :: else fi
#endif
  :: else
  fi
}

inline sync(n) {
  assert(!is_ahead[peer(n)]);
  if :: plant == 8 -> distrusts[peer(n)] = false :: else fi;
  learn_from_return(0); learn_from_return(1);
  in_sync = true; acknowledge(n);
  if :: is_active[0] && is_active[1] -> is_active[peer(n)] = false :: else fi;
  higher_lineage = NOBODY; accepts_loss = false; is_deceived = false
}

inline learn_from_return(m) {
  if :: believed_off[m] -> was_disproved[m] = true; distrusts[m] = distrusts[m] || plant != 6 :: else fi;
  believed_off[m] = false; is_ahead[m] = false; is_current[m] = true; is_peer_clean[m] = false;
  must_spare_peer[m] = false; has_given_up[m] = false;
  /* Two nodes have quorum without the arbiter, which then has no reason to change the tenure. */
  if :: plant != 14 -> drop_record(m) :: else fi
}

/* The steps of the cluster on node n, and the commands of an administrator who wants the service back. */
#define RECOVERY_OF(n) \
  :: host[n] == CRASHED -> host[n] = UP \
  :: host[n] == UP && !is_running[n] -> is_running[n] = true \
  :: in_ring && !in_sync && is_running[0] && is_running[1] && has_won(n) -> sync(n) \
  :: is_active[n] && is_running[n] && !has_quorum(n) && !in_maintenance[n] -> is_active[n] = false \
  :: !is_active[n] && is_running[n] && has_quorum(n) && !in_maintenance[n] && may_run(n) && \
     (in_sync -> !is_active[peer(n)] : is_peer_clean[n]) -> start(n) \
  :: may_change(n) && in_maintenance[n] -> in_maintenance[n] = false; acknowledge(n) \
  :: may_change(n) && parameters[n] != RIGHT -> take_parameters(n, RIGHT); acknowledge(n) \
  :: has_unclean_peer(n) && was_disproved[n] && plant != 10 -> confirm(n) \
  :: is_alone(n) && !is_current[n] && !was_current[n] && !was_disproved[n] && needs_repair(n) -> confirm(n) \
  QUORUM_OF(n) FENCING_OF(n)

#ifdef ARBITER
#define QUORUM_OF(n) \
  :: host[n] == UP && vote == NOBODY -> give_vote(n); if :: in_ring -> give_vote(peer(n)); vote = BOTH :: else fi
#else
/* The first step uses the record. The second is `quorum unblock`. */
#define QUORUM_OF(n) \
  :: is_running[n] && !has_quorum(n) && has_record[n] && plant != 11 -> has_seen_all[n] = true \
  :: is_running[n] && !has_quorum(n) && !has_record[n] && !can_meet -> continue_without_peer(n); has_seen_all[n] = true
#endif

#ifdef NO_FENCING
#define FENCING_OF(n) :: has_unclean_peer(n) && !is_active[peer(n)] -> is_peer_clean[n] = true
#else
/* The last step applies the waiting changes to a private copy of the CIB, and orders them after the fence. */
#define FENCING_OF(n) \
  :: plans_fence(n) && may_call_device(n) && device_of(n) == RIGHT -> fence(n) \
  :: plans_fence(n) && may_call_device(n) && device_of(n) == WRONG_PORT -> report_wrong_off(n) \
  :: may_repair(n) && needs_repair(n) && (device_of(n) == RIGHT || plant != 19) && (!in_maintenance[n] || plant != 20) -> \
     fence(n); in_maintenance[n] = false; take_parameters(n, RIGHT); acknowledge(n)
#endif

inline start(n) {
  count_step();
  assert(!is_active[peer(n)] || is_deceived);
  is_active[n] = true; locked_to = NOBODY
}

inline confirm(n) { continue_without_peer(n); is_peer_clean[n] = true }

inline report_wrong_off(n) {
  if
  :: host[peer(n)] != OFF ->  /* ping, the arbiter or a disk hears the peer */
     was_disproved[n] = true;
     if :: plant == 4 -> record_fence(n) :: else -> distrusts[n] = plant != 5 fi
  :: record_fence(n);
     if :: host[peer(n)] != OFF -> believed_off[n] = true; is_deceived = is_deceived || !was_disproved[n] :: else fi
  fi
}

inline meet() {
  in_ring = true; must_spare_peer[0] = false; must_spare_peer[1] = false;
#ifdef ARBITER
  if :: vote != NOBODY -> give_vote(0); give_vote(1); vote = BOTH :: else fi
#else
  has_seen_all[0] = true; has_seen_all[1] = true;
  if :: plant != 14 -> drop_record(0); drop_record(1) :: else fi
#endif
}

inline stop_cluster(n) {
#ifdef LOCK
  if :: is_active[n] && in_sync -> locked_to = n :: else fi;
#endif
  if
  :: in_sync -> is_peer_clean[peer(n)] = true
  :: in_sync && plant == 25 -> must_spare_peer[peer(n)] = true  /* its departure is lost in a short outage */
  :: else
  fi;
  is_active[n] = false; must_spare_peer[n] = false;
  take_down(n, STOPPED);
  if :: plant != 15 -> drop_record(n) :: else fi
}

inline inject_fault(n) {
  if
  :: host[n] != OFF -> power_off(n)
  :: host[n] == OFF || host[n] == STOPPED -> host[n] = UP
  :: host[n] == UP -> take_down(n, CRASHED)
  :: is_running[n] -> end_process(n)
  :: is_running[n] && !(is_active[n] && in_maintenance[n]) -> stop_cluster(n)
  :: is_active[n] -> is_active[n] = false
  :: is_linked -> is_linked = false; break_ring()
  :: !is_linked -> is_linked = true; without_carrier = NOBODY
  :: may_change(n) -> acknowledge(n)
  /* The peer's resource manager has died or is too slow. Its node stays in the Totem ring, and is not fenced. */
  :: in_ring && is_running[n] && takes_changes(n) && may_continue_in_ring ->
     in_sync = false; is_current[peer(n)] = false; acknowledge(n)
  :: has_unclean_peer(n) && plant == 24 -> is_peer_clean[n] = true
#ifdef ARBITER
  :: vote != NOBODY -> vote = NOBODY
  :: vote == NOBODY -> drop_record(0); drop_record(1); must_spare_peer[0] = false; must_spare_peer[1] = false  /* restart */
#endif
#ifdef CARRIER
  :: is_linked -> is_linked = false; break_ring(); if :: without_carrier = n :: without_carrier = BOTH fi
#endif
#ifdef LOCK
  :: in_sync && !is_active[0] && !is_active[1] && may_run(n) && failed_on == NOBODY ->
     failed_on = n;
     if :: plant != 26 -> locked_to = NOBODY :: else fi
#endif
#ifndef NO_FENCING
  :: host[n] == UP -> take_down(n, HUNG)
  :: may_change(n) -> in_maintenance[n] = true; acknowledge(n)
#endif
#ifdef DEVICE
  :: is_device_away = !is_device_away
  :: plans_fence(n) && is_device_away && plant == 21 -> has_given_up[n] = true
  :: parameters[0] == RIGHT && parameters[1] == RIGHT ->
     if :: parameters[0] = WRONG_PASSWORD :: parameters[0] = WRONG_PORT fi;
     parameters[1] = parameters[0]
#endif
  fi
}

/* A shutdown lock keeps the service stopped until its node returns. */
#define is_wanted_on(n) (host[n] == UP && failed_on != n && (locked_to != peer(n) || host[peer(n)] == UP))
#define is_served_by(n) (is_active[n] && has_quorum(n) && may_run(n) && !in_maintenance[n])

active proctype cluster() {
  c_code { now.plant = getenv("PLANT") ? atoi(getenv("PLANT")) : 0; };
  do
  :: atomic {
    if
    RECOVERY_OF(0)
    RECOVERY_OF(1)
    :: can_meet -> meet()
    :: !have_faults_ended -> inject_fault(0)
    :: !have_faults_ended -> inject_fault(1)
    :: !have_faults_ended ->
       have_faults_ended = true; is_device_away = false; is_linked = true;
       /* A direct cable has no carrier for as long as the other node is off. */
       without_carrier = (without_carrier == BOTH && (host[0] == OFF || host[1] == OFF) -> BOTH : NOBODY)
    :: else -> assert(is_served_by(0) || is_served_by(1) || !(is_wanted_on(0) || is_wanted_on(1))); break
    fi;
    d_step {
      review(0); review(1);
      accepts_loss = accepts_loss || is_deceived;
      if :: accepts_loss -> is_ahead[0] = false; is_ahead[1] = false; higher_lineage = NOBODY :: else fi
    }
  }
  od
}
