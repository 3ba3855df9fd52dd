// Tests the import with keepalived.conf files from real servers: parsing, and which node holds the virtual IP after
// each event. The tests are skipped if the files are missing.
#include <catch2/catch.hpp>
#include <filesystem>

#include "cli/import/keepalived/import.hpp"
#include "cli/import/keepalived/plan.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "tests/support/skip.hpp"

using namespace relevo;
using namespace relevo::cli::keepalived;

namespace {

/// Returns the data directory, which is next to the repository or its worktrees. If it is missing, reports a skip and
/// returns an empty string.
std::string data_folder() {
  for (const auto* up : {"/../shared/data/keepalived", "/../../shared/data/keepalived"})
    if (std::filesystem::exists(std::string(RELEVO_SOURCE_DIR) + up + "/expected.tsv"))
      return std::string(RELEVO_SOURCE_DIR) + up;
  test::report_skip("the test data ../shared/data/keepalived is missing");
  return "";
}

std::vector<std::vector<std::string>> table(const std::string& path) {
  std::vector<std::vector<std::string>> rows;
  for (const auto& line : split(io::read_file(path).value(), '\n'))
    if (!line.empty()) rows.push_back(split(line, '\t'));
  rows.erase(rows.begin());
  return rows;
}

/// Converts the event of a row in expected.tsv to the check results of each node.
std::vector<SimulatedFailures> troubles_of(const std::string& event, const Service& service) {
  std::vector<SimulatedFailures> out(service.candidates.size());
  if (event == "all good") return out;
  for (std::size_t i = 0; i < out.size(); ++i) {
    if (!event.ends_with("both") && !event.ends_with("on " + service.candidates[i].node_name)) continue;
    for (const auto& part : service.candidates[i].checks) {
      const auto kind = part.check.kind;
      if (event.starts_with("check") && kind == CheckKind::script) out[i].failed.insert(part.check);
      if (event.starts_with("process") && kind == CheckKind::process) out[i].failed.insert(part.check);
      if (event.starts_with("1 written") && kind == CheckKind::file) out[i].file_values[part.check.name] = 1;
      if (event.starts_with(part.check.name + " down")) out[i].failed.insert(part.check);
    }
  }
  return out;
}

}  // namespace

TEST_CASE("keepalived: the expected node holds the virtual IP after each event", "[keepalived]") {
  const auto folder = data_folder();
  if (folder.empty()) return;
  const auto rows = table(folder + "/expected.tsv");
  REQUIRE(rows.size() == 12);
  for (const auto& row : rows) {
    INFO(row.at(0) << ": " << row.at(2));
    std::vector<NodeFile> servers;
    for (const auto& number : words(row.at(1))) {
      const std::string name(1, static_cast<char>('a' + servers.size()));
      servers.push_back({name, read_node_config(folder + "/" + number + ".conf", name)});
    }
    const auto plan = make_plan(std::move(servers), false);
    REQUIRE_FALSE(plan.findings.has_errors());
    REQUIRE(plan.services.size() == 1);
    const auto& service = plan.services[0];
    const std::vector<SimulatedFailures> well(service.candidates.size());
    const auto before = next_holder(service.candidates, well, std::nullopt, false);
    const auto troubles = troubles_of(row.at(2), service);
    const auto holder = next_holder(service.candidates, troubles, before, false);
    REQUIRE(holder);
    CHECK(service.candidates[*holder].node_name == row.at(4).substr(row.at(4).size() - 1));
    // With nopreempt, the virtual IP does not fail back when all checks pass again.
    if (service.candidates[0].nopreempt) CHECK(next_holder(service.candidates, well, holder, false) == holder);
  }
}

TEST_CASE("keepalived: real files are parsed, or rejected with a line number", "[keepalived]") {
  const auto folder = data_folder();
  if (folder.empty()) return;
  std::vector<std::string> refused;
  for (const auto& row : table(folder + "/index.tsv")) {
    INFO(row.at(0));
    const auto read = read_node_config(folder + "/" + row.at(0), "a");
    const auto text = io::read_file(folder + "/" + row.at(0)).value();
    std::vector<NodeFile> servers;
    servers.push_back({"a", read});
    const auto plan = make_plan(std::move(servers), false);
    CHECK_FALSE(plan_lines(plan).empty());
    if (read.findings.has_errors()) refused.push_back(row.at(0));
    for (const auto& finding : read.findings.list()) CHECK(finding.at.line > 0);
    std::size_t instances = 0;
    for (const auto& line : split(text, '\n')) instances += trim(line).starts_with("vrrp_instance") ? 1U : 0U;
    CHECK(read.instances.size() == instances);
  }
  CHECK(refused == std::vector<std::string>{"55.conf", "56.conf", "73.conf"});
}

TEST_CASE("keepalived: unknown keywords in real files are reported with their lines", "[keepalived]") {
  const auto folder = data_folder();
  if (folder.empty()) return;
  const std::vector<std::pair<std::string, std::size_t>> unknown = {{"01", 19}, {"01", 42}, {"27", 15}, {"38", 9},
                                                                    {"43", 1},  {"44", 2},  {"52", 2}};
  for (const auto& [file, line] : unknown) {
    INFO(file << ":" << line);
    const auto findings = read_node_config(folder + "/" + file + ".conf", "a").findings.list();
    CHECK(std::any_of(findings.begin(), findings.end(), [wanted = line](const Finding& finding) {
      return finding.at.line == wanted &&
             finding.message.text().find("is not a keepalived keyword") != std::string::npos;
    }));
  }
}
