// The summary of `relevo status`, and how it is shortened to one screen.
#include <catch2/catch.hpp>
#include <random>

#include "cli/reports/service_summary.hpp"
#include "common/base/text.hpp"
#include "tests/unit/resmgr/cib/sample.hpp"

namespace relevo::cli::reports {
namespace {

constexpr const char* ready_state = "running on node1.example.com, can fail over to node2.example.com";

StatusSummary summary_with_services(int count) {
  StatusSummary summary{{}, {"Warning: " + std::string(170, 'w')}, {"Nodes: node1, node2 online"}};
  for (int i = 1; i <= count; ++i)
    summary.entries.push_back({fmt::format("web{}", i), fmt::format("web{} at 192.0.2.{}", i, i), ready_state});
  return summary;
}

/// Counts the rows of ASCII text in the obvious way.
std::size_t wrapped_rows(const std::string& text, std::size_t columns) {
  std::size_t rows = 0;
  for (const auto& line : split(text.substr(0, text.size() - 1), '\n'))
    rows += std::max<std::size_t>(1, (line.size() + columns - 1) / columns);
  return rows;
}

}  // namespace

TEST_CASE("The details follow the warnings only if everything fits") {
  const auto summary = summary_with_services(1);
  const auto details = "Cluster name: c" + std::string(20, '\n');
  CHECK_THAT(screen_text(summary, details, {50, 80}), Catch::Contains("www\n\nCluster name"));
  const auto text = screen_text(summary, details, {});
  CHECK_THAT(text, Catch::StartsWith("web1 at 192.0.2.1: running") && !Catch::Contains("Cluster name") &&
                       Catch::Contains("Nodes:") && Catch::EndsWith("'relevo status --full' for all details.\n"));
}

TEST_CASE("Thirty services leave room for a database, a stopped service and a warning") {
  auto summary = summary_with_services(30);
  if (GENERATE(false, true))
    for (auto& entry : summary.entries) entry.details = {entry.name + ": a trial is due"};
  summary.entries.push_back({"last", "last at 192.0.2.99", "stopped", {"Run explain."}, StatusEntry::Severity::error});
  summary.entries.push_back({.name = "db", .title = "db", .state = "promoted on node1", .is_service = false});
  const auto text = screen_text(summary, std::string(99, '\n'), {});
  CHECK(wrapped_rows(text, 80) <= 22);
  CHECK_THAT(text, Catch::StartsWith("last at 192.0.2.99: stopped\n  Run explain.\ndb: promoted on node1\n") &&
                       Catch::Contains("web29, web30: running") && Catch::Contains(summary.warnings.front()));
}

TEST_CASE("Any summary fits on any usable screen, and what is omitted is counted") {
  std::mt19937 random(GENERATE(range(1U, 300U)));
  const auto below = [&](std::size_t limit) { return random() % limit; };
  StatusSummary summary{{}, {}, {std::string(below(300) + 1, 'n'), std::string(below(300) + 1, 'f')}};
  for (auto count = below(60) + 1; count > 0; --count) {
    const auto name = fmt::format("name{}{}", count, std::string(below(30), 'x'));
    summary.entries.push_back({name, name + " at address", std::string((below(30) * 5) + 1, 's'),
                               std::vector(below(3), "detail " + std::string(below(400), 'd')),
                               static_cast<StatusEntry::Severity>(below(4)), below(5) != 0});
  }
  summary.warnings.assign(below(8), "Warning: " + std::string(below(500), 'w'));
  const ScreenSize size{10 + below(60), 40 + below(120)};
  const auto text = screen_text(summary, std::string(99, '\n'), size);
  INFO(text);
  CHECK(wrapped_rows(text, size.columns) <= size.rows - 2);
  const auto lines = split(text, '\n');
  const auto warnings = std::ranges::count_if(lines, [](const auto& line) { return line.starts_with("Warning: "); });
  CHECK((std::cmp_equal(warnings, summary.warnings.size()) || text.find("Not shown: ") != std::string::npos));
  if (size.rows >= 24 && !summary.warnings.empty()) CHECK(warnings > 0);
}

TEST_CASE("The summary has the resources that are not services") {
  const auto primitive = [](const char* id) {
    return fmt::format(R"(<primitive id="{}" class="ocf" provider="heartbeat" type="Dummy"/>)", id);
  };
  const auto node_state = [](int node, const char* operation) {
    return fmt::format(
        R"(<node_state id="{0}" uname="n{0}" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="{0}">
           <lrm_resources><lrm_resource id="db" class="ocf" provider="heartbeat" type="Dummy">
             <lrm_rsc_op id="db_last_0" operation_key="db_{1}_0" operation="{1}" call-id="1" rc-code="0" op-status="0"
                         interval="0" transition-key="1:1:0:u"/></lrm_resource></lrm_resources></lrm></node_state>)",
        node, operation);
  };
  const bool is_promoted = GENERATE(false, true);
  const auto document = cib::sample::document(cib::sample::wrap(
      cib::sample::configuration(fmt::format(
          R"(<clone id="db-clone"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/>
             </meta_attributes>{}</clone><group id="files">{}{}</group>)",
          primitive("db"), primitive("disk"), primitive("export"))),
      "<status>" + node_state(1, "start") + node_state(2, is_promoted ? "promote" : "start") + "</status>"));
  const LocalTime now{WallTime{1700000000}, std::chrono::seconds(0)};
  const auto summary = summarize_services(document, status::build(document, {}, now).value(), {}, {}, now);
  CHECK(summary_text(summary) ==
        fmt::format("db-clone: {}\nfiles (disk, export): stopped\n"
                    "  Run 'relevo explain disk' to see why it is not running.\n",
                    is_promoted ? "promoted on n2, unpromoted on n1" : "NOT promoted, running on n1, n2"));
  CHECK(summary.overview == std::vector<std::string>{"Nodes: n1, n2 online"});
}

}  // namespace relevo::cli::reports
