// Asks systemd for the files of a unit, and dpkg or RPM for their packages.
#include "cli/diagnosis/doctor/service_files.hpp"

#include <fnmatch.h>
#include <sys/stat.h>

#include "cli/diagnosis/doctor/service_host.hpp"
#include "cli/support/file_stamps.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "resmgr/doctor/check_options.hpp"
#include "resmgr/doctor/file_comments.hpp"
#include "resmgr/doctor/packages.hpp"
#include "resmgr/doctor/sockets.hpp"
#include "resmgr/doctor/unit_checks.hpp"
#include "resmgr/doctor/unit_properties.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/takeover/local_data.hpp"

namespace relevo::cli::doctor {
namespace {

using namespace relevo::doctor;
namespace fs = std::filesystem;

/// `device` is a directory in sysfs. Its canonical path names the transport.
bool is_remote_device(const fs::path& device) {
  std::error_code error;
  auto path = fs::canonical(device, error);
  if (error) return true;
  if (io::file_exists(path / "partition")) path = path.parent_path();
  for (const auto* sign : {"/session", "/rport-", "/nvme-fabrics/", "/drbd", "/nbd", "/rbd", "/loop", "/etherd"})
    if (path.string().find(sign) != std::string::npos) return true;
  return std::ranges::any_of(entries_of(path / "slaves"), is_remote_device);
}

bool matches_any(const std::string& path, const std::vector<std::string>& patterns) {
  return std::ranges::any_of(patterns, [&](const auto& one) {
    return !one.empty() && ::fnmatch(one.c_str(), path.c_str(), FNM_LEADING_DIR) == 0;
  });
}

/// Returns a text that changes whenever a package is installed, upgraded or removed.
std::string package_database_stamp() {
  auto files = entries_of("/var/lib/rpm");
  files.emplace_back("/var/lib/dpkg/status");
  std::string stamp;
  for (const auto& path : files)
    // A query of RPM writes the files for locks and shared memory.
    if (struct stat file{}; !matches_any(path, {"*/.*", "*/__db.*", "*-shm"}) && ::stat(path.c_str(), &file) == 0)
      stamp += fmt::format("{}.{} ", file.st_ctim.tv_sec, file.st_ctim.tv_nsec);
  return stamp;
}

class FileSearch {
 public:
  /// With a `cache` directory, the search looks only for the configuration of the packages, and keeps the answer there.
  FileSearch(const LocalMounts& mounts, Clock::time_point deadline, std::string cache = {})
      : mounts_(mounts),
        cache_(std::move(cache)),
        host_(local_service_host(deadline, [this] { found_.is_complete = false; })) {}

  ServiceFiles run(const ResourceCheck& resource, const std::vector<std::string>& loaded) {
    // Relevo's own agents need no files.
    if (resource.provider == "relevo" || !address_parameter(resource.type).empty()) return {};
    if (model::agent_class(resource.standard).uses_systemd)
      for (const auto& member : model::unit_members(resource.type, resource.parameter(model::units_variable)))
        add_unit(member);
    else
      add(resource.provider.empty() ? "/etc/init.d/" + resource.type
                                    : fmt::format("/usr/lib/ocf/resource.d/{}/{}", resource.provider, resource.type));
    for (const auto& name : resource.file_parameters) {
      const auto path = resource.parameter(name);
      if ((path.starts_with("/etc/") || path.starts_with("/usr/")) && add(path)) add_named(path);
    }
    for (const auto& program : loaded) add(program);
    if (unit_files_.empty()) return std::move(found_);
    auto packages = cache_.empty() ? find_packages(host_, unit_files_, {found_.paths.begin(), found_.paths.end()})
                                   : cached_packages();
    for (const auto& path : packages.configuration) {
      add_configuration(path);
      if (fs::path(path).parent_path() == "/etc") found_.directories.insert(path);
    }
    std::erase_if(found_.named, [&](const auto& path) { return found_.configuration.contains(path); });
    for (const auto& path : packages.records) add(path);
    found_.packages = std::move(packages.versions);
    return std::move(found_);
  }

 private:
  /// The first line of a cache file is the stamp of the package database. The other lines are the paths.
  Packages cached_packages() {
    const auto file = fmt::format("{}/{}", cache_, model::md5_hex(join(unit_files_, "\n")));
    const auto stamp = package_database_stamp();
    Packages packages;
    auto lines = split(io::read_file(file).value_or(""), '\n');
    if (!stamp.empty() && !lines.empty() && lines.front() == stamp) {
      packages.configuration.insert(lines.begin() + 1, lines.end());
      return packages;
    }
    packages.configuration = find_packages(host_, unit_files_, unit_files_).configuration;
    lines = {stamp};
    lines.insert(lines.end(), packages.configuration.begin(), packages.configuration.end());
    if (found_.is_complete && io::make_directories(cache_, 0700))
      (void)io::write_file_durably(file, join(lines, "\n"), 0600);
    return packages;
  }

