// The versions of Pacemaker's CIB schema, which `validate-with` selects.
//
// Relevo validates every CIB against one table. A CIB file can also be read by Pacemaker, so it must not use syntax
// that is newer than its schema.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string_view>

#include "resmgr/cib/document.hpp"

namespace relevo::cib::offline {

/// The version in a schema name such as `pacemaker-3.9`.
struct SchemaVersion {
  std::uint64_t major_number = 0, minor_number = 0;
  constexpr auto operator<=>(const SchemaVersion&) const = default;
};

/// Returns the version of the CIB's schema. `none` and `pacemaker-next` count as the newest version.
/// Errors: invalid, if no supported Pacemaker release has that schema.
Result<SchemaVersion> schema_version(const Document& document);
/// Returns the version whose syntax new elements must use. It is 3.9 if `validate-with` has no version number.
[[nodiscard]] SchemaVersion schema_version_for_edits(const Document& document);
/// Returns whether the schema is older than 3.0, which removed several forms.
[[nodiscard]] bool has_legacy_schema(const Document& document);
/// Checks that the schema of `after` exists, and that a change adds no syntax that this schema lacks. Errors: invalid.
Status check_schema_features(const Document& before, const Document& after);

}  // namespace relevo::cib::offline
