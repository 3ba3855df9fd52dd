// Reads and writes the files in the uidgid.d directories. Source: corosync.conf(5), "uidgid".
#include <algorithm>
#include <filesystem>

#include "cli/admin/cluster/config_target.hpp"
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "common/config/edit/editor.hpp"
#include "common/config/edit/section_options.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/pcs_cluster.hpp"

namespace relevo::cli::pcs {
namespace {

/// One `uidgid` section.
struct AccessEntry {
  std::string uid{}, gid{}, path{};
  bool is_whole_file = false;  ///< the file grants nothing else
};

std::vector<AccessEntry> read_access_entries(const io::Root& root) {
  std::vector<AccessEntry> entries;
  std::error_code ignored;
  for (const auto& directory : {root.config_dir() + "/uidgid.d", root.prefix + "/etc/corosync/uidgid.d"})
    for (const auto& item : std::filesystem::directory_iterator(directory, ignored)) {
      const auto file = cluster_admin::read_config({.file = item.path().string()});
      if (!file) {
        fmt::print(stderr, "Warning: {}\n", file.error().reason);
        continue;
      }
      for (const auto* section : config::find_sections(file->sections, "uidgid")) {
        auto options = config::options_at(*section, "");
        if (options.size() == section->entries.size()) {
          entries.push_back({options["uid"], options["gid"], file->path, file->sections.sections.size() == 1});
          continue;
        }
        // The section lists several users or several groups.
        for (const auto& line : section->entries)
          entries.push_back({line.key == "uid" ? line.value : "", line.key == "gid" ? line.value : "", file->path});
      }
    }
  std::ranges::stable_sort(entries, {}, &AccessEntry::path);
  return entries;
}

Result<AccessEntry> parse_access_entry(const Arguments& arguments) {
  const auto pairs = parse_pairs(arguments.words);
  if (!pairs) return pass(pairs.error());
  AccessEntry entry;
  for (const auto& [name, value] : *pairs) {
    if (name != "uid" && name != "gid") return usage_error("cluster uidgid");
    if (value.find_first_of("/{}: \t\r\n") != std::string::npos)
      return fail(ErrorKind::invalid, msg::pcs_cluster::uidgid_invalid(value));
    (name == "uid" ? entry.uid : entry.gid) = value;
  }
  if (entry.uid.empty() && entry.gid.empty()) return usage_error("cluster uidgid");
  return entry;
}

Status write_access_entry(const io::Root& root, const AccessEntry& entry) {
  const auto directory = root.config_dir() + "/uidgid.d";
  if (auto made = io::make_directories(directory); !made) return made;
  auto path = fmt::format("{}/pcs-uidgid-{}-{}", directory, entry.uid, entry.gid);
  while (io::file_exists(path)) path += '_';  // names with hyphens can give two entries the same file name
  std::string text = "uidgid {\n";
  if (!entry.uid.empty()) text += fmt::format("  uid: {}\n", entry.uid);
  if (!entry.gid.empty()) text += fmt::format("  gid: {}\n", entry.gid);
  return io::write_file_durably(path, text + "}\n", 0644);
}

Status list_access_entries(const Arguments& arguments) {
  const auto entries = read_access_entries(io::find_root(arguments.root));
  for (const auto& entry : entries) fmt::print("UID/GID: uid={} gid={}\n", entry.uid, entry.gid);
  if (entries.empty()) fmt::print(stderr, "No uidgids configured\n");
  return {};
}

Status change_access_entry(const Arguments& arguments) {
  const auto root = io::find_root(arguments.root);
  auto entries = read_access_entries(root);
  const auto& verb = arguments.verb();
  const auto wanted = parse_access_entry(arguments);
  if (!wanted) return pass(wanted.error());
  std::erase_if(entries, [&](const auto& entry) { return entry.uid != wanted->uid || entry.gid != wanted->gid; });
  if (verb == "add" && entries.empty()) return write_access_entry(root, *wanted);
  if (verb == "add") return fail(ErrorKind::exists, msg::pcs_cluster::uidgid_exists(wanted->uid, wanted->gid));
  if (entries.empty()) return fail(ErrorKind::not_found, msg::pcs_cluster::uidgid_missing(wanted->uid, wanted->gid));
  if (const auto shared = std::ranges::find(entries, false, &AccessEntry::is_whole_file); shared != entries.end())
    return fail(ErrorKind::invalid, msg::pcs_cluster::uidgid_shares_file(shared->path));
  for (const auto& entry : entries)
    if (std::error_code error; !std::filesystem::remove(entry.path, error))
      return fail(msg::general::context(entry.path, error.message()));
  return {};
}

}  // namespace

CommandTable uidgid_table() {
  return {
      {"cluster uidgid", "", "", list_access_entries,
       "List the users and groups that may connect to the membership daemon on this node (the entries in uidgid.d).",
       default_host_listing},
      {"cluster uidgid add|delete|remove", "[uid=USER] [gid=NAME]", "", change_access_entry,
       "Grant or revoke access to the membership daemon on this node. Run 'relevo cluster reload' to apply the "
       "change.\n"
       "Warning: users with this access can change the cluster key and force nodes to leave the cluster.",
       writes_host_file},
  };
}

}  // namespace relevo::cli::pcs
