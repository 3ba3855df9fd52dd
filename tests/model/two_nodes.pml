/* Rule P7 of docs/internals/safety.md: no acknowledged change is lost when each of two nodes can keep quorum alone.
 *
 * A node gets quorum when it has met its peer in the Totem ring, and keeps it until it is powered off. Its resource
 * manager can restart during that time. A sync keeps the configuration with the higher lineage, and then the newer one.
 *
 * PLANT breaks one part of the rule:
 *   1  a resource manager that has not seen its peer accepts changes after it has fenced that peer
 *   2  such a resource manager raises its lineage when it fences the peer
 */
#ifndef PLANT
#define PLANT 0
#endif
#define CHANGES 3
#define LINEAGES 4
#define peer (1 - i)
#define outranks(a, b) (lineage[a] > lineage[b] || (lineage[a] == lineage[b] && epoch[a] >= epoch[b]))

byte stored[2], acknowledged;  /* sets of changes */
byte epoch[2], lineage[2];     /* on the disk, like `stored` */
byte changes, newest_lineage;
bool has_quorum[2] = true;
bool is_running[2] = true;     /* its resource manager */
bool has_seen_peer[2] = true;  /* the peer has not continued without this process */
bool is_alone[2];              /* it need not wait for the peer's disk */
bool in_ring = true, in_sync = true;
byte i;

inline store(node) {
  stored[node] = stored[node] | (1 << changes); epoch[node]++
}

inline stop(node) {
  is_running[node] = false; has_seen_peer[node] = false; is_alone[node] = false; in_sync = false
}

inline power_off(node) {
  stop(node); has_quorum[node] = false; in_ring = false
}

active proctype cluster() {
  do
  :: atomic {
    select(i : 0 .. 1);
    if
    :: changes < CHANGES && (in_sync || (is_alone[i] && (has_seen_peer[i] || PLANT == 1))) ->
       store(i);
       if :: in_sync -> store(peer) :: else fi;
       acknowledged = acknowledged | (1 << changes); changes++

    :: in_ring = false; in_sync = false
    :: in_ring = true; has_quorum[0] = true; has_quorum[1] = true
    :: stop(i)
    :: power_off(i)
    :: is_running[i] = true

    /* The peer's resource manager has left or is too slow. Its node stays in the Totem ring, and is not fenced. */
    :: in_ring && is_running[i] && has_seen_peer[i] -> is_alone[i] = true; has_seen_peer[peer] = false; in_sync = false
    :: !in_ring && is_running[i] && has_quorum[i] && newest_lineage < LINEAGES ->
       power_off(peer); is_alone[i] = true;
       if :: has_seen_peer[i] || PLANT == 2 -> newest_lineage++; lineage[i] = newest_lineage :: else fi

    :: in_ring && !in_sync && is_running[0] && is_running[1] && outranks(i, peer) ->
       assert(stored[i] == acknowledged);
       stored[peer] = stored[i]; epoch[peer] = epoch[i]; lineage[peer] = lineage[i];
       has_seen_peer[0] = true; has_seen_peer[1] = true; is_alone[0] = false; is_alone[1] = false; in_sync = true
    fi;
    i = 0
  }
  od
}
