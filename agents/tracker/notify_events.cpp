// The state machine for notify events, and the script arguments and FIFO lines for each event.
#include "agents/tracker/notify_events.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"

namespace relevo::agents::tracker {

std::vector<std::string> NotifyState::update(const std::string& instance, bool is_eligible, Held held,
                                             bool is_reacquired) {
  auto& last = last_events_[instance];
  // A node stays MASTER while it has any address, so removing one address from the configuration causes no event.
  const bool has_address = held == Held::all || (held == Held::some && last == "MASTER");
  std::vector<std::string> out;
  const auto add_event = [&](const char* event) {
    if (last == event) return;
    last = event;
    out.emplace_back(event);
  };
  if (!is_eligible && !has_address) {
    add_event("FAULT");
    return out;
  }
  // As in keepalived, a node starts in BACKUP, even if it gets the address at once.
  if (last.empty() || last == "STOP" || !has_address) add_event("BACKUP");
  // Changing the saved state makes MASTER be reported again, without a BACKUP event in between.
  if (has_address && is_reacquired) last = "BACKUP";
  if (has_address) add_event("MASTER");
  return out;
}

std::vector<std::string> NotifyState::stop(const std::string& instance) {
  auto& last = last_events_[instance];
  if (last.empty() || last == "STOP") return {};
  last = "STOP";
  return {"STOP"};
}

std::vector<Command> commands_for(const Instance& instance, const std::string& event, std::int64_t priority) {
  std::vector<Command> out;
  for (const auto& target : instance.notify_targets) {
    const auto& scripts = target.scripts;
    if (const auto own = scripts.find(to_lower(event)); own != scripts.end())
      out.push_back({own->second.command, own->second.user});
    if (const auto any = scripts.find("any"); any != scripts.end())
      out.push_back({any->second.command,
                     any->second.user,
                     {target.is_group ? "GROUP" : "INSTANCE", target.name, event,
                      std::to_string(target.is_group ? 0 : priority)}});
  }
  return out;
}

std::vector<std::string> fifo_lines_for(const Instance& instance, const std::string& event, std::int64_t priority) {
  std::vector<std::string> out;
  out.reserve(instance.notify_targets.size());
  for (const auto& target : instance.notify_targets)
    out.push_back(fmt::format("{} \"{}\" {} {}", target.is_group ? "GROUP" : "INSTANCE", target.name, event,
                              target.is_group ? 0 : priority));
  return out;
}

}  // namespace relevo::agents::tracker
