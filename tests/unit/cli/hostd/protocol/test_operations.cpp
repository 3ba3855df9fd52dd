// Tests for the table of host operations and its codec. The requests in them are those of release 0.3.0.
#include <catch2/catch.hpp>
#include <set>

#include "cli/hostd/protocol/operations.hpp"

namespace relevo::cli::hostd {
namespace {

using nlohmann::json;

std::string names_on(Channel channel) {
  std::set<std::string> names;
  for (const auto& row : ops.rows()) {
    const auto* name = channel == Channel::local_socket ? row.local_name : row.wire.name;
    const auto args = row.wire.member == nullptr ? json::object() : json{{row.wire.member, row.wire.value}};
    if (find_operation(channel, name, args) == &row) names.insert(name);
  }
  std::string text;
  for (const auto& name : names) text += name + " ";
  return text;
}

TEST_CASE("operations: each socket offers exactly the listed names") {
  CHECK(names_on(Channel::host_port) ==
        "abort address-check adopt book commit destroy disable doctor-clock doctor-facts drill-probe empty enable "
        "invited leave meet metrics-check metrics-state node outcome prepare read-service-files release renew report "
        "sbd seen service service-files service-logs service-mirror start stop trial trust update witness-files "
        "witness-inspect "
        "witness-test ");
  CHECK(
      names_on(Channel::local_socket) ==
      "accept address-check all api-token certificate come-in doctor doctor-host drill-probe end-token go-out "
      "history invite join known links look membership metrics-set metrics-status new-certificate part "
      "read-service-files report sbd service service-files service-logs service-mirror setup shown-certificate states "
      "sync-certificate tokens trial update witness-files witness-inspect witness-test ");
}

TEST_CASE("operations: only the three logins are open to a host that is not trusted") {
  std::set<std::string> open;
  for (const auto& row : ops.rows())
    if (row.callers == Callers::strangers) open.insert(row.wire.name);
  CHECK(open == std::set<std::string>{"invited", "meet", "trust"});
}

TEST_CASE("operations: rows that share a name differ in their selector, and relayed ones agree on everything else") {
  for (const auto& one : ops.rows())
    for (const auto& other : ops.rows().subspan(one.index + 1)) {
      if (std::string_view(one.wire.name) != other.wire.name) continue;
      INFO(one.wire.name);
      REQUIRE((one.wire.member != nullptr && other.wire.member != nullptr));
      CHECK(std::string_view(one.wire.value) != other.wire.value);
      // A request for several hosts is checked and sent by the first row of its name.
      if (one.callers == Callers::relayed || other.callers == Callers::relayed)
        CHECK(std::tie(one.callers, one.process, one.timeout) == std::tie(other.callers, other.process, other.timeout));
    }
}

TEST_CASE("operations: the verb selects the permission, and a list of requests cannot replace it") {
  const auto find = [](const char* args) { return find_operation(Channel::local_socket, "all", json::parse(args)); };
  CHECK(find(R"({"verb": "stop"})")->callers == Callers::writers);
  CHECK(find(R"({"verb": "destroy", "requests": {}})")->callers == Callers::admins);
  for (const auto* args : {"{}", "[]", R"({"verb": 1})", R"({"verb": "reboot"})", R"({"requests": {}})"})
    CHECK(find(args) == nullptr);
}

TEST_CASE("codec: members have their wire names, and an absent value is left out") {
  CHECK(ops.change_sbd.arguments({"7", {{"SBD_DEVICE", "/dev/sdb"}}}) ==
        json::parse(R"({"action": "change", "id": "7", "variables": {"SBD_DEVICE": "/dev/sdb"}, "softdog": false})"));
  CHECK(encode(HistoryMerge{true}) == json::parse(R"({"new": true})"));
  CHECK(encode(Nothing{}) == json::object());
  CHECK_FALSE(encode(NodeState{}).contains("ring"));
}

TEST_CASE("codec: a member of the wrong type or out of range keeps its default") {
  const auto login = decode<KeyLogin>(json::parse(R"({"word": 5, "name": "node1", "port": 70000, "later": true})"));
  CHECK(std::tie(login.word, login.name, login.port) == std::tuple("", "node1", protocol::default_port));
  CHECK(decode<HostNames>(json::parse(R"({"hosts": ["a", 1, null, "b"]})")).hosts == Strings{"a", "b"});
  CHECK(decode<ClusterCommand>(json::parse(R"({"wait": -1, "force": "yes"})")).wait == 0);
  CHECK(decode<HostNames>(json("text")).hosts.empty());
}

TEST_CASE("codec: an optional member of the wrong type is present, so that its default does not apply") {
  CHECK(decode<ApiTokenRequest>(json::parse(R"({"expires": 5})")).expires == "");
  CHECK(decode<Account>(json::parse(R"({"password": null})")).password == "");
  CHECK_FALSE(decode<Account>(json::object()).password);
}

}  // namespace
}  // namespace relevo::cli::hostd
