// Reads only local storage. An open file on a cluster file system could make its unmount fail.
#include "cli/diagnosis/doctor/inventory.hpp"

#include <sys/stat.h>

#include <filesystem>

#include "cli/diagnosis/doctor/firewall.hpp"
#include "cli/diagnosis/doctor/service_host.hpp"
#include "cli/support/file_stamps.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/net/addresses.hpp"
#include "common/net/links.hpp"
#include "common/net/route_table.hpp"
#include "resmgr/doctor/certificates.hpp"
#include "resmgr/model/via.hpp"

namespace relevo::cli::doctor {
namespace {

using namespace relevo::doctor;

/// What the inventories of all resources share. Each job has a reference to it, and may outlive the caller.
struct InventoryContext {
  io::Root root;
  std::string node;
  LocalMounts mounts;
  AccountIds accounts;
  std::vector<std::string> own_addresses;  ///< without the virtual IPs
  Clock::time_point deadline;
};

/// An account of a directory service has the same IDs on every host, so only the local file is read.
AccountIds local_accounts() {
  AccountIds accounts;
  for (const auto& line : split(io::read_file("/etc/passwd").value_or(""), '\n'))
    if (const auto fields = split(line, ':'); fields.size() > 3 && parse_uint(fields[2]) && parse_uint(fields[3]))
      accounts.emplace(fields[0], fields[2] + ":" + fields[3]);
  return accounts;
}

/// Returns the names and addresses in which the files of two nodes may differ, with the longest first.
std::vector<std::string> own_names(const InventoryContext& context) {
  auto names = context.own_addresses;
  names.insert(names.end(), {context.node, context.node.substr(0, context.node.find('.'))});
  std::ranges::sort(names, std::greater(), &std::string::size);
  return names;
}

/// Returns whether the path and its target are permanent files of this host. A start can create the files in /run.
bool is_permanent_path(const std::string& path, const LocalMounts& mounts) {
  const auto is_permanent = [&](const std::string& one) {
    return !mounts.is_excluded(one) &&
           std::ranges::none_of(std::array{"/run", "/proc", "/sys", "/dev", "/tmp", "/var/tmp", "/var/log"},
                                [&](const char* directory) { return is_at_or_below(one, directory); });
  };
  std::error_code error;
  if (!is_permanent(std::filesystem::path(path).lexically_normal())) return false;
  const auto target = std::filesystem::canonical(path, error);
  return !error && is_permanent(target);
}

std::vector<takeover::Certificate> certificates_of(const ServiceFiles& files, const InventoryContext& context) {
  auto searched = files.configuration;
  searched.insert(files.named.begin(), files.named.end());
  return find_certificates(certificate_host(context.mounts), searched, files.directories);
}

/// Returns the accounts of the units, and the owners of the configuration files and of the unused `mount_points`.
std::set<std::string> probable_owners(const ServiceFiles& files, const std::vector<std::string>& mount_points,
                                      const AccountIds& accounts) {
  std::set<std::string> paths = files.configuration, user_ids, names;
  const auto mounted = parse_mount_table(io::read_file("/proc/self/mountinfo").value_or(""));
  for (const auto& path : mount_points)
    if (std::ranges::count(mounted, path, &Mount::path) == 0) paths.insert(path);
  for (const auto& path : paths)
    if (struct stat file{}; ::lstat(path.c_str(), &file) == 0) user_ids.insert(std::to_string(file.st_uid));
  for (const auto& [name, ids] : accounts)
    if (const auto user_id = ids.substr(0, ids.find(':'));
        user_ids.contains(user_id) || files.users.contains(name) || files.users.contains(user_id))
      names.insert(name);
  return names;
}

void check_probe_port(const ResourceCheck& resource, const InventoryContext& context, ResourceInventory& inventory) {
  const auto via = model::parse_via(resource.parameter(model::via_parameter));
  const auto address = parse_ip(resource.parameter(address_parameter(resource.type)));
  if (!via || via->probe_port == 0 || !address) return;
  inventory.probe_port_remedy = how_to_open_probe_port(*address, via->probe_port, context.node, context.deadline);
  if (!inventory.probe_port_remedy.empty()) inventory.closed_probe_port = via->probe_port;
}

ResourceFacts read_resource_inventory(const ResourceCheck& resource,
                                      const std::optional<std::vector<std::string>>& loaded,
                                      const InventoryContext& context) {
  const auto files = loaded ? find_service_files(resource, *loaded, context.mounts, context.deadline)
                            : find_compared_files(context.root, resource, context.mounts, context.deadline);
  const auto names = own_names(context);
  ResourceFacts facts;
  facts.start.installed = {files.is_complete, files.packages, file_digests(resource, files.configuration, names)};
  facts.inventory = {files.is_complete, file_digests(resource, files.named, names), certificates_of(files, context),
                     probable_owners(files, resource.later_mount_points, context.accounts),
                     !resource.later_mount_points.empty()};
  check_probe_port(resource, context, facts.inventory);
  return facts;
}

}  // namespace

CertificateHost certificate_host(const LocalMounts& mounts) {
  constexpr std::size_t max_read = 1U << 20;
  const auto read = [&mounts, host = local_service_host(Clock::now(), [] {})](const std::string& path) {
    // Configurations also name databases and other large files.
    std::error_code ignored;
    return is_permanent_path(path, mounts) && std::filesystem::file_size(path, ignored) <= max_read
               ? host.read(path, max_read).value_or("")
               : "";
  };
  const auto list = [&mounts](const std::string& path) {
    const auto entries = is_permanent_path(path, mounts) ? entries_of(path) : std::vector<std::filesystem::path>();
    return std::vector<std::string>(entries.begin(), entries.end());
  };
  return {read, list};
}

std::optional<HostInventory> read_host_inventory() {
  const auto routes = net::main_route_table();
  const auto links = net::links();
  const auto addresses = net::addresses();
  if (!routes || !links || !addresses) return std::nullopt;
  HostInventory inventory{.accounts = local_accounts()};
  std::map<int, std::string> names;
  for (const auto& link : *links) inventory.interfaces.insert(names[link.index] = link.name);
  for (const auto& one : *addresses) inventory.addresses.insert(ip_text(one.ip));
  const auto text = [](const std::optional<Address>& address) { return address ? ip_text(*address) : ""; };
  for (const auto& one : *routes)
    inventory.routes.push_back({ip_text(one.destination), one.prefix, text(one.gateway), names[one.interface],
                                text(one.source), one.is_direct, one.is_dynamic});
  return inventory;
}

std::map<std::string, ResourceFacts> read_resource_inventories(const io::Root& root, const LocalWork& work,
                                                               const std::optional<StoredStarts>& starts,
                                                               Clock::time_point deadline) {
  const auto context = std::make_shared<InventoryContext>(InventoryContext{
      root, work.scope.node, read_local_mounts(work.scope.mount_points), local_accounts(), {}, deadline});
  for (const auto& one : net::addresses().value_or(std::vector<net::InterfaceAddress>()))
    if (!work.virtual_addresses.contains(ip_text(one.ip))) context->own_addresses.push_back(ip_text(one.ip));
  Parallel<ResourceFacts>::Jobs jobs;
  for (const auto& resource : work.scope.resources) {
    std::optional<std::vector<std::string>> loaded;
    if (starts) loaded = starts->contains(resource.id) ? starts->at(resource.id).loaded : std::vector<std::string>();
    jobs.emplace_back([=] { return read_resource_inventory(resource, loaded, *context); });
  }
  Parallel<ResourceFacts> running(std::move(jobs), 1, deadline);
  std::map<std::string, ResourceFacts> facts;
  for (std::size_t next = 0; const auto& resource : work.scope.resources)
    facts[resource.id] = running.take(next++).value_or(ResourceFacts());
  return facts;
}

AccountIds find_data_owners(const io::Root& root, const std::vector<ResourceCheck>& resources,
                            const std::string& mount_point, Clock::time_point deadline) {
  const auto mounts = read_local_mounts({mount_point});
  const auto accounts = local_accounts();
  AccountIds owners;
  for (const auto& resource : resources)
    for (const auto& name :
         probable_owners(find_compared_files(root, resource, mounts, deadline), {mount_point}, accounts))
      owners[name] = accounts.at(name);
  return owners;
}

}  // namespace relevo::cli::doctor
