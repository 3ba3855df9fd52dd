// Parses the manual text (manual_text.hpp) and searches its usage lines.
#include "cli/compat/pcs/manual.hpp"

#include <algorithm>
#include <cctype>
#include <map>

#include <fmt/format.h>

#include "cli/compat/pcs/manual_text.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/pcs.hpp"

namespace relevo::cli::pcs {
namespace {

/// One entry of the manual: consecutive usage lines and the indented description that follows them.
struct ManualEntry {
  std::vector<std::string> usages;  ///< several commands may share one description
  std::string description;
};

const std::vector<ManualEntry>& manual_entries() {
  static const std::vector<ManualEntry> all = [] {
    std::vector<ManualEntry> out;
    for (const auto text :
         {manual_of_resources(), manual_of_configuration(), manual_of_fencing(), manual_of_other_commands()}) {
      bool is_new = true;
      for (const auto& line : split(text, '\n')) {
        if (trim(line).empty()) continue;
        if (line.front() == ' ') {
          out.back().description += line + "\n";
          is_new = true;
          continue;
        }
        if (is_new) out.emplace_back();
        out.back().usages.push_back(line);
        is_new = false;
      }
    }
    return out;
  }();
  return all;
}

/// Splits a usage line into words. Alternatives such as `prefers|avoids` become separate words.
std::vector<std::string> fixed_words(const std::string& usage) {
  std::vector<std::string> out;
  for (const auto& word : words(usage))
    for (const auto& choice : split(word, '|')) out.push_back(std::string(trim(choice)));
  return out;
}

/// Returns whether the usage line starts with the first typed word and contains the others in order.
bool usage_matches(const std::string& usage, const std::vector<std::string>& typed) {
  const auto fixed = fixed_words(usage);
  auto at = fixed.begin();
  for (const auto& word : typed) {
    at = std::find(at, fixed.end(), word);
    if (at == fixed.end()) return false;
    ++at;
  }
  return typed.empty() || fixed.front() == typed.front();
}

std::string help_for(const std::vector<std::string>& typed) {
  std::string out;
  for (const auto& entry : manual_entries()) {
    std::string usages;
    for (const auto& usage : entry.usages)
      if (usage_matches(usage, typed)) usages += fmt::format("{}\n", usage);
    if (!usages.empty()) out += usages + entry.description;
  }
  return out;
}

/// Returns the alternative to a pcs command that Relevo does not implement. It is empty for any other command.
UserMessage alternative_to(std::string_view command) {
  static const std::map<std::string_view, MessageCode<0>> alternatives{
      {"stonith update-scsi-devices", msg::pcs::alternative_stonith_update_scsi_devices},
      {"config export", msg::pcs::alternative_config_export},
      {"status qdevice", msg::pcs::alternative_status_qdevice},
      {"status booth", msg::pcs::alternative_status_booth},
      {"status groups", msg::pcs::alternative_status_groups},
      {"cluster authkey", msg::pcs::alternative_cluster_authkey},
      {"cluster kill", msg::pcs::alternative_cluster_kill},
      {"cluster quorum", msg::pcs::alternative_cluster_quorum},
      {"client", msg::pcs::alternative_client},
      {"booth", msg::pcs::alternative_booth},
      {"dr", msg::pcs::alternative_dr},
      {"qdevice", msg::pcs::alternative_qdevice},
  };
  const auto found = alternatives.find(command);
  return found == alternatives.end() ? UserMessage() : found->second();
}

const char* const introduction =
    "Usage: relevo COMMAND ... (or pcs COMMAND ...)\n\n"
    "  status      Show the status of the cluster\n"
    "  resource    Manage resources\n"
    "  constraint  Manage location, colocation, ordering and ticket constraints\n"
    "  stonith     Configure fence devices, or fence a node\n"
    "  node        Manage standby mode, maintenance mode and node attributes\n"
    "  property    Manage cluster properties\n"
    "  cluster     Create, start and stop the cluster, and edit the CIB\n"
    "  config      Show, back up and restore the configuration\n"
    "  quorum      Manage quorum and the quorum device\n"
    "  alert       Manage alerts and their recipients\n"
    "  tag         Manage resource tags\n"
    "  cib         Show or set the description of a CIB element\n"
    "  acl         Manage access control lists\n\n"
    "Common options: -f FILE (use a CIB file), --force, --wait[=SECONDS], --json, --root DIR.\n"
    "Add --plan to preview a change. A command that cannot be previewed refuses --plan.\n"
    "Run COMMAND --help for details.\n";

}  // namespace

std::string help_text(const std::vector<std::string>& typed) {
  auto known = typed;
  while (!known.empty()) {
    if (auto text = help_for(known); !text.empty()) return text;
    known.pop_back();
  }
  return introduction;
}

tl::unexpected<Error> usage_error(std::string_view command) {
  std::vector<std::string> usages;
  for (const auto& entry : manual_entries())
    for (const auto& usage : entry.usages)
      if (usage_matches(usage, words(command))) usages.push_back(usage);
  // An optional keyword, such as `config`, selects no usage line.
  if (const auto last = command.rfind(' '); usages.empty() && last != std::string_view::npos)
    return usage_error(command.substr(0, last));
  return fail(ErrorKind::invalid, msg::pcs::invalid_arguments(join(usages, "\n  ")));
}

bool is_unimplemented(const std::string& command) { return !alternative_to(command).empty(); }

tl::unexpected<Error> unknown_subcommand(const std::string& command_group, const std::string& word) {
  const auto command = command_group.empty() ? word : fmt::format("{} {}", command_group, word);
  if (const auto alternative = alternative_to(command); !alternative.empty())
    return fail(ErrorKind::unsupported, msg::pcs::unimplemented_command(command, alternative));
  // Collect the valid subcommands from the next word of each usage line. Skip placeholders and optional parts.
  const auto depth = words(command_group).size();
  std::vector<std::string> known;
  for (const auto& entry : manual_entries())
    for (const auto& usage : entry.usages) {
      const auto parts = words(usage);
      if (!usage_matches(usage, words(command_group)) || parts.size() <= depth ||
          to_lower(parts[depth]) != parts[depth] || parts[depth].starts_with('['))
        continue;
      for (const auto& choice : split(parts[depth], '|'))
        if (std::find(known.begin(), known.end(), choice) == known.end()) known.push_back(choice);
    }
  if (word.empty()) return fail(ErrorKind::invalid, msg::pcs::subcommand_missing(command_group, join(known, ", ")));
  if (const auto suggestion = did_you_mean(word, known))
    return fail(ErrorKind::invalid, msg::pcs::unknown_command(command, msg::general::did_you_mean(*suggestion)));
  return fail(ErrorKind::invalid, msg::pcs::unknown_command_with_choices(command, join(known, ", ")));
}

std::vector<std::string> all_usages() {
  std::vector<std::string> out;
  for (const auto& entry : manual_entries()) out.insert(out.end(), entry.usages.begin(), entry.usages.end());
  return out;
}

bool is_read_only_usage(const std::string& usage) {
  static const std::vector<std::string> verbs{"Check", "Compare", "List", "Print", "Show", "Wait"};
  return std::ranges::any_of(manual_entries(), [&usage](const auto& entry) {
    if (std::ranges::count(entry.usages, usage) == 0) return false;
    const auto start = words(entry.description);
    return start.size() > 1 && std::ranges::count(verbs, start[0]) != 0 && start[1] != "or";
  });
}

std::vector<std::string> options_in_usages(const std::vector<std::string>& usages) {
  std::vector<std::string> out;
  for (const auto& usage : usages) {
    for (auto at = usage.find("--"); at != std::string::npos; at = usage.find("--", at + 2)) {
      const auto end = std::min(usage.find_first_of(" []|=", at), usage.size());
      const bool has_value =
          end + 1 < usage.size() && usage[end] == ' ' && std::isalpha(static_cast<unsigned char>(usage[end + 1])) != 0;
      auto option = usage.substr(at, end - at) + (has_value ? "=" : "");
      if (std::find(out.begin(), out.end(), option) == out.end()) out.push_back(std::move(option));
    }
  }
  return out;
}

std::vector<std::string> command_families() {
  std::vector<std::string> out;
  for (const auto& entry : manual_entries())
    for (const auto& usage : entry.usages)
      if (const auto first = words(usage).front(); std::find(out.begin(), out.end(), first) == out.end())
        out.push_back(first);
  return out;
}

}  // namespace relevo::cli::pcs
