// Tests for the selection and format of the options that `quorum config` shows.
#include <catch2/catch.hpp>

#include "cli/reports/quorum_config.hpp"

using namespace relevo;

namespace {
std::string shown(const char* text) {
  return cli::reports::quorum_config_text(config::parse_sections(text, "f").value());
}
}  // namespace

TEST_CASE("quorum config: shows only the quorum options that pcs supports, sorted by name", "[reports]") {
  CHECK(shown("totem {\n  wait_for_all: 9\n}\n") == "Options:\n");
  CHECK(shown("quorum {\n  wait_for_all: 0\n  provider: corosync_votequorum\n  two_node: 1\n  auto_tie_breaker: 1\n}\n"
              "quorum {\n  wait_for_all: 1\n}\n") == "Options:\n  auto_tie_breaker: 1\n  wait_for_all: 1\n");
}

TEST_CASE("quorum config: shows the quorum device with its heuristics and the options of its model", "[reports]") {
  CHECK(shown("quorum {\n  device {\n    votes: 1\n    model: net\n    timeout: 9000\n    net {\n      port: 1\n      "
              "host: q\n    }\n"
              "    disk {\n      host: r\n    }\n    heuristics {\n      mode: on\n    }\n  }\n}\n") ==
        "Options:\nDevice:\n  timeout: 9000\n  votes: 1\n  Model: net\n    host: q\n    port: 1\n  Heuristics:\n    "
        "mode: on\n");
}
