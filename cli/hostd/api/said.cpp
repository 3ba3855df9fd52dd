// Converts messages to the entries of `said`, and finds the codes of reasons that are stored only as text.
#include "cli/hostd/api/said.hpp"

#include <string_view>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/legacy_said.hpp"
#include "common/message/catalogue.hpp"
#include "common/message/codec.hpp"
#include "common/message/codes/api.hpp"
#include "common/message/codes/change.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

/// Other arguments can hold names. A name must not be translated, even if it equals the text of a message.
bool holds_reason(std::string_view argument) {
  return argument == "reason" || argument == "cause" || argument == "why";
}

/// Adds a message and the messages that are nested in it.
void add_by_text(const UserMessage& message, int depth, std::map<std::string, UserMessage>& by_text) {
  if (message.code().empty() || depth == max_message_depth) return;
  by_text.try_emplace(message.text(), message);
  for (const auto& argument : message.arguments()) add_by_text(argument, depth + 1, by_text);
}

/// Returns the message for a client name of the web UI, or an empty message for any other client.
UserMessage web_client_message(std::string_view client) {
  constexpr std::string_view suffix = web_client_suffix;
  if (client == web_client_name) return msg::api::client_web_ui();
  if (client.ends_with(suffix)) return msg::api::client_web_ui_user(client.substr(0, client.size() - suffix.size()));
  return {};
}

bool is_switched_on(const UserMessage& value) { return value == verbatim("on") || value == verbatim("true"); }
bool is_switched_off(const UserMessage& value) { return value == verbatim("off") || value == verbatim("false"); }

UserMessage summarize_mode_change(const UserMessage& change) {
  const bool is_standby = change.argument("name") == verbatim("standby");
  if (!is_standby && change.argument("name") != verbatim("maintenance")) return change;
  const auto node = change.argument("object"), value = change.argument("value"), previous = change.argument("previous");
  if (is_switched_on(value) && (previous.empty() || is_switched_off(previous)))
    return is_standby ? msg::api::change_standby_on(node) : msg::api::change_maintenance_on(node);
  if ((is_switched_off(value) || change.is(msg::change::unset)) && (previous.empty() || is_switched_on(previous)))
    return is_standby ? msg::api::change_standby_off(node) : msg::api::change_maintenance_off(node);
  return change;
}

/// The IDs of these constraints are `cli-prefer-RESOURCE` and `cli-ban-RESOURCE-on-NODE`.
UserMessage summarize_constraint_change(const UserMessage& change) {
  constexpr std::string_view prefer = "cli-prefer-", ban = "cli-ban-", on = "-on-";
  const auto id = change.argument("object").text();
  const bool is_created = change.is(msg::change::created);
  if (id.starts_with(prefer)) {
    const auto resource = id.substr(prefer.size());
    return is_created ? msg::api::change_move_requested(resource) : msg::api::change_move_cleared(resource);
  }
  const auto end = id.starts_with(ban) ? id.find(on, ban.size()) : std::string::npos;
  if (end == std::string::npos) return change;
  const auto resource = id.substr(ban.size(), end - ban.size());
  return is_created ? msg::api::change_ban_requested(resource, id.substr(end + on.size()))
                    : msg::api::change_move_cleared(resource);
}

}  // namespace

UserMessage summarize_change(const UserMessage& change) {
  if (change.is_any_of({msg::change::set, msg::change::changed, msg::change::unset}))
    return summarize_mode_change(change);
  if (change.is_any_of({msg::change::created, msg::change::deleted}) &&
      change.argument("kind").is(msg::change::location_constraint))
    return summarize_constraint_change(change);
  return change;
}

std::string MessageIndex::add(const UserMessage& message) {
  auto text = message.text();
  if (!message.code().empty() && !said_.contains(text)) said_.emplace(text, describe(message, 0));
  return text;
}

std::vector<std::string> MessageIndex::add_all(const std::vector<UserMessage>& messages) {
  std::vector<std::string> texts;
  texts.reserve(messages.size());
  for (const auto& message : messages) texts.push_back(add(message));
  return texts;
}

std::string MessageIndex::add_client(const std::string& client) {
  if (const auto message = web_client_message(client); !message.empty()) {
    said_[client] = describe(message, 0);
    said_[client]["text"] = client;
  }
  return client;
}

UserMessage MessageIndex::with_code(const UserMessage& reason) {
  if (reason.empty() || !reason.code().empty()) return reason;
  if (!history_by_text_) {
    history_by_text_.emplace();
    for (const auto& entry : history_)
      if (entry.version.empty())
        for (const auto& event : entry.description) add_by_text(event, 0, *history_by_text_);
  }
  const auto found = history_by_text_->find(reason.text());
  return found == history_by_text_->end() ? reason : found->second;
}

json MessageIndex::describe(const UserMessage& message, int depth) {
  if (message.code().empty() || depth == max_message_depth) return message.text();
  const auto shown = summarize_change(message);
  const auto arguments = shown.arguments();
  auto values = json::object();
  if (shown.code() == UserMessage::list_code) {
    values["between"] = arguments.front().text();
    for (const auto& part : arguments.subspan(1)) values["parts"].push_back(describe(part, depth + 1));
  } else if (const auto entry = find_in_catalogue(shown.code())) {
    for (const auto name : entry->argument_names()) {
      const auto argument = shown.argument(name);
      const auto client = name == "client" ? web_client_message(argument.text()) : UserMessage();
      const auto& value = client.empty() ? argument : client;
      values[std::string(name)] = describe(holds_reason(name) ? with_code(value) : value, depth + 1);
    }
  }
  return {{"id", shown.code()}, {"values", std::move(values)}, {"text", message.text()}};
}

json MessageIndex::with_said(json response) const {
  auto list = json::array();
  // The legacy entries come first, so they have the positions that they had in their release. A client that indexes
  // the list by text, as the web UI does, keeps the later entry.
  for (const auto& [text, entry] : said_)
    if (auto legacy = legacy_entry(entry); !legacy.is_null()) {
      legacy["replaced_by"] = entry.at("id");
      list.push_back(std::move(legacy));
    }
  for (const auto& [text, entry] : said_) list.push_back(entry);
  response["said"] = std::move(list);
  return response;
}

}  // namespace relevo::cli::hostd::api
