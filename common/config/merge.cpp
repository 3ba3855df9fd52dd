// Merges repeated sections and keys in the syntax tree of cluster.conf.
#include "common/config/merge.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/message/codes/config.hpp"

namespace relevo::config {
namespace {

/// Returns whether a section may occur several times, each time for a different object.
bool is_repeatable(std::string_view section) {
  return section == "node" || section == "interface" || section == "logger_subsys" || section == "logging_daemon" ||
         section == "uidgid" || section == "service" || section == "member";
}

void merge_sections(Section& section, std::string_view file, Notes& notes) {
  std::vector<Section> kept;
  for (auto& child : section.sections) {
    const auto first = std::find_if(kept.begin(), kept.end(), [&](const Section& s) { return s.name == child.name; });
    if (first == kept.end() || is_repeatable(child.name)) {
      kept.push_back(std::move(child));
      continue;
    }
    notes.push_back({Level::warning, msg::config::duplicate_section(file, child.line, child.name, first->line)});
    std::move(child.entries.begin(), child.entries.end(), std::back_inserter(first->entries));
    std::move(child.sections.begin(), child.sections.end(), std::back_inserter(first->sections));
  }
  section.sections = std::move(kept);
}

void merge_entries(Section& section, std::string_view file, Notes& notes) {
  std::vector<Entry> kept;
  for (auto& entry : section.entries) {
    if (entry.value.empty()) {
      notes.push_back({Level::warning, msg::config::empty_value(file, entry.line, entry.key)});
      continue;
    }
    const auto same = std::find_if(kept.begin(), kept.end(), [&](const Entry& e) { return e.key == entry.key; });
    // A uidgid section may list several users and groups.
    if (same == kept.end() || section.name == "uidgid") {
      kept.push_back(std::move(entry));
      continue;
    }
    notes.push_back({Level::warning, msg::config::duplicate_key(file, entry.line, entry.key, same->line, entry.value)});
    *same = std::move(entry);
  }
  section.entries = std::move(kept);
}

}  // namespace

void merge_repeated(Section& section, std::string_view file, Notes& notes) {
  merge_sections(section, file, notes);
  merge_entries(section, file, notes);
  for (auto& child : section.sections) merge_repeated(child, file, notes);
}

}  // namespace relevo::config
