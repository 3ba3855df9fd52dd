// Recognizes secrets by parameter name, and removes them from text, messages and XML.
#include "resmgr/model/secret.hpp"

#include <algorithm>
#include <array>
#include <string>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::model {
namespace {

constexpr auto not_found = std::string_view::npos;

/// Returns the length of the option value at the start of `text`.
std::size_t option_value_length(std::string_view text) {
  if (text.starts_with('"') || text.starts_with('\''))
    if (const auto close = text.find(text.front(), 1); close != not_found) return close + 1;
  return std::min(text.find_first_of(", \t\n"), text.size());
}

/// Returns the id of the resource that a pair belongs to. In a patch, the resource can be in the path of the change.
std::string_view resource_of(pugi::xml_node node) {
  for (; node; node = node.parent()) {
    const std::string_view name = node.name();
    if (name == "primitive" || name == "template") return xml::attribute_or(node, "id");
    if (name != "change") continue;
    const auto path = xml::attribute_or(node, "path");
    for (const std::string_view step : {"/primitive[@id='", "/template[@id='"})
      if (const auto at = path.find(step); at != not_found)
        return path.substr(at + step.size(), path.find('\'', at + step.size()) - at - step.size());
  }
  return {};
}

}  // namespace

bool is_secret(std::string_view parameter) {
  constexpr std::array keywords{"passw",      "passphrase",  "secret",  "token",
                                "credential", "private_key", "api_key", "apikey"};
  const auto name = to_lower(parameter);
  return name == "pwd" || name == "pass" || name.ends_with("_pass") || name == "community" ||
         std::any_of(keywords.begin(), keywords.end(),
                     [&](std::string_view keyword) { return name.find(keyword) != std::string::npos; });
}

std::string without_embedded_secrets(std::string_view text) {
  std::string out;
  for (auto at = text.find_first_of("=:"); at != not_found; at = text.find_first_of("=:")) {
    const auto before = text.substr(0, at);
    const bool is_option = text[at] == '=';
    std::size_t kept = at + 1, hidden = 0;
    if (is_option && is_secret(before.substr(before.find_last_of(", \t\n;&?") + 1))) {
      hidden = option_value_length(text.substr(kept));
    } else if (text.substr(at).starts_with("://")) {
      const auto authority = text.substr(at + 3, text.find_first_of("/ \t\n", at + 3) - at - 3);
      const auto colon = authority.find(':'), end = authority.rfind('@');
      if (end != not_found && colon < end) {
        kept = at + 3 + colon + 1;
        hidden = end - colon - 1;
      }
    }
    out.append(text.substr(0, kept)).append(hidden > 0 ? hidden_secret : "");
    text.remove_prefix(kept + hidden);
  }
  return out.append(text);
}

UserMessage without_embedded_secrets(const UserMessage& message) {
  const auto has_secret = [](std::string_view text) { return without_embedded_secrets(text) != text; };
  auto hidden = message.map_verbatim([](std::string_view text) { return without_embedded_secrets(text); });
  // A pattern such as `{name}={value}` forms an option that no single argument contains.
  const auto rest =
      message.map_verbatim([&](std::string_view text) { return std::string(has_secret(text) ? "x" : text); });
  return has_secret(rest.text()) ? verbatim(without_embedded_secrets(hidden.text())) : hidden;
}

void hide_secrets(pugi::xml_node top, const IsSecret& is_private) {
  if (const auto value = xml::attribute(top, "value")) {
    // A patch has the new value of a pair in <change-attr>, and the name of the pair in <change-result>.
    const bool is_in_patch = std::string_view(top.name()) == "change-attr" && xml::attribute(top, "name") == "value";
    const auto pair = is_in_patch ? top.parent().parent().child("change-result").child("nvpair") : top;
    const auto name = std::string_view(pair.name()) == "nvpair" ? xml::attribute_or(pair, "name") : "";
    const bool is_hidden = !name.empty() && (is_secret(name) || (is_private && is_private(resource_of(pair), name)));
    xml::set_attribute(top, "value", is_hidden ? std::string(hidden_secret) : without_embedded_secrets(*value));
  }
  for (auto child = xml::first_element(top); child; child = xml::next_element(child)) hide_secrets(child, is_private);
}

}  // namespace relevo::model
