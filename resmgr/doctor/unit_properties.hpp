// Parses the output of `systemctl show`. It has the settings of a unit with its drop-ins and specifiers applied.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace relevo::doctor {

/// One command of a setting such as ExecStart=.
struct UnitCommand {
  std::string program;
  /// The arguments, with their variables unexpanded. systemctl prints no quotes, so an argument with a space is split.
  std::vector<std::string> arguments;
  bool ignores_failure = false;  ///< the prefix `-`
  bool is_privileged = false;    ///< the prefix `+` or `!`, with which User= does not apply
};

/// The properties of one unit.
class UnitProperties {
 public:
  explicit UnitProperties(std::string_view shown);

  /// Returns the value of a property, or an empty string.
  [[nodiscard]] std::string value(const std::string& name) const;
  /// Returns the value of each line of a property that systemctl prints on several lines.
  [[nodiscard]] std::vector<std::string> lines(const std::string& name) const;
  /// Returns the items of a property that is a list.
  [[nodiscard]] std::vector<std::string> list(const std::string& name) const;
  /// Returns the commands of a setting such as `ExecStart`.
  [[nodiscard]] std::vector<UnitCommand> commands(const std::string& setting) const;

 private:
  std::multimap<std::string, std::string> values_;
};

/// Replaces `$NAME` and `${NAME}` in arguments. Source: systemd.service(5), "Command lines".
[[nodiscard]] std::vector<std::string> expand_arguments(const std::vector<std::string>& arguments,
                                                        const std::map<std::string, std::string>& environment);

}  // namespace relevo::doctor
