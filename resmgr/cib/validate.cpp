// Walks a CIB along the schema; see validate.hpp.
#include "resmgr/cib/validate.hpp"

#include <array>

#include "common/base/assert.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cib.hpp"
#include "common/message/codes/general.hpp"
#include "common/xml/chars.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/model/score.hpp"

namespace relevo::cib {
namespace {

/// Far above any version or port, and far from where adding one wraps around.
constexpr std::uint64_t max_natural = 1'000'000'000'000'000;

tl::unexpected<Fault> fault(const pugi::xml_node& node, UserMessage message) {
  return tl::unexpected<Fault>(Fault{node, std::move(message)});
}

template <class Rules>
std::vector<std::string> names_of(const Rules& rules) {
  std::vector<std::string> names;
  for (const auto& rule : rules) names.push_back(rule.name);
  return names;
}

/// What stands after "not allowed": the allowed names, and the near one when it was a slip of the pen.
UserMessage allowed(std::string_view word, const std::vector<std::string>& names) {
  if (names.empty()) return msg::cib::nothing_allowed();
  const auto near = did_you_mean(word, names);
  return msg::cib::allowed_names(join(names, ", "), near ? msg::general::did_you_mean(*near) : UserMessage());
}

bool is_schema_name(std::string_view value) {
  if (value == "none" || value == "pacemaker-next") return true;
  constexpr std::string_view prefix = "pacemaker-";
  if (!value.starts_with(prefix)) return false;
  const auto parts = split(value.substr(prefix.size()), '.');
  if (parts.size() < 2 || parts.size() > 3) return false;
  for (const auto& part : parts)
    if (!parse_uint(part)) return false;
  return true;
}

/// What the value must be; empty when it is that.
UserMessage value_fault(const AttributeRule& rule, std::string_view value) {
  switch (rule.kind) {
    case ValueKind::word:
      return value.empty() ? msg::cib::must_not_be_empty() : UserMessage();
    case ValueKind::id:
      return xml::is_ncname(value) ? UserMessage() : msg::cib::must_be_id();
    case ValueKind::natural:
      return parse_uint(value).value_or(max_natural + 1) <= max_natural ? UserMessage()
                                                                        : msg::cib::must_be_natural(max_natural);
    case ValueKind::score:
      return model::parse_score(value) ? UserMessage() : msg::cib::must_be_score();
    case ValueKind::boolean:
      return parse_bool(value) ? UserMessage() : msg::cib::must_be_boolean();
    case ValueKind::schema:
      return is_schema_name(value) ? UserMessage() : msg::cib::must_be_schema();
    case ValueKind::choice:
      for (const auto& choice : rule.choices)
        if (value == choice) return {};
      return msg::cib::must_be_one_of(join(rule.choices, ", "));
    default:
      return {};
  }
}

bool is_reference(ValueKind kind) {
  return kind == ValueKind::resource || kind == ValueKind::rsc_template || kind == ValueKind::acl_role ||
         kind == ValueKind::object;
}

Verdict check_attributes(const pugi::xml_node& node, const ElementType& type, IdTable* ids) {
  for (auto a = node.first_attribute(); a; a = a.next_attribute()) {
    const auto* rule = type.attribute(a.name());
    if (rule == nullptr && type.any_attribute) continue;
    if (rule == nullptr)
      return fault(node, msg::cib::attribute_not_allowed(a.name(), allowed(a.name(), names_of(type.attributes))));
    const bool any_word = rule->kind == ValueKind::choice && ids != nullptr && !ids->known_words();
    if (const auto why = any_word ? UserMessage() : value_fault(*rule, a.value()); !why.empty())
      return fault(node, msg::cib::invalid_attribute_value(a.name(), a.value(), why));
    if (ids == nullptr) continue;
    if (rule->kind == ValueKind::id)
      if (auto ok = ids->add(node, a.value()); !ok) return ok;
    if (is_reference(rule->kind)) ids->refer(node, *rule);
  }
  for (const auto& rule : type.attributes)
    if (rule.required && !xml::attribute(node, rule.name)) return fault(node, msg::cib::attribute_missing(rule.name));
  return {};
}

/// How many children there are of each rule, in the order of the rules; no type has more.
using Counts = std::array<std::size_t, 16>;

Verdict check_counts(const pugi::xml_node& node, const ElementType& type, const Counts& seen) {
  for (std::size_t i = 0; i < type.children.size(); ++i) {
    const auto& rule = type.children[i];
    const auto count = seen[i];
    if (count < rule.least) return fault(node, msg::cib::child_missing(rule.name));
    if (rule.most != 0 && count > rule.most) return fault(node, msg::cib::child_repeated(rule.name));
  }
  return {};
}

Verdict check_children(const pugi::xml_node& node, const ElementType& type, IdTable* ids) {
  if (type.children.empty() && !node.first_child()) return {};  // two of three elements
  Counts seen{};
  RELEVO_ASSERT(type.children.size() <= seen.size(), "schema type '{}'", type.name);
  for (auto child = node.first_child(); child; child = child.next_sibling()) {
    if (child.type() != pugi::node_element) return fault(node, msg::cib::text_not_allowed());
    const auto* rule = type.child(child.name());
    if (rule == nullptr)
      return fault(child, msg::cib::child_not_allowed(child.name(), node.name(),
                                                      allowed(child.name(), names_of(type.children))));
    ++seen[static_cast<std::size_t>(rule - type.children.data())];
    if (auto ok = check_element(child, *rule->rules, ids); !ok) return ok;
  }
  return check_counts(node, type, seen);
}

}  // namespace

Error to_error(const Fault& fault) {
  return Error{msg::general::context(xml::path_of(fault.node), fault.message), ErrorKind::invalid};
}

Verdict check_element(const pugi::xml_node& node, const ElementType& type, IdTable* ids) {
  const bool says_anything = type.any_attribute && type.attributes.empty();  // as all in the status section
  if (!says_anything) {
    if (auto ok = check_attributes(node, type, ids); !ok) return ok;
    if (auto why = choice_fault(type.name, node); !why.empty())
      return tl::unexpected<Fault>(Fault{node, std::move(why)});
  }
  return check_children(node, type, ids);
}

Verdict check_root_attributes(const pugi::xml_node& root) { return check_attributes(root, type_named("cib"), nullptr); }

Verdict check_document(const pugi::xml_node& root) {
  if (std::string_view(root.name()) != "cib") return fault(root, msg::cib::root_not_cib());
  const auto& type = type_named("cib");
  if (auto ok = check_root_attributes(root); !ok) return ok;
  Counts seen{};
  IdTable ids(xml::attribute_or(root, "validate-with") != "none");
  for (auto child = xml::first_element(root); child; child = xml::next_element(child)) {
    const auto* rule = type.child(child.name());
    if (rule == nullptr)
      return fault(child,
                   msg::cib::child_not_allowed(child.name(), "cib", allowed(child.name(), names_of(type.children))));
    ++seen[static_cast<std::size_t>(rule - type.children.data())];
    auto* table = rule->name == "status" ? nullptr : &ids;
    if (auto ok = check_element(child, *rule->rules, table); !ok) return ok;
  }
  if (auto ok = check_counts(root, type, seen); !ok) return ok;
  return ids.resolve();
}

const ElementType* type_at(const pugi::xml_node& node) {
  if (!node || node.type() != pugi::node_element) return nullptr;
  if (node.parent().type() != pugi::node_element)
    return std::string_view(node.name()) == "cib" ? &type_named("cib") : nullptr;
  const auto* parent = type_at(node.parent());
  const auto* rule = parent == nullptr ? nullptr : parent->child(node.name());
  return rule == nullptr ? nullptr : &type_named(rule->type);
}

Status validate(const Document& document) {
  if (auto ok = check_document(document.root()); !ok) return tl::unexpected<Error>(to_error(ok.error()));
  return {};
}

}  // namespace relevo::cib
