// Formats attribute sets, rules, resource sets and the statements that contain them.
#include "cli/compat/crmsh/language/format.hpp"

#include <fmt/format.h>

#include <utility>

#include "cli/compat/crmsh/language/compare.hpp"
#include "cli/compat/crmsh/language/parsers.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/agent_class.hpp"

namespace relevo::cli::crmsh {
namespace {

std::string score_label(const std::string& score) {
  if (is_one_of(score, {"INFINITY", "+INFINITY"})) return "inf:";
  return score == "-INFINITY" ? "-inf:" : score + ":";
}

std::string with_qualifier(const std::string& name, const std::string& qualifier) {
  return qualifier.empty() ? name : name + ":" + qualifier;
}

std::string agent_word(Element resource, bool needs_provider) {
  if (resource.attribute("template")) return "@" + attr(resource, "template");
  if (!needs_provider && model::agent_class(attr(resource, "class")).has_provider &&
      attr(resource, "provider") == "heartbeat")
    return attr(resource, "type");
  return quote(with_qualifier(attr(resource, "class"), attr(resource, "provider")) + ":" + attr(resource, "type"));
}

std::string fencing_target_word(Element level) {
  if (level.attribute("target")) return attr(level, "target") + ":";
  if (level.attribute("target-pattern")) return "pattern:" + quote(attr(level, "target-pattern"));
  return fmt::format("attr:{}={}", attr(level, "target-attribute"), quote(attr(level, "target-value")));
}

class StatementWriter {
 public:
  StatementWriter(const IdSet& needed_ids, bool needs_provider)
      : needed_ids_(needed_ids), needs_provider_(needs_provider) {}

  Words write(Element object) {
    line(type_of(object)->keyword);
    if (is_attribute_set(object))
      options(object);
    else if (has_tag(object, {"node"}))
      node(object);
    else if (has_tag(object, {"fencing-topology"}))
      fencing_topology(object);
    else
      object_with_id(object);
    return lines_;
  }

 private:
  void line(const std::string& text) { lines_.push_back(text); }
  void word(const std::string& text) { lines_.back().append(" ").append(text); }

  void object_with_id(Element object) {
    word(quote(name_of(object)));
    if (has_tag(object, {"rsc_location"})) return location(object);
    if (has_tag(object.parent(), {"constraints"})) return constraint(object);
    if (has_tag(object, {"bundle"})) return bundle(object);
    if (has_tag(object, {"alert"})) return alert(object);
    if (has_tag(object, {"acl_role"})) return role(object);
    if (has_tag(object, {"primitive", "template"})) word(agent_word(object, needs_provider_));
    for (const auto child : children_of(object))
      if (is_reference(child) || type_of(child) != nullptr) word(name_of(child));
    description(object);
    sets(object, "instance_attributes", "params");
    for (const auto list : children_of(object, "operations")) operations(list);
    sets(object, "meta_attributes", "meta");
    sets(object, "utilization", "utilization");
  }

  void attributes_except(Element element, std::initializer_list<std::string_view> excluded) {
    for (const auto& attribute : element.attributes())
      if (!is_one_of(attribute.name(), excluded))
        word(fmt::format("{}={}", attribute.name(), quote(attribute.value())));
  }

  void description(Element element) {
    if (element.attribute("description")) line("description=" + quote(attr(element, "description")));
  }

  void id_if_needed(Element element) {
    if (element.attribute("id-ref")) word("$id-ref=" + attr(element, "id-ref"));
    if (needed_ids_.contains(attr(element, "id"))) word("$id=" + attr(element, "id"));
  }

  void expression(Element element) {
    const auto operation = attr(element, "operation"), value = quote(attr(element, "value"));
    if (operation.ends_with("defined")) return word(operation + " " + attr(element, "attribute"));
    word(attr(element, "attribute"));
    word(element.attribute("type") ? attr(element, "type") + ":" + operation : operation);
    word(element.attribute("value-source") ? attr(element, "value-source") + "{" + value + "}" : value);
  }

