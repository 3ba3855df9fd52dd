// Tests for existing corosync.conf files. A file that Corosync accepts must have the same meaning in Relevo, or must be
// rejected with instructions for correcting it.
#include <catch2/catch.hpp>

#include "common/config/normalize_text.hpp"
#include "common/message/codes/config.hpp"
#include "tests/unit/common/config/files.hpp"

using namespace relevo;
using namespace relevo::config_test;

namespace {

/// Returns a configuration without node IDs, as found in guides for PostgreSQL and Corosync 2.
std::string without_ids(const std::string& totem, const std::string& addresses = "10.9.1.1 192.168.41.12") {
  std::string out = "totem {\nversion: 2\n" + totem + "}\nnodelist {\n";
  for (const auto& address : words(addresses)) out += "node {\nring0_addr: " + address + "\n}\n";
  return out + "}\n" + quorum("");
}

config::ClusterConfig read(const std::string& text) {
  auto config = config::parse_cluster_config(text, "f");
  INFO((config ? std::string{} : config.error().message));
  REQUIRE(config);
  return *config;
}

std::string refusal(const std::string& text) {
  const auto config = config::parse_cluster_config(text, "f");
  REQUIRE_FALSE(config);
  return config.error().message;
}

std::string warnings(const config::ClusterConfig& config) {
  std::string out;
  for (const auto& note : config.notes)
    if (note.level >= Level::warning) out += note.message.text() + "\n";
  return out;
}

std::string utf16(const std::string& text, bool big, bool mark) {
  std::string out = mark ? (big ? "\xfe\xff" : "\xff\xfe") : "";
  for (const char c : text) out += big ? std::string{'\0', c} : std::string{c, '\0'};
  return out;
}

}  // namespace

TEST_CASE("corosync.conf: auto_tie_breaker overrides two_node to prevent split-brain", "[config]") {
  const auto config = parse("", 2, 1, quorum("two_node: 1\nauto_tie_breaker: 1\n"));
  REQUIRE(config);
  CHECK_FALSE(config->quorum.two_node);
  CHECK(config->quorum.auto_tie_breaker);
  CHECK(config->quorum.wait_for_all);  // Corosync's flags: WaitForAll AutoTieBreaker
  CHECK_THAT(warnings(*config), Catch::Contains("two_node is ignored"));
}

TEST_CASE("corosync.conf: votes are counted even if no quorum provider is set", "[config]") {
  const auto silent = read(
      "totem {\nversion: 2\n}\nnodelist {\nnode {\nnodeid: 1\nname: a\nring0_addr: 10.0.0.1\n}\nnode {\nnodeid: "
      "2\nname: b\nring0_addr: 10.0.0.2\n}\n}\n");
  CHECK(silent.quorum.configured);
  CHECK_THAT(
      warnings(silent),
      Catch::Contains("the other loses quorum. Add a quorum section with that provider and either 'two_node: 1'"));
  const auto votes = parse("", 3, 1, "quorum {\nexpected_votes: 3\n}\n");
  REQUIRE(votes);
  CHECK(votes->quorum.configured);
  CHECK(votes->quorum.expected_votes == 3);
}

TEST_CASE("corosync.conf: a repeated option uses its last value, and repeated sections are merged", "[config]") {
  const auto config = parse("token: 1000\ntoken: 2000\n", 2, 1,
                            quorum("two_node: 1\n") + "totem {\njoin: 60\n}\nquorum {\nwait_for_all: 0\n}\n");
  REQUIRE(config);
  CHECK(config->totem.token == 2s);
  CHECK(config->totem.join == 60ms);
  CHECK(config->quorum.two_node);
  CHECK_FALSE(config->quorum.wait_for_all);
  CHECK(warnings(*config) ==
        "cluster.conf: line 23: section 'totem' is repeated. It is merged into the section on line 1\n"
        "cluster.conf: line 26: section 'quorum' is repeated. It is merged into the section on line 19\n"
        "cluster.conf: line 5: 'token' is also set on line 4. The last value, '2000', is used\n");
}

