// The order of the steps matters. The arbiter comes before the devices and the watchdogs, whose safety depends on it.
// Fencing is enabled last, when each device has answered a query from a node that would use it.
#include "cli/commands/fencing/setup.hpp"

#include <unistd.h>

#include <algorithm>

#include "cli/cib_admin/run_edit.hpp"
#include "cli/commands/fencing/reboot_test.hpp"
#include "cli/commands/fencing/setup_requests.hpp"
#include "cli/doctor/agents.hpp"
#include "cli/fencing_plan/edits.hpp"
#include "cli/resource_admin/run_procedure.hpp"
#include "cli/sbd_admin/checks.hpp"
#include "cli/sbd_admin/confirm.hpp"
#include "cli/sbd_admin/devices.hpp"
#include "cli/sbd_admin/enable.hpp"
#include "cli/sbd_admin/report.hpp"
#include "cli/sbd_admin/settings.hpp"
#include "cli/session/stored_secrets.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/config/edit/quorum_device.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/fencing_setup.hpp"
#include "common/sbd/io/config_file.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/doctor/fence_race.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/explain/fencing_exemptions.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/model/redfish.hpp"
#include "resmgr/procedure/sequence.hpp"

namespace relevo::cli::fencing {
namespace {

/// One run of the setup.
class Setup {
 public:
  Setup(const SetupOptions& options, sbd_admin::Cluster cluster, session::Session session)
      : options_(options),
        root_(cluster.root),
        cluster_(std::move(cluster)),
        nodes_(cluster_.node_names()),
        session_(std::move(session)),
        before_(session_.document().clone()) {}

  Status run() {
    for (const auto check : {&Setup::examine, &Setup::keep_existing, &Setup::check_new_devices, &Setup::check_new_disk})
      if (auto passed = (this->*check)(); !passed) return passed;
    print_plan();
    if (options_.plan) return {};
    if (auto confirmed = confirm(); !confirmed) return confirmed;
    procedure::Sequence steps(&msg::fencing_setup::reverted, &msg::fencing_setup::revert_failed);
    const auto part = [this](Status (Setup::*step)()) {
      return procedure::action([this, step] { return (this->*step)(); });
    };
    steps.add(part(&Setup::add_arbiter), part(&Setup::remove_arbiter));
    steps.add(part(&Setup::check_arbiter));
    steps.add(part(&Setup::add_devices), part(&Setup::revert_devices));
    steps.add(part(&Setup::query_all_devices));
    steps.add(part(&Setup::add_watchdogs), part(&Setup::revert_watchdogs));
    steps.add(part(&Setup::enable), part(&Setup::revert_fencing));
    steps.add(procedure::checkpoint());
    if (auto done = perform(steps); !done) return done;
    // The test asks questions and waits for a reboot, so Ctrl-C ends it at once and leaves fencing enabled.
    if (auto tested = reboot_other_nodes(); !tested) {
      if (!shows_broken_fencing(tested.error())) return tested;
      steps.revert(tested.error());
      return perform(steps);
    }
    return report();
  }

 private:
  /// Every failure after the confirmation has the same exit code.
  Status perform(procedure::Sequence& steps) {
    const auto done = resource_admin::run_procedure(
        session_, steps, {.client = "relevo", .interrupt_notice = msg::fencing_setup::interrupted()});
    return done ? done : fail(done.error().reason);
  }

  Status edit_cib(const cib_admin::EditFunction& verb) {
    cib_admin::EditOptions target;
    target.client = "relevo";
    target.json = true;  // The setup prints its own summary.
    return session_.refresh().and_then([&] { return cib_admin::run_edit(session_, target, verb); });
  }

  Status examine() {
    if (auto clean = fencing_plan::check_nothing_to_fence(before_, io::local_now().at); !clean) return clean;
    auto hosts = examine_hosts(root_, nodes_);
    const auto settings = cluster_.is_enabled() ? sbd::read_config(root_) : sbd::Config{};
    if (!hosts || !settings) return pass(hosts ? settings.error() : hosts.error());
    disks_ = settings->devices;
    situation_ = {cluster_.config,       std::move(*hosts), sbd_admin::fence_devices(before_).other,
                  cluster_.is_enabled(), !disks_.empty(),   cib::text_option(before_, "no-quorum-policy") == "ignore"};
    for (const auto& [node, host] : situation_.hosts) say("{}: {}", node, fencing_plan::describe(host));
    auto plan = make_plan(root_, situation_, options_);
    if (!plan) return pass(plan.error());
    plan_ = std::move(*plan);
    return {};
  }