  void date_expression(Element element) {
    const auto operation = attr(element, "operation");
    if (is_one_of(operation, {"lt", "gt"}))
      return word("date " + operation + " " + quote(attr(element, operation == "gt" ? "start" : "end")));
    word(operation == "date_spec" ? "date spec" : "date in");
    attributes_except(element, {"id", "operation"});
    attributes_except(xml::first_element(element), {"id"});
  }

  /// Writes the words after `rule`.
  void rule(Element element) {
    id_if_needed(element);
    if (element.attribute("role")) word("$role=" + attr(element, "role"));
    const auto score = attr(element, "score") + attr(element, "score-attribute");
    if (!score.empty() && (score != "INFINITY" || !is_attribute_set(element.parent()))) word(score_label(score));
    for (const auto part : children_of(element)) {
      if (part != xml::first_element(element)) word(attr(element, "boolean-op") == "or" ? "or" : "and");
      if (has_tag(part, {"date_expression"}))
        date_expression(part);
      else
        expression(part);
    }
  }

  [[nodiscard]] std::string nvpair_word(Element pair) const {
    if (pair.attribute("id-ref")) return "@" + with_qualifier(attr(pair, "id-ref"), attr(pair, "name"));
    const auto id = attr(pair, "id");
    auto name = attr(pair, "name");
    if (needed_ids_.contains(id)) name = "$" + with_qualifier(id, id == name ? "" : name);
    return pair.attribute("value") ? name + "=" + quote(attr(pair, "value")) : name;
  }

  void set_conditions(Element set) {
    if (set.attribute("score")) word(score_label(attr(set, "score")));
    for (const auto element : children_of(set, "rule")) {
      word("rule");
      rule(element);
    }
  }

  void sets(Element owner, const char* tag, const char* keyword) {
    for (const auto set : children_of(owner, tag)) {
      if (is_unused_set(set, needed_ids_)) continue;
      if (has_tag(owner, {"recipient"}))
        word(keyword);
      else
        line(keyword);
      id_if_needed(set);
      set_conditions(set);
      for (const auto pair : children_of(set, "nvpair")) word(nvpair_word(pair));
    }
  }

  void options(Element set) {
    if (set.attribute("id-ref")) return id_if_needed(set);
    word(name_of(set) + ":");
    set_conditions(set);
    for (const auto pair : children_of(set, "nvpair")) line(nvpair_word(pair));
  }

  void operations(Element list) {
    if (is_unused_set(list, needed_ids_)) return;
    for (const auto& id : list.attributes()) line(fmt::format("operations ${}={}", id.name(), id.value()));
    for (const auto op : children_of(list)) {
      line("op " + attr(op, "name"));
      id_if_needed(op);
      attributes_except(op, {"id", "name"});
      sets(op, "instance_attributes", "op_params");
      sets(op, "meta_attributes", "op_meta");
    }
  }

  void node(Element object) {
    if (attr(object, "id") != name_of(object)) word(attr(object, "id") + ":");
    word(with_qualifier(name_of(object), attr(object, "type")));
    description(object);
    sets(object, "instance_attributes", "attributes");
    sets(object, "utilization", "utilization");
  }

  void bundle(Element object) {
    description(object);
    for (const auto part : descendants_of(object)) {
      if (!has_tag(part, {"docker", "podman", "rkt", "network", "port-mapping", "storage", "storage-mapping"}))
        continue;
      line(part.name());
      attributes_except(part, {});
    }
    sets(object, "instance_attributes", "params");
    sets(object, "meta_attributes", "meta");
    for (const auto member : members_of(object)) line("primitive " + name_of(member));
  }

  void resource_sets(Element object, const char* qualifier) {
    Element unbracketed;  // the previous set, if it has no brackets
    for (const auto set : children_of(object, "resource_set")) {
      const bool requires_any = attr(set, "require-all") == "false", unordered = attr(set, "sequential") == "false";
      // Without brackets, two adjacent sets with the same role would be parsed as one set.
      const bool has_brackets =
          requires_any || unordered || (unbracketed && attr(unbracketed, qualifier) == attr(set, qualifier));
      if (has_brackets) word(requires_any ? "[" : "(");
      for (const auto member : children_of(set)) word(with_qualifier(name_of(member), attr(set, qualifier)));
      if (has_brackets && !unordered) word("sequential=true");
      if (has_brackets) word(requires_any ? "]" : ")");
      unbracketed = has_brackets ? Element() : set;
    }
  }

