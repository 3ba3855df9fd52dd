// Tests for adding and removing the quorum device in cluster.conf.
#include <catch2/catch.hpp>

#include "common/config/cluster_config.hpp"
#include "common/config/edit/quorum_device.hpp"

using namespace relevo;
using namespace relevo::config;

namespace {

const std::string quorum_start =
    "totem {\n  version: 2\n  cluster_name: web\n}\n\nnodelist {\n  node {\n    ring0_addr: 10.0.0.1\n    nodeid: 1\n  "
    "}\n  node {\n"
    "    ring0_addr: 10.0.0.2\n    nodeid: 2\n  }\n}\n# who may act\nquorum {\n  # votes decide\n  provider: "
    "corosync_votequorum\n";
const std::string quorum_end = "}\nlogging {\n  to_syslog: no\n}\n";

DeviceOptions sample_device() { return {{{"timeout", "5000"}}, {{"host", "q.example"}, {"algorithm", "lms"}}}; }

}  // namespace

TEST_CASE("quorum device edit: the device is appended to the quorum section and other lines are unchanged",
          "[config_edit]") {
  const auto edited = add_device(quorum_start + quorum_end, "f", sample_device());
  REQUIRE(edited.has_value());
  CHECK(edited->removed.empty());
  CHECK(edited->text == quorum_start +
                            "  device {\n    model: net\n    timeout: 5000\n    net {\n      host: q.example\n      "
                            "algorithm: lms\n    }\n  }\n" +
                            quorum_end);
  const auto config = config::parse_cluster_config(edited->text, "cluster.conf");
  REQUIRE(config.has_value());
  CHECK(config->quorum.device.configured);
  CHECK(config->quorum.device.host == "q.example");
  CHECK(config->quorum.device.algorithm == "lms");
  CHECK(config->quorum.device.timeout == std::chrono::seconds(5));
}

TEST_CASE("quorum device edit: removing the device restores the original file", "[config_edit]") {
  const auto edited = add_device(quorum_start + quorum_end, "f", sample_device());
  REQUIRE(edited.has_value());
  const auto removed = remove_device(edited->text, "f");
  REQUIRE(removed.has_value());
  CHECK(*removed == quorum_start + quorum_end);
}

TEST_CASE("quorum device edit: adding a device removes the incompatible two_node option and reports it",
          "[config_edit]") {
  const auto edited = add_device(quorum_start + "  two_node: 1\n  wait_for_all: 1\n  # two_node: 0\n" + quorum_end, "f",
                                 sample_device());
  REQUIRE(edited.has_value());
  CHECK(edited->removed == std::vector<std::string>{"two_node: 1"});
  CHECK(edited->text.find("  two_node: 1\n") == std::string::npos);
  CHECK(edited->text.find("  wait_for_all: 1\n  # two_node: 0\n  device {") != std::string::npos);
  CHECK(config::parse_cluster_config(edited->text, "cluster.conf").has_value());
}

TEST_CASE("quorum device edit: a second device, a missing device and a missing quorum section are errors",
          "[config_edit]") {
  const auto edited = add_device(quorum_start + quorum_end, "f", sample_device());
  REQUIRE(edited.has_value());
  const auto again = add_device(edited->text, "f", sample_device());
  REQUIRE_FALSE(again.has_value());
  CHECK(again.error().kind == ErrorKind::exists);
  const auto none = remove_device(quorum_start + quorum_end, "f");
  REQUIRE_FALSE(none.has_value());
  CHECK(none.error().kind == ErrorKind::not_found);
  const auto nowhere = add_device("totem {\n  version: 2\n}\n", "f", sample_device());
  REQUIRE_FALSE(nowhere.has_value());
  CHECK(nowhere.error().message.find("no quorum section") != std::string::npos);
}

TEST_CASE("quorum device edit: removal ignores a device in another section or in a comment", "[config_edit]") {
  CHECK_FALSE(remove_device("resources {\n  device {\n    model: x\n  }\n}\n", "f").has_value());
  CHECK_FALSE(remove_device("quorum {\n  # device {\n  provider: corosync_votequorum\n}\n", "f").has_value());
}

TEST_CASE("quorum device edit: the default indentation is four spaces", "[config_edit]") {
  CHECK(add_device("quorum {\nprovider: p\n}\n", "f", {{}, {{"host", "q"}}}).value().text ==
        "quorum {\nprovider: p\n    device {\n        model: net\n"
        "        net {\n            host: q\n        }\n    }\n}\n");
}
