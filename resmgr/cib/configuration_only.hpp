// Applies a change of the configuration without copying or validating the status section.
// In a running cluster, the status is most of the CIB.
#pragma once

#include <string_view>

#include "resmgr/cib/apply.hpp"

namespace relevo::cib {

/// Returns true if the change certainly neither reads nor writes the status section.
[[nodiscard]] bool ignores_status(const Change& change);

/// Returns a copy of the document in which the status section is empty.
[[nodiscard]] Document without_status(const Document& document);

/// Like apply(), but the status section of the result is empty if ignores_status() is true.
Result<Applied> try_change(const Document& document, const Change& change);

/// Makes `document` equal to the result of apply(). Handles to its status elements remain valid.
/// The change must ignore the status, and `tried` must be the result of try_change() for this document.
void commit_in_place(Document& document, const Change& change, const Applied& tried);

}  // namespace relevo::cib
