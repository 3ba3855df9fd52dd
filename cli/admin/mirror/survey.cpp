// Asks the kernel, wipefs and DRBD's tools.
#include "cli/admin/mirror/survey.hpp"

#include <fcntl.h>
#include <linux/fs.h>
#include <linux/major.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>

#include "cli/admin/mirror/directory.hpp"
#include "cli/admin/mirror/tools.hpp"
#include "cli/diagnosis/doctor/local.hpp"
#include "cli/diagnosis/doctor/storage.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/support/process.hpp"
#include "cli/support/resolve.hpp"
#include "common/base/text.hpp"
#include "common/config/link_numbers.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/mirror_setup.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/parse_json.hpp"
#include "resmgr/doctor/boot_activation.hpp"
#include "resmgr/unit_guard/host/mount_assertions.hpp"
#include "resmgr/unit_guard/host/systemctl.hpp"

namespace relevo::cli::mirror {
namespace {

constexpr unsigned drbd_major = 147;

Result<std::optional<Record>> read_record(const std::string& name) {
  const auto text = io::read_file(record_path(name));
  if (!text && text.error().kind == ErrorKind::not_found) return std::nullopt;
  const auto stored = parse_json(text.value_or(""));
  auto record = hostd::decode<Record>(stored);
  // A missing member must not make a mirror that is in use look unfinished.
  if (!stored.is_object() || !stored.value("is_in_use", nlohmann::json()).is_boolean() ||
      !check_syntax({.action = Action::initialize, .name = name, .device = record.device, .settings = record.settings}))
    return fail(msg::mirror_setup::record_unreadable(record_path(name)));
  return record;
}

UserMessage host_problem(const std::string& node) {
  for (const auto& [tool, package] : {std::pair("drbdadm", "drbd-utils"), std::pair("mkfs.ext4", "e2fsprogs"),
                                      std::pair("wipefs", "util-linux"), std::pair("modinfo", "kmod")})
    if (!find_tool(tool)) return msg::mirror_setup::tool_missing(tool, package);
  const auto loaded = io::read_file("/sys/module/drbd/version");
  const std::string version(trim(loaded ? *loaded : output_of({"modinfo", "-F", "version", "drbd"}).value_or("")));
  if (version.empty()) return msg::mirror_setup::module_missing();
  if (!version.starts_with("8.4.")) return msg::mirror_setup::version_unsupported(version);
  if (utsname host{}; ::uname(&host) != 0 || node != static_cast<const char*>(host.nodename))
    return msg::mirror_setup::host_name_differs(static_cast<const char*>(host.nodename), node);
  const bool is_enabled = unit_guard::systemctl({"is-enabled"}, {"drbd.service"}) == "enabled\n";
  return is_enabled ? msg::mirror_setup::boot_service_enabled() : UserMessage();
}

/// Returns the address of the node's first link.
std::string address_of(const std::string& node) {
  for (const auto& one : supervisor::check_config(io::find_root("")).value_or(config::ClusterConfig()).nodes)
    if (one.name == node && !config::link_addresses(one).empty())
      for (const auto& address : resolve_name(config::link_addresses(one).front()))
        if (!address.starts_with("127.") && address != "::1") return address;
  return {};
}

/// Adds what the other resources use. Those that run are listed too, because their files may be elsewhere.
void add_other_resources(const std::string& name, Survey& survey) {
  const auto dump = output_of({"drbdadm", "dump", "all"});
  if (!dump && dump.error().message.find("no resources defined") == std::string::npos)
    survey.problem = msg::mirror_setup::configuration_invalid(dump.error().reason);
  const auto running = io::file_exists("/proc/drbd") ? output_of({"drbdsetup", "show", "all"}).value_or("") : "";
  bool is_own = false;
  for (auto line : split(dump.value_or("") + running, '\n')) {
    std::erase_if(line, [](char c) { return c == '"' || c == ';'; });
    const auto parts = words(line);
    if (parts.size() < 2) continue;
    if (parts[0] == "resource") is_own = parts[1] == name;
    survey.has_foreign_resource |= is_own && !survey.record;
    const auto number = parse_uint(parts.back().substr(parts.back().find_last_not_of("0123456789") + 1));
    if (is_own || !number) continue;
    if (parts[0] == "device") survey.used_minors.push_back(static_cast<std::uint32_t>(*number));
    if (parts[0] == "address") survey.used_ports.push_back(static_cast<std::uint32_t>(*number));
  }
  survey.has_foreign_resource |= !survey.record && io::file_exists(resource_path(name));
}

/// Returns whether the device is a loop device or a DRBD device, or is built on one.
bool is_on_unsuitable_device(dev_t number) {
  namespace fs = std::filesystem;
  std::error_code error;
  std::vector pending{fs::canonical(fmt::format("/sys/dev/block/{}:{}", major(number), minor(number)), error)};
  for (std::size_t i = 0; i < pending.size(); ++i) {
    const auto name = pending[i].filename().string();
    if (name.starts_with("loop") || name.starts_with("drbd")) return true;
    for (fs::directory_iterator at(pending[i] / "slaves", error), end; !error && at != end; at.increment(error))
      pending.push_back(at->path());
  }
  return major(number) == LOOP_MAJOR || major(number) == drbd_major;
}

/// Returns Device::generation. wipefs misses the metadata unless the size of the device is a multiple of 4 KiB.
/// Source: the output of `drbdmeta dump-md` for metadata of DRBD 8.4.
std::string generation_of(const io::Fd& file, std::uint64_t bytes) {
  constexpr std::uint64_t block = 4096;
  constexpr std::size_t uuid_offset = 8, uuid_size = 8, magic_offset = 60, magic_size = 3;
  std::array<std::uint8_t, 64> header{};
  if (bytes < block ||
      ::pread(file.get(), header.data(), header.size(), static_cast<off_t>(bytes / block * block - block)) < 0 ||
      to_hex(&header.at(magic_offset), magic_size) != "837402")
    return {};
  // The lowest bit records the role.
  header.at(uuid_offset + uuid_size - 1) &= 0xfeU;
  return to_hex(&header.at(uuid_offset), uuid_size);
}

Device examine_device(const std::string& path, const Survey& node) {
  Device device;
  const auto with_problem = [&](UserMessage problem) {
    device.problem = std::move(problem);
    return device;
  };
  struct stat status{}, recorded{};
  // This test comes first, because opening another kind of device can have an effect.
  if (::stat(path.c_str(), &status) != 0 || !S_ISBLK(status.st_mode))
    return with_problem(msg::mirror_setup::device_not_a_disk(path));
  if (is_on_unsuitable_device(status.st_rdev)) return with_problem(msg::mirror_setup::device_unsuitable(path));
  device.is_recorded =
      node.record && ::stat(node.record->device.c_str(), &recorded) == 0 && recorded.st_rdev == status.st_rdev;
  const auto state = node.state();
  const bool is_attached = device.is_recorded && state && !state->has_failed_disk();
  // An exclusive open fails while a block device is mounted in any namespace, or is part of another device.
  device.is_busy =
      !is_attached && !io::Fd(::open(path.c_str(), O_RDONLY | O_EXCL | O_CLOEXEC)).valid() && errno == EBUSY;
  const io::Fd file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  // The counters and times of the superblock are in its first 512 bytes.
  constexpr off_t superblock_offset = 1024;
  std::array<std::uint8_t, 512> superblock{};
  int is_read_only = 0;
  // DRBD's writes bypass the cache of the device.
  if (!file.valid() || ::ioctl(file.get(), BLKFLSBUF) != 0 || ::ioctl(file.get(), BLKGETSIZE64, &device.bytes) != 0 ||
      ::ioctl(file.get(), BLKROGET, &is_read_only) != 0 ||
      ::pread(file.get(), superblock.data(), superblock.size(), superblock_offset) < 0 || is_read_only != 0)
    return with_problem(
        msg::mirror_setup::device_unreadable(path, std::generic_category().message(is_read_only != 0 ? EROFS : errno)));
  device.superblock = to_hex(superblock.data(), superblock.size());
  device.generation = generation_of(file, device.bytes);
  auto signatures = signatures_of(path);
  if (!signatures) return with_problem(signatures.error().reason);
  device.signatures = std::move(*signatures);
  return device;
}

}  // namespace

Result<Survey> survey_here(const Order& order) {
  auto record = read_record(order.name);
  if (!record) return pass(record.error());
  const auto local = doctor::read_local_cib(io::find_root(""));
  if (local.node.empty()) return fail(local.error);
  Survey survey{.problem = host_problem(local.node), .address = address_of(local.node), .record = std::move(*record)};
  if (survey.problem.empty() && survey.address.empty()) survey.problem = msg::mirror_setup::address_unknown(local.node);
  if (survey.problem.empty()) add_other_resources(order.name, survey);
  if (const auto state = drbd_state(order.name)) survey.drbd = takeover::encode_drbd_states({{order.name, *state}});
  if (survey.record && !survey.drbd.empty()) {
    constexpr std::uint64_t sector_size = 512;
    const auto sectors = io::read_file(fmt::format("/sys/block/drbd{}/size", survey.record->settings.minor));
    survey.mirror_bytes = parse_uint(trim(sectors.value_or(""))).value_or(0) * sector_size;
  }
  if (!order.device.empty()) survey.device = examine_device(order.device, survey);
  if (survey.record && !order.device.empty() && order.action == Action::survey)
    survey.disk = survey.device.is_recorded ? survey.device : examine_device(survey.record->device, survey);
  const auto& directory = order.settings.directory;
  survey.directory = examine_directory(
      directory, !survey.is_in_use() && (order.action == Action::survey || order.action == Action::copy));
  if (const auto line = relevo::doctor::find_automatic_mount(doctor::local_host_view(), order.device, directory);
      line && survey.device.problem.empty())
    survey.device.problem =
        msg::service::with_remedy(msg::doctor::in_fstab(*line, directory), msg::doctor::fix_fstab());
  survey.directory.is_asserted = !order.units.empty();
  for (const auto& members : order.units) {
    survey.directory.is_asserted &= unit_guard::asserted_mount(members.front()) == directory;
    survey.runs_units |= unit_guard::is_any_running(members) != false;
  }
  return survey;
}

std::optional<takeover::DrbdState> drbd_state(const std::string& name) {
  if (!io::file_exists("/proc/drbd")) return std::nullopt;
  const auto states =
      takeover::parse_drbd_events(output_of({"drbdsetup", "events2", "--now", "--statistics", "all"}).value_or(""));
  return states.contains(name) ? std::optional(states.at(name)) : std::nullopt;
}

Result<std::vector<Signature>> signatures_of(const std::string& device) {
  return output_of({"wipefs", "--no-act", "--noheadings", "--output", "TYPE,UUID", device}).map([](const auto& text) {
    std::vector<Signature> all;
    for (const auto& line : split(text, '\n'))
      if (const auto parts = words(line); !parts.empty()) all.push_back({parts[0], parts.size() > 1 ? parts[1] : ""});
    return all;
  });
}

std::string staging_path(const std::string& name) { return "/run/relevo-mirror/" + name; }

}  // namespace relevo::cli::mirror
