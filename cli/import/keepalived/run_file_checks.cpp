// A script becomes built-in checks if they have its meaning on every node. Otherwise it remains a command, which keeps
// its user. Both keep their timing.
#include "cli/import/keepalived/run_file_checks.hpp"

#include <algorithm>
#include <tuple>

#include "cli/import/keepalived/commands/translation.hpp"
#include "common/base/address.hpp"
#include "common/health/timing.hpp"
#include "common/message/codes/import_run_file.hpp"

namespace relevo::cli::keepalived {
namespace {

auto timing_of(const Check& check) {
  return std::tuple(check.interval, check.timeout.value_or(check.interval), check.fall, check.rise);
}

bool is_root_account(const std::string& account) { return account.substr(0, account.find(':')) == "root"; }

/// Returns whether a package probably installs the program, such as /usr/bin/systemctl. Users need not copy it.
bool is_packaged_program(const std::string& path) {
  return system_program(path) != path && !path.starts_with("/usr/local/") && path.find('.') == std::string::npos;
}

/// Returns the user that the file names for the check, if any.
std::string configured_user(const NodeCheck& one) {
  return one.check->user.empty() ? one.configuration->script_user : one.check->user;
}

/// The translation of one node's command.
struct NodeTranslation {
  const NodeCheck* source = nullptr;
  Translation translation;
};

/// Replaces the node's own address in the probes by `at node`.
NodeTranslation at_own_address(NodeTranslation one) {
  const auto own = parse_ip(one.source->address);
  for (auto& probe : one.translation.probes)
    if (own && probe.check.address == ip_text(*own)) probe.check.address = health::node_address;
  return one;
}

bool have_same_checks(const std::vector<NodeTranslation>& all) {
  return std::ranges::all_of(all, [&](const NodeTranslation& one) {
    return std::ranges::equal(one.translation.probes, all[0].translation.probes, {}, &Probe::check, &Probe::check);
  });
}

class CheckConverter {
 public:
  CheckConverter(const std::vector<NodeCheck>& by_node, const Words& virtual_ips, bool has_default_user,
                 Findings& findings)
      : by_node_(by_node),
        first_(*by_node[0].check),
        name_(first_.id.name),
        virtual_ips_(virtual_ips),
        has_default_user_(has_default_user),
        findings_(findings) {}

  std::optional<Words> convert() {
    for (const auto& one : by_node_) {
      if (one.check->id.kind != first_.id.kind) return std::nullopt;
      if (timing_of(*one.check) != timing_of(first_))
        warn(msg::import_run_file::timing_differs(name_, by_node_[0].node, one.node));
      if (one.check->init_fail) warn(msg::import_run_file::init_fail_dropped(name_));
    }
    if (first_.id.kind == CheckKind::process) {
      if (!have_same_command()) return std::nullopt;
      warn(msg::import_run_file::needs_host_processes(name_));
      return Words{timed_text({.kind = health::Check::Kind::process, .argument = first_.command})};
    }
    if (const auto shared = translate()) return builtin_texts(*shared);
    if (!have_same_command()) return std::nullopt;
    explain_command();
    return Words{timed_text({.kind = health::Check::Kind::command, .argument = command_with_user()})};
  }

 private:
  void warn(UserMessage message) { findings_.add(Finding::Kind::warning, first_.at, std::move(message)); }
  void note(UserMessage message) { findings_.add(Finding::Kind::note, first_.at, std::move(message)); }

  [[nodiscard]] bool have_same_command() const {
    return std::ranges::all_of(by_node_, [&](const NodeCheck& one) { return one.check->command == first_.command; });
  }

  /// Returns the built-in checks that all nodes share. If there are none, sets `reason_`.
  std::optional<NodeTranslation> translate() {
    std::vector<NodeTranslation> literal, own;
    for (const auto& one : by_node_) {
      std::string missing;
      auto translation = translate_check(one.check->command, virtual_ips_, [&](const std::string& path) {
        auto script = one.read_script(path);
        if (!script && !is_packaged_program(path)) missing = path;
        return script;
      });
      if (missing.empty()) {
        literal.push_back({&one, std::move(translation)});
        own.push_back(at_own_address(literal.back()));
      } else {
        reason_ = msg::import_run_file::reason_script_missing(missing);
        nodes_without_script_.push_back(one.node);
      }
    }
    if (literal.empty() || (!nodes_without_script_.empty() && !have_same_command())) return std::nullopt;
    const auto& all = have_same_checks(own) ? own : literal;
    const bool is_shared = have_same_checks(all);
    if (is_shared && !all[0].translation.probes.empty()) return all[0];
    reason_ = !is_shared                        ? msg::import_run_file::reason_scripts_differ()
              : all[0].translation.finds_itself ? msg::import_run_file::reason_finds_itself()
                                                : msg::import_run_file::reason_other_meaning();
    return std::nullopt;
  }

