// Edits the `ringN_addr` entries and the `interface` sections of a configuration line by line.
#include "cli/commands/hosts/link_list.hpp"

#include <algorithm>
#include <set>

#include "cli/commands/hosts/node_list.hpp"
#include "common/base/text.hpp"
#include "common/config/syntax.hpp"
#include "common/message/codes/hosts.hpp"

namespace relevo::cli::hosts {
namespace {

constexpr std::uint64_t max_links = 8;

std::string address_key(std::uint64_t number) { return fmt::format("ring{}_addr", number); }

/// The lines to delete, and the lines to insert before a given line. Line numbers start at 1, as in the parser.
struct Edits {
  std::set<std::size_t> deleted;
  std::map<std::size_t, std::vector<std::string>> inserted_before;

  /// Returns the text with the edits applied.
  [[nodiscard]] std::string apply(const std::string& text) const {
    const auto lines = split(text, '\n');
    std::vector<std::string> out;
    for (std::size_t i = 0; i < lines.size(); ++i) {
      if (const auto found = inserted_before.find(i + 1); found != inserted_before.end())
        out.insert(out.end(), found->second.begin(), found->second.end());
      if (!deleted.contains(i + 1)) out.push_back(lines[i]);
    }
    return join(out, "\n");
  }
};

/// Sets one `key: value` line of a section. An empty value removes the line.
void set_entry(const config::Section& section, const std::string& key, const std::string& value,
               const std::string& indent, Edits& edits) {
  std::size_t position = section.line + 1;
  for (const auto& entry : section.entries) {
    // Insert a new address after the existing addresses.
    if (entry.key.starts_with("ring") && key.starts_with("ring")) position = entry.line + 1;
    if (entry.key != key) continue;
    edits.deleted.insert(entry.line);
    position = entry.line;
    break;
  }
  if (!value.empty()) edits.inserted_before[position].push_back(fmt::format("{}{}: {}", indent, key, value));
}

std::string entry_of(const config::Section& section, std::string_view key) {
  for (const auto& entry : section.entries)
    if (entry.key == key) return entry.value;
  return {};
}

std::string node_name(const config::Section& node) {
  const auto name = entry_of(node, "name");
  return name.empty() ? entry_of(node, "ring0_addr") : name;
}

const config::Section* section_of(const config::Section& in, std::string_view name) {
  const auto found =
      std::find_if(in.sections.begin(), in.sections.end(), [&](const auto& one) { return one.name == name; });
  return found == in.sections.end() ? nullptr : &*found;
}

/// Returns the `interface` section of a link. A section without `linknumber` is link 0. Source: corosync.conf(5).
const config::Section* interface_of(const config::Section& totem, std::uint64_t number) {
  for (const auto& section : totem.sections)
    if (section.name == "interface" && parse_uint(entry_of(section, "linknumber")).value_or(0) == number)
      return &section;
  return nullptr;
}

void set_options(const config::Section& file, const LinkChange& change, Edits& edits) {
  const auto* totem = section_of(file, "totem");
  if (totem == nullptr || change.options.empty()) return;
  if (const auto* known = interface_of(*totem, change.number)) {
    for (const auto& [name, value] : change.options) set_entry(*known, name, value, "        ", edits);
    return;
  }
  std::vector<std::string> lines = {"    interface {", fmt::format("        linknumber: {}", change.number)};
  for (const auto& [name, value] : change.options)
    if (!value.empty()) lines.push_back(fmt::format("        {}: {}", name, value));
  lines.emplace_back("    }");
  if (lines.size() == 3) return;  // no option has a value, so the section is not needed
  auto& position = edits.inserted_before[totem->line + 1];
  position.insert(position.end(), lines.begin(), lines.end());
}

/// Sets an explicit transport to knet for any link other than 0, so that the file stays valid for Corosync. Corosync
/// supports several links only with knet. Relevo treats all transports alike.
void adjust_transport(const config::Section& file, std::uint64_t number, Edits& edits) {
  const auto* totem = section_of(file, "totem");
  if (number > 0 && totem != nullptr && !entry_of(*totem, "transport").empty())
    set_entry(*totem, "transport", "knet", "    ", edits);
}

}  // namespace

Result<Links> links_in(const std::string& text) {
  const auto file = config::parse_sections(text, msg::hosts::configuration().text());
  if (!file) return pass(file.error());
  const auto* list = section_of(*file, "nodelist");
  if (list == nullptr) return fail(ErrorKind::not_found, msg::hosts::nodelist_missing());
  Links links;
  std::set<std::uint64_t> numbers;
  for (const auto& node : list->sections) {
    links.nodes.push_back(node_name(node));
    for (std::uint64_t number = 0; number < max_links; ++number)
      if (!entry_of(node, address_key(number)).empty()) numbers.insert(number);
  }
  links.numbers.assign(numbers.begin(), numbers.end());
  return links;
}

Result<std::string> change_link(const std::string& text, const LinkChange& change) {
  const auto links = links_in(text);
  if (!links) return pass(links.error());
  for (const auto& [name, address] : change.addresses)
    if (std::find(links->nodes.begin(), links->nodes.end(), name) == links->nodes.end())
      return fail(ErrorKind::not_found, msg::hosts::node_not_in_cluster(name));
  const auto file = config::parse_sections(text, msg::hosts::configuration().text());
  Edits edits;
  for (const auto& node : section_of(*file, "nodelist")->sections)
    if (const auto wanted = change.addresses.find(node_name(node)); wanted != change.addresses.end())
      set_entry(node, address_key(change.number), wanted->second, "        ", edits);
  set_options(*file, change, edits);
  adjust_transport(*file, change.number, edits);
  return edits.apply(text);
}

Result<std::string> remove_link(const std::string& text, std::uint64_t number) {
  const auto links = links_in(text);
  if (!links) return pass(links.error());
  if (std::find(links->numbers.begin(), links->numbers.end(), number) == links->numbers.end())
    return fail(ErrorKind::not_found, msg::hosts::link_missing(number));
  if (links->numbers.size() == 1) return fail(ErrorKind::invalid, msg::hosts::last_link(number));
  const auto file = config::parse_sections(text, msg::hosts::configuration().text());
  Edits edits;
  for (const auto& node : section_of(*file, "nodelist")->sections)
    for (const auto& entry : node.entries)
      if (entry.key == address_key(number)) edits.deleted.insert(entry.line);
  if (const auto* totem = section_of(*file, "totem"))
    if (const auto* known = interface_of(*totem, number)) {
      const auto last = closing_line(split(text, '\n'), known->line - 1) + 1;
      for (auto line = known->line; line <= last; ++line) edits.deleted.insert(line);
    }
  return edits.apply(text);
}

}  // namespace relevo::cli::hosts
