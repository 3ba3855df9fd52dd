// cluster.conf: what is read, what is refused, and with which words.
#include <catch2/catch.hpp>

#include "common/config/cluster_config.hpp"
#include "common/config/link_numbers.hpp"
#include "common/message/codes/config.hpp"
#include "tests/unit/common/config/tutorial.hpp"

using namespace relevo;
using config::parse_cluster_config;
using config::test::tutorial;

namespace {

std::string with(const std::string& totem, const std::string& nodes,
                 const std::string& votes = "quorum {\nprovider: corosync_votequorum\n}\n") {
  return "totem {\nversion: 2\n" + totem + "}\nnodelist {\n" + nodes + "}\n" + votes;
}

std::string node(int id, const std::string& address, const std::string& more = "") {
  return "node {\nnodeid: " + std::to_string(id) + "\nring0_addr: " + address + "\n" + more + "}\n";
}

std::string error_of(const std::string& text) {
  const auto result = parse_cluster_config(text, "cluster.conf");
  REQUIRE_FALSE(result);
  return result.error().message;
}

}  // namespace

TEST_CASE("config: the tutorial's file is read as it stands", "[config]") {
  const auto config = parse_cluster_config(tutorial, "cluster.conf");
  REQUIRE(config);
  REQUIRE(config->nodes.size() == 2);
  CHECK(config->nodes[1].name == "nodo2.example.com");
  CHECK(config->nodes[1].addresses == std::vector<std::string>{"172.31.0.12"});
  CHECK(config->totem.cluster_name == "cluster1");
  CHECK(config->quorum.two_node);
  CHECK(config->quorum.wait_for_all);
  CHECK(config->logging.logfile == "/var/log/corosync/corosync.log");
  CHECK(config->raw.at("nodelist.node.0.ring0_addr") == "172.31.0.11");
}

TEST_CASE("config: transport udp is accepted and a note says that relevo encrypts always", "[config]") {
  const auto config = parse_cluster_config(tutorial, "cluster.conf");
  REQUIRE(config);
  const auto said = std::any_of(config->notes.begin(), config->notes.end(), [](const Note& n) {
    return n.message.text().find("always use encrypted") != std::string::npos;
  });
  CHECK(said);
}

TEST_CASE("config: an unknown key names file, line and the near word", "[config]") {
  CHECK(error_of(with("tokn: 1000\n", node(1, "10.0.0.1"))) ==
        "cluster.conf: line 3: unknown key 'tokn' in totem (did you mean 'token'?)");
}

TEST_CASE("config: wrong types and impossible values say what is allowed", "[config]") {
  CHECK(error_of(with("token: soon\n", node(1, "10.0.0.1"))).find("milliseconds from 10 to 600000") != std::string::npos);
  CHECK(error_of(with("token: 7\n", node(1, "10.0.0.1"))).find("line 3") != std::string::npos);
  CHECK(error_of(with("transport: tcp\n", node(1, "10.0.0.1"))).find("knet, udp, udpu") != std::string::npos);
  CHECK(error_of(with("heartbeat_interval: 20\nlink_timeout: 39\n", node(1, "10.0.0.1"))).find("shorter than two heartbeat intervals") != std::string::npos);
  CHECK(error_of("totem {\nversion: 3\n}\n").find("expected 2") != std::string::npos);
}

TEST_CASE("config: nodes that contradict each other are refused", "[config]") {
  CHECK(error_of(with("", node(1, "10.0.0.1") + node(1, "10.0.0.2"))).find("nodeid 1 is used twice") != std::string::npos);
  CHECK(error_of(with("", node(1, "10.0.0.1") + node(2, "10.0.0.1"))).find("is used by both node 1 and node 2") !=
        std::string::npos);
  CHECK(error_of(with("", node(1, "10.0.0.1", "ring1_addr: 10.1.0.1\n") + node(2, "10.0.0.2"))).find("same number") !=
        std::string::npos);
  CHECK_THAT(error_of(with("", node(1, "10.0.0.1") + "node {\nring0_addr: 10.0.0.2\n}\n")),
             Catch::Contains("no 'nodeid'. Add the line 'nodeid: 2' to that section"));
  CHECK(error_of("totem {\nversion: 2\n}\n").find("no nodes") != std::string::npos);
}

