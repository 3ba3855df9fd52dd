// Hides the parts of a health check that can contain a secret: the arguments of a command, and the query of a URL.
// No rule recognizes a password in `mysql -pX`, so all arguments count as secret.
#pragma once

#include <functional>
#include <pugixml.hpp>
#include <string>
#include <string_view>

namespace relevo::model {

/// Returns the value of a parameter without those parts. The value of a parameter that holds no check is unchanged.
[[nodiscard]] std::string without_check_secrets(std::string_view parameter, std::string_view value);
/// Returns the text without the queries of its URLs.
[[nodiscard]] std::string without_url_queries(std::string_view text);

/// Release 0.4.0 and earlier named a check of `relevo vip` after its text. Replaces such names in a parameter name, an
/// ID or a value of the tracker `vip-checks`. The default replacement is `hidden_secret`.
[[nodiscard]] std::string replace_check_names(std::string_view text,
                                              const std::function<std::string(std::string_view)>& replacement = {});

/// Hides the secrets of all checks in a CIB or a patch. The names stay unique, so that the CIB stays valid.
void hide_check_secrets(pugi::xml_node top);
/// Returns a line of a log or of a command's output without the secrets of health checks.
[[nodiscard]] std::string line_without_check_secrets(std::string_view line);

}  // namespace relevo::model
