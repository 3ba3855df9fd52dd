// An option always wins over a finding, and a finding over a question.
#include "cli/commands/fencing/setup_dialog.hpp"

#include <unistd.h>

#include <algorithm>

#include "cli/doctor/agents.hpp"
#include "cli/sbd_admin/settings.hpp"
#include "cli/session/stored_secrets.hpp"
#include "cli/support/output.hpp"
#include "cli/support/prompt.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/fencing_setup.hpp"
#include "membership/arbiter/proof.hpp"

namespace relevo::cli::fencing {
namespace {

namespace text = msg::fencing_setup;
using fencing_plan::Access;
using fencing_plan::Arrangement;
using fencing_plan::Situation;
using NodeValues = std::map<std::string, std::string>;

bool has_terminal() { return ::isatty(STDIN_FILENO) == 1; }

/// Asks on a terminal. Elsewhere, it collects the options that would have answered the questions.
class Questions {
 public:
  /// An empty answer selects `suggestion`.
  std::string ask_for(const std::string& subject, const std::string& option, const std::string& suggestion = {},
                      bool is_secret = false) {
    std::string answer;
    if (has_terminal()) {
      const auto shown = suggestion.empty() ? "" : is_secret ? " [the same]" : " [" + suggestion + "]";
      answer = prompt_line((subject + shown + ": ").c_str(), is_secret);
      if (!is_secret) answer = std::string(trim(answer));
      if (answer.empty()) answer = suggestion;
    }
    if (answer.empty() && std::ranges::count(missing_, option) == 0) missing_.push_back(option);
    return answer;
  }

  [[nodiscard]] Status check_complete() const {
    return missing_.empty() ? Status() : fail(ErrorKind::invalid, text::options_missing(join(missing_, " ")));
  }

