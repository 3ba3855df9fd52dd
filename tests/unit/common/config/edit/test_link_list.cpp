// Tests for adding, changing and removing a link in cluster.conf. Unrelated lines must stay unchanged.
#include <catch2/catch.hpp>

#include "common/config/cluster_config.hpp"
#include "common/config/edit/link_list.hpp"
#include "common/config/edit/node_list.hpp"
#include "tests/unit/common/config/edit/sample.hpp"

using namespace relevo;
using namespace relevo::config;
using config_test::two_node_text;

namespace {

std::string with_second(const std::string& text) {
  const auto two = change_link(text, {1, {{"a", "10.1.0.1"}, {"b", "10.1.0.2"}}, {{"knet_link_priority", "5"}}});
  REQUIRE(two);
  return *two;
}

}  // namespace

TEST_CASE("links: a new link is added to all nodes, and removing it restores the original text", "[config_edit]") {
  const auto text = two_node_text("knet");
  const auto two = with_second(text);
  const auto config = config::parse_cluster_config(two, "test");
  REQUIRE(config);
  for (const auto& node : config->nodes) CHECK(node.addresses.size() == 2);
  CHECK(links_in(two)->numbers == std::vector<std::uint64_t>{0, 1});
  const auto back = remove_link(two, 1);
  REQUIRE(back);
  CHECK(*back == text);
}

TEST_CASE("links: a change replaces the old address and option, and an empty value removes the option",
          "[config_edit]") {
  const auto two = with_second(two_node_text("knet"));
  const auto changed = change_link(two, {1, {{"b", "10.1.0.9"}}, {{"knet_link_priority", "7"}}});
  REQUIRE(changed);
  CHECK(changed->find("10.1.0.2") == std::string::npos);
  CHECK(changed->find("knet_link_priority: 5") == std::string::npos);
  const auto restored = change_link(*changed, {1, {{"b", "10.1.0.2"}}, {{"knet_link_priority", "5"}}});
  REQUIRE(restored);
  CHECK(*restored == two);
  const auto plain = change_link(two, {1, {}, {{"knet_link_priority", ""}}});
  REQUIRE(plain);
  CHECK(plain->find("knet_link_priority") == std::string::npos);
  CHECK(config::parse_cluster_config(*plain, "test"));
}

TEST_CASE("links: adding a second link changes the transport from udp to knet", "[config_edit]") {
  const auto two = with_second(two_node_text("udp"));
  CHECK(two.find("transport: knet") != std::string::npos);
  CHECK(config::parse_cluster_config(two, "test"));
}

TEST_CASE("links: an unknown node, an unknown link and removal of the last link are rejected", "[config_edit]") {
  const auto text = two_node_text("knet");
  CHECK_FALSE(change_link(text, {1, {{"x", "10.1.0.1"}}, {}}));
  CHECK_FALSE(remove_link(text, 3));
  CHECK_FALSE(remove_link(text, 0));
  CHECK_FALSE(links_in("totem {\n}\n"));
}

TEST_CASE("links: an interface section that ends with a comment and a blank line is removed completely",
          "[config_edit]") {
  const auto text = two_node_text("knet");
  auto two = with_second(text);
  const std::string last_entry = "knet_link_priority: 5\n";
  two.insert(two.find(last_entry) + last_entry.size(), "        # backup network\n\n");
  const auto back = remove_link(two, 1);
  REQUIRE(back);
  CHECK(*back == text);
}

TEST_CASE("link list: a node keeps its name and ID when its first link is removed", "[config]") {
  const auto text = relevo::config::remove_link(
      "totem {\nversion: 2\ntransport: udpu\ninterface {\nringnumber: 1\nmcastport: 6000\n}\n}\n"
      "nodelist {\nnode {\nring0_addr: 10.0.0.1\nring1_addr: 10.1.0.1\n}\n}\n",
      0);
  REQUIRE(text);
  const auto parsed = relevo::config::parse_cluster_config(*text, "f");
  REQUIRE(parsed);
  CHECK(parsed->nodes[0].name == "10.0.0.1");
  CHECK(parsed->nodes[0].id.value == 0x0a000001);
  CHECK(relevo::config::port_of_link(*parsed, 1) == 6000);
}

TEST_CASE("link list: the addresses of a new node go to the existing link numbers", "[config]") {
  const auto text = relevo::config::add_node(
      "totem {\nversion: 2\n}\nnodelist {\nnode {\nnodeid: 1\nring1_addr: a1\nring4_addr: a4\n}\n}\n", "b",
      {"b1", "b4"});
  REQUIRE(text);
  CHECK_THAT(*text, Catch::Contains("ring1_addr: b1") && Catch::Contains("ring4_addr: b4"));
}
