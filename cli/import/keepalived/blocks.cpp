// Parses single values and the smaller blocks of keepalived.conf: checks, notify scripts, routes and addresses.
// Source: keepalived.conf(5), "VRRP script(s)", "Track files", "VRRP track processes", "VRRP instance(s)".
#include "cli/import/keepalived/blocks.hpp"

#include <algorithm>

#include "cli/import/keepalived/commands/command_line.hpp"
#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/keepalived.hpp"

namespace relevo::cli::keepalived {
namespace {

using Kind = Finding::Kind;

/// Returns the first argument without surrounding single quotes.
/// keepalived does not accept `'200'` as a number. The import accepts it and adds a warning.
std::string unquoted_number(Findings& findings, const Statement& statement) {
  const auto& word = statement.word(1);
  if (word.size() < 3 || word.front() != '\'' || word.back() != '\'') return word;
  auto inside = word.substr(1, word.size() - 2);
  if (parse_int(inside)) findings.add(Kind::warning, statement.at, msg::keepalived::quoted_number(word, inside));
  return inside;
}

/// Adds an error and returns true if `word` is an undefined variable, such as `$PRIORITY`.
/// The `?` with which syntax.cpp replaces a template placeholder also counts.
bool report_undefined_variable(Findings& findings, const Statement& statement, std::string_view word) {
  if (word.find('$') == std::string_view::npos && word != "?") return false;
  findings.add(Kind::error, statement.at, msg::keepalived::unexpanded_value(statement.word(0), word));
  return true;
}

/// Returns the first `count` arguments of a statement as one string. If a quote is not closed, the words of the parser
/// take their place, in which only double quotes count.
std::string joined_arguments(const Statement& line, std::optional<Words> split, std::size_t count = SIZE_MAX) {
  auto all = std::move(split).value_or(line.words);
  if (!all.empty()) all.erase(all.begin());
  all.resize(std::min(all.size(), count));
  return join(all, " ");
}

/// Returns the command of a `script` line, or nothing if keepalived ignores it.
///
/// keepalived uses only the first argument, which can be a quoted command line. The import also passes unquoted
/// arguments to the script, up to the first vrrp_script keyword. It warns about both the arguments and the keyword.
std::optional<std::string> script_command(Findings& findings, const Statement& line) {
  static const std::vector<std::string> other = {"interval", "timeout", "weight", "fall", "rise", "user", "init_fail"};
  const auto all = with_quotes_removed(line).words;
  const auto own = all.begin() + std::min<std::ptrdiff_t>(2, std::ssize(all));
  const auto end = std::find_first_of(own, all.end(), other.begin(), other.end());
  if (end != all.end())
    findings.add(Kind::warning, line.at, msg::keepalived::settings_after_script(join({end, all.end()}, " ")));
  if (end != own) findings.add(Kind::warning, line.at, msg::keepalived::unquoted_script_arguments(all[1]));
  return read_command(findings, line, static_cast<std::size_t>(end - own) + 1);
}

/// Returns whether `word` is a valid argument of `brd`: `+`, `-` or an IPv4 address.
bool is_broadcast(const std::string& word) {
  const auto ip = parse_ip(word);
  return word == "+" || word == "-" || (ip && ip->family == Address::Family::v4);
}

/// Converts `init_file [NUMBER] [overwrite]` to the value of the tracker's `init-NAME` parameter.
std::string initial_file_value(const Statement& line) {
  std::string number = "0", more;
  for (std::size_t i = 1; i < line.words.size(); ++i) {
    if (parse_int(line.words[i])) number = line.words[i];
    if (line.words[i] == "overwrite") more = " overwrite";
  }
  return number + more;
}

/// Converts a delay to a `fall` or `rise` count: the number of consecutive check results that span at least `time`.
/// The count is at most 999. `Microseconds(1)` is one microsecond, and serves to round the division up.
int results_for_delay(Microseconds time, Microseconds interval) {
  return static_cast<int>(std::min<std::int64_t>((time + interval - Microseconds(1)) / interval, 998)) + 1;
}

/// Parses the interval or timeout of a check. A value of 0 produces a warning, and `fallback` is returned.
Microseconds read_positive_time(Findings& findings, const Statement& line, Microseconds fallback) {
  const auto time = read_time(findings, line, fallback);
  if (time > Microseconds(0)) return time;
  findings.add(Kind::warning, line.at, msg::keepalived::time_not_positive(line.word(0)));
  return fallback;
}

/// Parses a keyword that is specific to vrrp_track_process. Returns false for any other keyword.
bool read_process_line(Findings& findings, const Statement& line, Check& check) {
  const auto& word = line.word(0);
  auto& processes = check.processes;
  const auto number = [&](int low) { return static_cast<std::uint32_t>(read_number(findings, line, low, 65'535, 1)); };
  const auto delay = [&] { return results_for_delay(read_time(findings, line, Microseconds(0)), check.interval); };
  if (word == "param_match")
    processes.match = line.word(1) == "initial" || line.word(1) == "partial" ? line.word(1) : "exact";
  else if (word == "full_command")
    processes.match = processes.match == "name" ? "exact" : processes.match;
  else if (word == "quorum")
    processes.min_count = number(1);
  else if (word == "quorum_max")
    processes.max_count = number(0);
  else if (word == "delay")
    check.fall = check.rise = delay();
  else if (word == "terminate_delay")
    check.fall = delay();
  else if (word == "fork_delay")
    check.rise = delay();
  else
    return false;
  // `quorum_max 0` means that no process may run, which overrides the default minimum of 1.
  if (processes.max_count && *processes.max_count < processes.min_count) processes.min_count = *processes.max_count;
  return true;
}

}  // namespace

Statement with_quotes_removed(const Statement& statement) {
  return {split_quoted(statement.text).value_or(statement.words), {}, false, statement.at, statement.text};
}

std::optional<std::string> read_command(Findings& findings, const Statement& statement, std::size_t word_count) {
  auto for_shell = joined_arguments(statement, split_keeping_escapes(statement.text), word_count);
  if (has_shell_operator(for_shell)) return for_shell;
  auto command = to_shell_command(joined_arguments(statement, split_quoted(statement.text), word_count));
  if (!command) findings.add(Kind::warning, statement.at, msg::keepalived::command_has_open_quote());
  return command;
}

std::optional<Microseconds> read_seconds(std::string_view text) {
  const auto dot = text.find('.');
  const auto whole = dot == 0 ? std::optional<std::uint64_t>(0) : parse_uint(text.substr(0, dot));
  if (!whole || *whole > 100'000'000) return std::nullopt;
  std::int64_t fraction = 0;
  if (dot != std::string_view::npos) {
    auto digits = std::string(text.substr(dot + 1, 6));
    if (digits.empty() && dot == 0) return std::nullopt;
    digits.resize(6, '0');
    const auto read = parse_uint(digits);
    if (!read) return std::nullopt;
    fraction = static_cast<std::int64_t>(*read);
  }
  return std::chrono::seconds(*whole) + Microseconds(fraction);
}

int read_number(Findings& findings, const Statement& statement, int low, int high, int fallback) {
  const auto word = unquoted_number(findings, statement);
  if (report_undefined_variable(findings, statement, word)) return fallback;
  const auto number = parse_int(word);
  if (number && *number >= low && *number <= high) return static_cast<int>(*number);
  findings.add(Kind::warning, statement.at,
               msg::keepalived::invalid_number(statement.word(0), word, low, high, fallback));
  return fallback;
}

Microseconds read_time(Findings& findings, const Statement& statement, Microseconds fallback) {
  const auto word = unquoted_number(findings, statement);
  if (report_undefined_variable(findings, statement, word)) return fallback;
  if (const auto time = read_seconds(word)) return *time;
  findings.add(Kind::warning, statement.at, msg::keepalived::invalid_time(statement.word(0), word));
  return fallback;
}

std::string read_user(Findings& findings, const Statement& statement, std::size_t from) {
  const auto &user = statement.word(from), &group = statement.word(from + 1);
  // Dropping a name would run the script as root.
  for (const auto& name : {user, group})
    if (name.find_first_of(" \t:") != std::string::npos)
      findings.add(Kind::error, statement.at, msg::keepalived::invalid_user_name(name));
  return group.empty() ? user : user + ":" + group;
}

Weight read_weight(Findings& findings, const Statement& statement, std::size_t from) {
  const auto& word = statement.word(from + 1);
  Weight weight;
  const auto number = parse_int(word.starts_with('+') ? word.substr(1) : word);
  if (number && *number >= -254 && *number <= 254)
    weight.points = static_cast<int>(*number);
  else if (!report_undefined_variable(findings, statement, word))
    findings.add(Kind::warning, statement.at, msg::keepalived::invalid_weight(word));
  weight.reverse = statement.word(from + 2) == "reverse";
  return weight;
}

std::optional<Check> read_check(Findings& findings, const Statement& block, CheckKind kind) {
  Check check;
  check.id = {kind, block.word(1)};
  check.at = block.at;
  // A tracked file has the default weight 1. All other checks default to 0.
  if (kind == CheckKind::file) check.weight.points = 1;
  for (const auto& line : block.block) {
    const auto& word = line.word(0);
    if (word == "script") {
      const auto command = script_command(findings, line);
      if (!command) return std::nullopt;
      check.command = *command;
    } else if (word == "process" || word == "file")
      check.command = joined_arguments(line, split_quoted(line.text));
    else if (word == "interval")
      check.interval = read_positive_time(findings, line, check.interval);
    else if (word == "timeout")
      check.timeout = read_positive_time(findings, line, check.interval);
    else if (word == "fall")
      check.fall = read_number(findings, line, 1, 1'000'000, 1);
    else if (word == "rise")
      check.rise = read_number(findings, line, 1, 1'000'000, 1);
    else if (word == "weight")
      check.weight = read_weight(findings, line, 0);
    else if (word == "user")
      check.user = read_user(findings, line, 1);
    else if (word == "init_fail")
      check.init_fail = true;
    else if (word == "init_file")
      check.initial_value = initial_file_value(line);
    else if (kind != CheckKind::process || !read_process_line(findings, line, check))
      warn_unknown_keyword(findings, line, msg::keepalived::in_check());
  }
  // Words after the process name are arguments, so the command line must be compared instead of the name.
  // param_match without arguments requires a process that has no arguments. Both cases need an exact match.
  const bool has_arguments = check.command.find(' ') != std::string::npos;
  if (kind == CheckKind::process && has_arguments == (check.processes.match == "name")) check.processes.match = "exact";
  if (check.command.empty())
    findings.add(Kind::warning, block.at, msg::keepalived::check_without_target(check.id.name));
  return check;
}

std::optional<CheckKind> tracked_kind(std::string_view word) {
  if (word == "track_script") return CheckKind::script;
  if (word == "track_process") return CheckKind::process;
  if (word == "track_file") return CheckKind::file;
  if (word == "track_interface") return CheckKind::interface;
  return std::nullopt;
}

void read_check_references(Findings& findings, const Statement& block, CheckKind kind,
                           std::vector<CheckReference>& references) {
  for (const auto& line : block.block) {
    if (line.words.empty()) continue;
    CheckReference reference{{kind, line.word(0)}, std::nullopt, line.at};
    if (line.word(1) == "weight") reference.weight = read_weight(findings, line, 1);
    // A line holds one name, optionally followed by a weight. Any other words are ignored with a warning.
    if (line.words.size() == 1 || reference.weight) {
      references.push_back(std::move(reference));
      continue;
    }
    findings.add(Kind::warning, line.at, msg::keepalived::text_after_check_name(line.word(1), line.word(0)));
    references.push_back(std::move(reference));
  }
}

bool read_notify(Findings& findings, const Statement& statement, std::vector<Notify>& scripts) {
  const auto& word = statement.word(0);
  static const std::vector<std::string> events = {"notify", "notify_master", "notify_backup", "notify_fault",
                                                  "notify_stop"};
  if (std::find(events.begin(), events.end(), word) == events.end()) return false;
  const auto command = read_command(findings, statement, 1);
  if (!command) return true;
  const auto line = with_quotes_removed(statement);
  Notify script{word == "notify" ? "" : word.substr(7), *command, line.word(2), statement.at};
  // The second argument is a user name. Shell characters in it indicate a command line that was not quoted.
  const auto is_shell = [](char c) { return std::string_view(";&|<>/").find(c) != std::string_view::npos; };
  if (std::any_of(script.user.begin(), script.user.end(), is_shell)) {
    findings.add(Kind::warning, statement.at, msg::keepalived::unquoted_notify_command(script.user));
    return true;
  }
  script.user = read_user(findings, line, 2);
  if (script.command.empty())
    findings.add(Kind::warning, statement.at, msg::keepalived::notify_without_script(word));
  else
    scripts.push_back(std::move(script));
  return true;
}

void read_routes(Findings& findings, const Statement& block, std::vector<Route>& routes) {
  for (const auto& line : block.block) {
    if (line.words.empty()) continue;
    Route route;
    route.at = line.at;
    std::string other;
    for (std::size_t i = 0; i < line.words.size(); ++i) {
      const auto& word = line.words[i];
      if (word == "via" || word == "gw")
        route.gateway = line.word(++i);
      else if (word == "dev")
        route.interface = line.word(++i);
      else if (word == "src")
        route.source = line.word(++i);
      else if (word == "table")
        route.table = line.word(++i);
      else if (word == "to")
        route.destination = line.word(++i);
      else if (route.destination.empty() && (word == "default" || parse_ip(word.substr(0, word.find('/')))))
        route.destination = word;
      else if (word != "no_track") {
        // Skip an unsupported option and its value. `onlink` has no value.
        if (other.empty()) other = word;
        if (word != "onlink") ++i;
      }
    }
    // `via inet ADDRESS` and `via inet6 ADDRESS` are not supported. Clearing the destination rejects the route.
    if (route.gateway == "inet" || route.gateway == "inet6") route.destination.clear();
    if (route.destination.empty() || (route.gateway.empty() && route.interface.empty()))
      findings.add(Kind::warning, line.at,
                   block.word(0) == "static_routes" ? msg::keepalived::static_route_not_imported()
                                                    : msg::keepalived::virtual_route_not_imported());
    else
      routes.push_back(std::move(route));
    if (!other.empty() && !routes.empty() && routes.back().at == line.at)
      findings.add(Kind::warning, line.at, msg::keepalived::route_option_ignored(other));
  }
  if (!routes.empty()) findings.add(Kind::note, block.at, msg::keepalived::routes_need_resource_agents());
}

void read_addresses(Findings& findings, const Statement& block, std::vector<VirtualAddress>& addresses) {
  for (const auto& line : block.block) {
    if (line.words.empty()) continue;
    const auto& word = line.words[0];
    const auto slash = word.find('/');
    const auto ip = parse_ip(word.substr(0, slash));
    const int max_prefix = ip && ip->family == Address::Family::v6 ? 128 : 32;
    const auto prefix =
        slash == std::string::npos ? std::optional<std::int64_t>(max_prefix) : parse_int(word.substr(slash + 1));
    if (report_undefined_variable(findings, line, word)) continue;
    if (!ip || !prefix || *prefix < 0 || *prefix > max_prefix) {
      findings.add(Kind::error, line.at, msg::keepalived::invalid_address(word));
      continue;
    }
    VirtualAddress address;
    address.ip = ip_text(*ip);
    address.prefix = static_cast<int>(*prefix);
    address.at = line.at;
    std::vector<std::string> ignored;
    for (std::size_t i = 1; i < line.words.size(); ++i) {
      if (line.words[i] == "dev")
        address.interface = line.word(++i);
      else if (line.words[i] == "label")
        address.label = line.word(++i);
      else if (const auto& value = line.word(i + 1); line.words[i] == "brd" && is_broadcast(value))
        address.broadcast = value, ++i;
      else if (line.words[i] == "preferred_lft" && (parse_uint(value) || value == "forever"))
        address.preferred_lft = value, ++i;
      else if (line.words[i] == "noprefixroute")
        address.has_no_route = true;
      else if (line.words[i] == "no_track")
        address.is_tracked = false;
      else if (line.words[i] == "scope" && value == "global")
        ++i;
      else
        ignored.push_back(line.words[i]);
    }
    if (!ignored.empty())
      findings.add(Kind::warning, line.at, msg::keepalived::address_options_ignored(word, join(ignored, " ")));
    if (!address.label.empty() && address.label.find(':') == std::string::npos && address.label != address.interface)
      findings.add(Kind::note, line.at, msg::keepalived::invalid_label(address.label));
    addresses.push_back(std::move(address));
  }
}

}  // namespace relevo::cli::keepalived
