// The access check and the nodes both read declarations here, so they cannot disagree.
#include "resmgr/file_sync/declaration.hpp"

#include <algorithm>
#include <map>

#include "common/base/mount_table.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/file_sync.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/model/file_sync_attributes.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/takeover/local_data.hpp"

namespace relevo::file_sync {
namespace {

void add_list(Strings& list, const std::string& text) {
  for (const auto& entry : split(text, ','))
    if (const std::string item(trim(entry)); !item.empty() && std::ranges::count(list, item) == 0) list.push_back(item);
}

/// Returns the value of relevo-files for each primitive, even for one outside any service.
std::map<std::string, std::string> values_by_primitive(const cib::Document& document) {
  std::map<std::string, std::string> values;
  for (const auto& found : document.section("resources").select_nodes(".//primitive"))
    values.emplace(xml::attribute_or(found.node(), "id"),
                   cib::ResourceView(found.node()).own_meta(model::files_attribute));
  return values;
}

bool overlaps_any(const std::string& path, std::string_view list) {
  return std::ranges::any_of(words(list), [&](const auto& one) { return paths_overlap(path, one); });
}

bool is_of_host(const std::string& path) {
  constexpr std::string_view accounts =
      "/etc/passwd /etc/passwd- /etc/shadow /etc/shadow- /etc/group /etc/group- /etc/gshadow /etc/gshadow- /etc/subuid "
      "/etc/subgid /etc/sudoers /etc/sudoers.d /etc/pam.d /etc/security /etc/nsswitch.conf";
  constexpr std::string_view identity =
      "/etc/hostname /etc/hosts /etc/machine-id /var/lib/dbus /etc/fstab /etc/crypttab /etc/krb5.keytab "
      "/etc/iscsi/initiatorname.iscsi /etc/nvme/hostnqn /etc/nvme/hostid /etc/network /etc/netplan /etc/NetworkManager "
      "/etc/systemd/network /etc/sysconfig/network /etc/sysconfig/network-scripts";
  constexpr std::string_view system =
      "/boot /bin /sbin /lib /usr/bin /usr/sbin /usr/lib/systemd /var/lib/dpkg /var/lib/rpm";
  return overlaps_any(path, accounts) || overlaps_any(path, identity) || overlaps_any(path, system) ||
         path == "/etc/ssh" || path.starts_with("/etc/ssh/ssh_host_");
}

bool is_of_cluster(const std::string& path) {
  return overlaps_any(path,
                      "/etc/relevo /etc/corosync /etc/pacemaker /etc/default/sbd /etc/sysconfig/sbd /var/lib/relevo "
                      "/var/lib/relevo-hostd /var/lib/pcsd /var/log/relevo /usr/lib/relevo /usr/local/lib/relevo") ||
         path == "/etc/systemd/system" || path.find("/zz-relevo") != std::string::npos ||
         path.starts_with("/etc/systemd/system/relevo-") ||
         // These links would enable a unit at boot.
         (path.starts_with("/etc/systemd/system/") && path.find(".target.") != std::string::npos);
}

}  // namespace

std::vector<Declaration> declarations(const cib::Document& document) {
  std::vector<Declaration> all;
  if (!document.configuration().select_node(fmt::format(".//nvpair[@name='{}']", model::files_attribute).c_str()))
    return all;
  for (const auto& found : document.section("resources").select_nodes(".//primitive")) {
    const cib::ResourceView view(found.node());
    const auto service = view.own_meta(model::service_attribute);
    if (service.empty() || view.agent_class() != "systemd") continue;
    const auto known = std::ranges::find(all, service, &Declaration::service);
    auto& declaration = known == all.end() ? all.emplace_back(Declaration{service}) : *known;
    add_list(declaration.paths, view.own_meta(model::files_attribute));
    add_list(declaration.local_files, view.own_meta("relevo-local-files"));
    declaration.resources.emplace_back(xml::attribute_or(found.node(), "id"));
  }
  std::erase_if(all, [](const Declaration& one) { return one.paths.empty(); });
  return all;
}

std::string files_instance(std::string_view service) {
  constexpr std::size_t max_length = 100;
  constexpr std::string_view plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.";
  const bool is_plain = service.size() <= max_length && service.find_first_not_of(plain) == std::string_view::npos &&
                        service.find_first_not_of("-.") == 0;
  return is_plain ? std::string(service) : model::md5_hex(service);
}

std::string files_unit(std::string_view service) {
  return model::files_unit_prefix + files_instance(service) + ".service";
}

bool is_within(std::string_view path, const Strings& directories) {
  return std::ranges::any_of(directories, [&](const auto& one) { return is_at_or_below(path, one); });
}

bool paths_overlap(std::string_view a, std::string_view b) { return is_at_or_below(a, b) || is_at_or_below(b, a); }

bool is_plain_path(const std::string& path) {
  constexpr std::size_t max_length = 1024;
  const auto parts = split(path, '/');
  const auto is_special = [](const auto& part) { return part.empty() || part == "." || part == ".."; };
  return path.starts_with('/') && path.size() <= max_length && takeover::printable_path(path) == path &&
         std::none_of(parts.begin() + 1, parts.end(), is_special);
}

Status check_path(const std::string& path) {
  namespace text = msg::file_sync;
  const auto shown = takeover::printable_path(path);
  if (path == "/" || is_of_host(path)) return fail(ErrorKind::invalid, text::path_of_host(shown));
  if (!is_plain_path(path) || path.find_first_of(",*?") != std::string::npos || trim(path) != path)
    return fail(ErrorKind::invalid, text::path_invalid(shown));
  if (is_of_cluster(path)) return fail(ErrorKind::invalid, text::path_of_cluster(shown));
  // The unit of relevo-hostd's helper has private temporary directories and read-only home directories.
  if (overlaps_any(path, "/proc /sys /dev /run /var/run /tmp /var/tmp /home /root"))
    return fail(ErrorKind::invalid, text::path_not_writable(shown));
  return {};
}

Status check_declaration(const Declaration& declaration, const std::vector<Declaration>& all) {
  for (const auto& path : declaration.paths) {
    if (auto allowed = check_path(path); !allowed) return allowed;
    for (const auto& other : declaration.paths)
      if (other != path && is_at_or_below(path, other))
        return fail(ErrorKind::invalid, msg::file_sync::path_nested(path, other));
    for (const auto& other : all)
      for (const auto& taken : other.paths)
        if (other.service != declaration.service && paths_overlap(path, taken))
          return fail(ErrorKind::invalid, msg::file_sync::path_of_service(path, taken, other.service));
  }
  return {};
}

Status check_unprivileged_change(const cib::Document& before, const cib::Document& after) {
  const auto old_values = values_by_primitive(before);
  const auto was_declared = [&](const std::string& value) {
    return value.empty() || std::ranges::any_of(old_values, [&](const auto& one) { return one.second == value; });
  };
  for (const auto& [id, value] : values_by_primitive(after))
    if (const auto old = old_values.find(id); old == old_values.end() ? !was_declared(value) : old->second != value)
      return fail(ErrorKind::permission, msg::file_sync::declaration_needs_root(id));
  // Each unit of a service adds to its exceptions.
  const auto old_declarations = declarations(before);
  for (const auto& one : declarations(after))
    if (std::ranges::none_of(old_declarations, [&](const Declaration& old) {
          return std::ranges::is_permutation(old.paths, one.paths) &&
                 std::ranges::is_permutation(old.local_files, one.local_files);
        }))
      return fail(ErrorKind::permission, msg::file_sync::declaration_needs_root(one.service));
  return {};
}

}  // namespace relevo::file_sync
