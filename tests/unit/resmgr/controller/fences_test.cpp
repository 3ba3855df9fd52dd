// Tests for fences in the replicated state. They check the state of the target node after each possible outcome.
#include <catch2/catch.hpp>

#include "common/message/codes/controller.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/model/ocf.hpp"

using namespace relevo;
using namespace relevo::controller;

namespace {

constexpr NodeId one(1), two(2), three(3);

executor::OperationResult started_there() {
  executor::OperationResult result;
  result.operation.resource = "VIP";
  result.operation.task = "start";
  result.operation.transition_key = "1:2:0:00000001-0000-4000-8000-000000000001";
  result.rc = 0;
  result.status = model::OpStatus::done;
  return result;
}

Hello hello_of(NodeId node) {
  Hello hello;
  hello.name = fmt::format("n{}", node);
  hello.details.level = own_level;
  if (node == two) hello.history = {started_there()};
  return hello;
}

/// Returns a state in which n1, n2 and n3 are in sync and have quorum. Node n2 runs VIP.
Replica three_nodes() {
  Replica replica;
  replica.set_ring({Configuration::Kind::regular, {one, 8}, {one, two, three}});
  QuorumView quorum;
  quorum.quorate = true;
  quorum.quorum = 2;
  quorum.expected_votes = quorum.total_votes = 3;
  quorum.members = {one, two, three};
  quorum.votes = {1, 1, 1};
  quorum.ring = {one, 8};
  replica.set_quorum(quorum);
  Image image;
  image.cib = cib::Document{}.text();
  std::map<groups::Member, Hello> hellos;
  for (const auto node : {one, two, three}) {
    image.names.push_back({node, fmt::format("n{}", node)});
    hellos[{node, 1}] = hello_of(node);
  }
  REQUIRE(replica.load(image, {one, 1}, hellos));
  REQUIRE(replica.may_act());
  return replica;
}

FenceRequest request(const std::string& node, const std::string& action = "reboot") {
  FenceRequest asked{{node, action}, "n1", {1700000000}};
  asked.order.client = "pcs";
  return asked;
}

void lose(Replica& replica, NodeId node) { replica.depart({{node, 1}, groups::Reason::node_down}); }

Standing standing_of(const Replica& replica, const char* uuid) { return standing(replica.cib(), uuid); }

/// Begins a fence and returns its number, or 0 if the request is refused.
std::uint64_t begin(Replica& replica, const FenceRequest& asked) { return replica.begin_fence(asked).value_or(0); }

Fenced success(std::uint64_t number) { return {number, true, "n1", "power", {}, {1700000009}}; }

}  // namespace

TEST_CASE("fences: a lost node is marked down with no resources only if fencing succeeds", "[controller]") {
  auto replica = three_nodes();
  lose(replica, two);
  CHECK(standing_of(replica, "2") == Standing::lost);
  const auto number = replica.begin_fence(request("n2"));
  REQUIRE(number);
  CHECK(replica.has_pending());
  CHECK(replica.fences().records().at(0).state == model::FenceState::pending);
  SECTION("fencing succeeds") {
    CHECK(replica.apply(success(*number)) == FenceEffect::down);
    CHECK(standing_of(replica, "2") == Standing::left);
    CHECK(recorded_resources(replica.cib(), "2").empty());
    CHECK(replica.fences().records().at(0).delegate == "n1");
    CHECK(replica.apply(success(*number)) == FenceEffect::none);
  }
  SECTION("fencing fails") {
    CHECK(replica.apply(Fenced{*number, false, "", "", verbatim("no power"), {1700000009}}) == FenceEffect::failed);
    CHECK(standing_of(replica, "2") == Standing::lost);
    CHECK_FALSE(recorded_resources(replica.cib(), "2").empty());
    CHECK(replica.fences().records().at(0).reason == "no power");
  }
  CHECK_FALSE(replica.has_pending());
}

TEST_CASE("fences: a fenced member is not marked lost when it later drops out of the membership", "[controller]") {
  auto replica = three_nodes();
  const auto number = replica.begin_fence(request("n2"));
  REQUIRE(number);
  CHECK(replica.apply(success(*number)) == FenceEffect::down);
  CHECK(standing_of(replica, "2") == Standing::left);
  lose(replica, two);
  CHECK(standing_of(replica, "2") == Standing::left);
  lose(replica, three);
  CHECK(standing_of(replica, "3") == Standing::lost);
}

TEST_CASE("fences: a success is outdated only if the node rejoined after the call and acknowledged the result",
          "[controller]") {
  auto replica = three_nodes();
  lose(replica, two);
  const auto number = replica.begin_fence(request("n2"));
  executor::Operation call;
  call.task = "reboot";
  call.transition_key = fence_key(*number, 1);
  REQUIRE(replica.begin_fence_call(call));
  const auto image = replica.image();
  REQUIRE(replica.load(image, {one, 1},
                       {{{one, 1}, hello_of(one)}, {{two, 2}, hello_of(two)}, {{three, 1}, hello_of(three)}}));
  SECTION("the rejoined node has acknowledged the message") {
    CHECK(replica.apply(success(*number)) == FenceEffect::outdated);
    CHECK(standing_of(replica, "2") == Standing::member);
    CHECK_FALSE(recorded_resources(replica.cib(), "2").empty());
  }
  SECTION("the rejoined node is not in the transitional configuration") {
    replica.ring_breaks({one, three});
    CHECK(replica.apply(success(*number)) == FenceEffect::down);
    lose(replica, two);
    CHECK(standing_of(replica, "2") == Standing::left);
  }
  CHECK_FALSE(replica.begin_fence_call(call));
}

