// Converts between a message and the two JSON members that hold it.
#include "cli/hostd/protocol/stored_message.hpp"

#include <nlohmann/json.hpp>
#include <string>

#include "common/message/codec.hpp"

namespace relevo::cli::hostd::protocol {

nlohmann::json with_message(nlohmann::json object, const char* text_member, const UserMessage& message) {
  object[text_member] = message.text();
  if (!message.code().empty()) object["typed"] = message_to_json(message);
  return object;
}

UserMessage stored_message(const nlohmann::json& object, const char* text_member, const UserMessage& fallback) {
  const auto member = object.find(text_member);
  if (member == object.end() || !member->is_string()) return fallback;
  const auto& text = member->get_ref<const std::string&>();
  return text.empty() ? UserMessage() : message_from_json(object.value("typed", nlohmann::json()), text);
}

}  // namespace relevo::cli::hostd::protocol
