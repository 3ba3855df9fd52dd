// Converts the checks, priorities and notification settings of a plan to parameters of ocf:relevo:tracker.
// agents/tracker/rules.hpp describes the parameter formats.
#include <algorithm>
#include <cctype>
#include <map>
#include <set>

#include "cli/import/keepalived/commands/command_line.hpp"
#include "cli/import/keepalived/import_change.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::keepalived {
namespace {

/// The check interval for files and interfaces.
constexpr Microseconds short_interval = std::chrono::milliseconds(500);

bool is_plain_word(const std::string& text) {
  return !text.empty() && std::all_of(text.begin(), text.end(), [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || std::string_view("_-.@/+").find(c) != std::string::npos;
  });
}

/// Formats a duration in seconds for the tracker, which has a resolution of 1 ms. The range is 1 ms to one day.
std::string tracker_seconds(Microseconds time) {
  const auto millis = std::clamp<std::int64_t>(time.count() / 1000, 1, 86'400'000);
  return fmt::format("{}.{:03}", millis / 1000, millis % 1000);
}

/// Returns the tracker's command for a check, or the path for a tracked file. `check` is null for an interface.
std::string command_for(const CheckId& id, const Check* check) {
  if (id.kind == CheckKind::interface) return "carrier " + id.name;
  if (id.kind == CheckKind::process) {
    const auto& [match, min_count, max_count] = check->processes;
    const bool is_plain_name = is_plain_word(check->command) && check->command.find('/') == std::string::npos;
    if (match == "name" && min_count == 1 && !max_count && is_plain_name) return "pidof " + check->command;
    return fmt::format("processes {} {} {} {}", min_count, max_count ? *max_count : UINT32_MAX, match, check->command);
  }
  // `/dev/tcp` and `[[` are bash features that /bin/sh may lack.
  const bool is_for_bash = id.kind == CheckKind::script &&
                           (check->command.starts_with("</dev/") || check->command.find("[[ ") != std::string::npos);
  return is_for_bash ? "bash -c " + shell_word(check->command) : check->command;
}

std::string user_of(const std::string& user, const Configuration& configuration) {
  return user.empty() ? configuration.script_user : user;
}

/// Appends the parameters `check-NAME`, `script-NAME` and, if needed, `init-NAME`. `check` is null for an interface.
void add_check(edit::Pairs& pairs, const CheckId& id, const Check* check, const Configuration& configuration) {
  const auto name = tracker_name(id);
  // File and interface checks start no process, so a short interval is cheap.
  const bool has_short_interval = id.kind == CheckKind::file || id.kind == CheckKind::interface;
  auto options = fmt::format("interval={}", tracker_seconds(has_short_interval ? short_interval : check->interval));
  if (id.kind == CheckKind::file) options += " number";
  if (id.kind == CheckKind::interface) {
    // After the carrier returns, the node must rejoin the cluster before it becomes eligible. Otherwise two nodes
    // would hold the address. The rise count is therefore at least 4.
    constexpr std::int64_t min_rise_count = 4;
    const auto found = configuration.interface_delays.find(id.name);
    const auto delays = found == configuration.interface_delays.end() ? InterfaceDelays{} : found->second;
    // Converts a delay to the number of consecutive results that span it, at most 999.
    const auto result_count = [](Microseconds time) {
      return std::min<std::int64_t>((time + short_interval - Microseconds(1)) / short_interval, 998) + 1;
    };
    options +=
        fmt::format(" fall={} rise={}", result_count(delays.down), std::max(result_count(delays.up), min_rise_count));
  }
  if (!has_short_interval) {
    options += fmt::format(" timeout={} fall={} rise={}", tracker_seconds(check->timeout.value_or(check->interval)),
                           std::min(check->fall, 999), std::min(check->rise, 999));
    if (check->init_fail) options += " init-fail";
    if (check->ignores_initial_failures) options += " sleeps";
    const auto& user = user_of(check->user, configuration);
    if (id.kind == CheckKind::script && !user.empty()) options += " user=" + user;
  }
  pairs.emplace_back("check-" + name, options);
  pairs.emplace_back("script-" + name, command_for(id, check));
  if (check != nullptr && !check->initial_value.empty()) pairs.emplace_back("init-" + name, check->initial_value);
}

/// Appends `notify-LISTENER-EVENT` for each script, and `user-LISTENER-EVENT` if a user is configured.
void add_scripts(edit::Pairs& pairs, const std::string& target, const std::vector<Notify>& scripts,
                 const Configuration& configuration) {
  for (const auto& script : scripts) {
    const auto name = fmt::format("{}-{}", sanitize_id(target), script.event.empty() ? "any" : script.event);
    pairs.emplace_back("notify-" + name, script.command);
    if (const auto& user = user_of(script.user, configuration); !user.empty()) pairs.emplace_back("user-" + name, user);
  }
}

/// Appends one node's notification parameters for a service: the scripts, the member instances and the mail flag.
void add_notify_targets(edit::Pairs& pairs, const Service& service, std::size_t candidate,
                        const Configuration& configuration) {
  const auto* group = service.groups[candidate];
  const auto& instances = service.instances[candidate];
  std::vector<std::string> members;
  bool sends_mail = group != nullptr && group->sends_mail;
  for (const auto* instance : instances) {
    if (group != nullptr || instances.size() > 1) members.push_back(sanitize_id(instance->name));
    add_scripts(pairs, notify_name(service, candidate, *instance), instance->scripts, configuration);
    sends_mail = sends_mail || instance->sends_mail;
  }
  if (group != nullptr) add_scripts(pairs, service.name, group->scripts, configuration);
  if (!members.empty()) pairs.emplace_back("members-" + sanitize_id(service.name), join(members, " "));
  if (sends_mail && !configuration.mail.to.empty()) pairs.emplace_back("mail-" + sanitize_id(service.name), "yes");
}

/// Appends the mail and FIFO parameters, which apply to all services of a node.
void add_mail_and_fifos(edit::Pairs& pairs, const Configuration& configuration) {
  const auto& mail = configuration.mail;
  if (!mail.to.empty()) {
    auto options = fmt::format("to={} server={} port={}", join(mail.to, ","), mail.server, mail.port);
    for (const auto& [name, value] :
         {std::pair{"from", mail.from}, {"helo", mail.helo}, {"about", configuration.router_id}})
      if (!value.empty() && value.find(' ') == std::string::npos) options += fmt::format(" {}={}", name, value);
    pairs.emplace_back("mail", options);
  }
  for (const auto& [name, pipe] : configuration.fifos) {
    if (pipe.path.empty()) continue;
    pairs.emplace_back("pipe-" + name, pipe.path);
    if (!pipe.reader.empty()) pairs.emplace_back("reader-" + name, pipe.reader);
  }
}

}  // namespace

