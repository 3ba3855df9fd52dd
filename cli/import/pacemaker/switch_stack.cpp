// The steps of a migration. Each step examines the current state instead of recorded progress, so it can be repeated.
#include "cli/import/pacemaker/switch_stack.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "cli/admin/sbd/cluster.hpp"
#include "cli/import/pacemaker/boot_settings.hpp"
#include "cli/import/pacemaker/interruptible_wait.hpp"
#include "cli/import/pacemaker/placement.hpp"
#include "cli/import/pacemaker/sbd_checks.hpp"
#include "cli/import/pacemaker/sbd_steps.hpp"
#include "cli/import/pacemaker/token.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/config/edit/fencing.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/migrate.hpp"
#include "resmgr/edit/properties.hpp"
#include "resmgr/forecast/inject.hpp"

namespace relevo::cli::migrate {
namespace {

constexpr const char* maintenance = "maintenance-mode";
/// As a cluster property, records that the migration enabled maintenance mode and must also disable it. As a node
/// attribute, records that the command is running on that node.
constexpr const char* marker = "relevo-migrate";
/// The timeout for steps that wait for daemons and not for the user.
constexpr std::chrono::seconds daemon_timeout{300};
/// How long to wait for the probes before a difference in the resource locations is reported as a warning.
constexpr std::chrono::seconds probe_timeout{60};

bool is_on(const std::map<std::string, std::string>& options, const char* name) {
  const auto found = options.find(name);
  return found != options.end() && parse_bool(found->second).value_or(false);
}

/// Returns whether some node has already seen that all nodes are ready. That node may have stopped its stack since
/// then, and its node attribute would be gone.
bool is_in_progress(const cib::Document& document) {
  const auto options = edit::properties(document);
  return is_on(options, marker) && is_on(options, maintenance);
}

Result<cib::Document> read_cib_file(const Stack& stack) {
  const auto text = io::read_file(stack.cib);
  return text ? cib::Document::parse(*text) : pass(text.error());
}

/// Returns whether the CIB that was copied for Relevo relies on SBD.
bool takes_over_sbd() {
  const auto document = read_cib_file(relevo_stack());
  return document && uses_sbd(*document);
}

/// Every node makes the same edit after its Corosync has stopped, so the files stay identical.
Status adapt_corosync_conf() {
  const auto path = supervisor::config_path(io::Root{});
  const auto text = io::read_file(path);
  if (!text) return pass(text.error());
  const auto with_token = with_explicit_token(*text, path);
  const auto edited = with_token ? config::set_watchdog_fencing(*with_token, takes_over_sbd()) : with_token;
  if (!edited) return pass(edited.error());
  if (*edited == *text) return {};
  std::error_code error;
  const auto file = std::filesystem::canonical(path, error);
  const auto mode = std::filesystem::status(file, error).permissions() & std::filesystem::perms::all;
  if (error) return fail(msg::general::context(path, error.message()));
  auto written = io::write_file_durably(file, *edited, static_cast<mode_t>(mode));
  if (written && *with_token != *text)
    say("Added 'token: 3000' to {}, so that failure detection takes as long as with Corosync", path);
  return written;
}

/// Performs the migration on one node.
class StackSwitcher {
 public:
  StackSwitcher(const Direction& direction, const MigrationOptions& settings, std::vector<config::NodeConfig> nodes)
      : direction_(direction),
        settings_(settings),
        nodes_(std::move(nodes)),
        saved_cib_path_(io::Root{}.state_dir() + "/migration.xml") {}
  Status run();
  /// Returns whether maintenance mode may be on or a stack may have stopped. After an error, the user must then resume
  /// the migration or roll it back.
  [[nodiscard]] bool has_begun() const { return has_begun_; }

