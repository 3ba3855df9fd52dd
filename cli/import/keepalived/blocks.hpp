// Parsers for single values and the smaller blocks of keepalived.conf. configuration.cpp calls them to build a
// Configuration. They are defined in blocks.cpp, notification_settings.cpp and keywords.cpp, and report problems as
// findings.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cli/import/keepalived/configuration.hpp"

namespace relevo::cli::keepalived {

/// How the import treats a keyword that it does not convert.
enum class KeywordSupport {
  unknown,    ///< not a keepalived keyword in this context; causes a warning
  no_effect,  ///< configures keepalived itself or VRRP; one note lists all such keywords of a file
  differs,    ///< changes behavior; causes a note with the message from keyword_note()
};
/// Classifies a keyword in `global_defs`.
[[nodiscard]] KeywordSupport classify_global_keyword(std::string_view word);
/// Classifies a keyword at the top level of the file.
[[nodiscard]] KeywordSupport classify_top_level_keyword(std::string_view word);
/// Classifies a keyword in a `vrrp_instance` or `vrrp_sync_group`.
[[nodiscard]] KeywordSupport classify_instance_keyword(std::string_view word);
/// Returns the note that explains how Relevo differs for this keyword, or an empty message if there is none.
[[nodiscard]] UserMessage keyword_note(std::string_view word);
/// Adds a warning that an unknown keyword is ignored, and suggests a similar keyword if there is one.
/// `where` describes the context, such as "in global_defs".
void warn_unknown_keyword(Findings& findings, const Statement& statement, const UserMessage& where);

/// Parses a number of seconds with an optional fraction, such as `3` or `0.5`.
[[nodiscard]] std::optional<Microseconds> read_seconds(std::string_view text);
/// Parses the first argument as an integer from `low` to `high`.
/// If the argument is invalid, adds a finding and returns `fallback`.
[[nodiscard]] int read_number(Findings& findings, const Statement& statement, int low, int high, int fallback);
/// Parses the first argument as seconds. If the argument is invalid, adds a finding and returns `fallback`.
[[nodiscard]] Microseconds read_time(Findings& findings, const Statement& statement, Microseconds fallback);
/// Parses `USER [GROUP]`, starting at word index `from`. Returns `USER` or `USER:GROUP`.
[[nodiscard]] std::string read_user(Findings& findings, const Statement& statement, std::size_t from);
/// Parses `weight N [reverse]`, where `from` is the index of the word `weight`. An invalid weight counts as 0.
[[nodiscard]] Weight read_weight(Findings& findings, const Statement& statement, std::size_t from);

/// Returns the statement with the words that keepalived reads in a line with a command, where single quotes also count.
[[nodiscard]] Statement with_quotes_removed(const Statement& statement);
/// Converts the first `word_count` arguments to a command for /bin/sh. If a quote is not closed, adds a warning and
/// returns nothing.
[[nodiscard]] std::optional<std::string> read_command(Findings& findings, const Statement& statement,
                                                      std::size_t word_count);

/// Parses a `vrrp_script`, `vrrp_track_process` or `track_file` definition. Returns nothing if keepalived ignores it.
[[nodiscard]] std::optional<Check> read_check(Findings& findings, const Statement& block, CheckKind kind);
/// Returns the kind of check for `track_script`, `track_process`, `track_file` or `track_interface`.
/// Returns nothing for any other keyword.
[[nodiscard]] std::optional<CheckKind> tracked_kind(std::string_view word);
/// Appends the entries of a `track_*` block to `references`.
void read_check_references(Findings& findings, const Statement& block, CheckKind kind,
                           std::vector<CheckReference>& references);
/// Parses a `global_defs` keyword for mail or notification FIFOs. Returns false for any other keyword.
[[nodiscard]] bool read_notification_setting(const Statement& statement, Configuration& configuration);
/// Returns the value of a flag with an optional boolean argument, such as `smtp_alert`. The default is true.
[[nodiscard]] bool flag_value(const Statement& statement);
/// Adds a warning for each entry of `virtual_rules`, which is not imported. The warning describes a replacement.
void warn_about_rules(Findings& findings, const Statement& block);
/// Parses `interface_up_down_delays` into the debounce delays of each interface.
void read_interface_delays(Findings& findings, const Statement& block, std::map<std::string, InterfaceDelays>& delays);
/// Parses `notify`, `notify_master`, `notify_backup`, `notify_fault` or `notify_stop`, and appends the script.
/// Returns false for any other keyword.
[[nodiscard]] bool read_notify(Findings& findings, const Statement& statement, std::vector<Notify>& scripts);
/// Appends the entries of `virtual_routes` or `static_routes`. Adds a warning for each route that cannot be imported.
void read_routes(Findings& findings, const Statement& block, std::vector<Route>& routes);
/// Appends the entries of `virtual_ipaddress` or `virtual_ipaddress_excluded`. Warns about unsupported options.
void read_addresses(Findings& findings, const Statement& block, std::vector<VirtualAddress>& addresses);

}  // namespace relevo::cli::keepalived
