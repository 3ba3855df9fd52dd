// Tests that an edit takes effect in a cluster.conf that repeats a key or a section. The last value of a key applies.
#include <catch2/catch.hpp>

#include "common/config/cluster_config.hpp"
#include "common/config/edit/config_version.hpp"
#include "common/config/edit/fencing.hpp"
#include "common/config/edit/link_list.hpp"
#include "common/config/edit/node_list.hpp"
#include "common/config/edit/section_options.hpp"

using namespace relevo;
using namespace relevo::config;

namespace {

constexpr std::string_view with_repetitions = R"(totem {
  version: 2
  cluster_name: c
  config_version: 1
  config_version: 2
}
totem {
  config_version: 3
  interface {
    linknumber: 0
    knet_link_priority: 1
    knet_link_priority: 2
  }
}
nodelist {
  node {
    nodeid: 1
    name: n1
    ring0_addr: 10.0.0.1
  }
  node {
    nodeid: 3
    nodeid: 2
    name: former
    name: n2
    ring0_addr: 10.0.0.9
    ring0_addr: 10.0.0.2
  }
}
quorum {
  provider: corosync_votequorum
  two_node: 1
  two_node: 1
}
)";

OptionValues options_of(const Result<std::string>& text, std::string_view path) {
  return options_at(parse_sections(text.value(), "test").value(), path);
}

}  // namespace

TEST_CASE("repeated keys: a new config_version applies", "[config_edit]") {
  const auto edited = set_config_version(with_repetitions, 9).value();
  CHECK(parse_cluster_config(edited, "test").value().totem.config_version == 9);
  CHECK(options_of(set_config_version("totem {\n}\nother {\nconfig_version: 1\n}\n", 9), "totem")["config_version"] ==
        "9");
}

TEST_CASE("repeated keys: a new address and a new link option apply", "[config_edit]") {
  const auto edited = change_link(with_repetitions, {0, {{"n2", "10.0.0.7"}}, {{"knet_link_priority", "5"}}});
  REQUIRE(edited.has_value());
  CHECK(parse_cluster_config(*edited, "test").value().nodes.at(1).addresses.at(0) == "10.0.0.7");
  CHECK(options_of(edited, "totem.interface")["knet_link_priority"] == "5");
}

TEST_CASE("repeated keys: a third node gets a free ID and ends two_node", "[config_edit]") {
  const auto edited = add_node(with_repetitions, "n3", {"10.0.0.3"});
  CHECK(options_of(edited, "nodelist.node")["nodeid"] == "3");
  CHECK_FALSE(options_of(edited, "quorum").contains("two_node"));
}

TEST_CASE("repeated keys: a node has only its last name and ID", "[config_edit]") {
  CHECK(remove_node(with_repetitions, "n2").has_value());
  CHECK_FALSE(remove_node(with_repetitions, "former").has_value());
  CHECK_FALSE(set_node_votes(with_repetitions, NodeId(3), 2).has_value());
}

TEST_CASE("repeated keys: a fencing option applies even if an overridden line has its value", "[config_edit]") {
  CHECK(options_of(set_watchdog_fencing("fencing {\nwatchdog: yes\nwatchdog: no\n}\n", true), "fencing")["watchdog"] ==
        "yes");
}

TEST_CASE("repeated keys: an empty value overrides nothing", "[config_edit]") {
  CHECK(options_of(std::string("totem {\ntoken: 500\ntoken:\n}\n"), "totem")["token"] == "500");
}
