// Performs the operations, checks the rights and the result, and updates the version of a CIB file.
#include "resmgr/cib/offline/file_change.hpp"

#include <algorithm>
#include <memory>

#include "common/message/codes/cib_access.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/legacy_forms.hpp"
#include "resmgr/cib/limits.hpp"
#include "resmgr/cib/offline/schema_version.hpp"
#include "resmgr/cib/operation.hpp"
#include "resmgr/cib/schema.hpp"
#include "resmgr/cib/sections.hpp"

namespace relevo::cib::offline {
namespace {

void increment(const Document& document, const char* counter) {
  auto attribute = document.root().attribute(counter);
  attribute.set_value(attribute.as_ullong() + 1);
}

/// If the operation replaces the whole CIB, copies the parts that a running cluster would keep.
void replace_cluster_state(pugi::xml_node root, const Operation& operation) {
  if (!operation.target.empty() && operation.target != "cib" && operation.target != "/cib") return;
  const auto tree = xml::parse(operation.xml);
  const auto replacement = tree ? (*tree)->child("cib") : pugi::xml_node();
  if (!replacement) return;
  for (const auto& attribute : replacement.attributes()) xml::set_attribute(root, attribute.name(), attribute.value());
  root.remove_child("status");
  root.append_copy(replacement.child("status"));
}

Status perform_on_file(const Document& document, const Operation& operation) {
  Work work{document.root()};
  if (auto done = perform(work, operation); !done) return done;
  if (operation.verb == Verb::replace) replace_cluster_state(work.root, operation);
  if (operation.verb == Verb::bump) increment(document, "epoch");
  if (operation.verb == Verb::erase) {
    document.section("status").remove_children();
    increment(document, "admin_epoch");
  }
  complete(work.root);
  return {};
}

Status check_syntax(const Document& before, const Document& after) {
  auto valid = validate(after);
  // Old forms are allowed if the schema has them, or if the file already contains some.
  if (!valid && (has_legacy_schema(after) || !validate(before)) && Document::parse(after.text())) return {};
  return valid;
}

Status check_result(const Document& before, const Document& after) {
  if (auto valid = check_syntax(before, after); !valid) return valid;
  if (after.version() < before.version())
    return fail(ErrorKind::invalid,
                msg::cib_access::older_than_file(to_string(after.version()), to_string(before.version())));
  if (const auto violations = limit_violations(after); !violations.empty()) {
    const auto known = limit_violations(before);
    for (const auto& violation : violations)
      if (std::find(known.begin(), known.end(), violation) == known.end()) return fail(ErrorKind::invalid, violation);
  }
  return check_schema_features(before, after);
}

/// The time and author of the last change stay as they are, so that crm_diff finds no difference after a reverted edit.
void advance_version(const Document& before, const Document& after) {
  if (xml::equal(before.configuration(), after.configuration())) return increment(after, "num_updates");
  increment(after, "epoch");
  xml::set_attribute(after.root(), "num_updates", "0");
}

/// Removes the attributes, elements and text that the schema does not have.
void remove_unknown_syntax(pugi::xml_node element, const ElementType& type) {
  for (auto attribute = element.first_attribute(); attribute && !type.any_attribute;) {
    const auto next = attribute.next_attribute();
    if (type.attribute(attribute.name()) == nullptr) element.remove_attribute(attribute);
    attribute = next;
  }
  for (auto child = element.first_child(); child;) {
    const auto next = child.next_sibling();
    if (const auto* rule = type.child(child.name()))
      remove_unknown_syntax(child, *rule->rules);
    else
      element.remove_child(child);
    child = next;
  }
}

}  // namespace

Result<Document> parse_unconverted(std::string_view text) {
  auto tree = xml::parse(text);
  // Document::parse() has higher limits, so that an oversized CIB can be corrected.
  if (!tree || !(*tree)->child("cib").attribute("validate-with")) return Document::parse(text);
  Document document;
  document.xml() = std::move(**tree);
  complete(document.root());
  return document;
}

Result<Document> parse_for_display(std::string_view text) {
  auto strict = Document::parse(text);
  if (strict) return strict;
  const auto tree = xml::parse(text);
  const auto root = tree ? (*tree)->child("cib") : pugi::xml_node();
  if (!root || xml::attribute_or(root, "validate-with", "none") != "none") return strict;
  const bool has_attribute = !root.attribute("validate-with").empty();
  convert_legacy_forms(root);
  if (has_attribute) remove_unknown_syntax(root, type_named("cib"));
  xml::set_attribute(root, "validate-with", "none");
  auto lenient = Document::parse(xml::print(root));
  if (!lenient) return strict;
  if (!has_attribute) lenient->root().remove_attribute("validate-with");
  return lenient;
}

Status check_file_schema(std::string_view text) {
  const auto document = parse_unconverted(text);
  if (!document) return pass(document.error());
  if (xml::attribute_or(document->root(), "validate-with") != "none") return check_schema_features({}, *document);
  document->root().remove_attribute("validate-with");
  const auto checked = Document::parse(document->text());
  return checked ? Status() : pass(checked.error());
}

Result<std::optional<std::string>> change_file_text(std::string_view text, const Change& change,
                                                    const std::optional<acl::Policy>& policy) {
  const auto before = parse_unconverted(text);
  if (!before) return pass(before.error());
  const auto after = before->clone();
  for (const auto& operation : change.operations)
    if (auto done = perform_on_file(after, operation); !done) return pass(done.error());
  if (xml::equal(before->root(), after.root())) return std::optional<std::string>();
  // The rights come first, because a validation error can reveal elements that the user may not read.
  if (policy)
    if (auto allowed = policy->check_change(before->root(), after.root()); !allowed) return pass(allowed.error());
  if (auto valid = check_result(*before, after); !valid) return pass(valid.error());
  advance_version(*before, after);
  return std::optional(after.text());
}

}  // namespace relevo::cib::offline
