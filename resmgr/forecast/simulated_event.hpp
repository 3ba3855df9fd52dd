// Simulated events, which are the options of `relevo simulate` and the steps of a remedy. Each is written into the CIB
// as the cluster or the real command would write it.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::forecast {

/// The kinds of simulated event, in the order in which they are applied: failures, nodes, tickets, configuration.
enum class EventKind : std::uint8_t {
  fail,
  cleanup,
  standby,
  unstandby,
  maintenance,
  unmaintenance,
  kill,
  fence,
  confirm,  ///< an administrator confirms that the node is off
  stop,
  start,
  grant,
  revoke,
  activate,
  remove,  ///< deletes a constraint
  location,
  disable,
  enable,
  unmanage,
  manage,
  meta,
  property,
};

/// The command-line option for one kind of event.
struct EventOption {
  EventKind kind;
  std::string_view name;     ///< the option without its dashes, such as `standby`
  std::string_view subject;  ///< the placeholder for its argument, such as `NODE`
  std::string_view help;
};
/// Returns the options for all kinds of event, in the order of the enum.
[[nodiscard]] std::span<const EventOption> event_options();
/// Returns the option name for a kind of event.
[[nodiscard]] std::string_view word(EventKind kind);

/// One simulated event.
struct SimulatedEvent {
  EventKind kind;
  std::string subject;  ///< the argument of the option, such as `web=n2:100`
};

/// Applies the event to `document`, and returns a description such as `node n1 is put in standby`.
/// Fails with not_found for an unknown name, suggesting a similar one, and with `invalid` for an unusable argument.
/// Adds to `warnings` if the real event can have another effect.
Result<UserMessage> apply_event(cib::Document& document, const SimulatedEvent& event, LocalTime now,
                                std::vector<UserMessage>* warnings = nullptr);

/// Returns the node's name as the CIB spells it. It accepts the part before the first dot if that is unambiguous.
Result<std::string> resolve_node(const cib::Document& document, std::string_view name, LocalTime now);

/// Returns the IDs of the location constraints for this resource and node, which a new preference replaces.
[[nodiscard]] std::vector<std::string> locations_for(const cib::Document& document, std::string_view resource,
                                                     std::string_view node);

}  // namespace relevo::forecast