  /// The programs of packages are left out, because `relevo doctor` compares their versions.
  void add_named(const std::string& path) {
    std::error_code ignored;
    const auto target = fs::canonical(path, ignored).string();
    if (fs::is_regular_file(target, ignored) &&
        (target.starts_with("/usr/local/") || !matches_any(target, {"/usr", "/bin", "/sbin", "/lib", "/lib64"})))
      found_.named.insert(path);
  }

  /// A program that changes its account by itself, as PostgreSQL's wrapper does, has no User= setting.
  void add_users(const UnitProperties& unit) {
    found_.users.insert(unit.value("User"));
    for (const auto& line :
         split(io::read_file(fmt::format("/proc/{}/status", unit.value("MainPID"))).value_or(""), '\n'))
      if (const auto fields = words(line); fields.size() > 2 && fields[0] == "Uid:") found_.users.insert(fields[2]);
  }

  /// Adds a path and the target of its links. Returns false if it does not count.
  bool add(const std::string& path) {
    if (!path.starts_with('/') || path.find('\n') != std::string::npos || mounts_.is_excluded(path)) return false;
    std::error_code ignored;
    const auto target = fs::weakly_canonical(path, ignored).string();
    // Generated files are rewritten at each boot, reload or start.
    if (mounts_.is_excluded(target) || path.find("/zz-relevo") != std::string::npos ||
        (matches_any(target, {"/run", "/proc", "/sys", "/tmp", "/var/tmp"}) &&
         !target.starts_with("/run/systemd/system/")))
      return false;
    found_.paths.insert(path);
    if (!target.empty() && !target.starts_with("/dev/")) found_.paths.insert(target);
    return true;
  }

  void add_configuration(const std::string& path) {
    constexpr std::size_t max_files = 2000;
    // Most hidden files belong to editors and version control, but these hold passwords and settings.
    const bool is_hidden = matches_any(path, {"*/.*"}) && !matches_any(path, {"*/.htpasswd", "*/.htaccess", "*/.env"});
    if (found_.configuration.size() >= max_files || is_hidden ||
        matches_any(path, {"*~", "*.dpkg-*", "*.ucf-*", "*.rpmnew", "*.rpmsave"}) || !add(path))
      return;
    std::error_code ignored;
    const auto status = fs::symlink_status(path, ignored);
    // Only a link such as /etc/NAME is followed, so that links cannot form a loop.
    if (fs::is_directory(status) || (fs::path(path).parent_path() == "/etc" && fs::is_directory(path, ignored)))
      for (const auto& entry : entries_of(path)) add_configuration(entry);
    else if (fs::exists(status))
      found_.configuration.insert(path);
  }

  void add_unit(const std::string& name) {
    const auto shown = host_.run({"systemctl", "show", "--", name}, "");
    if (!shown || shown->exit_code != 0) {
      found_.is_complete = false;
      return;
    }
    const UnitProperties unit(shown->output);
    const auto source = unit.value("SourcePath").empty() ? unit.value("FragmentPath") : unit.value("SourcePath");
    const auto prefix = name.substr(0, std::min(name.find('@'), name.rfind('.')));
    unit_files_.push_back(source);
    // A unit file or a drop-in can be added later.
    for (const auto* directory : {"/etc", "/run"})
      for (const auto& file : {name, name + ".d", prefix + "@.service.d"})
        add(fmt::format("{}/systemd/system/{}", directory, file));
    for (const auto& path : unit.list("DropInPaths")) add_configuration(path);
    for (const auto& line : unit.lines("EnvironmentFiles")) add_configuration(line.substr(0, line.rfind(" (")));
    add_configuration(source);
    add_configuration("/etc/" + prefix);
    found_.directories.insert("/etc/" + prefix);
    add_users(unit);
    for (const auto* setting : {"ExecCondition", "ExecStartPre", "ExecStart", "ExecStartPost"})
      for (auto command : unit.commands(setting)) {
        const auto program =
            command.program.starts_with('/') ? command.program : find_tool(command.program).value_or("");
        if (add(program)) add_named(program);
        command.arguments.insert(command.arguments.begin(), command.program);
        for (const auto& path : files_in_arguments(command.arguments)) add_argument(path);
      }
  }