 private:
  void mark_started();
  Status wait_for_pending_stops();
  /// Announces that this node is ready, and waits until all nodes are.
  Status wait_until_all_ready();
  Status enter_maintenance();
  Status copy_cib_file();
  Status stop_old_stack();
  /// With SBD, waits until the old membership daemon can stop without causing a reset of another node.
  Status prevent_self_fencing();
  /// With SBD, waits for the watchdogs, and enables fencing again.
  Status restore_fencing();
  Status start_new_stack();
  /// Waits until the new stack has found all resources on their previous nodes.
  Status wait_for_resources();
  Status leave_maintenance();
  void warn_of_differences();
  /// Compares the resource locations with those in `saved`, the text of the CIB from before the migration.
  [[nodiscard]] Result<std::vector<UserMessage>> compare(const std::string& saved, const cib::Document& now,
                                                         LocalTime time) const;

  // The conditions for InterruptibleWait::wait(). Each returns what is still missing, or an empty message.
  Result<UserMessage> pending_readiness();
  Result<UserMessage> pending_members();
  Result<UserMessage> pending_resources();
  [[nodiscard]] UserMessage missing_nodes_message(const std::set<std::string>& present) const;
  [[nodiscard]] std::vector<std::string> missing_nodes(const std::set<std::string>& present) const;

