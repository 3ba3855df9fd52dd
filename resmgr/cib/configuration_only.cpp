// Recognizes operations that stay within the configuration, and repeats a validated change on the original document.
#include "resmgr/cib/configuration_only.hpp"

#include <algorithm>

#include "common/base/assert.hpp"
#include "resmgr/cib/operation.hpp"
#include "resmgr/cib/sections.hpp"

namespace relevo::cib {
namespace {

/// Returns whether the operation is a version_guard(), which only reads attributes of the root.
bool is_version_guard(const Operation& operation) {
  auto shape = operation.target;
  std::erase_if(shape, [](char c) { return c >= '0' && c <= '9'; });
  return operation.verb == Verb::modify && operation.xml == "<cib/>" && shape == "/cib[@admin_epoch=''][@epoch='']";
}

/// Returns true only for a path of child steps whose predicates contain no path.
bool only_descends(std::string_view xpath) {
  char quote = '\0';
  int depth = 0;
  for (const char c : xpath) {
    if (quote != '\0')
      quote = c == quote ? '\0' : quote;
    else if (c == '\'' || c == '"')
      quote = c;
    else if (c == '[' || c == ']')
      depth += c == '[' ? 1 : -1;
    else if (c == '.' || c == ':' || c == '|' || (c == '/' && depth != 0))
      return false;
  }
  return true;
}

bool stays_in_configuration(const Operation& operation) {
  const std::string_view target = operation.target;
  return target == "configuration" || is_configuration_section(target) ||
         (target.starts_with("/cib/configuration/") && only_descends(target)) || is_version_guard(operation);
}

}  // namespace

bool ignores_status(const Change& change) { return std::ranges::all_of(change.operations, stays_in_configuration); }

Document without_status(const Document& document) {
  Document copy;
  copy.xml().reset();
  auto root = copy.xml().append_child("cib");
  for (const auto& attribute : document.root().attributes()) root.append_copy(attribute);
  for (const auto& child : document.root().children()) {
    if (std::string_view(child.name()) == "status")
      root.append_child("status");
    else
      root.append_copy(child);
  }
  return copy;
}

Result<Applied> try_change(const Document& document, const Change& change) {
  return apply_to_copy(ignores_status(change) ? without_status(document) : document.clone(), change);
}

void commit_in_place(Document& document, const Change& change, const Applied& tried) {
  Work work{document.root()};
  for (const auto& operation : change.operations) {
    const auto performed = perform(work, operation);
    RELEVO_ASSERT(performed.has_value(), "the operation on '{}' has succeeded on a copy", operation.target);
  }
  complete(work.root);
  work.root.remove_attributes();
  for (const auto& attribute : tried.document.root().attributes()) work.root.append_copy(attribute);
}

}  // namespace relevo::cib
