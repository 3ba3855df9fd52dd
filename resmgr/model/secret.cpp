// Recognizes secrets by parameter name, and removes them from text, messages and XML.
#include "resmgr/model/secret.hpp"

#include <algorithm>
#include <array>
#include <string>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/check_secrets.hpp"
#include "resmgr/model/embedded_secrets.hpp"

namespace relevo::model {
namespace {

constexpr auto not_found = std::string_view::npos;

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

std::string without_embedded_secrets(std::string_view text) { return replace_embedded_secrets(text, hidden_secret); }

UserMessage without_embedded_secrets(const UserMessage& message) {
  const auto has_secret = [](std::string_view text) { return without_embedded_secrets(text) != text; };
  auto hidden =
      message.map_verbatim([](std::string_view text) { return without_embedded_secrets(without_url_queries(text)); });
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
