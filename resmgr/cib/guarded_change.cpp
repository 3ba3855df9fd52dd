// Adds a guard to a change, and distinguishes a conflict from other refusals.
#include "resmgr/cib/guarded_change.hpp"

#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "common/xml/tree.hpp"
#include "common/xml/xpath.hpp"
#include "resmgr/cib/patch.hpp"

namespace relevo::cib {
namespace {

/// Returns an operation that changes nothing, and fails with not_found once the element's attributes have changed.
///
/// The cluster limits the length and the syntax of an XPath. A value that does not fit is not compared, because an
/// invalid guard would make the element impossible to change.
Operation element_guard(const pugi::xml_node& element) {
  const auto attributes = element.attributes();
  auto path =
      fmt::format("{}[count(@*)={}]", xml::path_of(element), std::distance(attributes.begin(), attributes.end()));
  for (const auto& attribute : attributes) {
    const auto value = xml::xpath_literal(attribute.value());
    if (!value) continue;
    auto longer = fmt::format("{}[@{}={}]", path, attribute.name(), *value);
    if (xml::check_xpath(longer)) path = std::move(longer);
  }
  return {Verb::modify, std::move(path), fmt::format("<{}/>", element.name())};
}

}  // namespace

GuardedChange::GuardedChange(const Document& read, Edit edit, Author author, WallTime now)
    : change_{std::move(edit.operations), std::move(author.node), std::move(author.client), std::move(author.user),
              now},
      guard_(edit.guard) {
  auto& operations = change_.operations;
  switch (edit.guard) {
    case Guard::none:
      break;
    case Guard::configuration:
      operations.insert(operations.begin(), version_guard(read));
      break;
    case Guard::element:
      operations.insert(operations.begin(), element_guard(edit.element));
      break;
    case Guard::rewrites:
      if (!add_version_guard(read, operations)) guard_ = Guard::none;
      break;
  }
}

bool GuardedChange::may_be_conflict(const Error& refusal) const {
  if (guard_ == Guard::none) return false;
  if (refusal.kind == ErrorKind::not_found) return true;
  // A partition without quorum may accept attribute writes and ticket revocations. It identifies them by applying the
  // change to a copy, so it reports a failed guard as no_quorum. Agents do not use Guard::rewrites for such writes.
  return refusal.kind == ErrorKind::no_quorum && guard_ != Guard::rewrites;
}

bool GuardedChange::conflicts_with(const Document& current) const {
  if (guard_ == Guard::none) return false;
  const auto matches = xml::select(current.root().root(), change_.operations.front().target);
  return matches && matches->empty();
}

Error GuardedChange::error_without_guard(const Document& read, const Error& refusal) const {
  const bool is_about_operation =
      refusal.kind == ErrorKind::not_found || refusal.kind == ErrorKind::exists || refusal.kind == ErrorKind::invalid;
  if (guard_ == Guard::none || !is_about_operation) return refusal;
  auto unguarded = change_;
  unguarded.operations.erase(unguarded.operations.begin());
  const auto applied = cib::apply(read, unguarded);
  return !applied && applied.error().kind == refusal.kind ? applied.error() : refusal;
}

}  // namespace relevo::cib
