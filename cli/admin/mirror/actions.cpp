// Each action stores its intent before it touches a disk, and can be repeated after a power loss at any point.
#include "cli/admin/mirror/actions.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <map>

#include "cli/admin/mirror/directory.hpp"
#include "cli/admin/mirror/survey.hpp"
#include "cli/admin/mirror/tools.hpp"
#include "cli/plans/mirror/node_rules.hpp"
#include "cli/support/process.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/message/codes/mirror_setup.hpp"
#include "resmgr/unit_guard/host/mount_assertions.hpp"

namespace relevo::cli::mirror {
namespace {

/// Runs the steps until one fails.
Status in_order(std::initializer_list<std::function<Status()>> steps) {
  for (const auto& step : steps)
    if (auto done = step(); !done) return done;
  return {};
}

std::function<Status()> tool(std::vector<std::string> command, Duration limit = 5min) {
  return [command = std::move(command), limit] { return run_command(command, limit); };
}

/// Returns a link that names the device after a reboot too. The kernel's own names depend on the order of detection.
std::string stable_name(const std::string& device) {
  namespace fs = std::filesystem;
  std::error_code error, ignored;
  if (fs::is_symlink(device, ignored)) return device;
  // std::filesystem::equivalent() refuses to compare devices.
  const auto target = fs::canonical(device, ignored);
  for (const auto* directory : {"/dev/disk/by-id", "/dev/disk/by-partuuid", "/dev/disk/by-path"}) {
    std::vector<std::string> links;
    for (fs::directory_iterator at(directory, error), end; !error && at != end; at.increment(error))
      if (fs::canonical(at->path(), ignored) == target && is_plain_path(at->path().string()))
        links.push_back(at->path().string());
    if (!links.empty()) return std::ranges::min(links);
  }
  return device;
}

class NodeActions {
 public:
  NodeActions(const Order& order, const Survey& before)
      : order_(order), name_(order.name), before_(before), record_(before.record.value_or(Record())) {}

  Status perform() {
    switch (order_.action) {
      case Action::survey:
        break;
      case Action::guard:
        // DRBD must not connect the disk of an earlier attempt to a new one.
        return assert_mount(order_.settings.directory).and_then([this] {
          return before_.is_in_use() ? Status() : take_down();
        });
      case Action::initialize:
        return initialize();
      case Action::copy:
        return copy();
      case Action::commit:
        record_.is_in_use = true;
        return store_record();
      case Action::activate:
        return activate();
      case Action::abandon:
        return abandon();
      case Action::replace:
        return replace();
      case Action::configure:
        record_.settings.addresses = order_.settings.addresses;
        return in_order({[this] { return store(); }, tool({"drbdadm", "adjust", name_})});
      case Action::disconnect:
        return disconnect();
      case Action::discard:
        return run_command({"drbdadm", "connect", "--discard-my-data", name_});
      case Action::connect:
        return connect();
      case Action::force:
        return force();
    }
    return {};
  }

 private:
  [[nodiscard]] Status assert_mount(const std::string& directory) const {
    return unit_guard::assert_mount(order_.units, directory);
  }

  [[nodiscard]] Status store_record() const {
    return io::write_file_durably(record_path(name_), hostd::encode(record_).dump(2) + "\n", 0600);
  }

  [[nodiscard]] Status store() const {
    return store_record().and_then([this] {
      return io::write_file_durably(resource_path(name_), resource_text(name_, record_, io::installation().links),
                                    0600);
    });
  }

  [[nodiscard]] Status unmount_staging() const {
    return is_mounted(staging_path(name_)) ? run_command({"umount", staging_path(name_)}, 0s) : Status();
  }

  /// Ends what an earlier run has left running. drbdsetup needs no resource file.
  [[nodiscard]] Status take_down() const {
    if (!before_.record) return {};
    return unmount_staging().and_then([this] {
      // udev can hold the device for a moment after an unmount.
      Status done;
      (void)wait_until([&] { return !drbd_state(name_) || (done = run_command({"drbdsetup", "down", name_})); }, 30s,
                       1s);
      return drbd_state(name_) ? done : Status();
    });
  }

  /// Writes new metadata. Its ID is recorded, so that other metadata on the same device is not taken for it.
  Status create_metadata() {
    record_.metadata_id.clear();
    return in_order({[this] { return store(); }, tool({"drbdadm", "create-md", "--force", name_}),
                     [this] {
                       return signatures_of(record_.device).and_then([this](const auto& all) {
                         for (const auto& one : all)
                           if (one.type == "drbd") record_.metadata_id = one.uuid;
                         return store_record();
                       });
                     }});
  }

  /// `adjust` starts a resource that is down, and attaches a disk that is detached.
  [[nodiscard]] Status bring_up() const {
    return in_order({tool({"modprobe", "drbd"}), tool({"drbdadm", "adjust", name_})});
  }

  Status initialize() {
    record_ = {.settings = order_.settings, .device = stable_name(order_.device)};
    return in_order({[this] { return take_down(); }, tool({"modprobe", "drbd"}), [this] { return create_metadata(); },
                     [this] { return bring_up(); }});
  }

