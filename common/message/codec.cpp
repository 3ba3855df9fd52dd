// Converts between messages and JSON.
#include "common/message/codec.hpp"

#include <nlohmann/json.hpp>
#include <optional>
#include <utility>

#include "common/message/catalogue.hpp"
#include "common/message/parse_json.hpp"

namespace relevo {
namespace {

nlohmann::json write_message(const UserMessage& message, int depth) {
  if (message.code().empty() || depth == max_message_depth) return message.text();
  auto array = nlohmann::json::array();
  array.push_back(std::string(message.code()));
  for (const auto& argument : message.arguments()) array.push_back(write_message(argument, depth + 1));
  return array;
}

std::optional<UserMessage> read_message(const nlohmann::json& json, int depth) {
  if (json.is_string()) return verbatim(json.get_ref<const std::string&>());
  if (!json.is_array() || json.empty() || !json.front().is_string() || depth == max_message_depth) return std::nullopt;
  const auto& code = json.front().get_ref<const std::string&>();
  const auto entry = find_in_catalogue(code);
  // A list has a plain separator and at least two items. A nested separator could multiply the text at each level.
  const bool is_list = code == UserMessage::list_code && json.size() > 3 && json[1].is_string() &&
                       json[1].get_ref<const std::string&>().size() <= 16;
  if (!is_list && (!entry || entry->argument_names().size() != json.size() - 1)) return std::nullopt;
  std::vector<UserMessage> arguments;
  for (std::size_t i = 1; i < json.size(); ++i) {
    auto argument = read_message(json[i], depth + 1);
    if (!argument) return std::nullopt;
    arguments.push_back(std::move(*argument));
  }
  return UserMessage({is_list ? UserMessage::list_code : entry->code}, std::move(arguments));
}

}  // namespace

nlohmann::json message_to_json(const UserMessage& message) { return write_message(message, 0); }

UserMessage message_from_json(const nlohmann::json& json, std::string_view text) {
  auto message = read_message(json, 0);
  return message ? std::move(*message) : verbatim(text);
}

std::string encode_message(const UserMessage& message) {
  return message_to_json(message).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

UserMessage decode_message(std::string_view encoded, std::string_view text) {
  return message_from_json(parse_json(encoded), text);
}

}  // namespace relevo
