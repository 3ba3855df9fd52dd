// Tests for the live status display in the terminal. Failures must be listed first, the output must fit the screen,
// and omitted rows must be indicated.
#include <catch2/catch.hpp>

#include "cli/commands/mon/layout.hpp"

using namespace relevo;
using namespace relevo::cli;
using namespace relevo::cli::mon;

namespace {

status::ClusterView cluster_of(std::size_t resources) {
  status::ClusterView cluster;
  cluster.cluster_name = "shop";
  cluster.quorate = true;
  for (const auto* name : {"nodo1.example.com", "nodo2.example.com"}) {
    status::NodeLine node;
    node.name = name;
    node.online = true;
    cluster.nodes.push_back(node);
  }
  for (std::size_t i = 0; i < resources; ++i) {
    status::ResourceLine resource;
    resource.id = "r" + std::to_string(i);
    resource.agent = "ocf:heartbeat:Dummy";
    resource.role = "Started";
    resource.nodes = {"nodo1.example.com"};
    cluster.resources.push_back(resource);
  }
  return cluster;
}

std::string text_of(const std::vector<Line>& lines) {
  std::string text;
  for (const auto& line : lines) text += line.text + "\n";
  return text;
}

}  // namespace

TEST_CASE("console: the overall state reflects offline nodes, failed resources and loss of quorum", "[console]") {
  const cib::Document document;
  auto cluster = cluster_of(1);
  CHECK(status::make_dashboard(cluster, document, {}).state == "OK");
  cluster.nodes[1].online = false;
  CHECK(status::make_dashboard(cluster, document, {}).state == "DEGRADED");
  cluster.resources[0].failed = true;
  CHECK(status::make_dashboard(cluster, document, {}).state == "TROUBLE");
  cluster.quorate = false;
  CHECK(status::make_dashboard(cluster, document, {}).state == "NO QUORUM");
}

TEST_CASE("console: a failed resource is listed first, with the agent's exit reason", "[console]") {
  const cib::Document document;
  auto cluster = cluster_of(40);
  cluster.resources[33].failed = true;
  status::FailedAction failure;
  failure.resource = "r33";
  failure.node = "nodo1.example.com";
  failure.task = "start";
  failure.exit_reason = "no network contains 10.9.9.9";
  cluster.failed.push_back(failure);
  const auto board = status::make_dashboard(cluster, document, {});
  CHECK(board.resources.front().id == "r33");
  CHECK_THAT(text_of(draw(board, {}, 80, 23)), Catch::Contains("start: no network contains 10.9.9.9"));
}

TEST_CASE("console: the output fits the screen, scrolls to the cursor, and shows the total row count", "[console]") {
  const cib::Document document;
  const auto board = status::make_dashboard(cluster_of(500), document, {});
  for (const std::size_t width : {20U, 80U, 200U})
    for (const std::size_t height : {2U, 12U, 23U, 49U}) {
      const auto lines = draw(board, {}, width, height);
      CHECK(lines.size() <= height);
      for (const auto& line : lines) CHECK(line.text.size() <= width);
    }
  ViewState look;
  // The two node rows precede the resource rows.
  look.cursor = 2 + 321;
  const auto lines = draw(board, look, 80, 23);
  const auto at = std::find_if(lines.begin(), lines.end(), [](const Line& line) { return line.selected; });
  REQUIRE(at != lines.end());
  CHECK(at->text.starts_with("r321 "));
  CHECK(selected(board, look).resource == "r321");
  CHECK_THAT(text_of(lines), Catch::Contains(" of 500"));
  look.filter = "r49";
  CHECK(count_rows(board, look) == 11);
}

TEST_CASE("console: an uncleared failure sets the state to DEGRADED and is shown with its node", "[console]") {
  auto cluster = cluster_of(1);
  status::FailedAction failure;
  failure.resource = "r0";
  failure.node = "nodo2.example.com";
  failure.task = "start";
  failure.exit_reason = "bad configuration";
  cluster.failed.push_back(failure);
  const auto board = status::make_dashboard(cluster, cib::Document(), {});
  CHECK(board.state == "DEGRADED");
  CHECK(board.resources.at(0).detail.text() == "start on nodo2: bad configuration");
}

TEST_CASE("console: long explanations are wrapped between words", "[console]") {
  CHECK(wrap_lines("web runs on nodo1 because it prefers it\n", 20) ==
        "web runs on nodo1\n  because it prefers\n  it\n");
  CHECK(wrap_lines(std::string(25, 'x'), 20) == std::string(20, 'x') + "\n  xxxxx");
}