  const Direction& direction_;
  const MigrationOptions& settings_;
  std::vector<config::NodeConfig> nodes_;
  std::string saved_cib_path_;  ///< the file that holds the CIB, with its status, from before the migration
  InterruptibleWait waiter_;
  bool has_begun_ = false;
};

/// Returns the nodes that are neither in `present` nor declared powered off.
std::vector<std::string> StackSwitcher::missing_nodes(const std::set<std::string>& present) const {
  std::vector<std::string> out;
  for (const auto& node : nodes_)
    if (!present.contains(node.name) &&
        std::find(settings_.powered_off_nodes.begin(), settings_.powered_off_nodes.end(), node.name) ==
            settings_.powered_off_nodes.end())
      out.push_back(node.name);
  return out;
}

UserMessage StackSwitcher::missing_nodes_message(const std::set<std::string>& present) const {
  const auto others = missing_nodes(present);
  if (others.empty()) return {};
  if (present.empty()) return msg::migrate::stack_starting(direction_.to.name);
  return msg::migrate::node_not_migrated(others.front(), direction_.command);
}

/// The condition for wait_until_all_ready(). Parses attrd_updater lines such as `name="relevo-migrate" host="node1"
/// value="1"`.
Result<UserMessage> StackSwitcher::pending_readiness() {
  const auto output = run_stack_tool(direction_.from, "attrd_updater", {"--name", marker, "--query", "--all"});
  std::set<std::string> ready;
  for (const auto& line : split(output.value_or(""), '\n'))
    for (const auto& node : nodes_)
      if (line.find(fmt::format("host=\"{}\" value=\"1\"", node.name)) != std::string::npos) ready.insert(node.name);
  const auto others = missing_nodes(ready);
  const auto document = read_cib(direction_.from);
  if (others.empty() || (document && is_in_progress(*document))) return UserMessage();
  if (ready.empty()) return msg::migrate::readiness_not_distributed(direction_.from.name);
  auto nodes = verbatim(others.front());
  for (std::size_t i = 1; i < others.size(); ++i) nodes = msg::migrate::node_and_node(nodes, others[i]);
  return msg::migrate::nodes_not_ready(direction_.command, nodes);
}

Status StackSwitcher::wait_until_all_ready() {
  const auto announced =
      run_stack_tool(direction_.from, "attrd_updater", {"--name", marker, "--update", "1", "--private"});
  const auto ready = announced ? waiter_.wait(settings_.wait_limit, [this] { return pending_readiness(); })
                               : Status(pass(announced.error()));
  if (!ready) (void)run_stack_tool(direction_.from, "attrd_updater", {"--name", marker, "--delete"});
  return ready;
}

void StackSwitcher::mark_started() {
  waiter_.ignore_hangup();
  has_begun_ = true;
}

/// Enables maintenance mode, waits for running operations, and copies the CIB to the new stack. After this step, the
/// resources keep running whatever happens to either stack.
Status StackSwitcher::enter_maintenance() {
  auto document = read_cib(direction_.from);
  if (!document) return pass(document.error());
  // Set the marker first, so that an interrupted run does not mistake its own maintenance mode for the user's.
  if (!is_on(edit::properties(*document), maintenance))
    for (const auto* name : {marker, maintenance})
      if (const auto set = run_stack_tool(direction_.from, "crm_attribute", {"--name", name, "--update", "true"}); !set)
        return pass(set.error());
  auto settled = waiter_.wait(daemon_timeout, [this]() -> Result<UserMessage> {
    const auto waited = run_stack_tool(direction_.from, "crm_resource", {"--wait", "--timeout=20"});
    return waited ? UserMessage() : msg::migrate::operations_pending(waited.error().reason);
  });
  if (!settled) return settled;
  if (uses_sbd(*document)) {
    if (auto suspended = suspend_fencing(direction_.from, *document); !suspended) return suspended;
    say("Fencing is off until all nodes run {}", direction_.to.name);
  }
  document = read_cib(direction_.from);
  if (!document) return pass(document.error());
  if (!is_on(edit::properties(*document), maintenance))
    return fail(ErrorKind::try_again, msg::migrate::maintenance_turned_off());
  if (auto made = io::make_directories(io::Root{}.state_dir(), 0755); !made) return made;
  if (auto saved = io::write_file_durably(saved_cib_path_, document->text(), 0600); !saved) return saved;
  return write_cib(direction_.to, *document);
}

/// Copies the CIB file of the old stack, which is the only source if that stack stopped before the migration began.
/// Does not overwrite a CIB with the same or a higher version.
Status StackSwitcher::copy_cib_file() {
  const auto copied = read_cib_file(direction_.from);
  if (!copied) return {};
  const auto present = read_cib_file(direction_.to);
  return present && present->version() >= copied->version() ? Status() : write_cib(direction_.to, *copied);
}

Status StackSwitcher::prevent_self_fencing() {
  if (&direction_.from == &relevo_stack())
    return sbd_admin::is_enabled({}) ? waiter_.wait(daemon_timeout, pending_disarming) : Status();
  if (!takes_over_sbd()) return {};
  const auto requested = run_tool("systemctl", {"--no-block", "stop", direction_.from.manager_unit});
  return requested ? waiter_.wait(settings_.wait_limit, pending_pacemaker_stops) : pass(requested.error());
}

Status StackSwitcher::restore_fencing() {
  if (&direction_.to == &relevo_stack() && sbd_admin::is_enabled({})) {
    if (auto armed = waiter_.wait(daemon_timeout, pending_arming); !armed) return armed;
    say("Relevo has taken over the watchdog and the SBD settings");
    for (const auto& node : settings_.powered_off_nodes) print_warning(msg::migrate::confirm_powered_off(node));
  }
  return waiter_.wait(daemon_timeout, [this] { return pending_fencing(direction_.to); });
}

Status StackSwitcher::stop_old_stack() {
  const auto& from = direction_.from;
  if (auto safe = prevent_self_fencing(); !safe) return safe;
  if (const auto requested = run_tool("systemctl", {"--no-block", "stop", from.manager_unit, from.membership_unit});
      !requested)
    return pass(requested.error());
  return waiter_.wait(daemon_timeout, [&]() -> Result<UserMessage> {
    // The sbd daemon stops together with Corosync, and must release the watchdog.
    const bool holds_watchdog = &from == &pacemaker_stack() && is_active("sbd.service");
    return is_stack_running(from) || holds_watchdog ? msg::migrate::stack_stopping(from.name) : UserMessage();
  });
}

/// The condition for start_new_stack(): all nodes are members of the new stack.
Result<UserMessage> StackSwitcher::pending_members() {
  const auto members = run_stack_tool(direction_.to, "corosync-cmapctl", {"runtime.members."});
  std::set<std::string> present;
  for (const auto& line : split(members.value_or(""), '\n'))
    for (const auto& node : nodes_)
      if (line.starts_with(fmt::format("runtime.members.{}.status ", node.id)) && line.ends_with("joined"))
        present.insert(node.name);
  if (!members && !is_active(direction_.to.membership_unit))
    return fail(msg::migrate::unit_stopped(direction_.to.membership_unit));
  return missing_nodes_message(present);
}

/// Starts the new membership daemon, waits until all nodes have joined, and only then starts the resource manager.
///
/// Both stacks use the same port, so a member of the new cluster must have stopped the old stack. The two stacks
/// therefore never manage resources at the same time.
Status StackSwitcher::start_new_stack() {
  if (is_active(direction_.to.manager_unit)) return {};
  // Do not start the units that this one pulls in, because the resource manager must wait.
  const auto started =
      run_tool("systemctl", {"start", "--job-mode=ignore-requirements", direction_.to.membership_unit});
  if (!started) return pass(started.error());
  if (auto joined = waiter_.wait(settings_.wait_limit, [this] { return pending_members(); }); !joined) return joined;
  // With wait_for_all, as in a two-node cluster, quorum would wait for a node that the user has declared powered off.
  // The command fails if the cluster is not waiting, which is harmless.
  if (!settings_.powered_off_nodes.empty())
    (void)run_stack_tool(direction_.to, "corosync-cmapctl", {"-s", "quorum.cancel_wait_for_all", "u8", "1"});
  const auto requested = run_tool("systemctl", {"--no-block", "start", direction_.to.manager_unit});
  return requested ? Status() : pass(requested.error());
}

Result<std::vector<UserMessage>> StackSwitcher::compare(const std::string& saved, const cib::Document& now,
                                                        LocalTime time) const {
  auto before = cib::Document::parse(saved);
  if (!before) return pass(before.error());
  for (const auto& node : settings_.powered_off_nodes)
    if (const auto off = forecast::inject_node_event(*before, node, forecast::NodeEvent::leave, time.at); !off)
      return pass(off.error());
  return location_changes(*before, now, time);
}

/// The condition for wait_for_resources(): all nodes are online, and ending maintenance mode would not disturb any
/// resource.
Result<UserMessage> StackSwitcher::pending_resources() {
  const auto now = read_cib(direction_.to);
  if (!now) return msg::migrate::stack_starting(direction_.to.name);
  const auto time = io::local_now();
  if (auto missing = missing_nodes_message(online_nodes(*now, time)); !missing.empty()) return missing;
  // Without the marker, another node has finished this check, or this migration did not enable maintenance mode.
  if (!edit::properties(*now).contains(marker)) return UserMessage();
  const auto text = io::read_file(saved_cib_path_);
  if (!text) return msg::migrate::saved_cib_missing(direction_.command);
  const auto moved = compare(*text, *now, time);
  if (!moved) return pass(moved.error());
  const auto problems = moved->empty() ? disruptive_actions(*now, time) : *moved;
  return problems.empty() ? UserMessage()
                          : msg::migrate::resources_differ(direction_.to.name, join_messages(problems, "; "));
}

Status StackSwitcher::wait_for_resources() {
  return waiter_.wait(daemon_timeout, [this] { return pending_resources(); });
}

/// Ends maintenance mode if the migration enabled it. Any node can do this, and another may have done it already.
Status StackSwitcher::leave_maintenance() {
  return waiter_.wait(daemon_timeout, [this]() -> Result<UserMessage> {
    const auto now = read_cib(direction_.to);
    if (!now) return now.error().reason;
    const auto options = edit::properties(*now);
    if (!options.contains(marker)) return UserMessage();
    // Delete the marker last, so that an interrupted run still ends maintenance mode when it is resumed.
    const auto* next = options.contains(maintenance) ? maintenance : marker;
    const auto done = run_stack_tool(direction_.to, "crm_attribute", {"--name", next, "--delete"});
    return done ? msg::migrate::maintenance_ending() : done.error().reason;
  });
}

/// Compares the resource locations if the user had enabled maintenance mode, in which case wait_for_resources() does
/// not. A difference is not an error, because the user may have stopped or moved a service manually.
void StackSwitcher::warn_of_differences() {
  const auto text = io::read_file(saved_cib_path_);
  if (!text || !is_in_maintenance(direction_.to)) return;
  const auto same = waiter_.wait(probe_timeout, [&]() -> Result<UserMessage> {
    const auto now = read_cib(direction_.to);
    if (!now) return now.error().reason;
    const auto moved = compare(*text, *now, io::local_now());
    if (!moved) return pass(moved.error());
    return join_messages(*moved, "; ");
  });
  if (!same) print_warning(msg::migrate::locations_unconfirmed(same.error().reason));
}

/// Waits for a stop that an interrupted run has requested. Otherwise the following steps would treat that stack as
/// running, and a rollback would never start it again.
Status StackSwitcher::wait_for_pending_stops() {
  return waiter_.wait(daemon_timeout, [this]() -> Result<UserMessage> {
    for (const auto* stack : {&direction_.from, &direction_.to})
      if (is_stack_stopping(*stack)) return msg::migrate::stack_stopping(stack->name);
    return UserMessage();
  });
}

Status StackSwitcher::run() {
  if (auto stopped = wait_for_pending_stops(); !stopped) return stopped;
  if (is_active(direction_.from.manager_unit)) {
    if (auto ready = wait_until_all_ready(); !ready) return ready;
    mark_started();
    say("Services keep running, but they are not monitored until the migration ends");
    if (auto paused = enter_maintenance(); !paused) return paused;
  }
  mark_started();
  if (!is_stack_running(direction_.from) && !is_stack_running(direction_.to))
    if (auto copied = copy_cib_file(); !copied) return copied;
  const bool is_rollback = &direction_.to == &pacemaker_stack();
  if (auto unmasked = is_rollback ? unmask_pacemaker() : Status(); !unmasked) return unmasked;
  if (auto moved = move_boot_setting(direction_.to); !moved) return moved;
  if (is_stack_running(direction_.from)) {
    if (auto left = stop_old_stack(); !left) return left;
    say("{} has stopped on this node", direction_.from.name);
  }
  if (auto masked = is_rollback ? Status() : mask_pacemaker(); !masked) return masked;
  if (!is_rollback && !is_stack_running(direction_.to))
    if (auto written = adapt_corosync_conf(); !written) return written;
  if (auto joined = start_new_stack(); !joined) return joined;
  if (auto found = wait_for_resources(); !found) return found;
  if (auto restored = restore_fencing(); !restored) return restored;
  if (auto ended = leave_maintenance(); !ended) return ended;
  warn_of_differences();
  std::error_code ignored;
  std::filesystem::remove(saved_cib_path_, ignored);
  return is_rollback ? finish_rollback() : Status();
}

}  // namespace

bool is_in_maintenance(const Stack& stack) {
  const auto document = read_cib(stack);
  return document && is_on(edit::properties(*document), maintenance);
}

MigrationResult switch_stack(const Direction& direction, const MigrationOptions& settings) {
  const auto stop = [](Error error, UserMessage next = {}) {
    return tl::unexpected<MigrationError>(MigrationError{std::move(error), std::move(next)});
  };
  const auto config = supervisor::check_config(io::Root{});
  if (!config) return stop(config.error());
  for (const auto& name : settings.powered_off_nodes)
    if (std::none_of(config->nodes.begin(), config->nodes.end(), [&](const auto& node) { return node.name == name; }))
      return stop({msg::migrate::unknown_node(name), ErrorKind::invalid});
  StackSwitcher switcher(direction, settings, config->nodes);
  const auto moved = switcher.run();
  if (moved) return {};
  if (!switcher.has_begun()) return stop(moved.error());
  return stop(moved.error(), msg::migrate::hint_resume_or_roll_back(direction.command, direction.reverse_command));
}

}  // namespace relevo::cli::migrate
