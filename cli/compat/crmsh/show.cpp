// Formats the configuration in crmsh syntax, for `crm configure show`, `save` and `edit`. text.hpp is the header.
#include <fmt/format.h>

#include <algorithm>

#include "cli/compat/crmsh/text.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::crmsh {
namespace {

std::string_view attr(const pugi::xml_node& node, const char* name) { return xml::attribute_or(node, name); }

std::string quoted(std::string_view value) {
  if (!value.empty() && value.find_first_of(" \t\"'\\#") == std::string_view::npos) return std::string(value);
  std::string out = "\"";
  for (const char c : value) out += c == '"' || c == '\\' ? std::string("\\") + c : std::string(1, c);
  return out + "\"";
}

std::string score_text(std::string_view score) {
  if (score == "INFINITY" || score == "+INFINITY") return "inf";
  return score == "-INFINITY" ? "-inf" : std::string(score);
}

std::string agent_text(const pugi::xml_node& node) {
  if (const auto template_id = attr(node, "template"); !template_id.empty()) return fmt::format("@{}", template_id);
  if (attr(node, "class") == "ocf" && attr(node, "provider") == "heartbeat") return std::string(attr(node, "type"));
  return fmt::format("{}:{}{}{}", attr(node, "class"), attr(node, "provider"),
                     attr(node, "provider").empty() ? "" : ":", attr(node, "type"));
}

/// Returns whether the syntax can express this nvpair set. It cannot express rules, scores or references.
bool is_simple(const pugi::xml_node& set) {
  if (set.attribute("id-ref") || set.attribute("score")) return false;
  for (auto pair = xml::first_element(set); pair; pair = xml::next_element(pair))
    if (std::string_view(pair.name()) != "nvpair" || pair.attribute("id-ref")) return false;
  return true;
}

std::string pairs(const pugi::xml_node& set) {
  std::string out;
  for (const auto& pair : set.children("nvpair"))
    out += fmt::format(" {}={}", attr(pair, "name"), quoted(attr(pair, "value")));
  return out;
}

std::string attributes(const pugi::xml_node& node, const std::vector<std::string_view>& excluded) {
  std::string out;
  for (const auto& a : node.attributes())
    if (std::find(excluded.begin(), excluded.end(), a.name()) == excluded.end())
      out += fmt::format(" {}={}", a.name(), quoted(a.value()));
  return out;
}

constexpr const char* next_line = " \\\n\t";

/// Appends the description, attributes and operations of a resource or node.
/// Returns false if the syntax cannot express them, for example if there are two sets of the same type.
bool add_blocks(std::string& out, const pugi::xml_node& node) {
  if (const auto text = attr(node, "description"); !text.empty())
    out += fmt::format("{}description={}", next_line, quoted(text));
  std::string operations, params, meta, utilization;
  for (auto part = xml::first_element(node); part; part = xml::next_element(part)) {
    const std::string_view name = part.name();
    if (name == "operations") {
      if (part.attribute("id-ref")) return false;
      for (const auto& op : part.children("op")) {
        if (xml::first_element(op)) return false;
        operations += fmt::format("{}op {}{}", next_line, attr(op, "name"), attributes(op, {"id", "name"}));
      }
      continue;
    }
    auto* to = name == "instance_attributes" ? &params
               : name == "meta_attributes"   ? &meta
               : name == "utilization"       ? &utilization
                                             : nullptr;
    if (to == nullptr) continue;
    if (!is_simple(part) || !to->empty()) return false;
    *to = pairs(part);
  }
  const char* const parameters = std::string_view(node.name()) == "node" ? "attributes" : "params";
  if (!params.empty()) out += fmt::format("{}{}{}", next_line, parameters, params);
  out += operations;
  if (!meta.empty()) out += fmt::format("{}meta{}", next_line, meta);
  if (!utilization.empty()) out += fmt::format("{}utilization{}", next_line, utilization);
  return true;
}

/// Appends the IDs of the members of a group or clone.
bool add_children(std::string& out, const pugi::xml_node& node) {
  for (auto child = xml::first_element(node); child; child = xml::next_element(child)) {
    const std::string_view name = child.name();
    if (name == "bundle") return false;
    if (name == "primitive" || name == "group") out += fmt::format(" {}", attr(child, "id"));
  }
  return true;
}

std::string with_role(std::string_view id, std::string_view role) {
  return role.empty() ? std::string(id) : fmt::format("{}:{}", id, role);
}

/// Returns whether the syntax can express all attributes of a resource set. `role` is as for sets_text().
bool is_simple_resource_set(const pugi::xml_node& set, std::string_view role) {
  const auto all = set.attributes();
  return std::all_of(all.begin(), all.end(), [&](const pugi::xml_attribute& attribute) {
    const std::string_view name = attribute.name(), value = attribute.value();
    if (name == "sequential" || name == "require-all") return value == "true" || value == "false";
    return name == "id" || name == role;
  });
}

/// Formats the resource sets of a constraint as `a b`, `( a b )` for sequential=false, or `[ a b ]` for
/// require-all=false. A sequential set in brackets ends with `sequential=true`.
/// `role` is the name of the set attribute that follows each ID: role or action.
std::string sets_text(const pugi::xml_node& constraint, const char* role) {
  std::string out;
  std::size_t members = 0;
  pugi::xml_node unbracketed;  // the previous set, if it has no brackets
  for (const auto& set : constraint.children("resource_set")) {
    const bool requires_any = attr(set, "require-all") == "false", unordered = attr(set, "sequential") == "false";
    // Without brackets, two adjacent sets with the same role would be parsed as one set.
    const bool has_brackets = requires_any || unordered || (unbracketed && attr(unbracketed, role) == attr(set, role));
    if (has_brackets) out += requires_any ? " [" : " (";
    for (const auto& member : set.children("resource_ref")) {
      out += " " + with_role(attr(member, "id"), attr(set, role));
      ++members;
    }
    if (has_brackets && !unordered) out += " sequential=true";
    if (has_brackets) out += requires_any ? " ]" : " )";
    unbracketed = has_brackets ? pugi::xml_node() : set;
  }
  // Without the marker, two resources would be parsed as a constraint without sets.
  const bool is_short = members <= 2 && out.find_first_of("([") == std::string::npos;
  return (is_short ? " _rsc_set_" : "") + out;
}

/// Appends a location rule. Returns false if the syntax cannot express it.
bool add_rule(std::string& out, const pugi::xml_node& rule) {
  if (rule.attribute("id-ref") || rule.attribute("score-attribute")) return false;
  out += fmt::format("{}rule{} {}:", next_line,
                     attr(rule, "role").empty() ? "" : fmt::format(" $role={}", attr(rule, "role")),
                     score_text(attr(rule, "score")));
  const auto boolean_op = attr(rule, "boolean-op").empty() ? std::string_view("and") : attr(rule, "boolean-op");
  bool is_first = true;
  for (auto part = xml::first_element(rule); part; part = xml::next_element(part)) {
    const auto operation = attr(part, "operation");
    if (!std::exchange(is_first, false)) out += fmt::format(" {}", boolean_op);
    if (std::string_view(part.name()) == "expression" && !part.attribute("type") && !part.attribute("value-source")) {
      const bool is_unary = operation == "defined" || operation == "not_defined";
      out += is_unary ? fmt::format(" {} {}", operation, attr(part, "attribute"))
                      : fmt::format(" {} {} {}", attr(part, "attribute"), operation, quoted(attr(part, "value")));
    } else if (std::string_view(part.name()) == "date_expression" && (operation == "gt" || operation == "lt")) {
      out += fmt::format(" date {} {}", operation, quoted(attr(part, operation == "gt" ? "start" : "end")));
    } else {
      return false;
    }
  }
  return true;
}

bool add_location(std::string& out, const pugi::xml_node& node) {
  if (!node.attribute("rsc") || xml::child(node, "resource_set")) return false;
  out += fmt::format(" {}{}", attr(node, "rsc"), attributes(node, {"id", "rsc", "node", "score"}));
  if (node.attribute("node")) out += fmt::format(" {}: {}", score_text(attr(node, "score")), attr(node, "node"));
  const auto rules = node.children("rule");
  return std::all_of(rules.begin(), rules.end(), [&](const auto& rule) { return add_rule(out, rule); });
}

/// Formats a colocation, ticket or ordering constraint. Returns an empty string if the syntax cannot express it.
std::string constraint_text(const pugi::xml_node& node) {
  const std::string_view name = node.name();
  if (name == "rsc_colocation" && !node.attribute("score")) return {};
  for (const auto& set : node.children("resource_set"))
    if (!is_simple_resource_set(set, name == "rsc_order" ? "action" : "role")) return {};
  if (name == "rsc_colocation") {
    const auto resources = node.attribute("rsc")
                               ? fmt::format(" {} {}", with_role(attr(node, "rsc"), attr(node, "rsc-role")),
                                             with_role(attr(node, "with-rsc"), attr(node, "with-rsc-role")))
                               : sets_text(node, "role");
    return fmt::format("colocation {} {}:{}{}", attr(node, "id"), score_text(attr(node, "score")), resources,
                       attributes(node, {"id", "score", "rsc", "rsc-role", "with-rsc", "with-rsc-role"}));
  }
  if (name == "rsc_ticket")
    return fmt::format(
        "rsc_ticket {} {}:{}{}", attr(node, "id"), attr(node, "ticket"),
        node.attribute("rsc") ? " " + with_role(attr(node, "rsc"), attr(node, "rsc-role")) : sets_text(node, "role"),
        attributes(node, {"id", "ticket", "rsc", "rsc-role"}));
  const auto kind = node.attribute("kind")    ? fmt::format(" {}:", attr(node, "kind"))
                    : node.attribute("score") ? fmt::format(" {}:", score_text(attr(node, "score")))
                                              : std::string();
  const auto resources = node.attribute("first")
                             ? fmt::format(" {} {}", with_role(attr(node, "first"), attr(node, "first-action")),
                                           with_role(attr(node, "then"), attr(node, "then-action")))
                             : sets_text(node, "action");
  return fmt::format("order {}{}{}{}", attr(node, "id"), kind, resources,
                     attributes(node, {"id", "kind", "score", "first", "first-action", "then", "then-action"}));
}

/// Returns the statement for an element, or an empty string if the syntax cannot express it.
std::string statement_of(const pugi::xml_node& node) {
  const std::string_view name = node.name();
  const auto id = attr(node, "id");
  std::string out;
  if (name == "node") {
    out = fmt::format("node {}{}", id == attr(node, "uname") ? "" : fmt::format("{}: ", id), attr(node, "uname"));
    return add_blocks(out, node) ? out : std::string();
  }
  if (name == "primitive" || name == "template") {
    out = fmt::format("{} {} {}", name == "primitive" ? "primitive" : "rsc_template", id, agent_text(node));
    return add_blocks(out, node) ? out : std::string();
  }
  if (name == "group" || name == "clone" || name == "master") {
    out = fmt::format("{} {}", name == "master" ? "ms" : name, id);
    return add_children(out, node) && add_blocks(out, node) ? out : std::string();
  }
  if (name == "tag") {
    out = fmt::format("tag {}", id);
    for (const auto& member : node.children("obj_ref")) out += fmt::format(" {}", attr(member, "id"));
    return out;
  }
  if (name == "rsc_location") {
    out = fmt::format("location {}", id);
    return add_location(out, node) ? out : std::string();
  }
  return name.starts_with("rsc_") ? constraint_text(node) : std::string();
}

std::string options_text(const char* what, const pugi::xml_node& set) {
  if (!is_simple(set)) return {};
  std::string out = fmt::format("{} {}:", what, attr(set, "id"));
  for (const auto& pair : set.children("nvpair"))
    out += fmt::format("{}{}={}", next_line, attr(pair, "name"), quoted(attr(pair, "value")));
  return out;
}

/// Formats the configuration. Members come before their groups and clones, so that the text can be loaded again.
class Writer {
 public:
  Writer(const cib::Document& document, const std::vector<std::string>& only) : document_(document), only_(only) {}