TEST_CASE("config: one note names the nodes that have an IP address for want of a name", "[config]") {
  const auto config = parse_cluster_config(
      with("", node(2, "10.0.0.2") + node(1, "10.0.0.1") + node(3, "c.example.com") + node(4, "10.0.0.4", "name: d\n")), "f");
  REQUIRE(config);
  CHECK(config->nodes[0].name == "10.0.0.1");
  REQUIRE(config->notes.size() == 1);
  CHECK(config->notes[0].level == Level::warning);
  CHECK(config->notes[0].message.text() ==
        "f: nodes without a name are identified by their address (node 2: 10.0.0.2, node 1: 10.0.0.1), whereas "
        "Pacemaker used their host names. Add a line 'name: HOSTNAME' to each of these node sections");
}

TEST_CASE("config: link numbers may have gaps", "[config]") {
  const auto only_one = parse_cluster_config(
      with("interface {\nlinknumber: 0\nmcastport: 5406\n}\ninterface {\nlinknumber: 1\nknet_ping_timeout: 900\n}\n",
           "node {\nnodeid: 1\nring1_addr: a.example.com\n}\nnode {\nnodeid: 2\nring1_addr: b.example.com\n}\n"), "f");
  REQUIRE(only_one);
  CHECK(only_one->nodes[0].name == "a.example.com");
  CHECK_FALSE(config::has_link(*only_one, 0));
  CHECK(config::port_of_link(*only_one, 1) == 5406);
  CHECK_FALSE(only_one->raw.contains("nodelist.node.0.ring0_addr"));
  CHECK(only_one->raw.at("nodelist.node.0.ring1_addr") == "a.example.com");
  CHECK(std::ranges::any_of(only_one->notes, [](const auto& note) { return note.message.is(msg::config::interface_section_unused); }));
  for (const auto& link : only_one->totem.links) CHECK(link.timeout == 900ms);

  const auto two = parse_cluster_config(with("", node(1, "127.0.0.1", "ring2_addr: 127.0.0.2\n")), "f");
  REQUIRE(two);
  CHECK(config::link_numbers(two->nodes[0]) == std::vector<std::size_t>{0, 2});
  CHECK(config::is_unfinished(*two));
}

TEST_CASE("config: all nodes must have the same link numbers", "[config]") {
  const auto parsed = parse_cluster_config(
      with("", node(1, "10.0.0.1", "ring2_addr: 10.2.0.1\n") + "node {\nnodeid: 2\nring1_addr: 10.1.0.2\nring2_addr: 10.2.0.2\n}\n"), "f");
  REQUIRE_FALSE(parsed);
  CHECK(parsed.error().reason.is(msg::config::link_numbers_differ));
}

TEST_CASE("config: broken syntax names the line", "[config]") {
  CHECK(error_of("totem {\nversion: 2\n").find("line 1: section 'totem' is never closed") != std::string::npos);
  CHECK(error_of("}\n").find("line 1: '}' has no matching '{'") != std::string::npos);
  CHECK(error_of("totem {\nversion 2\n}\n").find("line 2") != std::string::npos);
  CHECK(error_of("totm {\n}\n").find("did you mean 'totem'?") != std::string::npos);
  CHECK(error_of("resource {\n}\n").find("did you mean 'resources'?") != std::string::npos);
  CHECK(error_of("token: 5\n").find("outside of any section") != std::string::npos);
}

TEST_CASE("config: two_node in a cluster of three is ignored with a warning", "[config]") {
  const auto config = parse_cluster_config(
      with("", node(1, "10.0.0.1", "name: a\n") + node(2, "10.0.0.2", "name: b\n") + node(3, "10.0.0.3", "name: c\n"),
           "quorum {\nprovider: corosync_votequorum\ntwo_node: 1\n}\n"),
      "f");
  REQUIRE(config);
  CHECK_FALSE(config->quorum.two_node);
  CHECK(config->notes.back().level == Level::warning);
}