  [[nodiscard]] bool has_device(const fencing_plan::Access& access) const {
    const auto id = fencing_plan::device_id(plan_.devices, access.node);
    const auto device = edit::find_resource(before_, id);
    if (!device || edit::agent_of(*device).type != plan_.devices.type->agent) return false;
    const auto password = session::read_secret(root_, before_, id, "password").value_or("");
    const auto configured = edit::configured_pairs(*device, "instance_attributes");
    // An earlier setup has asked the BMC for this value.
    auto wanted = access;
    wanted.system = edit::value_or(configured, model::redfish_system_parameter);
    return std::ranges::is_permutation(
        fencing_plan::device_parameters(plan_.devices, wanted),
        edit::merged_pairs(configured, {{"password", password}, {"pcmk_delay_base", ""}}));
  }

  /// Removes from the plan what the cluster already has, so that the same command can run again.
  Status keep_existing() {
    auto& arrangement = plan_.arrangement;
    if (arrangement.device != nullptr && !situation_.devices.empty()) {
      if (!std::ranges::all_of(plan_.devices.nodes, [&](const auto& access) { return has_device(access); }))
        return fail(ErrorKind::exists, msg::fencing_setup::devices_exist(join(situation_.devices, ", ")));
      arrangement.device = nullptr;
      plan_.devices = {};
    }
    if (arrangement.disk && situation_.has_disk && std::ranges::count(disks_, plan_.disk) == 0)
      return fail(ErrorKind::exists, msg::fencing_setup::disk_exists(join(disks_, ", ")));
    arrangement.disk = arrangement.disk && !situation_.has_disk;
    arrangement.arbiter = arrangement.arbiter && !cluster_.config.quorum.device.configured;
    // Without devices, watchdogs that are in use need no change. With devices, they can still become the fallback.
    if (situation_.uses_watchdog)
      arrangement.watchdog = arrangement.device != nullptr || (arrangement.watchdog && !situation_.devices.empty());
    arrangement.softdog = arrangement.softdog && !situation_.uses_watchdog;
    const auto now = io::local_now().at;
    if (plan_.preferred_node.empty() && fencing_plan::has_fence_race(situation_, arrangement) &&
        (arrangement.device != nullptr ||
         relevo::doctor::can_fence_each_other(before_, scheduler::read_cluster_state(before_, now))))
      plan_.preferred_node = fencing_plan::busiest_node(before_, now);
    return {};
  }

  Status check_new_devices() {
    if (plan_.arrangement.device == nullptr) return {};
    auto metadata = metadata::ask_agent(edit::Agent{"stonith", "", std::string(plan_.devices.type->agent)});
    if (!metadata) return pass(metadata.error());
    metadata_ = std::move(*metadata);
    const auto placeholder = [](pugi::xml_node, const std::string&) -> Result<std::string> { return "lrm://"; };
    const auto preview =
        fencing_plan::add_devices({before_}, {plan_.devices, metadata_, placeholder}, io::local_now().at);
    if (!preview.errors.empty()) return fail(ErrorKind::invalid, join_messages(preview.errors, "\n"));
    for (auto& access : plan_.devices.nodes) {
      // The cluster trusts the power status of a Redfish device only if the device names its system.
      const auto systems =
          doctor::candidate_redfish_systems(root_, query_of(plan_.devices, access), doctor::Clock::now() + 60s);
      if (systems.size() > 1)
        return in_context(Error(msg::fencing_setup::several_redfish_systems(join(systems, ", "))), access.address);
      if (!systems.empty()) access.system = systems.front();
      // A host often cannot reach its own BMC or hypervisor. Another node queries that device later.
      if (access.node == cluster_.live->local_node) continue;
      if (auto answered =
              doctor::query_fence_device(root_, query_of(plan_.devices, access), doctor::Clock::now() + 60s);
          !answered)
        return fail(
            msg::fencing_setup::device_unreachable(plan_.devices.type->agent, access.address, answered.error().reason));
    }
    return {};
  }

  Status check_new_disk() {
    if (!plan_.arrangement.disk) return {};
    const auto has_header = check_disk(root_, nodes_, plan_.disk);
    if (!has_header) return pass(has_header.error());
    overwrites_disk_ = !*has_header;
    return {};
  }