  std::string write() {
    for (const auto& node : document_.section("nodes").children("node")) add(node, statement_of(node));
    for (const auto* name : {"template", "primitive", "group", "clone", "master", "bundle"})
      add_all(document_.section("resources"), name);
    add_all(document_.section("tags"), "tag");
    for (const auto* name : {"rsc_colocation", "rsc_location", "rsc_order", "rsc_ticket"})
      add_all(document_.section("constraints"), name);
    for (const auto* name : {"fencing-topology", "acls", "alerts"})
      if (const auto section = document_.section(name); xml::first_element(section)) add(section, {});
    for (const auto& set : document_.section("crm_config").children("cluster_property_set"))
      add(set, options_text("property", set));
    for (const auto* name : {"rsc_defaults", "op_defaults"})
      for (const auto& set : document_.section(name).children("meta_attributes")) add(set, options_text(name, set));
    return std::move(out_);
  }

 private:
  void add_all(const pugi::xml_node& section, std::string_view name) {
    for (auto e = xml::first_element(section); e; e = xml::next_element(e)) {
      if (e.name() == name) add(e, statement_of(e));
      const std::string_view own = e.name();
      // An xml statement already contains the members. A bundle is always an xml statement.
      const bool is_group_or_clone = own == "group" || own == "clone" || own == "master";
      if (is_group_or_clone && !(is_selected(e) && statement_of(e).empty())) add_all(e, name);
    }
  }