TEST_CASE("fences: the oldest member other than the target executes the fence", "[controller]") {
  auto replica = three_nodes();
  CHECK(replica.fencer_of("n2") == groups::Member{one, 1});
  CHECK(replica.fencer_of("n1") == groups::Member{two, 1});
}

TEST_CASE("fences: only one fence can be pending per node, and an unknown node is rejected", "[controller]") {
  auto replica = three_nodes();
  const auto number = replica.begin_fence(request("n2"));
  REQUIRE(number);
  CHECK(begin(replica, request("n2")) == *number);
  const auto other = replica.begin_fence(request("n2", "off"));
  REQUIRE_FALSE(other);
  CHECK(other.error().kind == ErrorKind::try_again);
  CHECK(begin(replica, request("n3", "off")) > *number);
  CHECK(replica.begin_fence(request("n9")).error().kind == ErrorKind::not_found);
}

TEST_CASE("fences: a request reuses a successful fence that is within its tolerance", "[controller]") {
  auto replica = three_nodes();
  lose(replica, two);
  const auto first = replica.begin_fence(request("n2"));
  replica.apply(success(*first));
  auto again = request("n2");
  again.at = {1700000019};
  again.order.tolerance = std::chrono::seconds(10);
  CHECK(begin(replica, again) == *first);
  again.order.tolerance = std::chrono::seconds(9);
  CHECK(begin(replica, again) > *first);
}

TEST_CASE("fences: DLM's request shares a pending or finished fence of any kind", "[controller]") {
  auto replica = three_nodes();
  lose(replica, two);
  auto of_dlm = request("n2");
  of_dlm.order.since_ring = 8;
  const auto planned = begin(replica, request("n2", "off"));
  CHECK(begin(replica, of_dlm) == planned);
  replica.apply(success(planned));
  CHECK(begin(replica, of_dlm) == planned);
  CHECK(replica.fences().records().at(0).number == planned);
}

TEST_CASE("fences: DLM's request does not share a fence from before the node last joined", "[controller]") {
  auto replica = three_nodes();
  lose(replica, two);
  auto of_dlm = request("n2");
  of_dlm.order.since_ring = 12;
  const auto earlier = begin(replica, request("n2"));
  CHECK(replica.begin_fence(of_dlm).error().kind == ErrorKind::try_again);
  replica.apply(success(earlier));
  CHECK(begin(replica, of_dlm) > earlier);
}

TEST_CASE("fences: DLM's request does not share the fence of a node that has failed again in the same ring",
          "[controller]") {
  auto replica = three_nodes();
  const auto earlier = begin(replica, request("n2"));
  replica.apply(success(earlier));
  lose(replica, two);  // This departure is the effect of the fence.
  lose(replica, two);
  auto of_dlm = request("n2");
  of_dlm.order.since_ring = 8;
  CHECK(begin(replica, of_dlm) > earlier);
}

TEST_CASE("fences: DLM's request is canceled like the DC's, unless an administrator shares it", "[controller]") {
  auto replica = three_nodes();
  lose(replica, two);
  auto of_dlm = request("n2");
  of_dlm.order.since_ring = 8;
  const auto number = begin(replica, of_dlm);
  CHECK(replica.fences().find(number)->planned);
  CHECK(begin(replica, request("n2")) == number);
  CHECK(begin(replica, of_dlm) == number);
  CHECK_FALSE(replica.fences().find(number)->planned);
}

TEST_CASE("fences: manual confirmation is accepted only for a node that is not a member", "[controller]") {
  auto replica = three_nodes();
  auto vouch = request("n2");
  vouch.order.confirm = true;
  const auto refused = replica.begin_fence(vouch);
  REQUIRE_FALSE(refused);
  CHECK(refused.error().message.find("relevo stonith fence n2") != std::string::npos);
  lose(replica, two);
  replica.set_ring({Configuration::Kind::regular, {one, 12}, {one, three}});
  const auto pending = replica.begin_fence(request("n2"));
  CHECK(begin(replica, vouch) == *pending);
  CHECK(standing_of(replica, "2") == Standing::left);
  CHECK_FALSE(replica.has_pending());
}

TEST_CASE("fences: fencing requires quorum", "[controller]") {
  auto replica = three_nodes();
  replica.set_quorum({});
  CHECK(replica.begin_fence(request("n2")).error().kind == ErrorKind::no_quorum);
}

