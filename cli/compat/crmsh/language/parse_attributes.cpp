// Parses attribute sets, and the statements that consist of them: node, property, the defaults and alert.
#include "cli/compat/crmsh/language/parsers.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Parses `NAME=VALUE`, `NAME`, `$NAME=VALUE`, `$ID:NAME=VALUE`, `@ID` or `@ID:NAME`.
void parse_nvpair(TokenCursor& words, Element nvpair) {
  const auto word = words.peek();
  const auto pair = pair_of(word);
  auto name = pair ? pair->first : word;
  const bool is_malformed = pair ? word.starts_with('@') || is_one_of(name, {"$id", "$id-ref"})
                                 : word.empty() || word.find_first_of("=#$") == 0 || words.at({"rule"});
  if (is_malformed) return words.expected("NAME=VALUE");
  words.take();
  if (name.starts_with('$') || name.starts_with('@')) {
    const auto [id, own_name] = split_at_colon(name.substr(1));
    xml::set_attribute(nvpair, pair ? "id" : "id-ref", id);
    name = pair && own_name.empty() ? id : own_name;
  }
  if (!name.empty()) xml::set_attribute(nvpair, "name", name);
  if (pair) xml::set_attribute(nvpair, "value", pair->second);
}

bool accept_alert_set(TokenCursor& words, Element owner) {
  return accept_attribute_set(words, owner, "attributes", "instance_attributes") ||
         accept_attribute_set(words, owner, "meta", "meta_attributes");
}

void parse_selection(TokenCursor& words, Element select) {
  while (words.at({"nodes", "fencing", "resources"}) || (words.at({"attributes"}) && words.peek(1) == "{")) {
    auto kind = select.append_child(("select_" + to_lower(words.take())).c_str());
    if (!words.accept("{")) continue;
    while (words.error().empty() && !words.accept("}"))
      xml::set_attribute(kind.append_child("attribute"), "name", words.take("}"));
  }
  if (!select.first_child()) words.expected("nodes|fencing|resources|attributes { NAME... }");
}

void parse_recipient(TokenCursor& words, Element recipient) {
  const bool has_braces = words.accept("{");
  xml::set_attribute(recipient, "value", words.take("RECIPIENT"));
  words.take_options(recipient, {"description"});
  while (accept_alert_set(words, recipient)) continue;
  if (has_braces && !words.accept("}")) words.expected("}");
}

}  // namespace

bool at_block_keyword(const TokenCursor& words) {
  return words.done() ||
         words.at({"params", "attributes", "meta", "utilization", "operations", "op", "op_params", "op_meta"});
}

void parse_attribute_set(TokenCursor& words, Element set) {
  while (words.peek().starts_with("$id=") || words.peek().starts_with("$id-ref=")) words.take_option(set);
  if (set.attribute("id-ref")) return;
  if (const auto score = words.take_label()) xml::set_attribute(set, "score", score_value(*score));
  parse_rules(words, set);
  while (!at_block_keyword(words) && !words.at({"to", "select", "}", "primitive", "network", "storage"}))
    parse_nvpair(words, set.append_child("nvpair"));
}

bool accept_attribute_set(TokenCursor& words, Element owner, std::string_view keyword, const char* tag) {
  if (!words.accept(keyword)) return false;
  parse_attribute_set(words, owner.append_child(tag));
  return true;
}

void parse_options(TokenCursor& words, Element object, const ParseContext& /*context*/) {
  if (words.done()) return words.expected("NAME=VALUE");
  // Other statements take their ID as `id=ID`. Here that word would define a setting with the name `id`.
  if (words.peek().starts_with("id=")) return words.expected("$id=ID");
  if (const auto id = words.take_label()) xml::set_attribute(object, "id", *id);
  parse_attribute_set(words, object);
  for (const auto pair : children_of(object, "nvpair"))
    if (!pair.attribute("value") && !pair.attribute("id-ref"))
      words.reject(msg::crm::wrong_word("NAME=VALUE", attr(pair, "name")));
  if (object.attribute("id") || object.attribute("id-ref")) return;
  const auto* defaults_id = has_tag(object.parent(), {"op_defaults"}) ? "op-options" : "rsc-options";
  xml::set_attribute(object, "id", has_tag(object, {"meta_attributes"}) ? defaults_id : "cib-bootstrap-options");
}

void parse_node(TokenCursor& words, Element object, const ParseContext& /*context*/) {
  if (const auto id = words.take_label()) xml::set_attribute(object, "id", *id);
  words.take_options(object, {"id"});
  const auto [name, type] = split_at_colon(words.take("NODE"));
  xml::set_attribute(object, "uname", name);
  if (!type.empty() && type != "normal") xml::set_attribute(object, "type", type);
  words.take_options(object, {"description"});
  if (pair_of(words.peek())) parse_attribute_set(words, object.append_child("instance_attributes"));
  while (accept_attribute_set(words, object, "attributes", "instance_attributes") ||
         accept_attribute_set(words, object, "params", "instance_attributes") ||
         accept_attribute_set(words, object, "utilization", "utilization"))
    continue;
}

void parse_alert(TokenCursor& words, Element object, const ParseContext& /*context*/) {
  parse_id(words, object);
  xml::set_attribute(object, "path", words.take("PATH"));
  words.take_options(object, {"description"});
  for (;;) {
    if (words.accept("select"))
      parse_selection(words, object.append_child("select"));
    else if (words.accept("to"))
      parse_recipient(words, object.append_child("recipient"));
    else if (!accept_alert_set(words, object))
      return;
  }
}

}  // namespace relevo::cli::crmsh
