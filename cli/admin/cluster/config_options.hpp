// The options of corosync.conf as pcs names and validates them. Source: pcs(8), "cluster setup" and "quorum".
// The membership daemon has its own limits, which are in common/config.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/config/edit/section_options.hpp"

namespace relevo::cli::cluster_admin {

/// The options that follow one keyword of a pcs command.
enum class OptionGroup : std::uint8_t {
  knet,
  udp,
  knet_link,
  udp_link,
  compression,
  crypto,
  totem,
  quorum,
  device,
  net,
  heuristics
};

/// Returns the sorted pcs names of the options in a group.
[[nodiscard]] std::vector<std::string> option_names(OptionGroup group);
/// Converts the pcs name of an option to its name in the file: `link_priority` becomes `knet_link_priority`.
[[nodiscard]] std::string name_in_file(OptionGroup group, const std::string& name);
/// Selects the options of a group from those of a section, and gives them their pcs names.
[[nodiscard]] config::OptionValues options_of_group(OptionGroup group, const config::OptionValues& section);

/// Errors: invalid, if the argument contains a line break or a brace, which could inject other options into the file.
Status check_config_value(const std::string& word);
/// Errors: invalid, if `name` cannot be the name of an option or a section.
Status check_config_name(const std::string& name);
/// Parses NAME=VALUE and appends it to `values`.
/// Errors: invalid, for a missing value, a character that the file cannot hold, or a name with two different values.
Status read_option(const std::string& word, config::NamedValues& values);

/// Collects the mistakes in the options of one command, so that all of them are reported together.
class OptionValidator {
 public:
  /// With `force`, a forceable error is printed as a warning.
  explicit OptionValidator(bool force = false) : force_(force) {}

  /// Checks the options of a new section.
  void check(OptionGroup group, const config::NamedValues& values);
  /// Checks a change to `current`, which has pcs names. An empty value removes an option.
  void check_update(OptionGroup group, const config::NamedValues& values, config::OptionValues current);
  /// Checks only that the membership daemon knows each option in the section `path`.
  void check_names(OptionGroup group, const std::string& path, const config::NamedValues& values);
  /// Records a mistake.
  void add_error(const UserMessage& error, bool is_forceable = false);
  /// Errors: invalid, with one line for each mistake.
  Status result() const;

 private:
  void check_option(OptionGroup group, const std::string& name, const std::string& value);
  void check_dependencies(OptionGroup group, const config::OptionValues& values);

  bool force_;
  std::vector<UserMessage> errors_;
};

}  // namespace relevo::cli::cluster_admin
