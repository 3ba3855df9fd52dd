// Reads the fields from the code and the arguments of an event.
#include "resmgr/events/log/journal_fields.hpp"

#include "common/message/codes/event.hpp"
#include "resmgr/model/digest.hpp"

namespace relevo::events {
namespace {

std::string event_name_of(const Entry& entry, const UserMessage& item) {
  if (!entry.version.empty()) return "configuration_changed";
  const auto code = item.code();
  const auto name = code.substr(code.find('.') + 1);
  if (code.starts_with("drill.")) return fmt::format("drill_{}", name);
  return std::string(code.starts_with("event.") ? name : "notice");
}

/// Returns the operation whose success the event reports, or an empty string.
std::string successful_action_of(const UserMessage& item) {
  if (item.is(msg::event::resource_started)) return "start";
  if (item.is(msg::event::resource_stopped)) return "stop";
  if (item.is(msg::event::resource_promoted)) return "promote";
  if (item.is(msg::event::resource_demoted)) return "demote";
  return item.is(msg::event::resource_migrated) ? "migrate_from" : "";
}

}  // namespace

std::string journal_message_id(std::string_view event_name) {
  return model::md5_hex(fmt::format("relevo {}", event_name));
}

std::vector<std::pair<std::string, std::string>> journal_fields(const Entry& entry, const std::string& cluster,
                                                                const std::string& incident) {
  const auto item = entry.version.empty() && !entry.description.empty() ? entry.description.front() : UserMessage();
  // An argument that has a code is a phrase such as `stopped`, and not a name.
  const auto name_in = [&](std::string_view argument) {
    const auto value = item.argument(argument);
    return value.code().empty() ? value.text() : std::string();
  };
  std::vector<std::pair<std::string, std::string>> fields;
  const auto add_first = [&](const char* name, std::initializer_list<std::string> values) {
    for (const auto& value : values)
      if (!value.empty()) {
        fields.emplace_back(name, value);
        return;
      }
  };
  const auto event = event_name_of(entry, item), action = successful_action_of(item);
  const auto rc = action.empty() ? item.argument("why").argument("rc").text() : "0";
  add_first("MESSAGE_ID", {journal_message_id(event)});
  add_first("RELEVO_EVENT", {event});
  add_first("RELEVO_CLUSTER", {cluster});
  add_first("RELEVO_NODE", {name_in("node"), name_in("from"), entry.origin});
  add_first("RELEVO_RESOURCE", {name_in("resource")});
  add_first("RELEVO_ACTION", {action, name_in("task"), name_in("action")});
  add_first("RELEVO_RC", {rc});
  if (!rc.empty() || entry.duration_ms != 0) add_first("RELEVO_DURATION_MS", {std::to_string(entry.duration_ms)});
  add_first("RELEVO_USER", {entry.user, name_in("user")});
  add_first("RELEVO_INCIDENT", {incident});
  return fields;
}

}  // namespace relevo::events