  Words builtin_texts(const NodeTranslation& shared) {
    Words texts;
    for (const auto& probe : shared.translation.probes) {
      texts.push_back(timed_text(probe.check));
      note(msg::import_run_file::check_translated(name_, texts.back()));
      if (probe.reads_processes) warn(msg::import_run_file::needs_host_processes(name_));
      if (probe.follows_redirects) note(msg::import_run_file::redirect_not_followed(name_));
      if (probe.names_localhost) note(msg::import_run_file::connects_to_loopback(name_));
    }
    if (shared.translation.omits_virtual_ip_request) note(msg::import_run_file::virtual_ip_request_dropped(name_));
    for (const auto& node : nodes_without_script_)
      warn(msg::import_run_file::script_assumed_equal(name_, shared.source->node, node));
    for (const auto& one : by_node_)
      if (const auto user = configured_user(one); !user.empty() && !is_root_account(user))
        note(msg::import_run_file::user_not_needed(name_, user));
    return texts;
  }

  void explain_command() {
    std::optional<Probe> closest;
    for (const auto& one : by_node_)
      if (!closest) closest = closest_check(one.check->command, virtual_ips_, one.read_script);
    const auto advice = closest ? msg::import_run_file::advice_closest(timed_text(closest->check))
                        : reason_.is(msg::import_run_file::reason_script_missing)
                            ? msg::import_run_file::advice_copy_script()
                            : msg::import_run_file::advice_any_check();
    warn(msg::import_run_file::check_remains_command(name_, reason_, advice));
    if (closest && closest->reads_processes) warn(msg::import_run_file::needs_host_processes(name_));
  }

  /// If the nodes have different users, the command gets the first one that is not root.
  std::string command_with_user() {
    for (const auto& one : by_node_) {
      auto user = configured_user(one);
      // With enable_script_security, keepalived never falls back to root.
      if (user.empty() && (has_default_user_ || one.configuration->script_security)) user = default_script_user;
      if (user.empty() || is_root_account(user)) continue;
      note(msg::import_run_file::runs_as_user(name_, user));
      return command_as_user(first_.command, user);
    }
    for (const auto& one : by_node_) {
      if (configured_user(one).empty()) warn(msg::import_run_file::runs_as_root(name_));
      if (one.configuration->script_security) warn(msg::import_run_file::script_security_dropped(name_));
    }
    return first_.command;
  }

  std::chrono::milliseconds limited_time(const char* keyword, Microseconds time) {
    const auto wanted = std::chrono::round<std::chrono::milliseconds>(time);
    const auto value = std::clamp(wanted, health::min_check_time, health::max_check_time);
    if (value != wanted)
      warn(msg::import_run_file::timing_limited(name_, keyword, fmt::format("{} ms", value.count())));
    return value;
  }

  std::uint32_t limited_count(const char* keyword, int count) {
    const auto wanted = static_cast<std::uint32_t>(count);
    if (wanted > health::max_check_count)
      warn(msg::import_run_file::timing_limited(name_, keyword, health::max_check_count));
    return std::min(wanted, health::max_check_count);
  }

  /// Returns the text of the check with the timing of the first node. It omits each value that is the default.
  std::string timed_text(health::Check check) {
    const auto defaults = health::tracker_timing(health::with_default_options(check));
    const auto unless_default = [](auto value, auto fallback) { return value == fallback ? decltype(value){} : value; };
    auto& options = check.options;
    auto timeout = first_.timeout.value_or(first_.interval);
    if (options.timeout.count() != 0) timeout = std::min<Microseconds>(timeout, options.timeout);
    // A search for a process does not wait for anything.
    const bool can_wait = check.kind != health::Check::Kind::process && check.kind != health::Check::Kind::file;
    options.timeout = unless_default(can_wait ? limited_time("timeout", timeout) : defaults.timeout, defaults.timeout);
    options.interval = unless_default(limited_time("interval", first_.interval), defaults.interval);
    options.fall = unless_default(limited_count("fall", first_.fall), defaults.fall);
    options.rise = unless_default(limited_count("rise", first_.rise), defaults.rise);
    return health::check_text(check, health::loopback_address);
  }

  const std::vector<NodeCheck>& by_node_;
  const Check& first_;
  const std::string& name_;
  const Words& virtual_ips_;
  bool has_default_user_;
  Findings& findings_;
  UserMessage reason_;  ///< why the check remains a command
  Words nodes_without_script_;
};

}  // namespace

std::optional<Words> convert_check(const std::vector<NodeCheck>& by_node, const Words& virtual_ips,
                                   bool has_default_user, Findings& findings) {
  return CheckConverter(by_node, virtual_ips, has_default_user, findings).convert();
}

}  // namespace relevo::cli::keepalived
