// Runs the plan checker on the scheduler's plans for a folder of CIBs, and for seeded mutations of them.
//
//   check_plans FOLDER... [--mutations COUNT] [--seed FIRST] [--save FOLDER | --save-all FOLDER]
//
// Without --mutations, each NAME.xml is checked as it is. --save writes each CIB with an unsafe plan to a folder.
// --save-all writes every CIB, as input for tests/scheduler/crm_simulate/differential.py.
// Exit status: 0 if all plans are safe, 1 if not, 2 for wrong usage, 77 if a folder does not exist.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

#include <fmt/format.h>

#include "common/base/rng.hpp"
#include "common/base/text.hpp"
#include "resmgr/scheduler/scheduler.hpp"
#include "tests/plan_check/mutate.hpp"
#include "tests/plan_check/plan_check.hpp"

namespace {

using namespace relevo;
namespace fs = std::filesystem;

constexpr int exit_usage = 2, exit_skipped = 77;

struct Options {
  std::vector<fs::path> folders;
  std::uint64_t mutations = 0, first_seed = 1;
  fs::path save;
  bool save_all = false;
};

struct Case {
  std::string name;
  cib::Document document;
};

std::optional<Options> parse_options(const std::vector<std::string>& words) {
  Options options;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string& word = words[i];
    if (!word.starts_with("--")) {
      options.folders.emplace_back(word);
      continue;
    }
    if (++i == words.size()) return std::nullopt;
    const auto count = parse_uint(words[i]);
    options.save_all |= word == "--save-all";
    if (word == "--save" || word == "--save-all")
      options.save = words[i];
    else if (word == "--mutations" && count)
      options.mutations = *count;
    else if (word == "--seed" && count)
      options.first_seed = *count;
    else
      return std::nullopt;
  }
  return options.folders.empty() ? std::nullopt : std::optional(options);
}

Result<std::vector<Case>> read_cases(const std::vector<fs::path>& folders) {
  std::vector<fs::path> paths;
  for (const fs::path& folder : folders)
    for (const auto& entry : fs::directory_iterator(folder))
      if (entry.path().extension() == ".xml") paths.push_back(entry.path());
  std::sort(paths.begin(), paths.end());
  std::vector<Case> cases;
  for (const fs::path& path : paths) {
    std::ostringstream text;
    text << std::ifstream(path).rdbuf();
    auto document = cib::Document::parse(text.str());
    if (!document) return in_context(document.error(), "cannot read " + path.string());
    cases.push_back({path.stem().string(), std::move(*document)});
  }
  if (cases.empty()) return fail(verbatim("the folders contain no .xml file"));
  return cases;
}

bool is_safe(const cib::Document& document, const std::string& name, const std::string& change,
             const Options& options) {
  constexpr std::int64_t default_time = 1'700'000'000;
  scheduler::PlanOptions how;
  how.is_saved = true;
  how.holds.reset();
  const auto plan =
      scheduler::plan(document, WallTime{document.root().attribute("execution-date").as_llong(default_time)}, how);
  std::vector<plan_check::Violation> violations;
  if (plan)
    violations = plan_check::check(document, *plan);
  else
    violations.push_back({"no plan", plan.error().message});
  for (const auto& violation : violations) fmt::print("{} [{}] {}: {}\n", name, change, violation.rule, violation.text);
  if (!options.save.empty() && (options.save_all || !violations.empty()))
    std::ofstream(options.save / (name + ".xml")) << document.text();
  return violations.empty();
}

}  // namespace

int main(int argc, char** argv) {
  const auto options = parse_options({argv + 1, argv + argc});
  if (!options) {
    fmt::print(stderr,
               "usage: check_plans FOLDER... [--mutations COUNT] [--seed FIRST] [--save FOLDER | --save-all FOLDER]\n");
    return exit_usage;
  }
  for (const fs::path& folder : options->folders)
    if (!fs::is_directory(folder)) {
      fmt::print("skipped: {} does not exist\n", folder.string());
      return exit_skipped;
    }
  const auto cases = read_cases(options->folders);
  if (!cases) {
    fmt::print(stderr, "{}\n", cases.error().message);
    return 1;
  }
  std::uint64_t unsafe = 0;
  if (options->mutations == 0)
    for (const Case& each : *cases) unsafe += is_safe(each.document, each.name, "unchanged", *options) ? 0U : 1U;
  for (std::uint64_t seed = options->first_seed; seed < options->first_seed + options->mutations; ++seed) {
    Rng rng(seed);
    const Case& original = (*cases)[rng.below(cases->size())];
    cib::Document document = original.document.clone();
    std::string change = plan_check::mutate(document, rng.next());
    // Some faults need two events, such as a blocked stop and a node in standby.
    if (rng.chance(1, 3)) change += "; " + plan_check::mutate(document, rng.next());
    unsafe += is_safe(document, fmt::format("{}.{}", original.name, seed), change, *options) ? 0U : 1U;
  }
  fmt::print("{} plans checked, {} unsafe\n", options->mutations == 0 ? cases->size() : options->mutations, unsafe);
  return unsafe == 0 ? 0 : 1;
}
