// Implements --list-options of crm_attribute and crm_resource. pcs and crmsh read the option metadata from it.
#pragma once

#include <cstdint>

namespace relevo::cli::pacemaker {

/// A table of options.
enum class OptionList : std::uint8_t { cluster, primitive, fencing };

/// Writes the options as text and as OCF metadata. The text has the options without effect only with `all`.
void write_option_list(OptionList list, bool all);

}  // namespace relevo::cli::pacemaker