TEST_CASE("corosync.conf: with udp and udpu, a missing node ID is derived from the IPv4 address", "[config]") {
  const auto config = read(without_ids("transport: udpu\n"));
  CHECK(config.nodes[0].id == NodeId(168362241));  // what Corosync 3.1.7 shows for 10.9.1.1
  CHECK(config.nodes[1].id == NodeId(3232246028));
  CHECK(config.raw.at("nodelist.node.0.nodeid") == "168362241");
  CHECK(read(without_ids("transport: udp\nclear_node_high_bit: yes\n")).nodes[1].id == NodeId(1084762380));
  CHECK_THAT(refusal(without_ids("")), Catch::Contains("Add the line 'nodeid: 1'"));
  CHECK_THAT(refusal(without_ids("transport: udpu\n", "fd00::1 fd00::2")), Catch::Contains("Add the line 'nodeid: 1'"));
}

TEST_CASE("corosync.conf: the packaged sample file with only a loopback address is detected as unfinished",
          "[config]") {
  const auto file = [](const std::string& address) {
    return read(
        "totem {\nversion: 2\ncluster_name: debian\n}\nnodelist {\nnode {\nname: node1\nnodeid: 1\nring0_addr: " +
        address + "\n}\n}\n" + quorum(""));
  };
  for (const std::string address : {"127.0.0.1", "127.0.1.1", "::1", "localhost"})
    CHECK(config::is_unfinished(file(address)));
  for (const std::string address : {"10.0.0.1", "fd00::1", "a.example.com"})
    CHECK_FALSE(config::is_unfinished(file(address)));
}

TEST_CASE("corosync.conf: a link-local address requires an interface name", "[config]") {
  const auto file = [](const std::string& address) {
    return "totem {\nversion: 2\n}\nnodelist {\nnode {\nname: a\nnodeid: 1\nring0_addr: " + address + "\n}\n}\n" +
           quorum("");
  };
  CHECK_THAT(refusal(file("fe80::1")),
             Catch::Contains("ring0_addr fe80::1 is a link-local address") && Catch::Contains("fe80::1%eth0"));
  CHECK(read(file("fe80::1%eth0")).nodes[0].addresses[0] == "fe80::1%eth0");
}

TEST_CASE("corosync.conf: a file without a nodelist is rejected with instructions for adding one", "[config]") {
  CHECK_THAT(refusal("totem {\nversion: 2\ninterface {\nbindnetaddr: 10.0.0.0\nmcastaddr: 239.1.1.1\n}\n}\n"),
             Catch::Contains("Add a nodelist section"));
  CHECK_THAT(refusal("totem {\nversion: 2\ninterface {\nmember {\nmemberaddr: 10.0.0.1\n}\nmember {\nmemberaddr: "
                     "10.0.0.2\n}\n}\n}\n"),
             Catch::Contains("a node section for each host (10.0.0.1, 10.0.0.2)"));
}

TEST_CASE("corosync.conf: ip_version selects the address family and defaults to the system resolver's choice",
          "[config]") {
  for (const auto* transport : {"", "transport: udpu\n", "transport: udp\n"})
    CHECK(totem_of(transport, 2).ip_version == config::IpVersion::system);
  CHECK(totem_of("transport: udp\nip_version: ipv6\n", 2).ip_version == config::IpVersion::ipv6);
  CHECK(totem_of("ip_version: ipv6-4\n", 2).ip_version == config::IpVersion::ipv6_4);
}

TEST_CASE("corosync.conf: unknown and empty entries cause warnings, but misspelled or misplaced ones are errors",
          "[config]") {
  const auto config =
      parse("cluster_color: blue\nsecauth:\n", 2, 1,
            "monitoring {\npace: 5\n}\nlogging {\nlogging_daemon {\nname: corosync\nsubsys: CFG\n}\n}\n");
  INFO((config ? std::string{} : config.error().message));
  REQUIRE(config);
  CHECK(warnings(*config) ==
        "cluster.conf: line 5: 'secauth' has no value and is ignored\n"
        "cluster.conf: line 4: ignoring unknown option 'cluster_color' in totem\n"
        "cluster.conf: line 19: ignoring unknown section 'monitoring' in the top level of the file\n");
  CHECK_THAT(error_of("two_node: 1\n", 2),
             Catch::Contains("'two_node' belongs in quorum, not in totem. Move the line there"));
  CHECK_THAT(error_of("tokenn: 1\n", 2), Catch::Contains("did you mean 'token'?"));
  CHECK_THAT(error_of("quorum {\n}\n", 2), Catch::Contains("section 'quorum' is in totem but belongs in the top level "
                                                           "of the file. Check for a missing or extra '}' before it"));
}

