// Parses the parameters of the tracker agent. rules.hpp documents their syntax.
#include "agents/tracker/rules.hpp"

#include <algorithm>
#include <array>

#include "agents/tracker/builtin_check.hpp"
#include "common/base/text.hpp"
#include "common/health/check.hpp"
#include "common/message/codes/health_check.hpp"
#include "common/message/codes/tracker.hpp"
#include "resmgr/model/check_secrets.hpp"

namespace relevo::agents::tracker {
namespace {

tl::unexpected<Error> invalid_value(const std::string& parameter, const std::string& word) {
  return fail(ErrorKind::invalid, msg::tracker::invalid_value(parameter, word));
}

/// Splits a word at the first `at`. The second part is empty if the word has no such character.
std::pair<std::string, std::string> split_once(const std::string& word, char at) {
  const auto place = word.find(at);
  if (place == std::string::npos) return {word, ""};
  return {word.substr(0, place), word.substr(place + 1)};
}

/// Parses seconds with up to three decimal places, such as `0.5`. The maximum is one day.
std::optional<Duration> seconds_of(const std::string& text) {
  const auto [whole, part] = split_once(text, '.');
  const auto seconds = parse_uint(whole.empty() ? "0" : whole);
  if (!seconds || *seconds > 86'400 || part.size() > 3) return std::nullopt;
  const auto rest = parse_uint((part + "000").substr(0, 3));
  if (!rest) return std::nullopt;
  return std::chrono::seconds(*seconds) + std::chrono::milliseconds(*rest);
}

Result<Check> read_check(const std::string& parameter, const std::string& text) {
  Check check;
  check.name = parameter.substr(6);
  for (const auto& word : words(text)) {
    const auto [name, value] = split_once(word, '=');
    const auto time = seconds_of(value);
    const auto number = parse_uint(value);
    if (name == "interval" && time && *time > Duration{})
      check.interval = *time;
    else if (name == "timeout" && time && *time > Duration{})
      check.timeout = *time;
    else if (name == "fall" && number && *number > 0 && *number < 1000)
      check.fall = static_cast<std::uint32_t>(*number);
    else if (name == "rise" && number && *number > 0 && *number < 1000)
      check.rise = static_cast<std::uint32_t>(*number);
    else if (name == "user" && !value.empty())
      check.user = value;
    else if (word == "init-fail")
      check.init_fail = true;
    else if (word == "sleeps")
      check.ignores_initial_failures = true;
    else if (word == "number")
      check.is_tracked_file = true;
    else
      return invalid_value(parameter, word);
  }
  if (check.timeout == Duration{}) check.timeout = check.interval;
  return check;
}

/// Reads what a check does, from either of the two parameters that can define it.
Status read_check_action(Check& check, const std::map<std::string, std::string>& parameters) {
  const auto typed = parameters.find(health::typed_check_prefix + check.name);
  const auto script = parameters.find(health::script_prefix + check.name);
  const bool is_typed = typed != parameters.end();
  if (is_typed && script != parameters.end())
    return fail(ErrorKind::invalid, msg::health_check::parameter_conflict(script->first));
  if (!is_typed && (script == parameters.end() || trim(script->second).empty()))
    return fail(ErrorKind::invalid, msg::tracker::script_missing("check-" + check.name, check.name));
  const auto action = is_typed ? health::parse_check(typed->second, health::loopback_address)
                               : health::check_from_script(script->second);
  if (!action) return invalid_value(typed->first, model::without_check_secrets(typed->first, typed->second));
  // `check-NAME` has the timing. The other agent also needs the timeout, and it finds the address of the node.
  if (health::type_of(*action).command_prefix && action->address != health::node_address)
    check.script = health::tracker_script(health::with_default_options(*action));
  else
    check.agent_check = health::check_text(*action, health::loopback_address);
  // The agent must reach its own timeout first, because only it can give the reason.
  if (!check.agent_check.empty() && action->options.timeout != 0ms) check.timeout = action->options.timeout + 1s;
  check.has_secret_name = !is_typed && !health::is_numbered_name(check.name, health::check_name(*action)) &&
                          model::without_check_secrets(script->first, script->second) != script->second;
  return {};
}

Result<Instance> read_instance(const std::string& parameter, const std::string& text) {
  Instance instance;
  instance.name = parameter.substr(9);
  for (const auto& word : words(text)) {
    const auto [name, value] = split_once(word, '=');
    const auto number = parse_int(value);
    if (name == "priority" && number && *number >= 1 && *number <= 255)
      instance.priority = *number;
    else if (word == "nopreempt")
      instance.nopreempt = true;
    else if (name == "addresses" && !value.empty())
      instance.addresses = split(value, ',');
    else if (const auto delay = seconds_of(value); name == "delay" && delay)
      instance.preempt_delay = *delay;
    else if (word == "checks-decide")
      instance.checks_decide = true;
    else if (name != "checks")
      return invalid_value(parameter, word);
    if (name != "checks") continue;
    for (const auto& one : split(value, ',')) {
      auto [check, weight] = split_once(one, ':');
      CheckWeight weighted{check, 0, weight.ends_with('r')};
      if (weighted.reverse) weight.pop_back();
      if (weight.starts_with('+')) weight.erase(0, 1);
      const auto parsed_weight = weight.empty() ? std::optional<std::int64_t>(0) : parse_int(weight);
      if (check.empty() || !parsed_weight || *parsed_weight > max_weight || *parsed_weight < -max_weight)
        return invalid_value(parameter, one);
      weighted.weight = *parsed_weight;
      instance.check_weights.push_back(std::move(weighted));
    }
  }
  return instance;
}

/// Splits `notify-NAME-master` into `{NAME, master}`. NAME may contain hyphens.
std::pair<std::string, std::string> split_notify_parameter(const std::string& parameter) {
  const auto begin = parameter.find('-') + 1, end = std::max(parameter.rfind('-'), begin);
  return {parameter.substr(begin, end - begin), end < parameter.size() ? parameter.substr(end + 1) : ""};
}

NotifyTarget* find_notify_target(Rules& rules, const std::string& name) {
  for (auto& instance : rules.instances)
    for (auto& target : instance.notify_targets)
      if (target.name == name) return &target;
  return nullptr;
}

Instance* find_instance(Rules& rules, const std::string& name) {
  const auto found =
      std::find_if(rules.instances.begin(), rules.instances.end(), [&](const auto& one) { return one.name == name; });
  return found == rules.instances.end() ? nullptr : &*found;
}

Status read_mail(Mail& mail, const std::string& text) {
  for (const auto& word : words(text)) {
    const auto [name, value] = split_once(word, '=');
    auto* place = name == "from"     ? &mail.from
                  : name == "server" ? &mail.server
                  : name == "port"   ? &mail.port
                  : name == "helo"   ? &mail.helo
                  : name == "about"  ? &mail.subject_prefix
                                     : nullptr;
    if (value.empty() || (place == nullptr && name != "to")) return invalid_value("mail", word);
    if (place != nullptr)
      *place = value;
    else
      mail.to = split(value, ',');
  }
  return {};
}

/// Parses the remaining parameters. Some refer to checks and instances, so those must have been read first.
Status read_other_parameter(Rules& rules, const std::string& name, const std::string& text) {
  const auto suffix = name.substr(std::min(name.find('-'), name.size() - 1) + 1);
  if (name == "mail") return read_mail(rules.mail, text);
  if (name.starts_with("pipe-")) rules.fifos[suffix].path = text;
  if (name.starts_with("reader-")) rules.fifos[suffix].reader = text;
  if (name.starts_with("mail-"))
    if (auto* instance = find_instance(rules, suffix)) instance->sends_mail = text == "yes";
  if (const auto check = rules.checks.find(suffix); name.starts_with("init-") && check != rules.checks.end()) {
    const auto fields = words(text);
    if (fields.empty() || !parse_int(fields[0])) return invalid_value(name, text);
    check->second.initial_value = fields[0];
    check->second.overwrites_file = fields.size() > 1 && fields[1] == "overwrite";
  }
  if (!name.starts_with("notify-")) return {};
  const auto [target, event] = split_notify_parameter(name);
  constexpr std::array known = {"master", "backup", "fault", "stop", "any"};
  auto* found = find_notify_target(rules, target);
  if (found == nullptr || std::find(known.begin(), known.end(), event) == known.end())
    return fail(ErrorKind::invalid, msg::tracker::unknown_notify_parameter(name));
  found->scripts[event].command = text;
  // Earlier imports put `runuser` into the command itself, and that program must be run by root.
  if (text.starts_with("runuser ")) found->scripts[event].user = "root";
  return {};
}

}  // namespace

Result<Rules> read_rules(const std::map<std::string, std::string>& parameters) {
  Rules rules;
  for (const auto& [name, text] : parameters) {
    if (name.starts_with("check-")) {
      auto check = read_check(name, text);
      if (!check) return pass(check.error());
      if (const auto done = read_check_action(*check, parameters); !done) return pass(done.error());
      const auto builtin = parse_builtin_check(check->script);
      check->requires_file = builtin && builtin->kind == BuiltinCheck::Kind::file && !builtin->is_negated;
      rules.checks.emplace(check->name, std::move(*check));
    } else if (name.starts_with("instance-")) {
      auto instance = read_instance(name, text);
      if (!instance) return pass(instance.error());
      const auto members = parameters.find("members-" + instance->name);
      const bool is_group = members != parameters.end();
      if (is_group)
        for (const auto& member : words(members->second)) instance->notify_targets.push_back({member});
      instance->notify_targets.push_back({instance->name, is_group});
      rules.instances.push_back(std::move(*instance));
    }
  }
  for (const auto& [name, text] : parameters)
    if (const auto done = read_other_parameter(rules, name, text); !done) return pass(done.error());
  // A `user-` parameter applies to a notify script, so it is read after all scripts are known.
  for (const auto& [name, text] : parameters)
    if (name.starts_with("user-")) {
      const auto [target, event] = split_notify_parameter(name);
      if (auto* found = find_notify_target(rules, target); found != nullptr && found->scripts.contains(event))
        found->scripts[event].user = text;
    }
  for (const auto& instance : rules.instances)
    for (const auto& weighted : instance.check_weights)
      if (!rules.checks.contains(weighted.check))
        return fail(ErrorKind::invalid, msg::tracker::check_missing(instance.name, weighted.check));
  return rules;
}

}  // namespace relevo::agents::tracker
