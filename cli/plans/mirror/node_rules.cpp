// A device is overwritten only if it is empty, or has nothing but what an unfinished conversion has written.
#include "cli/plans/mirror/node_rules.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/mirror_setup.hpp"

namespace relevo::cli::mirror {
namespace {

namespace text = msg::mirror_setup;

bool is_file_system_of(const Signature& signature, const std::string& id) {
  return signature.type == "ext4" && signature.uuid == id;
}

/// The metadata gets a random ID, so a power loss can leave it without an entry in the record.
bool is_recorded_metadata(const Signature& signature, const Device& device, const Survey& node) {
  return signature.type == "drbd" && node.record && device.is_recorded &&
         (node.record->metadata_id.empty() || node.record->metadata_id == signature.uuid);
}

Status check_unused(const Order& order, const Survey& node) {
  const auto& device = node.device;
  if (std::ranges::count(node.used_minors, order.settings.minor) +
          std::ranges::count(node.used_ports, order.settings.port) !=
      0)
    return fail(text::numbers_in_use(order.settings.minor, order.settings.port));
  if (!device.problem.empty()) return fail(device.problem);
  return device.is_busy ? fail(text::device_busy(order.device)) : Status();
}

Status refuse_signatures(const Order& order, const Device& device) {
  std::vector<std::string> types;
  for (const auto& one : device.signatures)
    if (std::ranges::count(types, one.type) == 0) types.push_back(one.type);
  const auto cause = text::device_has_data(order.device, join(types, ", "));
  return fail(std::ranges::contains(types, "drbd") ? text::device_has_mirror(cause) : cause);
}

Status check_not_in_use(const Order& order, const Survey& node) {
  if (!node.is_in_use()) return {};
  return fail(text::already_in_use(order.name, resource_path(order.name), record_path(order.name)));
}

Status check_initialization(const Order& order, const Survey& node) {
  if (auto unused = check_not_in_use(order, node); !unused) return unused;
  if (auto unused = check_unused(order, node); !unused) return unused;
  const auto is_own = [&](const Signature& one) {
    return is_recorded_metadata(one, node.device, node) ||
           (node.record && node.device.is_recorded && is_file_system_of(one, node.record->settings.id));
  };
  if (!std::ranges::all_of(node.device.signatures, is_own)) return refuse_signatures(order, node.device);
  if (!node.directory.problem.empty()) return fail(node.directory.problem);
  // The directory may then be only a mount point, and the data is elsewhere.
  if (node.directory.has_predecessor)
    return fail(text::predecessor_exists(order.settings.directory + old_directory_suffix));
  return {};
}

Status check_replacement(const Order& order, const Survey& node) {
  if (const auto state = node.state(); state && !state->has_failed_disk()) return fail(text::disk_is_attached());
  if (node.is_in_use() && node.record->settings.id != order.settings.id) return check_not_in_use(order, node);
  if (auto unused = check_unused(order, node); !unused) return unused;
  if (node.device.signatures.empty() || has_copy_of(node, node.device, order.settings.id)) return {};
  return refuse_signatures(order, node.device);
}

/// The directory must not change between the start of the copy and the commit.
Status check_directory_is_frozen(const Survey& node) {
  if (node.runs_units || !node.directory.is_asserted) return fail(text::units_not_stopped());
  return node.directory.problem.empty() ? Status() : fail(node.directory.problem);
}

}  // namespace

Status check_order(const Order& order, const Survey& node) {
  if (order.action == Action::survey) return {};
  if (order.action == Action::abandon) return check_not_in_use(order, node);
  if (!node.problem.empty()) return fail(node.problem);
  if (node.has_foreign_resource) return fail(text::name_in_use(order.name));
  if (order.action == Action::guard) return {};
  if (order.action == Action::initialize) return check_initialization(order, node);
  if (order.action == Action::replace) return check_replacement(order, node);
  if (!node.record || node.record->settings.id != order.settings.id)
    return fail(text::record_missing(record_path(order.name)));
  if (order.action == Action::copy)
    return check_not_in_use(order, node).and_then([&] { return check_directory_is_frozen(node); });
  if (order.action == Action::commit) {
    // The remaining steps need the peer. Without it, only a revert brings the service back.
    if (!node.state().value_or(takeover::DrbdState()).is_connected())
      return fail(text::not_connected(order.settings.port));
    return check_directory_is_frozen(node);
  }
  if (order.action == Action::activate) return node.runs_units ? fail(text::units_not_stopped()) : Status();
  const auto state = node.state();
  if (!state || (!node.is_in_use() && order.action != Action::connect)) return fail(text::not_running(order.name));
  const bool discards = order.action == Action::disconnect || order.action == Action::discard;
  if (discards && state->is_primary()) return fail(text::discard_on_primary());
  if (order.action == Action::force && !state->has_usable_disk()) return fail(text::copy_unusable());
  return {};
}

bool has_copy_of(const Survey& node, const Device& device, const std::string& id) {
  const auto& all = device.signatures;
  // A reinstalled node has no record, but the file system identifies the copy. A new disk has only the metadata.
  const auto identifies = [&](const auto& one) {
    return is_file_system_of(one, id) || is_recorded_metadata(one, device, node);
  };
  const auto is_foreign = [&](const auto& one) { return one.type != "drbd" && !is_file_system_of(one, id); };
  return !device.generation.empty() && std::ranges::any_of(all, identifies) && std::ranges::none_of(all, is_foreign);
}

}  // namespace relevo::cli::mirror
