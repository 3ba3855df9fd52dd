// The units, where systemd runs and has them. Elsewhere the small supervisor does their work.
#pragma once

#include <string>
#include <string_view>

#include "cli/supervisor/running.hpp"
#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::supervisor {

/// systemd runs, our units are installed, the machine's own root is meant, and no supervisor of ours runs the daemons
/// already.
[[nodiscard]] bool systemd_manages(const io::Root& root);
/// `start` or `stop` of both units; systemd knows their order. Does not wait for the end: a stop may take long.
Status systemd_order(const std::string& verb);
/// Clears the failed state of both units, so that an earlier failure is not taken for one of the next start.
void systemd_reset_failed();

/// What systemd knows of a daemon's unit.
struct Unit {
  DaemonRecord daemon;
  std::string active;  ///< active, inactive, activating, deactivating, failed
  [[nodiscard]] bool is_down() const { return active == "inactive" || active == "failed"; }
};
Result<Unit> systemd_unit(std::size_t daemon);
/// From the lines of `systemctl show`.
[[nodiscard]] Unit unit_from(std::string_view lines);
/// The last lines of its journal, for errors.
[[nodiscard]] UserMessage journal_tail(std::size_t daemon, std::size_t lines);

}  // namespace relevo::cli::supervisor
