// What runs on this node, as the supervisor writes it down and as the kernel confirms it.
#pragma once

#include <array>
#include <optional>
#include <string>

#include "cli/support/process.hpp"
#include "common/io/fd.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::supervisor {

/// One daemon under the supervisor.
struct DaemonRecord {
  ProcessId process;               ///< pid 0 = not running now
  std::uint32_t restarts = 0;      ///< after the first start
  std::uint32_t quick_deaths = 0;  ///< in a row, each within 2 s of its start
  std::uint32_t hangs = 0;         ///< in a row: killed because it gave no sign of life
  bool speaks = false;             ///< it gives signs of life, so its silence means something
  UserMessage last_end;            ///< how it last exited; the state file keeps only the English text
  bool operator==(const DaemonRecord&) const = default;
};

constexpr std::size_t membershipd = 0;
constexpr std::size_t resmgrd = 1;
/// The programs, in the order in which they are started.
constexpr std::array<const char*, 2> daemon_names = {"relevo-membershipd", "relevo-resmgrd"};

struct Running {
  ProcessId supervisor;
  std::array<DaemonRecord, 2> daemons;
  bool stopping = false;  ///< whoever takes over goes on with that
  bool operator==(const Running&) const = default;
};

[[nodiscard]] std::string supervisor_file(const io::Root& root);
[[nodiscard]] std::string supervisor_lock(const io::Root& root);
/// Where the daemons give their signs of life.
[[nodiscard]] std::string supervisor_socket(const io::Root& root);
[[nodiscard]] std::string log_file(const io::Root& root, std::size_t daemon);
/// Opens a log file for appending, and creates it if necessary. The descriptor is invalid on failure.
[[nodiscard]] io::Fd open_log(const std::string& path);

/// Returns the path of the file that marks the cluster as enabled at boot on a host without systemd.
[[nodiscard]] std::string enabled_marker(const io::Root& root);
/// Returns whether relevo-hostd must start the cluster at boot, which is the case if enabled_marker() exists.
[[nodiscard]] bool hostd_starts_cluster(const io::Root& root);

/// Cheap and atomic, without fsync: the file is about processes, which do not survive a power cut either.
Status write_running(const io::Root& root, const Running& running);
/// What the supervisor wrote last; nothing when there is no file. Its processes may be dead.
[[nodiscard]] std::optional<Running> read_running(const io::Root& root);
/// The supervisor that lives now.
[[nodiscard]] std::optional<Running> live_supervisor(const io::Root& root);
/// What runs now, whoever started it: as the supervisor wrote it down, and a daemon that it does not know by its local
/// socket.
[[nodiscard]] Running what_runs(const io::Root& root);
[[nodiscard]] bool any_daemon(const Running& running);
/// The last lines of a daemon's log, for errors; `from`: where the log ended before, in bytes.
[[nodiscard]] std::string log_tail(const io::Root& root, std::size_t daemon, std::size_t lines, std::size_t from);
[[nodiscard]] std::size_t log_size(const io::Root& root, std::size_t daemon);

}  // namespace relevo::cli::supervisor
