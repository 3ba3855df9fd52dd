// Converts the checks, priorities and notification settings of a plan to parameters of ocf:relevo:tracker.
// agents/tracker/rules.hpp describes the parameter formats.
#include <algorithm>
#include <cctype>
#include <map>
#include <set>

#include "cli/keepalived/takeover.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::keepalived {
namespace {

/// The check interval for files and interfaces.
constexpr Seconds quick = std::chrono::milliseconds(500);

/// Quotes the text as one shell word.
std::string shell_word(const std::string& text) {
  std::string out = "'";
  for (const char c : text) out += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return out + "'";
}

bool is_plain_word(const std::string& text) {
  return !text.empty() && std::all_of(text.begin(), text.end(), [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || std::string_view("_-.@/+").find(c) != std::string::npos;
  });
}

/// Formats a duration in seconds for the tracker, which has a resolution of 1 ms. The range is 1 ms to one day.
std::string tracker_seconds(Seconds time) {
  const auto thousandths = std::clamp<std::int64_t>(time.count() / 1000, 1, 86'400'000);
  return fmt::format("{}.{:03}", thousandths / 1000, thousandths % 1000);
}

/// Returns the tracker's command for a check, or the path for a tracked file. `check` is null for an interface.
std::string command_for(const CheckId& id, const Check* check) {
  if (id.kind == CheckKind::interface) return "carrier " + id.name;
  if (id.kind == CheckKind::process) {
    const auto& [match, least, most] = check->processes;
    const bool is_plain_name = is_plain_word(check->command) && check->command.find('/') == std::string::npos;
    if (match == "name" && least == 1 && !most && is_plain_name) return "pidof " + check->command;
    return fmt::format("processes {} {} {} {}", least, most ? *most : UINT32_MAX, match, check->command);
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
void add_check(verbs::Pairs& pairs, const CheckId& id, const Check* check, const Configuration& configuration) {
  const auto name = tracker_name(id);
  // File and interface checks start no process, so a short interval is cheap.
  const bool is_quick = id.kind == CheckKind::file || id.kind == CheckKind::interface;
  auto words = fmt::format("interval={}", tracker_seconds(is_quick ? quick : check->interval));
  if (id.kind == CheckKind::file) words += " number";
  if (id.kind == CheckKind::interface) {
    // After the carrier returns, the node must rejoin the cluster before it becomes eligible. Otherwise two nodes
    // would hold the address. The rise count is therefore at least 4.
    constexpr std::int64_t to_find_others = 4;
    const auto found = configuration.patience.find(id.name);
    const auto patience = found == configuration.patience.end() ? Patience{} : found->second;
    // Converts a delay to the number of consecutive results that span it, at most 999.
    const auto looks = [](Seconds time) {
      return std::min<std::int64_t>((time + quick - Seconds(1)) / quick, 998) + 1;
    };
    words += fmt::format(" fall={} rise={}", looks(patience.down), std::max(looks(patience.up), to_find_others));
  }
  if (!is_quick) {
    words += fmt::format(" timeout={} fall={} rise={}", tracker_seconds(check->timeout.value_or(check->interval)),
                         std::min(check->fall, 999), std::min(check->rise, 999));
    if (check->init_fail) words += " init-fail";
    if (check->sleeps) words += " sleeps";
    const auto& user = user_of(check->user, configuration);
    if (id.kind == CheckKind::script && !user.empty()) words += " user=" + user;
  }
  pairs.emplace_back("check-" + name, words);
  pairs.emplace_back("script-" + name, command_for(id, check));
  if (check != nullptr && !check->first_number.empty()) pairs.emplace_back("init-" + name, check->first_number);
}

/// Appends `notify-LISTENER-EVENT` for each script, and `user-LISTENER-EVENT` if a user is configured.
void add_scripts(verbs::Pairs& pairs, const std::string& listener, const std::vector<Notify>& scripts,
                 const Configuration& configuration) {
  for (const auto& script : scripts) {
    const auto name = fmt::format("{}-{}", plain_name(listener), script.event.empty() ? "any" : script.event);
    pairs.emplace_back("notify-" + name, script.command);
    if (const auto& user = user_of(script.user, configuration); !user.empty()) pairs.emplace_back("user-" + name, user);
  }
}

/// Appends one node's notification parameters for a service: the scripts, the member instances and the mail flag.
void add_listeners(verbs::Pairs& pairs, const Service& service, std::size_t candidate,
                   const Configuration& configuration) {
  const auto* group = service.groups[candidate];
  const auto& instances = service.instances[candidate];
  std::vector<std::string> members;
  bool sends_mail = group != nullptr && group->sends_mail;
  for (const auto* instance : instances) {
    if (group != nullptr || instances.size() > 1) members.push_back(plain_name(instance->name));
    add_scripts(pairs, listener_of(service, candidate, *instance), instance->scripts, configuration);
    sends_mail = sends_mail || instance->sends_mail;
  }
  if (group != nullptr) add_scripts(pairs, service.name, group->scripts, configuration);
  if (!members.empty()) pairs.emplace_back("members-" + plain_name(service.name), join(members, " "));
  if (sends_mail && !configuration.mail.to.empty()) pairs.emplace_back("mail-" + plain_name(service.name), "yes");
}

/// Appends the mail and FIFO parameters, which apply to all services of a node.
void add_messages(verbs::Pairs& pairs, const Configuration& configuration) {
  const auto& mail = configuration.mail;
  if (!mail.to.empty()) {
    auto words = fmt::format("to={} server={} port={}", join(mail.to, ","), mail.server, mail.port);
    for (const auto& [name, value] :
         {std::pair{"from", mail.from}, {"helo", mail.helo}, {"about", configuration.router_id}})
      if (!value.empty() && value.find(' ') == std::string::npos) words += fmt::format(" {}={}", name, value);
    pairs.emplace_back("mail", words);
  }
  for (const auto& [name, pipe] : configuration.pipes) {
    if (pipe.path.empty()) continue;
    pairs.emplace_back("pipe-" + name, pipe.path);
    if (!pipe.reader.empty()) pairs.emplace_back("reader-" + name, pipe.reader);
  }
}

}  // namespace

std::string listener_of(const Service& service, std::size_t candidate, const Instance& instance) {
  const bool is_alone = service.groups[candidate] == nullptr && service.instances[candidate].size() == 1;
  return is_alone ? service.name : instance.name;
}

std::string tracker_name(const CheckId& check) {
  const char* kind = check.kind == CheckKind::process     ? "process-"
                     : check.kind == CheckKind::file      ? "file-"
                     : check.kind == CheckKind::interface ? "interface-"
                                                          : "";
  return kind + plain_name(check.name);
}

verbs::Pairs tracker_parameters(const Plan& plan, const std::string& server) {
  verbs::Pairs pairs;
  std::set<std::string> known;
  const auto found =
      std::find_if(plan.servers.begin(), plan.servers.end(), [&](const Server& one) { return one.name == server; });
  if (found == plan.servers.end()) return pairs;
  const auto& configuration = found->configuration;
  for (const auto& service : plan.services)
    for (std::size_t i = 0; is_carried(service) && i < service.candidates.size(); ++i) {
      const auto& candidate = service.candidates[i];
      if (candidate.server != server) continue;
      std::vector<std::string> uses, addresses;
      for (const auto& part : candidate.parts) {
        const auto check = configuration.checks.find(part.check);
        const auto name = tracker_name(part.check);
        uses.push_back(fmt::format("{}:{}{}", name, part.weight.points, part.weight.reverse ? "r" : ""));
        if (known.insert(name).second)
          add_check(pairs, part.check, check == configuration.checks.end() ? nullptr : &check->second, configuration);
      }
      for (const auto& address : service.addresses)
        addresses.push_back(address.zone.empty() ? address.ip
                                                 : address.ip + "%" + address_on(service, i, address).interface);
      auto words = fmt::format("priority={}", candidate.base);
      if (!uses.empty()) words += " checks=" + join(uses, ",");
      if (candidate.nopreempt) words += " nopreempt";
      if (const auto delay = service.instances[i].front()->preempt_delay; delay > Seconds(0) && !candidate.nopreempt)
        words += " delay=" + tracker_seconds(delay);
      if (plan.checks_decide) words += " checks-decide";
      if (!addresses.empty()) words += " addresses=" + join(addresses, ",");
      pairs.emplace_back("instance-" + plain_name(service.name), words);
      add_listeners(pairs, service, i, configuration);
    }
  if (!pairs.empty()) add_messages(pairs, configuration);
  std::sort(pairs.begin(), pairs.end());
  return pairs;
}

}  // namespace relevo::cli::keepalived