  [[nodiscard]] bool is_selected(const pugi::xml_node& element) const {
    const auto id = attr(element, element.attribute("uname") ? "uname" : "id");
    return only_.empty() || std::find(only_.begin(), only_.end(), id) != only_.end();
  }

  /// Appends `text`, or an xml statement if `text` is empty. Skips elements that `only_` excludes.
  void add(const pugi::xml_node& element, const std::string& text) {
    if (!is_selected(element)) return;
    if (!text.empty())
      out_ += text + "\n";
    else if (std::string_view(element.name()) == "meta_attributes")  // only the section identifies the kind of defaults
      out_ += fmt::format("xml <{0}>{1}</{0}>\n", element.parent().name(), quoted_xml(element));
    else
      out_ += fmt::format("xml {}\n", quoted_xml(element));
  }

  static std::string quoted_xml(const pugi::xml_node& element) {
    auto text = xml::print(element, xml::Style::compact);
    while (text.ends_with('\n')) text.pop_back();
    return text;
  }

  const cib::Document& document_;
  const std::vector<std::string>& only_;
  std::string out_;
};

}  // namespace

std::string configuration_text(const cib::Document& document, const std::vector<std::string>& only) {
  return Writer(document, only).write();
}

}  // namespace relevo::cli::crmsh
