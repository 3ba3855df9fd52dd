// The commands of the `corosync` level, which show and change cluster.conf.
#include <fmt/format.h>

#include <functional>
#include <optional>
#include <utility>

#include "cli/admin/cluster/corosync_commands.hpp"
#include "cli/admin/cluster/link_change.hpp"
#include "cli/admin/cluster/membership_config.hpp"
#include "cli/compat/crmsh/levels.hpp"
#include "cli/compat/crmsh/report.hpp"
#include "cli/compat/crmsh/text_programs.hpp"
#include "cli/session/config_change.hpp"
#include "common/base/text.hpp"
#include "common/config/edit/editor.hpp"
#include "common/config/edit/link_list.hpp"
#include "common/config/edit/node_list.hpp"
#include "common/message/codes/crm.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Reads and parses the local configuration file, and passes it to `use`.
Status with_config_file(const std::function<Status(const session::ConfigFile&, config::Editor&)>& use) {
  const auto file = session::read_config_file(io::find_root(""));
  if (!file) return pass(file.error());
  auto editor = config::Editor::parse(file->text, file->path);
  if (!editor) return pass(editor.error());
  return use(*file, *editor);
}

/// Returns the sections at a path such as `nodelist.node`.
std::vector<const config::Section*> sections_at(const config::Section& root, const std::string& path) {
  std::vector<const config::Section*> sections{&root};
  for (const auto& name : split(path, '.'))
    for (const auto* parent : std::exchange(sections, {}))
      for (const auto* section : config::find_sections(*parent, name)) sections.push_back(section);
  return sections;
}

std::string section_path(const std::string& key) { return key.substr(0, key.rfind('.')); }
std::string last_component(const std::string& key) { return key.substr(key.rfind('.') + 1); }

/// Prints a key of the running cluster. Reads the file if the cluster is stopped, or if the key occurs in many
/// sections.
int get_key(const Words& words) {
  const auto& key = words[0];
  if (session::connect_to_cluster("") && !is_one_of(section_path(key), {"nodelist.node", "totem.interface"}))
    return cluster_admin::show_cmap_keys({.keys = {key}});
  return report_status(with_config_file([&](const session::ConfigFile& file, config::Editor& editor) -> Status {
    Words values;
    for (const auto* section : sections_at(editor.root(), section_path(key)))
      for (const auto& entry : section->entries)
        if (entry.key == last_component(key)) values.push_back(entry.value);
    if (values.empty()) return fail(ErrorKind::not_found, msg::crm::key_missing(key, file.path));
    fmt::print("{}\n", join(values, "\n"));
    return {};
  }));
}

int set_key(const Words& words) {
  if (join(words, "").find_first_of("{}\r\n") != std::string::npos)
    return report_error(msg::crm::wrong_word("KEY VALUE", join(words, " ")));
  return report_status(with_config_file([&](const session::ConfigFile& file, config::Editor& editor) -> Status {
    const auto sections = sections_at(editor.root(), section_path(words[0]));
    if (sections.size() != 1) return fail(ErrorKind::invalid, msg::crm::section_not_unique(words[0], sections.size()));
    const auto name = last_component(words[0]);
    const auto setting = name + ": " + words[1];
    bool exists = false;
    for (const auto& entry : sections[0]->entries) {
      if (entry.key != name) continue;
      editor.replace(entry.line, editor.indent(entry.line) + setting);
      exists = true;
    }
    if (!exists) editor.append(*sections[0], {editor.indent(sections[0]->line) + "    " + setting});
    return session::change_here(file, editor.text());
  }));
}

int edit_config_file(const Words& /*words*/) {
  const auto file = session::read_config_file(io::find_root(""));
  if (!file) return report_error(file.error().reason);
  return report_status(
      edit_text(file->text, [&](const std::string& text) { return session::change_here(*file, text); }));
}

Status print_links(const session::ConfigFile& file, config::Editor& editor) {
  const auto links = config::links_in(file.text);
  if (!links) return pass(links.error());
  for (const auto number : links->numbers) {
    fmt::print("Link {}:\n  Nodes:\n", number);
    for (const auto* node : sections_at(editor.root(), "nodelist.node"))
      fmt::print("    Node {}: {}\t{}\n", config::option_of(*node, "nodeid"), config::node_name(*node),
                 config::option_of(*node, fmt::format("ring{}_addr", number)));
    for (const auto* interface : sections_at(editor.root(), "totem.interface")) {
      if (parse_uint(config::option_of(*interface, "linknumber")).value_or(0) != number) continue;
      fmt::print("  Options:\n");
      for (const auto& entry : interface->entries)
        if (entry.key != "linknumber") fmt::print("    {}:\t{}\n", entry.key, entry.value);
    }
  }
  return {};
}

int change_link(const Words& words) {
  if (words[0] == "show")
    return words.size() > 1 ? report_error(msg::crm::unexpected_word(words[1]))
                            : report_status(with_config_file(print_links));
  using enum cluster_admin::LinkAction;
  cluster_admin::LinkRequest request{.action = words[0] == "add" ? add : words[0] == "update" ? update : remove};
  auto& operands = request.operands;
  for (const auto& word : words_from(words, 1))
    operands.push_back(has_word(operands, "options") && word.starts_with("knet_") ? word.substr(5) : word);
  if (operands.size() < required_operands(request.action))
    return report_error(msg::crm::usage("corosync link " + find_command(levels().at("corosync"), "link")->arguments));
  return cluster_admin::change_links(request);
}

int corosync_status(const Words& words) {
  if (words.empty() || words[0] == "ring") return cluster_admin::show_links({});
  return report_error(msg::crm::command_unsupported("corosync status " + words[0],
                                                    words[0] == "cpg" ? "corosync-cpgtool" : "relevo quorum status"));
}

Status show_config_file(const Arguments& arguments) {
  const auto& operands = arguments.words;
  return cluster_admin::print_membership_config(arguments,
                                                operands.empty() ? std::nullopt : std::optional(operands[0]));
}

}  // namespace

CommandTable corosync_commands() {
  return {
      {"show", "[NODE]", "--root", show_config_file},
      tool_command("status", "[ring|quorum|qdevice|qnetd|cpg]", corosync_status),
      tool_command("reload", "", [](const Words&) { return cluster_admin::reload_corosync_conf(""); }),
      tool_command("get", "KEY", get_key),
      {"set", "KEY VALUE", "", set_key},
      {"edit", "", "", edit_config_file},
      tool_command("link", "show|add|update|remove [NUMBER] [NODE=ADDRESS...] [options KEY=VALUE...]", change_link)};
}

}  // namespace relevo::cli::crmsh