TEST_CASE("fences: the state image includes the fencing history", "[controller]") {
  auto replica = three_nodes();
  REQUIRE(replica.begin_fence(request("n2")));
  CHECK(std::get<Image>(decode(encode(replica.image())).value()).fences.entries() == replica.fences().entries());
}

TEST_CASE("fences: unfencing sets the #node-unfenced attribute, and the node remains a member", "[controller]") {
  auto replica = three_nodes();
  const auto number = replica.begin_fence(request("n2", "on"));
  CHECK(replica.apply(success(*number)) == FenceEffect::let_in);
  CHECK(attributes::transient(replica.cib(), "2", "#node-unfenced") == "1700000009");
  CHECK(standing_of(replica, "2") == Standing::member);
}

TEST_CASE("fences: a cleanup of an active resource marks a node that waits for unfencing", "[controller]") {
  auto replica = three_nodes();
  executor::OperationResult started;
  started.operation.resource = "A";
  started.operation.task = "start";
  started.status = model::OpStatus::done;
  for (const auto* node : {"n1", "n2"}) replica.apply(OpResult{node, started});
  const bool uses_unfencing = GENERATE(true, false);
  if (uses_unfencing) replica.apply(success(begin(replica, request("n1", "on"))));
  replica.apply(Command{1, 1, CleanupRequest{"", "", true}}, one);
  CHECK_FALSE(attributes::transient(replica.cib(), "1", "#unknown-resources").has_value());
  CHECK(attributes::transient(replica.cib(), "2", "#unknown-resources").has_value() == uses_unfencing);
}

TEST_CASE("fences: a node that rejoins is unfenced again, because a failed call may have taken effect",
          "[controller]") {
  auto replica = three_nodes();
  lose(replica, two);
  const auto number = replica.begin_fence(request("n2"), /*planned=*/true).value();
  executor::Operation call;
  call.task = "off";
  call.transition_key = fence_key(number, 1);
  REQUIRE(replica.begin_fence_call(call));
  auto hello = hello_of(two);
  hello.details.attributes.emplace().push_back({"#node-unfenced", "1700000000"});
  const auto rejoin = [&](std::uint32_t client) {
    REQUIRE(replica.load(replica.image(), {one, 1},
                         {{{one, 1}, hello_of(one)}, {{two, client}, hello}, {{three, 1}, hello_of(three)}}));
  };
  const bool rejoins_first = GENERATE(true, false);
  if (rejoins_first) rejoin(2);
  replica.apply(Fenced{number, false, "n1", "disk", {}, {1700000009}});
  if (!rejoins_first) rejoin(2);
  CHECK_FALSE(attributes::transient(replica.cib(), "2", "#node-unfenced").has_value());
  replica.apply(success(begin(replica, request("n2", "on"))));
  rejoin(3);
  CHECK(attributes::transient(replica.cib(), "2", "#node-unfenced").has_value());
}

TEST_CASE("fences: a call is refused if its number belongs to the fence of another node", "[controller]") {
  auto replica = three_nodes();
  executor::Operation call;
  call.task = "off";
  call.transition_key = fence_key(begin(replica, request("n2")), 1);
  call.meta["target"] = "n3";
  CHECK_FALSE(replica.begin_fence_call(call));
}

TEST_CASE("fences: the history is limited to 500 entries, and pending entries survive trimming and cleanup",
          "[controller]") {
  Fences fences;
  FenceEntry entry;
  entry.record.target = "first";
  fences.add(entry, 1);
  entry.record.state = model::FenceState::failed;
  for (int i = 0; i < 600; ++i) {
    entry.record.target = fmt::format("n{}", i % 7);
    fences.add(entry, 1);
  }
  CHECK(fences.entries().size() == 500);
  CHECK(fences.is_pending("first"));
  CHECK(fences.records().front().target == "n4");
  CHECK(fences.remove_failed("n4"));
  CHECK_FALSE(fences.remove_failed("n4"));
  CHECK(fences.remove_failed(""));
  CHECK(fences.entries().size() == 1);
}

TEST_CASE("fences: the message code of a failure reason is not replicated, but is kept locally across a sync",
          "[controller]") {
  const auto reason = msg::controller::fence_safe_mode("n1");
  auto typed = three_nodes(), plain = three_nodes();
  typed.apply(Fenced{begin(typed, request("n2")), false, "", "", reason, {1700000009}});
  plain.apply(Fenced{begin(plain, request("n2")), false, "", "", verbatim(reason.text()), {1700000009}});
  CHECK(typed.digest() == plain.digest());
  CHECK(encode(typed.image()) == encode(plain.image()));
  CHECK(typed.fences().records().at(0).reason_message() == reason);

  const auto image = std::get<Image>(decode(encode(typed.image())).value());
  std::map<groups::Member, Hello> hellos;
  for (const auto node : {one, two, three}) hellos[{node, 1}] = hello_of(node);
  REQUIRE(typed.load(image, {one, 1}, hellos));
  REQUIRE(plain.load(image, {one, 1}, hellos));
  CHECK(typed.fences().records().at(0).reason_message() == reason);
  CHECK(plain.fences().records().at(0).reason_message() == verbatim(reason.text()));
}
