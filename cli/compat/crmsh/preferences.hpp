// The user preferences of this crm process. They come from crm.conf, the command line and the `options` level.
#pragma once

#include <string>

#include "cli/compat/crmsh/levels.hpp"

namespace relevo::cli::crmsh {

/// Returns the value of a preference, such as `check_mode`. The name must be in the table of preferences.
[[nodiscard]] std::string preference(const std::string& name);
/// Returns the value of a Boolean preference.
[[nodiscard]] bool is_enabled(const std::string& name);
/// Sets a preference until crm exits. Warns if the value has no effect. Errors: invalid.
Status set_preference(const std::string& typed_name, const std::string& value);
/// Reads the section `[core]` of /etc/crm/crm.conf and of the user's crm.conf.
void load_preferences();
/// Writes the changes that the `options` level has made to the user's crm.conf.
Status save_preferences();
/// Returns the commands of the `options` level.
[[nodiscard]] CommandTable options_commands();

}  // namespace relevo::cli::crmsh
