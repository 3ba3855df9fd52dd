// Tests for the arguments of `pcs cluster setup` and the configuration file that is generated from them.
#include <catch2/catch.hpp>

#include "cli/commands/hosts/setup_arguments.hpp"
#include "common/config/cluster_config.hpp"
#include "tests/unit/common/config/tutorial.hpp"

using namespace relevo;
using cli::cluster_admin::config_text;
using cli::hosts::read_setup;

TEST_CASE("setup: the tutorial's arguments generate the tutorial's configuration file", "[hosts]") {
  const auto cluster = read_setup({"cluster1", "nodo1.example.com", "addr=172.31.0.11", "nodo2.example.com",
                                   "addr=172.31.0.12", "transport", "udp"});
  REQUIRE(cluster);
  CHECK(config_text(*cluster) == config::test::tutorial);
}

TEST_CASE("setup: link, transport and quorum options are written to the sections that the daemon reads", "[hosts]") {
  const auto cluster = read_setup({"c",
                                   "a",
                                   "addr=10.0.0.1",
                                   "addr=10.1.0.1",
                                   "b",
                                   "addr=10.0.0.2",
                                   "addr=10.1.0.2",
                                   "d",
                                   "addr=10.0.0.3",
                                   "addr=10.1.0.3",
                                   "transport",
                                   "knet",
                                   "link_mode=active",
                                   "link",
                                   "linknumber=1",
                                   "link_priority=5",
                                   "crypto",
                                   "cipher=aes256",
                                   "hash=sha256",
                                   "totem",
                                   "token=5000",
                                   "quorum",
                                   "wait_for_all=1"});
  REQUIRE(cluster);
  const auto config = config::parse_cluster_config(config_text(*cluster), "test");
  REQUIRE(config);
  CHECK(config->nodes.size() == 3);
  CHECK(config->nodes[2].addresses == std::vector<std::string>{"10.0.0.3", "10.1.0.3"});
  CHECK(config->totem.link_mode == config::LinkMode::active);
  CHECK(config->totem.links.at(1).priority == 5);
  CHECK(config->quorum.wait_for_all);
  CHECK_FALSE(config->quorum.two_node);
}

TEST_CASE("setup: a cluster or node name that is empty or contains syntax characters is rejected", "[hosts]") {
  for (const auto* name : {"a\n}\nx {", "a{", "", "nodo1=172.31.0.11"}) CHECK_FALSE(read_setup({name, "nodo1"}));
  for (const auto* node : {"a\n}", ""}) CHECK_FALSE(read_setup({"cluster1", node}));
}

TEST_CASE("setup: a usage error identifies the invalid argument", "[hosts]") {
  const auto message = [](const std::vector<std::string>& words) {
    const auto read = read_setup(words);
    return read ? std::string() : read.error().message;
  };
  CHECK(message({"c"}).find("Usage") != std::string::npos);
  CHECK(message({"c", "a", "a"}).find("node 'a' is listed more than once") != std::string::npos);
  CHECK(message({"c", "a", "transport", "tcp"}).find("'tcp'") != std::string::npos);
  CHECK(message({"c", "a", "adr=1"}).find("'adr=1'") != std::string::npos);
  CHECK(message({"c", "a", "totem", "token"}).find("'token'") != std::string::npos);
  CHECK(message({"c", "a", "totem", "token=1\n}\nevil {"}).find("contains a brace or a line break") !=
        std::string::npos);
}
