// Reads /etc/fstab, and the reports of LVM's tools.
#include "resmgr/doctor/boot_activation.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "common/base/mount_table.hpp"
#include "common/base/text.hpp"

namespace relevo::doctor {
namespace {

std::vector<std::string> path_parts(const std::string& path) {
  auto parts = split(path, '/');
  std::erase(parts, "");
  return parts;
}

std::string canonical_path(const HostView& host, const std::string& path) {
  return "/" + join(path_parts(host.resolve(path)), "/");
}

/// Returns the link that udev creates for a tag such as `UUID=...`, or `source` if it is not a tag.
std::string path_of_tag(std::string source) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 11> tags{{{"UUID=", "uuid"},
                                                                                {"--uuid=", "uuid"},
                                                                                {"--uuid", "uuid"},
                                                                                {"-U", "uuid"},
                                                                                {"LABEL=", "label"},
                                                                                {"--label=", "label"},
                                                                                {"--label", "label"},
                                                                                {"-L", "label"},
                                                                                {"PARTUUID=", "partuuid"},
                                                                                {"PARTLABEL=", "partlabel"},
                                                                                {"ID=", "id"}}};
  for (const auto& [prefix, directory] : tags) {
    if (!source.starts_with(prefix)) continue;
    auto path = fmt::format("/dev/disk/by-{}/", directory);
    for (const char c : trim(std::string_view(source).substr(prefix.size())))
      if (c == ' ' || c == '/')
        path += c == ' ' ? "\\x20" : "\\x2f";
      else if (c != '"' && c != '\'')
        path += c;
    return path;
  }
  return source;
}

/// Returns one name for all the spellings of a device. It is empty for a source such as `tmpfs` or a network share,
/// which may be mounted in several places.
std::string canonical_device(const HostView& host, const std::string& source) {
  const auto path = path_of_tag(source);
  if (!path.starts_with('/') || path.starts_with("//")) return {};
  auto real = canonical_path(host, path);
  // The links of an inactive logical volume do not exist, so /dev/GROUP/VOLUME is converted by its name.
  const auto parts = path_parts(real);
  if (parts.size() != 3 || parts[0] != "dev" || parts[1] == "mapper") return real;
  return fmt::format("/dev/mapper/{}-{}", join(split(parts[1], '-'), "--"), join(split(parts[2], '-'), "--"));
}

bool mounts_automatically(const std::string& options) {
  bool is_automatic = true;
  for (const auto& option : split(options, ',')) {
    // These options override `noauto`. Source: systemd.mount(5).
    if (option == "x-systemd.automount" || option.starts_with("x-systemd.wanted-by=") ||
        option.starts_with("x-systemd.required-by="))
      return true;
    if (option == "auto" || option == "noauto") is_automatic = option == "auto";
  }
  return is_automatic;
}

using Row = std::vector<std::string>;

/// Runs `vgs` or `lvs`, and returns the fields of each line. Foreign groups count, because each node owns them in turn.
std::vector<Row> lvm_report(const HostView& host, const char* tool, const std::string& fields,
                            const std::string& group) {
  const auto text = host.run(
      tool, {"--noheadings", "--binary", "--foreign", "--readonly", "--separator", "|", "-o", fields, "--", group});
  std::vector<Row> rows;
  for (const auto& line : split(text.value_or(""), '\n')) {
    if (trim(line).empty()) continue;
    auto& row = rows.emplace_back();
    for (const auto& field : split(line, '|')) row.emplace_back(trim(field));
    row.resize(4);
  }
  return rows;
}

/// Returns a list of the section `activation`, or nothing if it is not set. An empty list matches no volume.
std::optional<Row> lvm_list(const HostView& host, const std::string& name) {
  const auto text = host.run("lvmconfig", {"activation/" + name});
  if (!text || text->find('=') == std::string::npos) return std::nullopt;
  Row entries;
  const auto parts = split(*text, '"');
  for (std::size_t i = 1; i < parts.size(); i += 2) entries.push_back(parts[i]);
  return entries;
}

}  // namespace

std::optional<std::size_t> find_automatic_mount(const HostView& host, const std::string& device,
                                                const std::string& directory) {
  const auto wanted_device = canonical_device(host, device);
  const auto wanted_directory = directory.starts_with('/') ? canonical_path(host, directory) : "";
  std::size_t number = 0;
  for (const auto& line : split(host.read("/etc/fstab").value_or(""), '\n')) {
    ++number;
    const auto fields = words(line);
    if (fields.size() < 2 || fields[0].starts_with('#') || !mounts_automatically(fields.size() > 3 ? fields[3] : ""))
      continue;
    if (fields[1].starts_with('/') && canonical_path(host, without_octal_escapes(fields[1])) == wanted_directory)
      return number;
    if (!wanted_device.empty() && canonical_device(host, without_octal_escapes(fields[0])) == wanted_device)
      return number;
  }
  return std::nullopt;
}

bool is_activated_at_boot(const HostView& host, const std::string& group, const std::string& volume) {
  // LVM before 2.03.12 has no autoactivation flags.
  auto groups = lvm_report(host, "vgs", "vg_name,vg_tags,vg_autoactivation", group);
  const bool has_flags = !groups.empty();
  if (!has_flags) groups = lvm_report(host, "vgs", "vg_name,vg_tags", group);
  const auto is_set = [](const std::string& flag) { return !flag.empty() && flag != "0"; };
  if (groups.empty() || (has_flags && !is_set(groups[0][2]))) return false;

  const std::array lists{lvm_list(host, "volume_list"), lvm_list(host, "auto_activation_volume_list")};
  auto volumes = lvm_report(
      host, "lvs",
      has_flags ? "lv_name,lv_tags,lv_skip_activation,lv_autoactivation" : "lv_name,lv_tags,lv_skip_activation", group);
  if (volumes.empty()) volumes.push_back({volume, "", "0", "1"});
  return std::ranges::any_of(volumes, [&](const Row& row) {
    if ((!volume.empty() && row[0] != volume) || is_set(row[2]) || (has_flags && !is_set(row[3]))) return false;
    Row names{group, group + "/" + row[0]};
    for (const auto& tag : split(groups[0][1] + "," + row[1], ',')) names.push_back("@" + tag);
    return std::ranges::all_of(lists, [&](const std::optional<Row>& list) {
      return !list || std::ranges::find_first_of(*list, names) != list->end();
    });
  });
}

}  // namespace relevo::doctor