  void print_plan() const {
    say("\n{}", fencing_plan::describe(situation_, plan_.arrangement));
    for (const auto& access : plan_.devices.nodes)
      say("  Device {} fences {} through {}{}.", fencing_plan::device_id(plan_.devices, access.node), access.node,
          access.address, access.machine.empty() ? "" : ", as the virtual machine " + access.machine);
    if (plan_.arrangement.disk)
      say("  The disk {} {}.", plan_.disk, overwrites_disk_ ? "is overwritten" : "already has an SBD header");
    if (plan_.arrangement.arbiter) say("  The arbiter runs on {}.", plan_.arbiter);
    if (!plan_.preferred_node.empty())
      say("  If the nodes lose contact, {} continues, because the other node must wait before it fences.",
          plan_.preferred_node);
    for (const auto& limit : fencing_plan::limits_of(situation_, plan_.arrangement)) print_warning(limit);
  }

  Status confirm() const {
    const bool is_complete = plan_.arrangement == fencing_plan::Arrangement{} && plan_.preferred_node.empty() &&
                             cib::bool_option(before_, "stonith-enabled");
    if (is_complete && !options_.reboots) return {};
    const auto warning = options_.reboots ? msg::fencing_setup::confirm_with_reboot() : msg::fencing_setup::confirm();
    return sbd_admin::confirm(warning, options_.yes, "--yes");
  }

  /// An arbiter that is already configured may be left over from an interrupted setup, so its vote is checked too.
  Status check_arbiter() {
    const auto& configured = cluster_.config.quorum.device;
    if (!plan_.arrangement.arbiter && !configured.configured) return {};
    Status voted;
    if (!wait_until([&] { return (voted = check_arbiter_vote(root_, nodes_)).has_value(); }, 20s, 500ms))
      return fail(configured.configured
                      ? msg::fencing_setup::existing_arbiter_failed(configured.host, voted.error().reason)
                      : msg::fencing_setup::arbiter_failed(plan_.arbiter, voted.error().reason));
    say("Every node has the vote of the arbiter.");
    return {};
  }

  Status add_arbiter() {
    if (!plan_.arrangement.arbiter) return {};
    const auto added = config::add_device(cluster_.file.text, cluster_.file.path,
                                          {.device = {}, .net = {{"host", plan_.arbiter}, {"algorithm", "ffsplit"}}});
    auto done = added ? store_arbiter_token(root_, nodes_, plan_.arbiter_token) : pass(added.error());
    if (done) done = sbd_admin::reload_with(cluster_, added->text);
    if (done) removed_options_ = added->removed;
    return done;
  }

  Status remove_arbiter() {
    if (!plan_.arrangement.arbiter) return {};
    const auto now = sbd_admin::read_cluster(root_);
    auto text = now ? config::remove_device(now->file.text, now->file.path) : pass(now.error());
    for (const auto& line : removed_options_)
      if (const auto parts = split(line, ':'); text && parts.size() == 2)
        text = config::set_options(*text, "quorum", {{parts[0], std::string(trim(parts[1]))}});
    return text ? sbd_admin::reload_with(*now, text) : pass(text.error());
  }

  Status add_devices() {
    const auto encrypt = [this](pugi::xml_node device, const std::string& password) {
      return session::encrypt_secret(session_, root_, device, "password", password);
    };
    const fencing_plan::DeviceChange change{plan_.devices, metadata_, encrypt, plan_.preferred_node};
    return edit_cib(
        [&](const auto& context) { return fencing_plan::add_devices(context, change, io::local_now().at); });
  }

  Status revert_devices() {
    return edit_cib(
        [this](const auto& context) { return fencing_plan::revert_devices(context, before_, plan_.devices); });
  }

  Status query_all_devices() {
    if (plan_.arrangement.device == nullptr && situation_.devices.empty()) return {};
    // Some devices allow only one session, so the queries wait for the start of the devices.
    (void)session_.client().wait_idle(2min);
    const auto runners = session_.refresh().and_then(
        [this] { return fencing_plan::select_runners(session_.document(), io::local_now().at); });
    if (auto answered = runners ? query_devices(root_, *runners) : pass(runners.error()); !answered) return answered;
    say("Each node's device answers another node, and reports that the machine is on.");
    return {};
  }

  [[nodiscard]] bool changes_watchdogs() const {
    return situation_.uses_watchdog ? plan_.arrangement.disk : plan_.arrangement.watchdog;
  }

