// Walks the tree of mounts from the root.
#include "resmgr/doctor/local_mounts.hpp"

#include <algorithm>
#include <set>

#include "common/base/text.hpp"

namespace relevo::doctor {
namespace {

bool is_among(const std::string& word, std::string_view list) { return std::ranges::count(words(list), word) != 0; }

bool is_kernel_interface(const Mount& mount) {
  return is_among(mount.type, "proc sysfs devtmpfs devpts cgroup cgroup2 nsfs rpc_pipefs bpf mqueue hugetlbfs") ||
         std::ranges::any_of(words("/proc /sys /dev"),
                             [&](const auto& one) { return is_at_or_below(mount.path, one); });
}

/// Btrfs subvolumes and ZFS datasets have device numbers of their own.
std::string volume_of(const Mount& mount) {
  if (mount.type == "zfs") return mount.source.substr(0, mount.source.find('/'));
  return mount.type == "btrfs" ? mount.source : mount.device;
}

class MountWalk {
 public:
  explicit MountWalk(const StorageView& host) : host_(host) {
    result_.excluded = host.managed;
    for (const auto& line : split(host.fstab, '\n')) read_fstab_entry(words(line));
    // A bind mount of a managed file system is as dangerous as that file system itself.
    for (const auto& mount : host.mounts)
      if (result_.is_excluded(mount.path)) own_volumes_.erase(volume_of(mount));
    // Some systems have overlays on /etc and /var. The layers of a container can be anywhere.
    for (const auto& mount : host.mounts)
      if (mount.path == "/" || (mount.type == "overlay" && is_among(mount.path, "/etc /var /usr /opt")))
        own_volumes_.insert(volume_of(mount));
  }

  LocalMounts run() && {
    if (const auto root = std::ranges::find(host_.mounts, "/", &Mount::path); root != host_.mounts.end()) visit(*root);
    return std::move(result_);
  }

 private:
  void read_fstab_entry(const std::vector<std::string>& fields) {
    if (fields.size() < 3 || fields[0].starts_with('#') || !fields[1].starts_with('/')) return;
    auto path = without_octal_escapes(fields[1]);
    while (path.ends_with('/')) path.pop_back();
    if (path.empty() || is_kernel_interface({"", "", "", path, {}, fields[2], ""})) return;
    const auto mount = std::ranges::find(host_.mounts, path, &Mount::path);
    const bool is_on_demand =
        std::ranges::any_of(split(fields.size() > 3 ? fields[3] : "", ','),
                            [](const auto& option) { return is_among(option, "noauto _netdev x-systemd.automount"); });
    if (mount == host_.mounts.end() || is_on_demand)
      result_.excluded.push_back(path);
    else if (!host_.is_remote(mount->source))
      own_volumes_.insert(volume_of(*mount));
  }

  [[nodiscard]] bool is_local(const Mount& mount) const {
    if (is_among(mount.type, "tmpfs ramfs")) return true;
    return is_among(mount.type, "ext2 ext3 ext4 xfs btrfs zfs f2fs squashfs erofs overlay") &&
           own_volumes_.contains(volume_of(mount));
  }

  void visit(const Mount& mount) {
    if (!visited_.insert(mount.id).second || is_kernel_interface(mount) || result_.is_excluded(mount.path)) return;
    std::vector<const Mount*> children;
    for (const auto& one : host_.mounts)
      if (one.parent == mount.id && one.id != mount.id) children.push_back(&one);
    if (const auto top = std::ranges::find(children, mount.path, &Mount::path);
        top != children.end() && mount.type != "autofs")
      return visit(**top);
    if (!is_local(mount)) return result_.excluded.push_back(mount.path);
    result_.local.push_back(mount);
    for (const auto* child : children) {
      const auto hides = [&](const Mount* other) {
        return other->path != child->path && is_at_or_below(child->path, other->path);
      };
      if (std::ranges::none_of(children, hides)) visit(*child);
    }
  }

  const StorageView& host_;
  std::set<std::string> own_volumes_, visited_;
  LocalMounts result_;
};

}  // namespace

bool LocalMounts::is_excluded(const std::string& path) const {
  return std::ranges::any_of(excluded, [&](const auto& one) { return is_at_or_below(path, one); });
}

LocalMounts find_local_mounts(const StorageView& host) { return MountWalk(host).run(); }

}  // namespace relevo::doctor
