// Tests for setting `config_version` in cluster.conf.
#include <catch2/catch.hpp>

#include "common/config/cluster_config.hpp"
#include "common/config/edit/config_version.hpp"
#include "tests/unit/common/config/files.hpp"

using namespace relevo;
using namespace relevo::config;

TEST_CASE("config_version: the option replaces its old line, or becomes the first line of totem", "[config_edit]") {
  CHECK(set_config_version("totem {\n  config_version: 7\n}\n", 8).value() == "totem {\n  config_version: 8\n}\n");
  CHECK(set_config_version("totem {\n  # config_version: 7\n}\n", 8).value() ==
        "totem {\n    config_version: 8\n  # config_version: 7\n}\n");
  for (const auto* totem : {"", "config_version : 3\n"}) {
    const auto edited = set_config_version(config_test::file_text(totem, 2), 9).value();
    CHECK(parse_cluster_config(edited, "test").value().totem.config_version == 9);
  }
}
