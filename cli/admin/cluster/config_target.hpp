// Reads and changes the membership configuration: that of the cluster, or the file that --corosync_conf names.
#pragma once

#include <string>

#include "cli/session/config_change.hpp"
#include "common/config/syntax.hpp"

namespace relevo::cli::cluster_admin {

/// Selects the configuration that a command works on.
struct ConfigTarget {
  std::string root{};  ///< the value of --root
  std::string file{};  ///< the value of --corosync_conf, or empty for the cluster of this node
  bool force = false;  ///< if the cluster is stopped, change only the file of this node
};

/// A configuration file and its sections.
struct ParsedConfig : session::ConfigFile {
  config::Section sections;
};

/// Errors: the file is unreadable or has a syntax error. Its options are not validated.
Result<ParsedConfig> read_config(const ConfigTarget& target);

/// Replaces the text of `file`, and prints the outcome. Does nothing if the text is unchanged.
///
/// The cluster applies the change on all members or on none, and refuses an invalid configuration. A file that
/// --corosync_conf names may be meant for Corosync, so settings that Relevo refuses cause only a warning there.
Status write_config(const ConfigTarget& target, const session::ConfigFile& file, const std::string& text);

/// Prints a warning for each option that is new or changed in `after`, and that has no effect in Relevo.
void warn_about_ignored_options(const std::string& before, const std::string& after);

}  // namespace relevo::cli::cluster_admin
