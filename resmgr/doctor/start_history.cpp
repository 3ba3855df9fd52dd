// Replays starts, failures and changes of parameters.
#include "resmgr/doctor/start_history.hpp"

#include "common/message/codes/change.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/takeover/start_rules.hpp"

namespace relevo::doctor {

StartHistory::StartHistory(const std::vector<events::Entry>& entries, const std::string& node) {
  namespace change = msg::change;
  for (const auto& entry : entries)
    for (const auto& item : entry.description) {
      if (item.is_any_of({msg::event::resource_started, msg::event::resource_migrated, msg::event::operation_failed}) &&
          item.argument("node").text() == node)
        items_.emplace(model::primitive_id_string(item.argument("resource").text()), std::pair(time_ms(entry), item));
      if (item.is_any_of({change::created, change::set, change::changed, change::secret_set}))
        items_.emplace(item.argument("object").text(), std::pair(time_ms(entry), item));
    }
}

bool StartHistory::apply(const ResourceCheck& resource, std::int64_t since_ms, takeover::StartEvidence& start) const {
  // systemd reports a unit of Type=simple as started before its program has done anything.
  constexpr std::int64_t settling_seconds = 10;
  bool has_started = false;
  for (auto [at, end] = items_.equal_range(resource.id); at != end; ++at) {
    const auto& [ms, item] = at->second;
    if (ms <= since_ms) continue;
    if (item.is_any_of({msg::event::resource_started, msg::event::resource_migrated})) {
      takeover::record_start(start, true, ms / 1000);
      has_started = true;
    } else if (item.is(msg::event::operation_failed)) {
      const auto task = item.argument("task").text();
      const bool has_just_started =
          start.state == takeover::StartState::started && ms / 1000 - start.at <= settling_seconds;
      if (task == "start" || (task == "monitor" && has_just_started)) takeover::record_start(start, false, ms / 1000);
    } else if (item.is(msg::change::created) || resource.parameters.contains(item.argument("name").text())) {
      start = {};
    }
  }
  return has_started && takeover::is_proven(start);
}

}  // namespace relevo::doctor
