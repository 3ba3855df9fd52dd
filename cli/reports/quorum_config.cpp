// Selects and formats the options of the quorum section.
#include "cli/reports/quorum_config.hpp"

#include <map>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::cli::reports {
namespace {

using OptionTexts = std::map<std::string, std::string>;

std::vector<config::Section> named(const std::vector<config::Section>& parents, const std::string& name) {
  std::vector<config::Section> out;
  for (const auto& parent : parents)
    for (const auto& section : parent.sections)
      if (section.name == name) out.push_back(section);
  return out;
}

/// Merges the options of repeated sections. For a repeated key, the last value applies.
OptionTexts options_of(const std::vector<config::Section>& sections) {
  OptionTexts out;
  for (const auto& section : sections)
    for (const auto& entry : section.entries) out[entry.key] = entry.value;
  return out;
}

std::string lines(const OptionTexts& options, const std::string& indent) {
  std::string out;
  for (const auto& [name, value] : options) out += fmt::format("{}{}: {}\n", indent, name, value);
  return out;
}

}  // namespace

std::string quorum_config_text(const config::Section& file) {
  const auto quorum = named({file}, "quorum");
  OptionTexts known;
  for (const auto& [name, value] : options_of(quorum))
    if (name == "auto_tie_breaker" || name == "last_man_standing" || name == "last_man_standing_window" ||
        name == "wait_for_all")
      known[name] = value;
  auto out = "Options:\n" + lines(known, "  ");
  const auto device = named(quorum, "device");
  auto generic = options_of(device);
  const auto model = generic["model"];
  generic.erase("model");
  if (model.empty()) return out;
  out += "Device:\n" + lines(generic, "  ") + fmt::format("  Model: {}\n", model) +
         lines(options_of(named(device, model)), "    ");
  const auto heuristics = lines(options_of(named(device, "heuristics")), "    ");
  return heuristics.empty() ? out : out + "  Heuristics:\n" + heuristics;
}

}  // namespace relevo::cli::reports
