// A message for people: a code from the catalogue, and its arguments. The text is rendered last.
//
// Code that depends on a message tests its code and reads its arguments. It never searches the text, so every sentence
// in common/message/catalogue can be reworded. docs/internals/messages.md describes the catalogue.
#pragma once

#include <fmt/format.h>

#include <cstddef>
#include <functional>
#include <initializer_list>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace relevo {

/// The languages of the catalogue.
enum class Language { english, spanish };

/// The name of a catalogue entry, such as `edit.resource_missing`. The build generates one constant for each entry.
struct MessageId {
  std::string_view name;
};

/// An immutable message. It is empty, or verbatim text, or a catalogue entry with arguments, or a list of messages.
/// A copy shares the content, and several threads may use it.
class UserMessage {
 public:
  /// The code of a list. Its first argument is the separator, and the others are the items.
  static constexpr std::string_view list_code = "list";

  UserMessage() = default;
  /// Use the generated constants instead, which check the number of arguments: `msg::edit::resource_missing(id)`.
  UserMessage(MessageId id, std::vector<UserMessage> arguments);

  /// Returns whether the message has no code and no text.
  [[nodiscard]] bool empty() const { return content_ == nullptr; }
  /// Returns the code. It is empty for verbatim text.
  [[nodiscard]] std::string_view code() const;
  /// Returns whether the message has that code.
  [[nodiscard]] bool is(MessageId id) const { return code() == id.name; }
  /// Returns whether the message has one of those codes.
  [[nodiscard]] bool is_any_of(std::initializer_list<MessageId> ids) const;
  /// Returns the first message with that code: this one, or one that is nested in it. It is empty if there is none.
  [[nodiscard]] UserMessage find(MessageId id) const;

  /// Returns the arguments in the order of the catalogue.
  [[nodiscard]] std::span<const UserMessage> arguments() const;
  /// Returns the argument with that name. It is empty if there is none.
  [[nodiscard]] UserMessage argument(std::string_view name) const;
  /// Returns a copy in which the argument with that name has another value.
  [[nodiscard]] UserMessage with_argument(std::string_view name, UserMessage value) const;
  /// Returns a copy in which `change` has been applied to each verbatim text, for example to hide passwords.
  [[nodiscard]] UserMessage map_verbatim(const std::function<std::string(std::string_view)>& change) const;

  /// Renders the message. Verbatim text is the same in every language.
  [[nodiscard]] std::string text(Language language = Language::english) const;

  /// Compares the codes and the arguments.
  friend bool operator==(const UserMessage& a, const UserMessage& b) { return compare(a, b) == 0; }
  friend bool operator<(const UserMessage& a, const UserMessage& b) { return compare(a, b) < 0; }

 private:
  friend UserMessage verbatim(std::string_view text);
  struct Content;
  static int compare(const UserMessage& a, const UserMessage& b);
  void append_to(std::string& out, Language language) const;

  std::shared_ptr<const Content> content_;
};

/// Returns text that is not ours to translate: a name, a value, or the output of another program or release.
[[nodiscard]] UserMessage verbatim(std::string_view text);

/// Returns the items that are not empty as one message, with `separator` between them.
[[nodiscard]] UserMessage join_messages(const std::vector<UserMessage>& items, std::string_view separator);

/// Renders each message in English.
[[nodiscard]] std::vector<std::string> texts_of(const std::vector<UserMessage>& messages);

/// Converts a value to a message argument. A message stays one, and any other value is formatted.
template <class T>
[[nodiscard]] UserMessage message_argument(const T& value) {
  if constexpr (std::is_same_v<T, UserMessage>)
    return value;
  else if constexpr (std::is_convertible_v<const T&, std::string_view>)
    return verbatim(value);
  else
    return verbatim(fmt::format("{}", value));
}

/// A catalogue entry with N arguments. Calling it makes the message.
template <std::size_t N>
struct MessageCode : MessageId {
  template <class... Arguments>
    requires(sizeof...(Arguments) == N)
  [[nodiscard]] UserMessage operator()(const Arguments&... arguments) const {
    return UserMessage(*this, {message_argument(arguments)...});
  }
};

}  // namespace relevo

/// Formats a message as its English text.
template <>
struct fmt::formatter<relevo::UserMessage> : fmt::formatter<fmt::string_view> {
  auto format(const relevo::UserMessage& message, fmt::format_context& context) const {
    return fmt::formatter<fmt::string_view>::format(message.text(), context);
  }
};
