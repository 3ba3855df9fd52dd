// The state machine for notify events, and the script arguments and FIFO lines for each event.
#include "agents/tracker/teller.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"

namespace relevo::agents::tracker {

std::vector<std::string> Teller::look(const std::string& instance, bool may_have, Held held, bool has_come) {
  auto& last = told_[instance];
  // A node stays MASTER while it has any address, so removing one address from the configuration causes no event.
  const bool has_address = held == Held::all || (held == Held::some && last == "MASTER");
  std::vector<std::string> out;
  const auto tell = [&](const char* event) {
    if (last == event) return;
    last = event;
    out.emplace_back(event);
  };
  if (!may_have && !has_address) {
    tell("FAULT");
    return out;
  }
  // As in keepalived, a node starts in BACKUP, even if it gets the address at once.
  if (last.empty() || last == "STOP" || !has_address) tell("BACKUP");
  // Changing the saved state makes MASTER be reported again, without a BACKUP event in between.
  if (has_address && has_come) last = "BACKUP";
  if (has_address) tell("MASTER");
  return out;
}

std::vector<std::string> Teller::stop(const std::string& instance) {
  auto& last = told_[instance];
  if (last.empty() || last == "STOP") return {};
  last = "STOP";
  return {"STOP"};
}

std::vector<Command> commands_for(const Instance& instance, const std::string& event, std::int64_t priority) {
  std::vector<Command> out;
  for (const auto& listener : instance.listeners) {
    const auto& scripts = listener.scripts;
    if (const auto own = scripts.find(to_lower(event)); own != scripts.end())
      out.push_back({own->second.command, own->second.user});
    if (const auto any = scripts.find("any"); any != scripts.end())
      out.push_back({any->second.command,
                     any->second.user,
                     {listener.is_group ? "GROUP" : "INSTANCE", listener.name, event,
                      std::to_string(listener.is_group ? 0 : priority)}});
  }
  return out;
}

std::vector<std::string> lines_for(const Instance& instance, const std::string& event, std::int64_t priority) {
  std::vector<std::string> out;
  out.reserve(instance.listeners.size());
  for (const auto& listener : instance.listeners)
    out.push_back(fmt::format("{} \"{}\" {} {}", listener.is_group ? "GROUP" : "INSTANCE", listener.name, event,
                              listener.is_group ? 0 : priority));
  return out;
}

}  // namespace relevo::agents::tracker