  [[nodiscard]] Status await_connection() const {
    const auto is_connected = [this] { return drbd_state(name_).value_or(takeover::DrbdState()).is_connected(); };
    return wait_until(is_connected, 60s, 500ms) ? Status()
                                                : fail(msg::mirror_setup::not_connected(record_.settings.port));
  }

  [[nodiscard]] Status demote() const {
    Status done;
    (void)wait_until([&] { return (done = run_command({"drbdadm", "secondary", name_})).has_value(); }, 30s, 1s);
    return done;
  }

  [[nodiscard]] Status copy() const {
    const auto device = fmt::format("/dev/drbd{}", record_.settings.minor), staging = staging_path(name_);
    const auto& directory = order_.settings.directory;
    const auto bytes = before_.directory.bytes;
    const auto unmount = [this] { return unmount_staging(); };
    const auto check_writers = [&] { return check_no_writers(directory); };
    return in_order(
        {[this] { return connect(); }, check_writers, tool({"drbdadm", "primary", "--force", name_}),
         tool({"mkfs.ext4", "-q", "-F", "-T", "default", "-m", "1", "-E", "nodiscard", "-U", record_.settings.id,
               device},
              0s),
         [&] { return io::make_directories(staging, 0700); }, tool({"mount", "-t", "ext4", device, staging}),
         // MariaDB would take this directory for a database.
         tool({"rmdir", staging + "/lost+found"}), [&] { return copy_directory(directory, staging, bytes); }, unmount,
         // After another mount, the comparison reads the disk and not the cache.
         tool({"mount", "-t", "ext4", "-o", "ro", device, staging}),
         [&] { return compare_directories(directory, staging, bytes); }, check_writers, unmount, tool({"sync", device}),
         [this] { return demote(); }});
  }

  /// Nothing is renamed over an earlier directory, and an empty one is already a suitable mount point.
  [[nodiscard]] Status set_directory_aside() const {
    const auto& directory = order_.settings.directory;
    std::error_code ignored;
    if (before_.directory.exists && before_.directory.problem.empty() && !before_.directory.has_predecessor &&
        !std::filesystem::is_empty(directory, ignored))
      if (auto renamed = io::rename_durably(directory, directory + old_directory_suffix); !renamed) return renamed;
    return io::make_directories(directory);
  }

  Status activate() {
    record_.is_in_use = true;
    record_.settings.addresses = order_.settings.addresses;
    return in_order({[this] { return assert_mount(order_.settings.directory); }, [this] { return store(); },
                     [this] { return set_directory_aside(); }, [this] { return bring_up(); }});
  }

  /// The record stays, because only it can prove that the signatures on the device are not the user's.
  [[nodiscard]] Status abandon() const {
    if (auto down = take_down(); !down) return down;
    if (before_.record) ::unlink(resource_path(name_).c_str());
    return assert_mount("");
  }

  Status replace() {
    const bool has_copy = has_copy_of(before_, before_.device, order_.settings.id);
    record_ = {.settings = order_.settings,
               .device = stable_name(order_.device),
               .metadata_id = record_.metadata_id,
               .is_in_use = true};
    return in_order({tool({"modprobe", "drbd"}), [&] { return has_copy ? store() : create_metadata(); },
                     [this] { return set_directory_aside(); }, [this] { return bring_up(); }});
  }

  [[nodiscard]] Status connect() const {
    const bool is_alone = before_.state().value_or(takeover::DrbdState()).is_alone();
    return (is_alone ? run_command({"drbdadm", "connect", name_}) : Status()).and_then([this] {
      return await_connection();
    });
  }

  /// The command also fails if DRBD has already given up the connection.
  [[nodiscard]] Status disconnect() const {
    const auto done = run_command({"drbdadm", "disconnect", name_});
    return drbd_state(name_).value_or(takeover::DrbdState()).is_alone() ? Status() : done;
  }

  /// Each promotion without a peer begins a generation. The cluster promotes the copy again when it finds it current.
  [[nodiscard]] Status force() const {
    if (before_.state().value_or(takeover::DrbdState()).is_primary()) return {};
    return in_order({tool({"drbdadm", "primary", "--force", name_}), [this] { return demote(); }});
  }

  const Order& order_;
  const std::string& name_;
  const Survey& before_;
  Record record_;
};

}  // namespace

Status lock_mirror(const std::string& name) {
  static std::map<std::string, io::Fd> held;
  if (held.contains(name)) return {};
  if (auto made = io::make_directories(staging_path(""), 0700); !made) return made;
  // No resource name starts with a dot.
  io::Fd file(::open(staging_path("." + name).c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (!file.valid() || ::flock(file.get(), LOCK_EX | LOCK_NB) != 0) return fail(msg::mirror_setup::other_command(name));
  held.emplace(name, std::move(file));
  return {};
}

Result<Survey> perform_here(const Order& order) {
  return check_syntax(order)
      .and_then([&] { return order.action == Action::survey ? Status() : lock_mirror(order.name); })
      .and_then([&] { return survey_here(order); })
      .and_then([&](const Survey& before) {
        return check_order(order, before).and_then([&] { return NodeActions(order, before).perform(); }).map([&] {
          return before;
        });
      });
}

}  // namespace relevo::cli::mirror
