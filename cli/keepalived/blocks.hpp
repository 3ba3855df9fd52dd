// How single words and the smaller blocks are read; values.cpp puts them together.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cli/keepalived/values.hpp"

namespace relevo::cli::keepalived {

/// What is known of a word that carries nothing over.
enum class Meaning {
  unknown,  ///< keepalived does not know it either
  silent,   ///< configures keepalived itself or VRRP; one note lists all such keywords of a file
  told,     ///< `sentence_about` says what is different now
};
[[nodiscard]] Meaning meaning_in_globals(std::string_view word);
[[nodiscard]] Meaning meaning_outside(std::string_view word);
[[nodiscard]] Meaning meaning_in_instance(std::string_view word);
[[nodiscard]] std::string_view sentence_about(std::string_view word);
/// `lvs_sync_daemon_inteface`: not known to keepalived, left out.
void add_unknown(Findings& findings, const Statement& statement, std::string_view where);

/// `0.5`, `3`: seconds with fractions.
[[nodiscard]] std::optional<Seconds> read_seconds(std::string_view text);
/// A number of this range; a wrong one is told, with what is taken instead.
[[nodiscard]] int read_number(Findings& findings, const Statement& statement, int low, int high, int otherwise);
[[nodiscard]] Seconds read_time(Findings& findings, const Statement& statement, Seconds otherwise);
/// Reads `USER [GROUP]` from that word on. Returns `USER` or `USER:GROUP`.
[[nodiscard]] std::string read_user(Findings& findings, const Statement& statement, std::size_t from);
/// `weight N [reverse]`, from that word on.
[[nodiscard]] Weight read_weight(Findings& findings, const Statement& statement, std::size_t from);

[[nodiscard]] Check read_check(Findings& findings, const Statement& block, CheckKind kind);
/// track_script, track_process, track_file, track_interface. Nothing for another block.
[[nodiscard]] std::optional<CheckKind> tracked_kind(std::string_view word);
void read_uses(Findings& findings, const Statement& block, CheckKind kind, std::vector<Use>& uses);
/// The words of global_defs about mail and pipes; false: it is another one.
[[nodiscard]] bool read_messages(const Statement& statement, Configuration& configuration);
/// `smtp_alert`, which may be followed by a word for yes or no.
[[nodiscard]] bool is_yes(const Statement& statement);
/// virtual_rules: what to do instead.
void tell_rules(Findings& findings, const Statement& block);
/// interface_up_down_delays
void read_patience(Findings& findings, const Statement& block, std::map<std::string, Patience>& patience);
/// notify, notify_master ...; false: it is another word.
[[nodiscard]] bool read_notify(Findings& findings, const Statement& statement, std::vector<Notify>& scripts);
/// Those that cannot be carried over are told.
void read_routes(Findings& findings, const Statement& block, std::vector<Route>& routes);
void read_addresses(Findings& findings, const Statement& block, std::vector<VirtualAddress>& addresses);

}  // namespace relevo::cli::keepalived
