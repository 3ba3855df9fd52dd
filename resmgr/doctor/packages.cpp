// Sources: dpkg-query(1) and rpm(8).
#include "resmgr/doctor/packages.hpp"

#include <algorithm>

#include "common/base/text.hpp"

namespace relevo::doctor {
namespace {

using NameSet = std::set<std::string>;

/// Both tools fail if any argument has no package, so only their output counts.
std::vector<std::string> query_lines(const ServiceHost& host, std::vector<std::string> command,
                                     const NameSet& subjects) {
  if (subjects.empty()) return {};
  command.insert(command.end(), subjects.begin(), subjects.end());
  return split(host.run(command, "").value_or(ProgramResult()).output, '\n');
}

/// dpkg can know a file in /usr by its path from before the merge of /usr.
NameSet installed_paths(const ServiceHost& host, const std::vector<std::string>& files) {
  NameSet paths;
  for (const auto& file : files) {
    if (!file.starts_with('/') || file.find_first_of("*?[\\") != std::string::npos || !host.read(file, 0)) continue;
    paths.insert({file, file.starts_with("/usr/") ? file.substr(4) : "/usr" + file});
  }
  return paths;
}

/// Takes a whole directory in /etc, unless many packages share it.
void add_configuration_path(const std::string& path, Packages& out) {
  const auto parts = split(path, '/');
  if (parts.size() < 3 || parts[1] != "etc") return;
  const auto& name = parts[2];
  const auto shared = words(
      "default sysconfig systemd init ufw apt logcheck security network ppp resolvconf dhcp pki ssl X11 xdg udev "
      "dbus-1 NetworkManager runit sv avahi selinux kernel");
  if (std::ranges::count(shared, name) == 0 && (!name.ends_with(".d") || name == "my.cnf.d") &&
      !name.starts_with("cron"))
    out.configuration.insert("/etc/" + name);
  else if (parts.size() == 4 && (name == "default" || name == "sysconfig"))
    out.configuration.insert(path);
}

/// Some programs have their configuration in a second package. For example, samba-common has /etc/samba.
NameSet with_common_packages(const NameSet& packages) {
  auto all = packages;
  for (const auto& name : packages) all.insert(name.substr(0, name.find(':')) + "-common");
  return all;
}

void read_dpkg(const ServiceHost& host, const NameSet& units, const NameSet& files, Packages& out) {
  NameSet all, of_units;
  for (const auto& line : query_lines(host, {"dpkg-query", "--search"}, files))
    if (const auto fields = words(line); fields.size() == 2 && fields[0].ends_with(':') && files.contains(fields[1])) {
      const auto& name = *all.insert(fields[0].substr(0, fields[0].size() - 1)).first;
      if (units.contains(fields[1])) of_units.insert(name);
    }
  // Dependencies bring the modules and the data that no process has mapped.
  for (auto line : query_lines(host, {"dpkg-query", "--show", "--showformat=${Depends}\n"}, of_units)) {
    std::ranges::replace(line, '|', ',');
    for (const auto& entry : split(line, ','))
      if (const auto fields = words(entry); !fields.empty()) all.insert(fields[0].substr(0, fields[0].find(':')));
  }
  for (const auto& line : query_lines(
           host, {"dpkg-query", "--show", "--showformat=${db:Status-Status} ${binary:Package} ${Version}\n"}, all))
    if (const auto fields = words(line); fields.size() == 3 && fields[0] == "installed") {
      out.versions[fields[1]] = fields[2];
      out.records.push_back("/var/lib/dpkg/info/" + fields[1] + ".list");
    }
  for (const auto& path : query_lines(host, {"dpkg-query", "--listfiles"}, with_common_packages(of_units)))
    add_configuration_path(path, out);
}

/// RPM has no file for each package, but an upgrade replaces the programs themselves.
void read_rpm(const ServiceHost& host, const NameSet& units, const NameSet& files, Packages& out) {
  for (const auto& line : query_lines(host, {"rpm", "--query", "--queryformat=%{NAME} %{EVR}\n", "--file"}, files))
    if (const auto fields = words(line); fields.size() == 2) out.versions[fields[0]] = fields[1];
  NameSet of_units;
  for (const auto& line : query_lines(host, {"rpm", "--query", "--queryformat=%{NAME}\n", "--file"}, units))
    if (const auto fields = words(line); fields.size() == 1) of_units.insert(fields[0]);
  for (const auto& path : query_lines(host, {"rpm", "--query", "--configfiles"}, with_common_packages(of_units)))
    add_configuration_path(path, out);
}

}  // namespace

Packages find_packages(const ServiceHost& host, const std::vector<std::string>& unit_files,
                       const std::vector<std::string>& files) {
  Packages found;
  const bool has_dpkg = !host.read("/var/lib/dpkg/status", 1).value_or("").empty();
  (has_dpkg ? read_dpkg : read_rpm)(host, installed_paths(host, unit_files), installed_paths(host, files), found);
  return found;
}

}  // namespace relevo::doctor
