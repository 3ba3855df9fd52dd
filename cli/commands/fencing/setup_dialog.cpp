// An option always wins over a finding or an existing device, and those win over a question.
#include "cli/commands/fencing/setup_dialog.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "cli/admin/sbd/settings.hpp"
#include "cli/diagnosis/doctor/agents.hpp"
#include "cli/diagnosis/doctor/hosts.hpp"
#include "cli/support/output.hpp"
#include "cli/support/prompt.hpp"
#include "common/base/text.hpp"
#include "common/config/saved_secret.hpp"
#include "common/config/witness_stores.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/cloud.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/fencing_change.hpp"
#include "common/message/codes/fencing_setup.hpp"
#include "common/message/codes/witness_command.hpp"
#include "membership/arbiter/proof.hpp"
#include "resmgr/metadata/resource_agents.hpp"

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

  /// Repeats the question while `check` rejects the answer. An empty answer without a suggestion ends the questions.
  template <class Check>
  std::string ask_until_valid(const std::string& subject, const std::string& option, const std::string& suggestion,
                              const Check& check) {
    for (;;) {
      auto answer = ask_for(subject, option, suggestion);
      const Status valid = answer.empty() || std::feof(stdin) != 0 ? Status() : check(answer);
      if (valid) return answer;
      print_warning(valid.error().reason);
    }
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

Result<std::string> read_secret_file(const std::string& path, bool is_api_token = false) {
  auto content = io::read_file(path == "-" ? "/dev/stdin" : path, 64U << 10);
  if (!content) return content;
  const auto secret = is_api_token ? config::api_token_in(*content) : config::password_in(*content);
  if (!secret) return fail(ErrorKind::invalid, text::secret_file_invalid(path));
  return *secret;
}

/// Reads each file once, because a pipe cannot be read again.
Result<NodeValues> read_passwords(const SetupOptions& options, const Situation& situation,
                                  const fencing_plan::DeviceType& type) {
  // These providers generate the secret, so quotes or a variable's name cannot be a part of it.
  const bool is_api_token = type.name == "hetzner" || type.name == "aws";
  auto passwords = values_by_node(options.password_files, "--password-file", situation);
  if (!passwords) return passwords;
  std::map<std::string, Result<std::string>> files;
  for (auto& [node, value] : *passwords) {
    if (!files.contains(value)) files.emplace(value, read_secret_file(value, is_api_token));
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
      arrangement.softdog || arrangement.disk || (arrangement.adds_vote() && arrangement.device == nullptr);
  if (arrangement.watchdog && !implies_watchdog) options.emplace_back("--watchdog");
  if (arrangement.disk) options.emplace_back("--disk PATH");
  if (arrangement.arbiter) options.emplace_back("--arbiter HOST");
  if (arrangement.witness) options.emplace_back("--witness TYPE LOCATION");
  return options.empty() ? "" : " (" + join(options, " ") + ")";
}

Result<Arrangement> choose_offer(const Situation& situation, const SetupOptions& options) {
  const auto offers = fencing_plan::offers_for(situation);
  if (const auto* cloud = fencing_plan::cloud_of(situation.hosts);
      cloud != nullptr && !fencing_plan::find_device_type(cloud->name)) {
    if (offers.empty()) return fail(msg::cloud::no_fencing(cloud->title));
    say("{} has no fence agent.", cloud->title);
  }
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
  const auto check = [&](const std::string& answer) -> Status {
    const auto number = parse_uint(answer).value_or(0);
    if (number == 0 || number > offers.size()) return fail(ErrorKind::invalid, text::choice_invalid(offers.size()));
    return {};
  };
  const auto answer = Questions().ask_until_valid("Arrangement", "", has_recommendation ? "1" : "", check);
  return check(answer).map([&] { return offers[parse_uint(answer).value_or(1) - 1].arrangement; });
}

Result<Arrangement> select_arrangement(const Situation& situation, const SetupOptions& options) {
  Arrangement wanted{.softdog = options.softdog, .disk = !options.disk.empty(), .arbiter = !options.arbiter.empty()};
  wanted.witness = !options.witness.type.empty();
  if (wanted.arbiter && wanted.witness) return fail(ErrorKind::invalid, msg::witness_command::arbiter_and_witness());
  if (!options.device.empty()) {
    const auto type = fencing_plan::find_device_type(options.device);
    if (!type) return pass(type.error());
    wanted.device = *type;
  }
  // A quorum device does not fence, so alone it asks for the watchdogs.
  wanted.watchdog = options.watchdog || wanted.softdog || wanted.disk ||
                    (wanted.adds_vote() && wanted.device == nullptr && situation.devices.empty());
  const auto existing = std::ranges::find(situation.existing, false, &fencing_plan::ExistingDevice::is_stale);
  const auto* existing_type = existing == situation.existing.end() ? nullptr : existing->type;
  const bool changes_devices = !options.addresses.empty() || !options.users.empty() ||
                               !options.password_files.empty() || !options.machines.empty() ||
                               !options.agent_options.empty() || !options.ssh_key.empty() || options.insecure;
  if (wanted.device == nullptr &&
      (changes_devices || (wanted == Arrangement{} && !situation.nodes_without_device.empty())))
    wanted.device = existing_type;
  auto selected = wanted == Arrangement{} ? choose_offer(situation, options) : wanted;
  // Devices that are kept are checked too, because a node may have been replaced.
  if (selected && *selected == Arrangement{}) selected->device = existing_type;
  return selected;
}

Status check_options_apply(const SetupOptions& options, const Situation& situation, const Arrangement& arrangement) {
  const auto* type = arrangement.device;
  const std::vector<std::pair<const char*, bool>> unused{
      {"--address", !options.addresses.empty() && (type == nullptr || type->is_cloud)},
      {"--user", !options.users.empty() && (type == nullptr || type->user_parameter.empty())},
      {"--password-file", !options.password_files.empty() && (type == nullptr || type->name == "google")},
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
    access.address = questions.ask_until_valid(
        "Address of " + server, "--address [NODE=]HOST", type.is_hypervisor ? previous.address : "",
        [&](const std::string& answer) { return fencing_plan::check_address(type, answer); });
  if (access.user.empty() && !has_terminal()) access.user = type.default_user;
  if (access.user.empty())
    access.user = questions.ask_for("User on " + server, "--user NAME",
                                    previous.user.empty() ? std::string(type.default_user) : previous.user);
  if (access.password.empty() && access.ssh_key.empty())
    access.password =
        questions.ask_for(fmt::format("Password of {} on {}", access.user, server),
                          type.uses_ssh ? "--ssh-key FILE" : "--password-file FILE", previous.password, true);
}

/// Completes what a provider's agent needs. Without an account, most agents use the identity of the instance.
void ask_for_cloud_access(fencing_plan::Devices& devices, const Access& previous, Access& access,
                          Questions& questions) {
  const auto& type = *devices.type;
  const auto has = [&](const std::string& name) {
    return !edit::value_or(fencing_plan::device_parameters(devices, access), name).empty();
  };
  const auto require = [&](const std::string& name, const char* subject) {
    if (!has(name)) devices.options.emplace_back(name, questions.ask_for(subject, "--option " + name + "=VALUE"));
  };
  if (type.name == "aws") require("region", "AWS region");
  const bool needs_keystone = type.name == "openstack" && !has("cloud") && !has("openrc");
  if (!needs_keystone && type.name != "hetzner" && access.user.empty() && access.password.empty()) return;
  if (type.name == "azure") require("tenantId", "Azure tenant ID");
  if (needs_keystone) {
    require("auth_url", "Keystone URL");
    require("project_name", "OpenStack project");
  }
  if (access.user.empty() && !type.user_parameter.empty())
    access.user = questions.ask_for("User or key ID that fences " + access.node, "--user NAME", previous.user);
  if (access.password.empty())
    access.password = questions.ask_for("Password or API key that fences " + access.node, "--password-file FILE",
                                        previous.password, true);
}

/// Lists the virtual machines once for each server and account.
class MachineLists {
 public:
  MachineLists(const io::Root& root, const fencing_plan::Devices& devices) : root_(root), devices_(devices) {}

  /// A device can work although its list fails.
  const Result<std::string>& of(Access access) {
    const std::vector key{access.address, access.user, access.password};
    access.machine.clear();
    if (!lists_.contains(key))
      lists_.emplace(key, doctor::list_fence_targets(root_, query_of(devices_, access), doctor::Clock::now() + 60s));
    return lists_.at(key);
  }

 private:
  const io::Root& root_;
  const fencing_plan::Devices& devices_;
  std::map<std::vector<std::string>, Result<std::string>> lists_;
};

UserMessage list_problem(const fencing_plan::DeviceType& type, const Access& access, const Result<std::string>& list) {
  const auto server = type.is_cloud ? std::string(type.title) : access.address;
  if (list) return text::machine_unknown(server, access.node);
  // fence_pve 4.12 exits with this Python error if Proxmox sends the IDs as numbers.
  if (list.error().message.find("TypeError") != std::string::npos)
    return text::list_failed(server, msg::fencing_change::list_unsupported(type.agent));
  const auto failure = text::list_failed(server, list.error().reason);
  return type.uses_tls ? msg::fencing_change::list_failed_check_access(failure) : failure;
}

/// Completes the virtual machines, and reads their names. `given` has the values of --vm.
Status find_machines(const io::Root& root, const Situation& situation, const NodeValues& given,
                     fencing_plan::Devices& devices) {
  Questions questions;
  MachineLists lists(root, devices);
  const bool is_numbered = devices.type->name == "proxmox";
  for (auto& access : devices.nodes) {
    // Unlike a name, the UUID cannot belong to another machine.
    if (devices.type->uses_ssh && access.machine.empty()) access.machine = situation.hosts.at(access.node).uuid;
    if (devices.type->uses_ssh && !access.machine.empty()) continue;
    if (const auto own = fencing_plan::cloud_machine(*devices.type, access.node, situation.hosts.at(access.node));
        !own.empty()) {
      if (access.machine.empty()) access.machine = own;
      continue;
    }
    const auto& list = lists.of(access);
    const auto named = fencing_plan::machine_named(access.node, list.value_or(""));
    if (!named.empty() && named != access.machine && !given.contains(access.node)) {
      // The node is online, so a machine that is off or deleted is not the node. One that is on may be.
      if (!access.machine.empty()) {
        const auto is_on = doctor::query_fence_device(root, query_of(devices, access), doctor::Clock::now() + 60s);
        const bool is_listed = !fencing_plan::machine_named(access.machine, *list).empty();
        if (is_on || (is_listed && !is_on.error().reason.is(msg::doctor::device_reports_off)))
          return fail(ErrorKind::invalid, msg::fencing_change::machine_ambiguous(access.node, access.machine, named));
      }
      access.machine = named;
    }
    if (access.machine.empty()) {
      print_warning(list_problem(*devices.type, access, list));
      access.machine =
          questions.ask_for(fmt::format("{} of the virtual machine {}", is_numbered ? "ID" : "Name", access.node),
                            fmt::format("--vm {}={}", access.node, is_numbered ? "ID" : "NAME"));
    }
    access.listed_name = fencing_plan::listed_name_of(access.machine, list.value_or(""));
  }
  return questions.check_complete();
}

/// The address that a node reports for its BMC can be wrong behind NAT. It replaces the configured one only if that
/// does not control a running machine. A host often cannot reach its own BMC, so it cannot tell that.
Status check_replaced_bmcs(const io::Root& root, const NodeValues& given, const fencing_plan::Devices& devices) {
  for (const auto& access : devices.nodes) {
    auto previous = access;
    previous.address = edit::value_or(access.kept, "ip");
    if (!previous.address.empty() && previous.address != access.address && !given.contains(access.node) &&
        (access.node == doctor::list_hosts(root).local ||
         doctor::query_fence_device(root, query_of(devices, previous), doctor::Clock::now() + 60s)))
      return fail(ErrorKind::invalid,
                  msg::fencing_change::bmc_ambiguous(access.node, previous.address, access.address));
  }
  return {};
}

/// Replaces one setting of the nodes that have a value. `words` are the values as the user has typed them.
Status apply_values(const Result<NodeValues>& values, const std::vector<std::string>& words,
                    std::string Access::* setting, std::vector<Access>& nodes) {
  if (!values) return pass(values.error());
  // A value for all nodes does not apply to those that have another kind of device.
  const bool names_nodes = values->size() == words.size();
  for (const auto& [node, value] : *values) {
    if (const auto access = std::ranges::find(nodes, node, &Access::node); access != nodes.end())
      (*access).*setting = value;
    else if (names_nodes)
      return fail(ErrorKind::exists, msg::fencing_change::node_has_other_device(node));
  }
  return {};
}

/// Applies the options for the address and the account, and asks for what is still missing.
Status collect_access(const Situation& situation, const SetupOptions& options, fencing_plan::Devices& devices) {
  const auto& type = *devices.type;
  auto& nodes = devices.nodes;
  const auto passwords = read_passwords(options, situation, type);
  auto valid = apply_values(values_by_node(options.addresses, "--address", situation), options.addresses,
                            &Access::address, nodes);
  if (valid)
    valid = apply_values(values_by_node(options.users, "--user", situation), options.users, &Access::user, nodes);
  if (valid) valid = apply_values(passwords, options.password_files, &Access::password, nodes);
  if (!valid) return valid;
  const bool is_first_setup = std::ranges::all_of(nodes, [](const Access& access) { return access.kept.empty(); });
  auto ssh_key = options.ssh_key;
  const auto check_key = [](const std::string& path) {
    return path.empty() || path.starts_with('/') ? Status() : fail(ErrorKind::invalid, text::ssh_key_relative(path));
  };
  if (is_first_setup && type.uses_ssh && ssh_key.empty() && passwords->empty() && has_terminal())
    ssh_key = Questions().ask_until_valid("Private SSH key, at the same path on every node (empty to use a password)",
                                          "", "", check_key);
  if (auto usable = check_key(ssh_key); !usable) return usable;
  Questions questions;
  Access previous;
  for (auto& access : nodes) {
    // A new password replaces the old key, and a new key the old password.
    if (!ssh_key.empty() || passwords->contains(access.node)) access.ssh_key = ssh_key;
    if (!ssh_key.empty() && !passwords->contains(access.node)) access.password.clear();
    if (type.is_cloud)
      ask_for_cloud_access(devices, previous, access, questions);
    else
      ask_for_access(type, situation.hosts.at(access.node), previous, access, questions);
    if (auto usable = fencing_plan::check_address(type, access.address); !usable) return usable;
    if (access.address != edit::value_or(access.kept, "ip")) access.system.clear();
    previous = access;
  }
  if (auto complete = questions.check_complete(); !complete) return complete;
  if (is_first_setup && type.uses_tls && fencing_plan::has_parameter(devices, "ssl_insecure") && !options.insecure &&
      !options.yes && has_terminal())
    devices.is_insecure =
        says_yes("Accept a certificate that the nodes cannot verify, such as a self-signed one? [y/N] ");
  return {};
}

Result<fencing_plan::Devices> collect_devices(const io::Root& root, const fencing_plan::DeviceType& type,
                                              const Situation& situation, const SetupOptions& options) {
  // With one name for all nodes, every device would power off the same machine.
  if (std::ranges::any_of(options.machines,
                          [](const std::string& word) { return word.find('=') == std::string::npos; }))
    return fail(ErrorKind::invalid, text::machine_without_node());
  const auto agent_options = read_agent_options(options.agent_options);
  const auto agent = agent_options ? metadata::ask_agent(edit::Agent{"stonith", "", std::string(type.agent)})
                                   : pass(agent_options.error());
  if (!agent) return pass(agent.error());
  fencing_plan::Devices devices{
      &type, fencing_plan::known_access(type, situation.existing, situation.nodes_without_device, situation.hosts),
      options.insecure, *agent_options, *agent};
  if (devices.nodes.empty()) return fail(ErrorKind::exists, text::devices_exist(join(situation.devices, ", ")));
  const auto machines = values_by_node(options.machines, "--vm", situation);
  auto valid = apply_values(machines, options.machines, &Access::machine, devices.nodes);
  if (valid) valid = collect_access(situation, options, devices);
  if (valid && type.is_hypervisor) valid = find_machines(root, situation, *machines, devices);
  if (valid && !type.is_hypervisor)
    valid = check_replaced_bmcs(root, *values_by_node(options.addresses, "--address", situation), devices);
  if (valid) valid = fencing_plan::check_devices(devices, situation.hosts);
  if (!valid) return pass(valid.error());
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
    if (device.witness) return fail(ErrorKind::exists, msg::witness_command::witness_exists(device.witness->location));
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

Status collect_witness(const io::Root& root, const Situation& situation, witness_admin::WitnessOptions options,
                       SetupPlan& plan) {
  const auto& existing = situation.config.quorum.device.witness;
  Questions questions;
  const auto complete = [&](std::string& value, const std::string& subject, const std::string& option) {
    if (value.empty() && !existing) value = questions.ask_for(subject, option);
  };
  const bool is_from_menu = options.type.empty();
  complete(options.type, fmt::format("Type of the witness ({})", config::list_store_types("{}", ", ", " or ")),
           "--witness TYPE");
  if (const auto* type = config::find_store_type(options.type)) {
    complete(options.location, std::string(type->location_prompt), type->operand());
    if (type->needs_region) complete(options.region, "Region of the bucket", "--region REGION");
    if (auto* path = witness_admin::credentials_path(options, *type))
      complete(*path, std::string(type->credentials_prompt), fmt::format("{} FILE", type->credentials_option));
  }
  if (auto answered = questions.check_complete(); !answered) return answered;
  if (is_from_menu && options.location.starts_with("https:"))
    options.ca_file = trim(prompt_line("File with the CA certificate (empty to use those of the system): ", false));
  const auto candidate = witness_admin::read_candidate(root, situation.config, options);
  if (!candidate) return pass(candidate.error());
  if (existing && candidate->is_new)
    return fail(ErrorKind::exists, msg::witness_command::witness_exists(existing->location));
  for (const auto& warning : candidate->warnings) print_warning(warning);
  plan.witness = *candidate;
  return {};
}

}  // namespace

relevo::doctor::FenceQuery query_of(const fencing_plan::Devices& devices, const Access& access) {
  const auto parameters = fencing_plan::device_parameters(devices, access);
  return {access.id, std::string(devices.type->agent), access.node, "", {parameters.begin(), parameters.end()}, true,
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
  if (valid && arrangement->witness) valid = collect_witness(root, situation, options.witness, plan);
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
