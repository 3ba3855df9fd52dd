// Builds, compares and renders messages.
#include "common/message/message.hpp"

#include <algorithm>
#include <utility>

#include "common/message/catalogue.hpp"

namespace relevo {

struct UserMessage::Content {
  std::string_view code;  ///< refers to a constant or to the catalogue; empty for verbatim text
  std::string text;       ///< only for verbatim text
  std::vector<UserMessage> arguments;
};

UserMessage::UserMessage(MessageId id, std::vector<UserMessage> arguments)
    : content_(std::make_shared<const Content>(Content{id.name, {}, std::move(arguments)})) {}

UserMessage verbatim(std::string_view text) {
  UserMessage message;
  if (!text.empty())
    message.content_ = std::make_shared<const UserMessage::Content>(UserMessage::Content{{}, std::string(text), {}});
  return message;
}

UserMessage join_messages(const std::vector<UserMessage>& items, std::string_view separator) {
  std::vector<UserMessage> arguments{verbatim(separator)};
  std::ranges::copy_if(items, std::back_inserter(arguments), [](const UserMessage& item) { return !item.empty(); });
  if (arguments.size() == 1) return {};
  if (arguments.size() == 2) return arguments.back();
  return {{UserMessage::list_code}, std::move(arguments)};
}

std::vector<std::string> texts_of(const std::vector<UserMessage>& messages) {
  std::vector<std::string> texts;
  texts.reserve(messages.size());
  for (const auto& message : messages) texts.push_back(message.text());
  return texts;
}

std::string_view UserMessage::code() const { return content_ ? content_->code : std::string_view(); }

bool UserMessage::is_any_of(std::initializer_list<MessageId> ids) const {
  return std::ranges::any_of(ids, [this](MessageId id) { return is(id); });
}

UserMessage UserMessage::find(MessageId id) const {
  if (is(id)) return *this;
  for (const auto& argument : arguments())
    if (auto found = argument.find(id); !found.empty()) return found;
  return {};
}

std::span<const UserMessage> UserMessage::arguments() const {
  return content_ ? std::span<const UserMessage>(content_->arguments) : std::span<const UserMessage>();
}

UserMessage UserMessage::argument(std::string_view name) const {
  const auto entry = find_in_catalogue(code());
  const auto position = entry ? entry->position_of(name) : std::nullopt;
  return position && *position < arguments().size() ? arguments()[*position] : UserMessage();
}

UserMessage UserMessage::with_argument(std::string_view name, UserMessage value) const {
  const auto entry = find_in_catalogue(code());
  const auto position = entry ? entry->position_of(name) : std::nullopt;
  if (!position || *position >= arguments().size()) return *this;
  auto changed = content_->arguments;
  changed[*position] = std::move(value);
  return {{code()}, std::move(changed)};
}

UserMessage UserMessage::map_verbatim(const std::function<std::string(std::string_view)>& change) const {
  if (empty()) return {};
  if (code().empty()) return verbatim(change(content_->text));
  auto changed = content_->arguments;
  for (auto& argument : changed) argument = argument.map_verbatim(change);
  return {{code()}, std::move(changed)};
}

std::string UserMessage::text(Language language) const {
  std::string out;
  append_to(out, language);
  return out;
}

void UserMessage::append_to(std::string& out, Language language) const {
  if (empty()) return;
  const auto values = arguments();
  if (code() == list_code) {
    for (std::size_t i = 1; i < values.size(); ++i) {
      if (i > 1) values.front().append_to(out, language);
      values[i].append_to(out, language);
    }
    return;
  }
  const auto entry = code().empty() ? std::nullopt : find_in_catalogue(code());
  if (!entry) {
    out.append(code()).append(content_->text);
    return;
  }
  // generate.py has checked that the braces are balanced, and that each name is an argument.
  auto rest = entry->pattern(language);
  for (auto brace = rest.find_first_of("{}"); brace != std::string_view::npos; brace = rest.find_first_of("{}")) {
    out += rest.substr(0, brace);
    if (rest[brace + 1] == rest[brace]) {
      out += rest[brace];
      rest.remove_prefix(brace + 2);
      continue;
    }
    const auto end = rest.find('}', brace);
    const auto position = entry->position_of(rest.substr(brace + 1, end - brace - 1));
    if (position && *position < values.size()) values[*position].append_to(out, language);
    rest.remove_prefix(end + 1);
  }
  out += rest;
}

int UserMessage::compare(const UserMessage& a, const UserMessage& b) {
  if (a.content_ == b.content_) return 0;
  if (a.empty() || b.empty()) return a.empty() ? -1 : 1;
  if (const int order = a.code().compare(b.code()); order != 0) return order;
  if (const int order = a.content_->text.compare(b.content_->text); order != 0) return order;
  const auto left = a.arguments(), right = b.arguments();
  if (left.size() != right.size()) return left.size() < right.size() ? -1 : 1;
  for (std::size_t i = 0; i < left.size(); ++i)
    if (const int order = compare(left[i], right[i]); order != 0) return order;
  return 0;
}

}  // namespace relevo
