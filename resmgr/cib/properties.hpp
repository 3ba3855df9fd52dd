// The options of the whole cluster, as they stand in the configuration.
#pragma once

#include <optional>
#include <string_view>

#include "common/base/time.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cib {

/// The value of a cluster option: from `cib-bootstrap-options` first, then from the other sets in the document's order.
/// Either name of a renamed option finds it. If both are set, the Pacemaker 3 name (`fencing-enabled`) wins.
/// Lives as long as the document is unchanged.
[[nodiscard]] std::optional<std::string_view> property(const Document& document, std::string_view name);

// What holds. Where an option is unset or unreadable that is its default in `model::cluster_options()`.
[[nodiscard]] std::string_view text_option(const Document& document, std::string_view name);
[[nodiscard]] bool bool_option(const Document& document, std::string_view name);
/// Reads an integer or a score. INFINITY is 1,000,000.
[[nodiscard]] int number_option(const Document& document, std::string_view name);
[[nodiscard]] Duration duration_option(const Document& document, std::string_view name);

}  // namespace relevo::cib
