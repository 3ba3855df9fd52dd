// Walks the sections of cluster.conf, validates each entry, and reports unknown keys and sections.
#include "common/config/checker.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/config/options.hpp"
#include "common/message/codes/config.hpp"

namespace relevo::config {
namespace {

UserMessage section_label(std::string_view path) { return path.empty() ? msg::config::top_level() : verbatim(path); }

/// Returns whether a word of the value starts with `#`.
bool has_trailing_comment(std::string_view value) {
  return std::ranges::any_of(words(value), [](const auto& word) { return word.starts_with('#'); });
}

class Checker {
 public:
  Checker(std::string_view file, ClusterConfig& out) : file_(file), out_(out) {}

  Status check(const Section& section, const std::string& path) {
    for (const auto& entry : section.entries)
      if (auto ok = check_entry(entry, section, path); !ok) return ok;
    for (const auto& child : section.sections) {
      const auto child_path = path.empty() ? child.name : path + "." + child.name;
      if (is_old_section(child_path)) {
        out_.notes.push_back({Level::info, msg::config::obsolete_section(file_, child.line, child.name)});
      } else if (auto ok = is_known_section(child_path) ? check(child, child_path) : unknown_section(child, path);
                 !ok) {
        return ok;
      }
    }
    return {};
  }

 private:
  Status check_entry(const Entry& entry, const Section& section, const std::string& path) {
    const auto* row = find_option(path, entry.key);
    if (path.empty() && row == nullptr)
      return fail(ErrorKind::invalid, msg::config::key_outside_section(file_, entry.line, entry.key));
    if (row == nullptr) return unknown_key(entry, path);
    if (auto ok = check_value(*row, entry, file_); !ok) return ok;
    // The value stays as it is. Removing the comment would rename a cluster during a rolling upgrade, and an error
    // would keep an upgraded node from starting.
    if (row->use == Use::used && has_trailing_comment(entry.value))
      out_.notes.push_back(
          {Level::warning, msg::config::value_includes_comment(file_, entry.line, entry.key, entry.value)});
    // pcs writes these lines into every configuration. They ask for encryption and timestamps, which are always on.
    const bool asks_for_encryption =
        (entry.key == "crypto_cipher" || entry.key == "crypto_hash") && entry.value != "none";
    const bool asks_for_timestamps = entry.key == "timestamp" && entry.value != "off";
    const bool is_for_tools = entry.key == "cluster_uuid";  // `pcs cluster config` shows it
    if (row->use == Use::accepted && !asks_for_encryption && !asks_for_timestamps && !is_for_tools)
      out_.notes.push_back({Level::info, msg::config::key_ignored(file_, entry.line, entry.key, row->why)});
    if (path == "uidgid") return add_access_entry(entry);
    if (path != "nodelist.node") out_.raw[raw_prefix(section, path) + entry.key] = entry.value;
    return {};
  }

  Status add_access_entry(const Entry& entry) {
    (entry.key == "uid" ? out_.access.users : out_.access.groups).push_back(entry.value);
    out_.raw.insert_or_assign(fmt::format("uidgid.config.{}.{}", entry.key, entry.value), std::string(1, '1'));
    return {};
  }

  /// Returns the prefix of the cmap keys of a section. As in cmap_keys(7), the keys of an interface include its link
  /// number: `totem.interface.0.mcastport`.
  static std::string raw_prefix(const Section& section, const std::string& path) {
    if (path != "totem.interface") return path.empty() ? "" : path + ".";
    std::string link = "0";
    for (const auto& entry : section.entries)
      if (entry.key == "linknumber" || entry.key == "ringnumber") link = entry.value;
    return fmt::format("{}.{}.", path, link);
  }

  /// A likely typo, or a key that belongs in another section, is an error. Any other unknown key causes a warning.
  Status unknown_key(const Entry& entry, const std::string& path) {
    std::vector<std::string> known;
    for (const auto& row : option_table()) {
      if (row.section == path) known.emplace_back(row.key);
    }
    if (const auto near = did_you_mean(entry.key, known))
      return fail(ErrorKind::invalid, msg::config::key_misspelled(file_, entry.line, entry.key, path, *near));
    for (const auto& row : option_table()) {
      if (row.key == entry.key && row.use != Use::accepted && !row.section.empty())
        return fail(ErrorKind::invalid, msg::config::key_misplaced(file_, entry.line, entry.key, path, row.section));
    }
    out_.notes.push_back({Level::warning, msg::config::unknown_key(file_, entry.line, entry.key, path)});
    return {};
  }

  /// An unsupported, misplaced or misspelled section is an error. Any other unknown section causes a warning.
  Status unknown_section(const Section& child, const std::string& path) {
    const auto where = section_label(path);
    if (path == "resources")
      return fail(ErrorKind::unsupported, msg::config::resource_monitoring_unsupported(file_, child.line, child.name));
    if (path.empty() && child.name == "nozzle")
      return fail(ErrorKind::unsupported, msg::config::section_unsupported(file_, child.line, child.name, where));
    std::vector<std::string> known;
    for (const auto section : known_sections()) {
      const auto dot = section.rfind('.');
      known.emplace_back(section.substr(dot == std::string_view::npos ? 0 : dot + 1));
      if (known.back() != child.name) continue;
      const auto expected_parent = section_label(section.substr(0, dot == std::string_view::npos ? 0 : dot));
      return fail(ErrorKind::invalid,
                  msg::config::section_misplaced(file_, child.line, child.name, where, expected_parent));
    }
    if (const auto near = did_you_mean(child.name, known))
      return fail(ErrorKind::invalid, msg::config::section_misspelled(file_, child.line, child.name, where, *near));
    out_.notes.push_back({Level::warning, msg::config::unknown_section(file_, child.line, child.name, where)});
    return {};
  }

  std::string_view file_;
  ClusterConfig& out_;
};

}  // namespace

Status check_sections(const Section& root, ClusterConfig& config, std::string_view file) {
  return Checker(file, config).check(root, "");
}

}  // namespace relevo::config
