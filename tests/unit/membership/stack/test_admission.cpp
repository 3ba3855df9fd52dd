// Tests when a node with a failed disk gives way to a node that needs higher ring numbers.
#include <catch2/catch.hpp>

#include "membership/stack/admission.hpp"
#include "membership/totem/ring.hpp"

using namespace relevo;

namespace {

constexpr std::uint64_t reserved_numbers = 1024;

/// Returns the view of a partition with quorum that has the nodes 1 to `members`.
QuorumView partition_of(std::uint32_t members, std::uint32_t quorum) {
  QuorumView view;
  view.quorate = true;
  view.quorum = quorum;
  for (std::uint32_t id = 1; id <= members; ++id) view.members.emplace_back(id);
  view.votes.assign(members, 1);
  return view;
}

bool gives_way(const QuorumView& view, bool peers_need_quorum = true) {
  return stack::admission_limit(reserved_numbers, true, view, NodeId(1), peers_need_quorum) == UINT64_MAX;
}

}  // namespace

TEST_CASE("admission: a node with a failed disk stays if its peer would have no quorum without it") {
  auto pair = partition_of(1, 1);
  pair.two_node = pair.wait_for_all = true;
  CHECK_FALSE(gives_way(pair));
  CHECK_FALSE(gives_way(partition_of(1, 2)));  // it has the vote of an arbiter or a witness
  // It admits every node whose numbers it has reserved, and no other.
  const auto highest = stack::admission_limit(reserved_numbers, true, pair, NodeId(1), true) - totem::ring_seq_headroom;
  CHECK((highest > reserved_numbers - 64 && highest < reserved_numbers));
  CHECK(stack::admission_limit(reserved_numbers, false, pair, NodeId(1), true) == reserved_numbers);
}

TEST_CASE("admission: it gives way if the others can run the services, or if it runs none") {
  auto pair = partition_of(1, 1);
  pair.two_node = true;
  CHECK(gives_way(pair));
  pair.wait_for_all = true;
  CHECK(gives_way(pair, false));
  pair.ring.seq = reserved_numbers - 8;
  CHECK(gives_way(pair));
  CHECK(gives_way(partition_of(2, 2)));
  auto minority = partition_of(1, 3);
  minority.quorate = false;
  CHECK(gives_way(minority));
}