  /// A directory outside /etc probably has the data of the service.
  void add_argument(const std::string& path) {
    if (path.starts_with("/etc/")) return add_configuration(path);
    if (std::error_code ignored; !mounts_.is_excluded(path) && !fs::is_directory(path, ignored) && add(path))
      add_named(path);
  }

  const LocalMounts& mounts_;
  std::string cache_;
  ServiceFiles found_;
  std::vector<std::string> unit_files_;
  ServiceHost host_;
};

/// Returns the digests of the file with and without its comments, each also without the names of its node.
std::vector<std::string> digests_of(const std::string& path, const std::vector<std::string>& own_names) {
  std::error_code ignored;
  const auto status = fs::status(path, ignored);
  // Packages generate these for each host.
  const bool is_per_host = matches_any(path, {"*/rndc.key", "*/debian.cnf", "*/ssh_host_*", "*.db", "*.tdb", "*.lmdb"});
  if (is_per_host || !fs::is_regular_file(status)) return {fs::read_symlink(path, ignored).string()};
  const auto mode = static_cast<unsigned>(status.permissions());
  const auto content = io::read_file(path, max_service_file).value_or(std::to_string(fs::file_size(path, ignored)));
  std::vector<std::string> digests;
  for (const auto& version : {content, without_comments(content)}) {
    auto text = fmt::format("{:o} {}", mode, version);
    digests.push_back(model::md5_hex(text));
    for (const auto& name : own_names)
      for (auto at = text.find(name); !name.empty() && at != std::string::npos; at = text.find(name, at))
        text.erase(at, name.size());
    digests.push_back(model::md5_hex(text));
  }
  return digests;
}

}  // namespace

LocalMounts read_local_mounts(const std::vector<std::string>& managed) {
  // relevo-hostd has a mount namespace of its own.
  StorageView host{parse_mount_table(io::read_file("/proc/1/mountinfo").value_or("")),
                   io::read_file("/etc/fstab").value_or(""),
                   {},
                   {}};
  std::error_code ignored;
  for (const auto& path : managed) {
    // A mounted file system may hang, and its path is canonical anyway.
    const bool is_mounted = std::ranges::count(host.mounts, path, &Mount::path) != 0;
    const auto canonical = is_mounted ? path : fs::weakly_canonical(path, ignored).string();
    host.managed.push_back(canonical.empty() ? path : canonical);
  }
  host.is_remote = [&](const std::string& source) {
    return source.starts_with("/dev/") &&
           is_remote_device("/sys/class/block" / fs::weakly_canonical(source, ignored).filename());
  };
  return find_local_mounts(host);
}

std::vector<std::string> loaded_programs(const ResourceCheck& resource) {
  // Reading the environment of a process can block, so the daemons of an OCF agent are not searched.
  if (!model::agent_class(resource.standard).uses_systemd) return {};
  std::set<std::string> files;
  for (const auto& process : entries_of("/proc")) {
    const auto read = [&](const char* name) { return io::read_file(process / name).value_or(""); };
    if (!parse_uint(process.filename().string()) || !belongs_to({read("cgroup"), "", ""}, resource)) continue;
    for (const auto& line : split(read("maps"), '\n'))
      if (const auto fields = words(line); fields.size() >= 6 && fields[1] == "r-xp" && fields[5].starts_with('/'))
        files.insert(fields[5]);
  }
  return {files.begin(), files.end()};
}

ServiceFiles find_service_files(const ResourceCheck& resource, const std::vector<std::string>& loaded,
                                const LocalMounts& mounts, Clock::time_point deadline) {
  return FileSearch(mounts, deadline).run(resource, loaded);
}

ServiceFiles find_compared_files(const io::Root& root, const ResourceCheck& resource, const LocalMounts& mounts,
                                 Clock::time_point deadline) {
  return FileSearch(mounts, deadline, root.run_dir() + "/package-paths").run(resource, {});
}

bool may_differ(const ResourceCheck& resource, const std::string& path) {
  return takeover::matches_local_files(path, local_file_patterns(resource));
}

FileDigests file_digests(const ResourceCheck& resource, const std::set<std::string>& paths,
                         const std::vector<std::string>& own_names) {
  FileDigests digests;
  for (const auto& path : paths)
    if (!may_differ(resource, path)) digests[path] = digests_of(path, own_names);
  return digests;
}

}  // namespace relevo::cli::doctor
