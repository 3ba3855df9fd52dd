// Lays out the summary of `relevo status` so that it fits on one screen. These functions perform no I/O.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace relevo::cli::reports {

/// A service, virtual IPs that move together, or another resource.
struct StatusEntry {
  /// How urgently the entry needs attention.
  enum class Severity : std::uint8_t { none, note, warning, error };
  std::string name;                    ///< for a line that several entries share
  std::string title;                   ///< for a line of its own, such as `web at 192.0.2.1`
  std::string state;                   ///< such as `running on node1, can fail over to node2`
  std::vector<std::string> details{};  ///< its problems and notes
  Severity severity = Severity::none;
  bool is_service = true;  ///< false for a resource that is neither a service nor a virtual IP
  bool is_active = true;
};

/// What the summary says about the cluster.
struct StatusSummary {
  std::vector<StatusEntry> entries;
  std::vector<std::string> warnings{};  ///< whole lines, the most important first
  std::vector<std::string> overview{};  ///< the lines about nodes and fence devices, which replace the details
};

/// The size of a terminal, in characters.
struct ScreenSize {
  std::size_t rows = 24, columns = 80;
};

/// Returns the rows that a text takes on a terminal that wraps its lines. A final newline adds none.
[[nodiscard]] std::size_t screen_rows(std::string_view text, std::size_t columns);
/// Returns all entries and warnings, with a newline after each line.
[[nodiscard]] std::string summary_text(const StatusSummary& summary);
/// Returns the output for a terminal. It leaves room for the command line and the next prompt, and its last line names
/// the command for the full output. It includes `details` if everything fits. Otherwise entries in the same state share
/// a line, and the least urgent messages are counted instead of shown.
[[nodiscard]] std::string screen_text(const StatusSummary& summary, std::string_view details, ScreenSize size);

}  // namespace relevo::cli::reports
