// The kernel adds " (deleted)" to the path of a mapped file that has been deleted or replaced. Source: proc(5).
#include "cli/plans/update/replaced_code.hpp"

#include <algorithm>
#include <array>

#include "common/base/text.hpp"

namespace relevo::cli::update {

bool maps_replaced_code(std::string_view maps) {
  // Shared memory and the temporary files of just-in-time compilers are deleted from the start.
  constexpr std::array temporary{"/memfd:", "/SYSV", "/dev/", "/run/", "/tmp/", "/var/tmp/"};
  return std::ranges::any_of(split(maps, '\n'), [&](const std::string& line) {
    if (!line.ends_with(" (deleted)")) return false;
    const auto fields = words(line);  // addresses, permissions, offset, device, inode, path
    return fields.size() > 6 && fields[1].find('x') != std::string::npos &&
           std::ranges::none_of(temporary, [&](const char* prefix) { return fields[5].starts_with(prefix); });
  });
}

std::string service_of_process(std::string_view cgroups) {
  for (const auto& line : split(cgroups, '\n')) {
    // systemd uses the unified hierarchy, or the one with its own name.
    if (!line.starts_with("0::/") && line.find(":name=systemd:/") == std::string::npos) continue;
    for (const auto& name : split(line.substr(line.find('/') + 1), '/')) {
      if (name == "init.scope") return "systemd";
      if (name.ends_with(".service")) return name;
      if (name == "user.slice" || !name.ends_with(".slice")) break;
    }
  }
  return {};
}

void OutdatedServices::add(const std::string& service) {
  constexpr std::array restarted{"relevo-membershipd.", "relevo-resmgrd.", "relevo-hostd.", "relevo-hostd-helper.",
                                 "relevo-witness@"};
  if (std::ranges::any_of(restarted, [&](const char* prefix) { return service.starts_with(prefix); }))
    has_relevo_daemon = true;
  else if (!service.empty() && !service.starts_with("relevo-update-"))
    others.insert(service);
}

}  // namespace relevo::cli::update