  void location(Element object) {
    if (object.child("resource_set")) {
      word("{");
      resource_sets(object, "role");
      word("}");
    } else {
      word(object.attribute("rsc") ? attr(object, "rsc") : quote("/" + attr(object, "rsc-pattern") + "/"));
    }
    attributes_except(object, {"id", "rsc", "rsc-pattern", "node", "score"});
    if (object.attribute("node")) word(score_label(attr(object, "score")) + " " + attr(object, "node"));
    for (const auto element : children_of(object, "rule")) {
      line("rule");
      rule(element);
    }
  }

  void constraint(Element object) {
    const auto* qualifier = has_tag(object, {"rsc_order"}) ? "action" : "role";
    for (const auto* label : {"ticket", "kind", "score"})
      if (object.attribute(label)) word(score_label(attr(object, label)));
    for (const auto* name : {"rsc", "with-rsc", "first", "then"})
      if (object.attribute(name))
        word(with_qualifier(attr(object, name), attr(object, fmt::format("{}-{}", name, qualifier).c_str())));
    const auto start = lines_.back().size();
    resource_sets(object, qualifier);
    // Without the marker, so few resources would be parsed as a constraint without sets.
    if (descendants_of(object, "resource_ref").size() == (has_tag(object, {"rsc_ticket"}) ? 1U : 2U) &&
        lines_.back().find_first_of("([", start) == std::string::npos)
      lines_.back().insert(start, " _rsc_set_");
    attributes_except(object, {"id", "ticket", "kind", "score", "rsc", "rsc-role", "with-rsc", "with-rsc-role", "first",
                               "first-action", "then", "then-action"});
  }

  void fencing_topology(Element object) {
    std::string previous;
    for (const auto level : children_of(object)) {
      const auto target = fencing_target_word(level);
      if (std::exchange(previous, target) != target) line(target);
      word(attr(level, "devices"));
    }
  }

  void role(Element object) {
    description(object);
    for (const auto permission : children_of(object)) {
      line(attr(permission, "kind"));
      attributes_except(permission, {"id", "kind", "xpath", "reference", "object-type", "attribute"});
      const auto shortcut = acl_shortcut_for(attr(permission, "xpath"));
      if (permission.attribute("xpath"))
        word(shortcut.empty() ? "xpath:" + quote(attr(permission, "xpath")) : shortcut);
      if (permission.attribute("reference")) word("ref:" + attr(permission, "reference"));
      if (permission.attribute("object-type")) word("type:" + attr(permission, "object-type"));
      if (permission.attribute("attribute")) word("attr:" + attr(permission, "attribute"));
    }
  }

  void alert(Element object) {
    word(quote(attr(object, "path")));
    description(object);
    sets(object, "instance_attributes", "attributes");
    sets(object, "meta_attributes", "meta");
    if (object.child("select")) line("select");
    for (const auto kind : children_of(object.child("select"))) {
      word(split(kind.name(), '_').back());
      if (!has_tag(kind, {"select_attributes"})) continue;
      word("{");
      for (const auto attribute : children_of(kind)) word(quote(attr(attribute, "name")));
      word("}");
    }
    for (const auto recipient : children_of(object, "recipient")) {
      line(recipient.first_child() ? "to {" : "to");
      word(quote(attr(recipient, "value")));
      attributes_except(recipient, {"id", "value"});
      sets(recipient, "instance_attributes", "attributes");
      sets(recipient, "meta_attributes", "meta");
      if (recipient.first_child()) word("}");
    }
  }

  const IdSet& needed_ids_;
  bool needs_provider_;
  Words lines_;
};

}  // namespace

Words format_object(Element object, const IdSet& needed_ids, bool needs_provider) {
  return StatementWriter(needed_ids, needs_provider).write(object);
}

}  // namespace relevo::cli::crmsh
