// Finds the operation that a request selects.
#include "cli/hostd/protocol/operations.hpp"

#include <algorithm>

namespace relevo::cli::hostd {
namespace {

bool is_available(const OperationRow& row, Channel channel) {
  if (channel == Channel::helper_socket) return row.process != Process::network;
  if (channel == Channel::host_port) return row.callers >= Callers::relayed;
  return row.callers != Callers::internal && row.callers <= Callers::relayed;
}

}  // namespace

const OperationRow* find_operation(Channel channel, std::string_view name, const nlohmann::json& args) {
  const bool is_local = channel == Channel::local_socket;
  for (const auto& row : ops.rows()) {
    if (!is_available(row, channel) || name != (is_local ? row.local_name : row.wire.name)) continue;
    // In a request for several hosts, each host selects the operation from its own arguments.
    if (row.wire.member == nullptr || (is_local && row.callers == Callers::relayed && args.contains("requests")))
      return &row;
    if (args.contains(row.wire.member) && args[row.wire.member] == row.wire.value) return &row;
  }
  return nullptr;
}

std::string take_wire_name(std::string_view& names) {
  auto name = names.substr(0, names.find(','));
  names.remove_prefix(std::min(names.find_first_not_of(", ", name.size()), names.size()));
  if (name.ends_with('_')) name.remove_suffix(1);
  return std::string(name);
}

}  // namespace relevo::cli::hostd