TEST_CASE("corosync.conf: the error for a comment after a value explains that comments need their own line",
          "[config]") {
  CHECK_THAT(
      refusal("totem {\nversion: 2\n}\nnodelist {\nnode {\nnodeid: 1\nring0_addr: 10.0.0.1 # first ring\n}\n}\n"),
      Catch::Contains("line 7: '10.0.0.1 # first ring' is not a valid value for 'ring0_addr'") &&
          Catch::Contains("a comment must be on its own line"));
}

TEST_CASE("corosync.conf: a long token timeout increases link_timeout unless link_timeout is set", "[config]") {
  const auto t = totem_of("token: 30000\n", 2);
  CHECK(t.token == 30s);
  CHECK(t.link_timeout == 27s);
  CHECK(t.heartbeat == 200ms);
  CHECK(t.token_retransmit == 400ms);
  CHECK(t.hold == 3s);
  CHECK_FALSE(t.ask_hosts);
  CHECK_THAT(parse("token: 30000\n", 2)->notes.front().message.text(),
             Catch::Contains("is declared lost after 27000 ms"));
  const auto own = totem_of("token: 30000\nlink_timeout: 400\n", 2);
  CHECK(own.link_timeout == 400ms);
  CHECK(own.failure_grace.total == 30s);
  CHECK(totem_of("token: 3000\n", 5).link_timeout == 400ms);
  CHECK(totem_of("profile: fast\ntoken: 1000\n", 2).link_timeout == 20ms);
}

TEST_CASE("corosync.conf: an interface section without timers sets no link heartbeat and produces no note",
          "[config]") {
  const auto config = parse("interface {\nlinknumber: 0\nmcastport: 5500\n}\n", 2);
  REQUIRE(config);
  CHECK(config->notes.empty());
  CHECK(config->totem.links[0].heartbeat == 0ms);
}

TEST_CASE("corosync.conf: Windows encodings, line endings and no-break spaces do not change the parsed values",
          "[config]") {
  const auto text = file_text("", 2);
  const auto as_written = read(text).raw;
  std::string crlf, cr, blanks = text;
  for (const char c : text) (c == '\n' ? crlf += "\r\n" : crlf += c), cr += c == '\n' ? '\r' : c;
  for (auto at = blanks.find(": "); at != std::string::npos; at = blanks.find(": ", at + 3))
    blanks.replace(at, 2, ":\xc2\xa0");
  const std::map<std::string, std::string> variants = {
      {"UTF-8 with a mark", "\xef\xbb\xbf" + text},
      {"UTF-16 little", utf16(text, false, true)},
      {"UTF-16 big", utf16(text, true, true)},
      {"UTF-16 little without a mark", utf16(text, false, false)},
      {"UTF-16 big without a mark", utf16(text, true, false)},
      {"CR LF", crlf},
      {"CR", cr},
      {"no-break spaces", blanks},
      {"a remark in an old code page", "# B\xfcro\n" + text},
      {"Ctrl-Z", text + "\x1a"},
  };
  for (const auto& [name, variant] : variants) {
    INFO(name);
    CHECK(read(variant).raw == as_written);
  }
  CHECK_THAT(refusal(utf16(text, false, true) + "x"), Catch::Contains("Save it as UTF-8"));
  CHECK_THAT(refusal(std::string("\xff\xfe\0\0t\0\0\0", 8)), Catch::Contains("UTF-32"));
  CHECK(config::normalize_text("\xe2\x82\xac \xf0\x9f\x98\x80\r\n", "f") == "\xe2\x82\xac \xf0\x9f\x98\x80\n");
  CHECK(config::normalize_text(std::string("\xff\xfe\xac\x20\x3d\xd8\x00\xde", 8), "f") ==
        "\xe2\x82\xac\xf0\x9f\x98\x80");
}

TEST_CASE("a comment after a text value stays part of the value, and causes a warning") {
  const auto warns = [](const std::string& line) {
    return std::ranges::any_of(read(without_ids("transport: udpu\n" + line + "\n")).notes, [](const Note& note) {
      return note.level == Level::warning && note.message.is(msg::config::value_includes_comment);
    });
  };
  CHECK(read(without_ids("transport: udpu\ncluster_name: shop  # note\n")).totem.cluster_name == "shop  # note");
  CHECK(warns("cluster_name: shop  # note"));
  CHECK(warns("keyfile: /etc/relevo/key\t#old"));
  CHECK_FALSE(warns("cluster_name: shop#2"));
}