  Status add_watchdogs() {
    if (!changes_watchdogs()) return {};
    const auto cluster = sbd_admin::read_cluster(root_);
    if (!cluster) return pass(cluster.error());
    if (overwrites_disk_) {
      sbd::Timeouts timeouts;
      timeouts.watchdog =
          std::max(timeouts.watchdog, watchdog::recommended_timeout(watchdog::timers_of(cluster->config.totem)));
      timeouts.msgwait = 2 * timeouts.watchdog;
      auto written = sbd_admin::initialize_devices({plan_.disk}, timeouts);
      const auto shared = written ? check_disk(root_, nodes_, plan_.disk) : pass(written.error());
      if (!shared) return pass(shared.error());
    }
    auto variables = situation_.uses_watchdog ? sbd::Variables{} : sbd_admin::default_variables(cluster->config);
    variables["SBD_DEVICE"] = plan_.arrangement.disk ? plan_.disk : "";
    const auto level = plan_.arrangement.softdog ? sbd_admin::Inspection::softdog : sbd_admin::Inspection::probe;
    auto reports = sbd_admin::activate_changes(*cluster, sbd_admin::for_nodes(nodes_, variables), level);
    if (!reports) return pass(reports.error());
    watchdogs_ = std::move(*reports);
    say("Every node has armed its watchdog.");
    return {};
  }

  Status revert_watchdogs() {
    if (!changes_watchdogs()) return {};
    const auto now = sbd_admin::read_cluster(root_);
    if (!now) return pass(now.error());
    if (!situation_.uses_watchdog) return sbd_admin::disable_everywhere(*now);
    const auto restored = sbd_admin::activate_changes(*now, sbd_admin::for_nodes(nodes_, {{"SBD_DEVICE", ""}}));
    return restored ? Status() : pass(restored.error());
  }

  Status enable() {
    return edit_cib([&](const auto& context) {
      return fencing_plan::enable_fencing(context, plan_.arrangement.watchdog, io::local_now().at);
    });
  }

  Status revert_fencing() {
    return edit_cib([this](const auto& context) { return fencing_plan::revert_fencing(context, before_); });
  }

  Status reboot_other_nodes() {
    for (const auto& node : nodes_) {
      const bool may_ask = !options_.yes && ::isatty(STDIN_FILENO) == 1;
      const auto question =
          fmt::format("Test fencing now? This moves the resources off {0}, and reboots {0}. [y/N] ", node);
      if (node == cluster_.live->local_node || (!options_.reboots && !(may_ask && says_yes(question)))) {
        untested_.push_back(node);
        continue;
      }
      if (auto tested = test_by_reboot(root_, node); !tested) return tested;
    }
    return {};
  }

  Status report() {
    const auto cluster = sbd_admin::read_cluster(root_);
    auto current = cluster ? session_.refresh() : pass(cluster.error());
    if (!current) return current;
    say("\nFencing is enabled.");
    if (cluster->live) sbd_admin::print_node_table(*cluster, session_.document());
    if (!watchdogs_.empty())
      for (const auto& warning : sbd_admin::warnings_about(cluster->config, session_.document(), watchdogs_))
        if (!warning.is(msg::sbd_command::best_effort) ||
            (situation_.devices.empty() && plan_.arrangement.device == nullptr))
          print_warning(warning);
    // The change that enabled fencing has named the other exempt resources.
    if (const auto exempt = relevo::explain::fencing_exemptions(session_.document()).addresses; !exempt.empty())
      print_warning(relevo::explain::exemption_warning(exempt));
    if (!untested_.empty() && plan_.devices.type != nullptr && plan_.devices.type->name == "vmware")
      print_warning(msg::fencing_setup::name_unverified());
    for (const auto& node : untested_)
      say("{0} was not rebooted as a test. To test it, run 'relevo fencing test {0}' on another node.", node);
    return {};
  }

  const SetupOptions& options_;
  io::Root root_;
  sbd_admin::Cluster cluster_;  ///< as it was at the start
  std::vector<std::string> nodes_;
  session::Session session_;
  cib::Document before_;
  std::vector<std::string> disks_;  ///< the SBD disks that were in use at the start
  fencing_plan::Situation situation_;
  SetupPlan plan_;
  edit::AgentMetadata metadata_;
  bool overwrites_disk_ = false;
  sbd_admin::NodeReports watchdogs_;
  std::vector<std::string> removed_options_;  ///< the quorum options that conflicted with the new arbiter
  std::vector<std::string> untested_;
};

}  // namespace

Status set_up_fencing(const SetupOptions& options) {
  auto cluster = read_complete_cluster(io::find_root(options.root));
  auto session = cluster ? session::Session::open_for_tool(cluster->root.prefix, "") : pass(cluster.error());
  if (!session) return pass(session.error());
  return Setup(options, std::move(*cluster), std::move(*session)).run();
}

}  // namespace relevo::cli::fencing
