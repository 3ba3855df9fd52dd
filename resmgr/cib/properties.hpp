// Reads the cluster options from the crm_config section. Property sets with a rule are skipped.
#pragma once

#include <optional>
#include <string_view>

#include "common/base/time.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cib {

/// Returns the configured value of a cluster option. `cib-bootstrap-options` takes precedence, then the set with the
/// highest score.
///
/// Either name of a renamed option finds it. If both are set, the Pacemaker 3 name (`fencing-enabled`) wins.
/// The result is valid until the document is modified.
[[nodiscard]] std::optional<std::string_view> property(const Document& document, std::string_view name);

// These functions return the effective value. An unset or invalid option has its default from
// `model::cluster_options()`.
[[nodiscard]] std::string_view text_option(const Document& document, std::string_view name);
[[nodiscard]] bool bool_option(const Document& document, std::string_view name);
/// Reads an integer or a score. INFINITY is 1,000,000.
[[nodiscard]] int number_option(const Document& document, std::string_view name);
[[nodiscard]] Duration duration_option(const Document& document, std::string_view name);

}  // namespace relevo::cib
