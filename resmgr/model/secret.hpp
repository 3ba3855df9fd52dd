// The one rule for hiding secrets in the history, plans, reports and the web UI.
//
// A value is hidden if the name of its parameter suggests a secret, or if the agent marks the parameter as private.
// In any other value, a secret option (`username=u,password=x`) and the password of a URL are hidden.
#pragma once

#include <functional>
#include <pugixml.hpp>
#include <string>
#include <string_view>

#include "common/message/message.hpp"

namespace relevo::model {

/// What is shown in place of a secret.
inline constexpr std::string_view hidden_secret = "(hidden)";

/// Returns whether the name of a parameter suggests a secret. Few agents mark their secrets.
[[nodiscard]] bool is_secret(std::string_view parameter);
/// Returns whether the agent of `resource` marks the parameter as private.
using IsSecret = std::function<bool(std::string_view resource, std::string_view parameter)>;

/// Returns the text with the values of secret options and the passwords of URLs replaced by `hidden_secret`.
[[nodiscard]] std::string without_embedded_secrets(std::string_view text);
/// The same for the arguments of a message. The result is verbatim text if a secret option spans several arguments.
[[nodiscard]] UserMessage without_embedded_secrets(const UserMessage& message);

/// Replaces the secrets in a CIB, a part of one, or a patch by `hidden_secret`.
void hide_secrets(pugi::xml_node top, const IsSecret& is_private = {});

}  // namespace relevo::model
