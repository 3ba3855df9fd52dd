// The quorum status in the format of corosync-quorumtool. `pcs status quorum` prints the same text.
#pragma once

#include <string>
#include <string_view>

#include "cli/supervisor/membership_query.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::reports {

/// The display options. The comments name the options of corosync-quorumtool.
struct QuorumTextStyle {
  enum class Order { id, name, address };
  bool qdevice_column = false;  ///< -p: show the Qdevice column even without a quorum device
  bool addresses = false;       ///< -i: addresses instead of names
  bool all_addresses = false;   ///< -a: every address of a node
  bool hexadecimal = false;     ///< -H: node IDs in hexadecimal
  Order order = Order::id;      ///< -o
};

/// The two parts of the output, and whether the partition has quorum.
struct QuorumText {
  std::string status;   ///< the sections "Quorum information" and "Votequorum information"
  std::string members;  ///< the section "Membership information", with the empty line before it
  bool quorate = false;
};

/// Formats the JSON report `status` of the membership daemon. Errors: invalid, if the report cannot be parsed.
Result<QuorumText> quorum_text(std::string_view report, std::string_view date, const QuorumTextStyle& style);
/// Requests the report and formats it with the current date. Errors: those of the request and of quorum_text().
Result<QuorumText> query_quorum_text(RingDaemon& daemon, const QuorumTextStyle& style);

}  // namespace relevo::cli::reports