std::string notify_name(const Service& service, std::size_t candidate, const Instance& instance) {
  const bool is_alone = service.groups[candidate] == nullptr && service.instances[candidate].size() == 1;
  return is_alone ? service.name : instance.name;
}

std::string tracker_name(const CheckId& check) {
  const char* kind = check.kind == CheckKind::process     ? "process-"
                     : check.kind == CheckKind::file      ? "file-"
                     : check.kind == CheckKind::interface ? "interface-"
                                                          : "";
  return kind + sanitize_id(check.name);
}

edit::Pairs tracker_parameters(const ImportPlan& plan, const std::string& node_name) {
  edit::Pairs pairs;
  std::set<std::string> known;
  const auto found = std::find_if(plan.node_files.begin(), plan.node_files.end(),
                                  [&](const NodeFile& one) { return one.name == node_name; });
  if (found == plan.node_files.end()) return pairs;
  const auto& configuration = found->configuration;
  for (const auto& service : plan.services)
    for (std::size_t i = 0; is_importable(service) && i < service.candidates.size(); ++i) {
      const auto& candidate = service.candidates[i];
      if (candidate.node_name != node_name) continue;
      std::vector<std::string> weights, addresses;
      for (const auto& weighted : candidate.checks) {
        const auto check = configuration.checks.find(weighted.check);
        const auto name = tracker_name(weighted.check);
        weights.push_back(fmt::format("{}:{}{}", name, weighted.weight.points, weighted.weight.reverse ? "r" : ""));
        if (known.insert(name).second)
          add_check(pairs, weighted.check, check == configuration.checks.end() ? nullptr : &check->second,
                    configuration);
      }
      for (const auto& address : service.addresses)
        addresses.push_back(address.zone.empty() ? address.ip
                                                 : address.ip + "%" + address_on(service, i, address).interface);
      auto options = fmt::format("priority={}", candidate.base_priority);
      if (!weights.empty()) options += " checks=" + join(weights, ",");
      if (candidate.nopreempt) options += " nopreempt";
      if (const auto delay = service.instances[i].front()->preempt_delay;
          delay > Microseconds(0) && !candidate.nopreempt)
        options += " delay=" + tracker_seconds(delay);
      if (plan.checks_decide) options += " checks-decide";
      if (!addresses.empty()) options += " addresses=" + join(addresses, ",");
      pairs.emplace_back("instance-" + sanitize_id(service.name), options);
      add_notify_targets(pairs, service, i, configuration);
    }
  if (!pairs.empty()) add_mail_and_fifos(pairs, configuration);
  std::sort(pairs.begin(), pairs.end());
  return pairs;
}

}  // namespace relevo::cli::keepalived