 private:
  std::vector<std::string> missing_;
};

/// Reads values of the form `VALUE`, for all nodes, or `NODE=VALUE`.
Result<NodeValues> values_by_node(const std::vector<std::string>& given, const char* option,
                                  const Situation& situation) {
  std::vector<std::string> nodes;
  for (const auto& [node, host] : situation.hosts) nodes.push_back(node);
  NodeValues values;
  for (const auto& word : given) {
    const auto equals = word.find('=');
    const bool names_node = equals != std::string::npos && word.find('/') > equals;
    const auto node = names_node ? sbd_admin::find_node_name(word.substr(0, equals), nodes) : "";
    if (!node) return in_context(node.error(), option);
    const auto value = names_node ? word.substr(equals + 1) : word;
    if (value.empty() || !values.emplace(*node, value).second)
      return fail(ErrorKind::invalid, text::value_invalid(option));
  }
  if (const auto common = values.extract(""))
    for (const auto& node : nodes) values.emplace(node, common.mapped());
  return values;
}

Result<std::string> read_secret_file(const std::string& path) {
  auto content = io::read_file(path == "-" ? "/dev/stdin" : path, 64U << 10);
  if (!content) return content;
  auto secret = session::secret_from_file(*content);
  if (secret.empty() || secret.find_first_of(std::string("\r\n\0", 3)) != std::string::npos)
    return fail(ErrorKind::invalid, text::secret_file_invalid(path));
  return secret;
}

/// Reads each file once, because a pipe cannot be read again.
Result<NodeValues> read_passwords(const SetupOptions& options, const Situation& situation) {
  auto passwords = values_by_node(options.password_files, "--password-file", situation);
  if (!passwords) return passwords;
  std::map<std::string, Result<std::string>> files;
  for (auto& [node, value] : *passwords) {
    if (!files.contains(value)) files.emplace(value, read_secret_file(value));
    const auto& password = files.at(value);
    if (!password) return pass(password.error());
    value = *password;
  }
  return passwords;
}

std::string options_for(const Arrangement& arrangement) {
  std::vector<std::string> options;
  if (arrangement.device != nullptr) options.push_back(fmt::format("--device {}", arrangement.device->name));
  if (arrangement.softdog) options.emplace_back("--softdog");
  const bool implies_watchdog =
      arrangement.softdog || arrangement.disk || (arrangement.arbiter && arrangement.device == nullptr);
  if (arrangement.watchdog && !implies_watchdog) options.emplace_back("--watchdog");
  if (arrangement.disk) options.emplace_back("--disk PATH");
  if (arrangement.arbiter) options.emplace_back("--arbiter HOST");
  return options.empty() ? "" : " (" + join(options, " ") + ")";
}

Result<Arrangement> choose_offer(const Situation& situation, const SetupOptions& options) {
  const auto offers = fencing_plan::offers_for(situation);
  const bool has_recommendation = !offers.front().reason.empty();
  say("\n{}", has_recommendation
                  ? "Relevo recommends the first of these arrangements. " + offers.front().reason
                  : "Relevo found no BMC, known hypervisor or watchdog that all nodes have. The choices are:");
  for (std::size_t i = 0; i < offers.size(); ++i)
    say("  {}. {}{}", i + 1, fencing_plan::describe(situation, offers[i].arrangement),
        options_for(offers[i].arrangement));
  if (!has_terminal() || options.yes) {
    if (has_recommendation) return offers.front().arrangement;
    return fail(ErrorKind::invalid, text::no_recommendation());
  }
  const auto answer = Questions().ask_for("Arrangement", "", has_recommendation ? "1" : "");
  const auto number = parse_uint(answer).value_or(0);
  if (number == 0 || number > offers.size()) return fail(ErrorKind::invalid, text::choice_invalid(offers.size()));
  return offers[number - 1].arrangement;
}

Result<Arrangement> select_arrangement(const Situation& situation, const SetupOptions& options) {
  Arrangement wanted{.softdog = options.softdog, .disk = !options.disk.empty(), .arbiter = !options.arbiter.empty()};
  if (!options.device.empty()) {
    const auto type = fencing_plan::find_device_type(options.device);
    if (!type) return pass(type.error());
    wanted.device = *type;
  }
  // An arbiter does not fence, so alone it asks for the watchdogs.
  wanted.watchdog = options.watchdog || wanted.softdog || wanted.disk ||
                    (wanted.arbiter && wanted.device == nullptr && situation.devices.empty());
  return wanted == Arrangement{} ? choose_offer(situation, options) : wanted;
}

Status check_options_apply(const SetupOptions& options, const Situation& situation, const Arrangement& arrangement) {
  const auto* type = arrangement.device;
  const std::vector<std::pair<const char*, bool>> unused{
      {"--address", !options.addresses.empty() && type == nullptr},
      {"--user", !options.users.empty() && type == nullptr},
      {"--password-file", !options.password_files.empty() && type == nullptr},
      {"--option", !options.agent_options.empty() && type == nullptr},
      {"--vm", !options.machines.empty() && (type == nullptr || !type->is_hypervisor)},
      {"--ssh-key", !options.ssh_key.empty() && (type == nullptr || !type->uses_ssh)},
      {"--insecure", options.insecure && (type == nullptr || !type->uses_tls)},
      {"--arbiter-token-file", !options.arbiter_token_file.empty() && !arrangement.arbiter},
      {"--prefer", !options.preferred_node.empty() && !fencing_plan::has_fence_race(situation, arrangement)}};
  for (const auto& [option, is_unused] : unused)
    if (is_unused) return fail(ErrorKind::invalid, text::option_unused(option));
  return {};
}

Result<edit::Pairs> read_agent_options(const std::vector<std::string>& given) {
  edit::Pairs pairs;
  for (const auto& word : given) {
    const auto equals = word.find('=');
    if (equals == 0 || equals == std::string::npos) return fail(ErrorKind::invalid, text::agent_option_invalid());
    pairs.emplace_back(word.substr(0, equals), word.substr(equals + 1));
  }
  if (auto valid = fencing_plan::check_options(pairs); !valid) return pass(valid.error());
  return pairs;
}

/// Completes the address and the account. `previous` belongs to the node before this one, and supplies suggestions.
void ask_for_access(const fencing_plan::DeviceType& type, const fencing_plan::Host& host, const Access& previous,
                    Access& access, Questions& questions) {
  const auto server = fmt::format("the {} of {}", type.server, access.node);
  if (access.address.empty() && !type.is_hypervisor) access.address = host.bmc_address;
  if (access.address.empty())
    access.address =
        questions.ask_for("Address of " + server, "--address [NODE=]HOST", type.is_hypervisor ? previous.address : "");
  if (access.user.empty() && !has_terminal()) access.user = type.default_user;
  if (access.user.empty())
    access.user = questions.ask_for("User on " + server, "--user NAME",
                                    previous.user.empty() ? std::string(type.default_user) : previous.user);
  if (access.password.empty() && access.ssh_key.empty())
    access.password =
        questions.ask_for(fmt::format("Password of {} on {}", access.user, server),
                          type.uses_ssh ? "--ssh-key FILE" : "--password-file FILE", previous.password, true);
}

std::string find_machine(const io::Root& root, const fencing_plan::Devices& devices, const fencing_plan::Host& host,
                         const Access& access, Questions& questions) {
  // Unlike a name, the UUID cannot belong to another machine.
  if (devices.type->uses_ssh && !host.uuid.empty()) return host.uuid;
  const auto list = doctor::list_fence_targets(root, query_of(devices, access), doctor::Clock::now() + 60s);
  if (auto machine = fencing_plan::machine_named(access.node, list.value_or("")); !machine.empty()) return machine;
  // A device can work although its list fails. That of fence_pve 4.12 does, if Proxmox sends the IDs as numbers.
  print_warning(list ? text::machine_unknown(access.address, access.node)
                     : text::list_failed(access.address, list.error().reason));
  const bool is_numbered = devices.type->name == "proxmox";
  return questions.ask_for(fmt::format("{} of the virtual machine {}", is_numbered ? "ID" : "Name", access.node),
                           fmt::format("--vm {}={}", access.node, is_numbered ? "ID" : "NAME"));
}

Result<fencing_plan::Devices> collect_devices(const io::Root& root, const fencing_plan::DeviceType& type,
                                              const Situation& situation, const SetupOptions& options) {
  // With one name for all nodes, every device would power off the same machine.
  if (std::ranges::any_of(options.machines,
                          [](const std::string& word) { return word.find('=') == std::string::npos; }))
    return fail(ErrorKind::invalid, text::machine_without_node());
  auto addresses = values_by_node(options.addresses, "--address", situation);
  auto users = addresses ? values_by_node(options.users, "--user", situation) : addresses;
  auto machines = users ? values_by_node(options.machines, "--vm", situation) : users;
  auto passwords = machines ? read_passwords(options, situation) : machines;
  const auto agent_options = passwords ? read_agent_options(options.agent_options) : pass(passwords.error());
  if (!agent_options) return pass(agent_options.error());
  fencing_plan::Devices devices{.type = &type, .is_insecure = options.insecure, .options = *agent_options};
  auto ssh_key = options.ssh_key;
  if (type.uses_ssh && ssh_key.empty() && passwords->empty() && has_terminal())
    ssh_key = trim(prompt_line("Private SSH key, at the same path on every node (empty to use a password): ", false));
  if (!ssh_key.empty() && !ssh_key.starts_with('/')) return fail(ErrorKind::invalid, text::ssh_key_relative(ssh_key));
  Questions questions;
  for (const auto& [node, host] : situation.hosts) {
    Access access{node, (*addresses)[node], (*users)[node], (*passwords)[node], ssh_key, (*machines)[node]};
    ask_for_access(type, host, devices.nodes.empty() ? Access{} : devices.nodes.back(), access, questions);
    devices.nodes.push_back(std::move(access));
  }
  if (auto complete = questions.check_complete(); !complete) return pass(complete.error());
  if (type.uses_tls && !options.insecure && !options.yes && has_terminal())
    devices.is_insecure =
        says_yes("Accept a certificate that the nodes cannot verify, such as a self-signed one? [y/N] ");
  for (auto& access : devices.nodes)
    if (type.is_hypervisor && access.machine.empty())
      access.machine = find_machine(root, devices, situation.hosts.at(access.node), access, questions);
  if (auto valid =
          questions.check_complete().and_then([&] { return fencing_plan::check_devices(devices, situation.hosts); });
      !valid)
    return pass(valid.error());
  return devices;
}

Status collect_disk(const Situation& situation, SetupPlan& plan) {
  if (plan.disk.empty()) {
    const auto disks = fencing_plan::common_disks(situation.hosts);
    for (const auto& path : disks)
      say("Unused disk: {} ({} MiB)", path, situation.hosts.begin()->second.free_disks.at(path) >> 20);
    Questions questions;
    plan.disk = questions.ask_for("Shared disk", "--disk PATH", disks.empty() ? "" : disks.front());
    if (auto complete = questions.check_complete(); !complete) return complete;
  }
  // The kernel assigns these names in the order in which it finds the disks.
  for (const auto* prefix : {"/dev/sd", "/dev/vd", "/dev/xvd", "/dev/nvme", "/dev/dm-"})
    if (plan.disk.starts_with(prefix)) return fail(ErrorKind::invalid, text::disk_name_unstable(plan.disk));
  return sbd::check_device_paths({plan.disk});
}

Status collect_arbiter(const Situation& situation, const SetupOptions& options, SetupPlan& plan) {
  if (const auto& device = situation.config.quorum.device; device.configured) {
    if (device.host != plan.arbiter) return fail(ErrorKind::exists, text::arbiter_exists(device.host));
    say("The cluster already uses this arbiter, and keeps its token.");
    return {};
  }
  if (options.arbiter_token_file.empty())
    say("On the third machine, install the package relevo-arbiter, open TCP port 5403, and run:\n"
        "  relevo-arbiter add-cluster {}\n"
        "  systemctl enable --now relevo-arbiter\n"
        "The first command prints the path of a token file.",
        situation.config.totem.cluster_name);
  Questions questions;
  if (plan.arbiter.empty()) plan.arbiter = questions.ask_for("Address of the third machine", "--arbiter HOST");
  const auto token = options.arbiter_token_file.empty()
                         ? questions.ask_for("Content of the token file", "--arbiter-token-file FILE", "", true)
                         : read_secret_file(options.arbiter_token_file);
  if (!token) return pass(token.error());
  if (auto complete = questions.check_complete(); !complete) return complete;
  const auto is_host_character = [](unsigned char c) {
    return std::isalnum(c) != 0 || std::string_view(".:-_").find(static_cast<char>(c)) != std::string_view::npos;
  };
  if (!std::ranges::all_of(plan.arbiter, is_host_character))
    return fail(ErrorKind::invalid, text::arbiter_invalid(plan.arbiter));
  // An arbiter on a node would fail together with that node.
  for (const auto& node : situation.config.nodes)
    if (equals_ignoring_case(node.name, plan.arbiter) || node.name.starts_with(plan.arbiter + ".") ||
        std::ranges::count(node.addresses, plan.arbiter) != 0)
      return fail(ErrorKind::invalid, text::arbiter_is_node(plan.arbiter));
  plan.arbiter_token = *token;
  const auto parsed =
      arbiter::parse_token(*token, options.arbiter_token_file.empty() ? "token" : options.arbiter_token_file);
  return parsed ? Status() : pass(parsed.error());
}

}  // namespace

relevo::doctor::FenceQuery query_of(const fencing_plan::Devices& devices, const Access& access) {
  const auto parameters = fencing_plan::device_parameters(devices, access);
  return {fencing_plan::device_id(devices, access.node),
          std::string(devices.type->agent),
          access.node,
          "",
          {parameters.begin(), parameters.end()},
          true,
          true};
}

Result<SetupPlan> make_plan(const io::Root& root, const Situation& situation, const SetupOptions& options) {
  const auto arrangement = select_arrangement(situation, options);
  if (!arrangement) return pass(arrangement.error());
  SetupPlan plan{.arrangement = *arrangement, .disk = options.disk, .arbiter = options.arbiter};
  auto valid = check_options_apply(options, situation, *arrangement);
  if (valid) valid = fencing_plan::check_arrangement(situation, *arrangement);
  if (valid && arrangement->disk) valid = collect_disk(situation, plan);
  if (valid && arrangement->arbiter) valid = collect_arbiter(situation, options, plan);
  if (!valid) return pass(valid.error());
  if (!options.preferred_node.empty()) {
    const auto node = values_by_node({options.preferred_node + "=1"}, "--prefer", situation);
    if (!node) return pass(node.error());
    plan.preferred_node = node->begin()->first;
  }
  if (arrangement->device == nullptr) return plan;
  auto devices = collect_devices(root, *arrangement->device, situation, options);
  if (!devices) return pass(devices.error());
  plan.devices = std::move(*devices);
  return plan;
}

}  // namespace relevo::cli::fencing
