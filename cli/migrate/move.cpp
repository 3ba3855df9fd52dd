// The steps of a migration. Each step examines the current state instead of recorded progress, so it can be repeated.
#include "cli/migrate/move.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "cli/cluster/preflight.hpp"
#include "cli/migrate/patience.hpp"
#include "cli/migrate/places.hpp"
#include "cli/migrate/token.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "cli/verbs/properties.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "resmgr/advice/suppose.hpp"

namespace relevo::cli::migrate {
namespace {

constexpr const char* maintenance = "maintenance-mode";
/// As a cluster property, records that the migration enabled maintenance mode and must also disable it. As a node
/// attribute, records that the command is running on that node.
constexpr const char* marker = "relevo-migrate";
/// The timeout for steps that wait for daemons and not for the user.
constexpr std::chrono::seconds daemons_limit{300};
/// How long to wait for the probes before a difference in the resource locations is reported as a warning.
constexpr std::chrono::seconds probes_limit{60};

bool is_on(const std::map<std::string, std::string>& options, const char* name) {
  const auto found = options.find(name);
  return found != options.end() && parse_bool(found->second).value_or(false);
}

/// Returns whether some node has already seen that all nodes are ready. That node may have stopped its stack since
/// then, and its node attribute would be gone.
bool is_under_way(const cib::Document& document) {
  const auto options = verbs::properties(document);
  return is_on(options, marker) && is_on(options, maintenance);
}

/// Every node makes the same edit after its Corosync has stopped, so the files stay identical.
Status write_token() {
  const auto path = cluster::config_path(io::Root{});
  const auto text = io::read_file(path);
  if (!text) return pass(text.error());
  const auto edited = with_explicit_token(*text, path);
  if (!edited) return pass(edited.error());
  if (*edited == *text) return {};
  std::error_code error;
  const auto file = std::filesystem::canonical(path, error);
  const auto mode = std::filesystem::status(file, error).permissions() & std::filesystem::perms::all;
  if (error) return fail("{}: {}", path, error.message());
  auto written = io::write_file_durably(file, *edited, static_cast<mode_t>(mode));
  if (written) say("Added 'token: 3000' to {}, so that failure detection takes as long as with Corosync", path);
  return written;
}

/// Performs the migration on one node.
class Mover {
 public:
  Mover(const Route& route, const Wishes& wishes, std::vector<config::NodeConfig> nodes)
      : route_(route), wishes_(wishes), nodes_(std::move(nodes)), before_(io::Root{}.state_dir() + "/migration.xml") {}
  Status run();
  /// Returns whether maintenance mode may be on or a stack may have stopped. After an error, the user must then resume
  /// the migration or roll it back.
  [[nodiscard]] bool has_begun() const { return has_begun_; }

 private:
  void begin();
  /// Announces that this node is ready, and waits until all nodes are.
  Status gather();
  Status keep_still();
  Status bring_files();
  /// Enables the new stack at boot if the old one was enabled, and stops the old stack.
  Status leave();
  Status meet();
  /// Waits until the new stack has found all resources on their previous nodes.
  Status find_all();
  Status let_go();
  void warn_of_differences();
  /// Compares the resource locations with those in `saved`, the text of the CIB from before the migration.
  [[nodiscard]] Result<std::vector<std::string>> compare(const std::string& saved, const cib::Document& now,
                                                         LocalTime time) const;

  // The conditions for Patience::wait(). Each returns what is still missing, or an empty string.
  Result<std::string> not_ready();
  Result<std::string> not_met();
  Result<std::string> not_found();
  [[nodiscard]] std::string missing_of(const std::set<std::string>& there) const;
  [[nodiscard]] std::vector<std::string> others_of(const std::set<std::string>& there) const;

  const Route& route_;
  const Wishes& wishes_;
  std::vector<config::NodeConfig> nodes_;
  std::string before_;  ///< the file that holds the CIB, with its status, from before the migration
  Patience patience_;
  bool has_begun_ = false;
};

/// Returns the nodes that are neither in `there` nor declared powered off.
std::vector<std::string> Mover::others_of(const std::set<std::string>& there) const {
  std::vector<std::string> out;
  for (const auto& node : nodes_)
    if (!there.contains(node.name) &&
        std::find(wishes_.without.begin(), wishes_.without.end(), node.name) == wishes_.without.end())
      out.push_back(node.name);
  return out;
}

std::string Mover::missing_of(const std::set<std::string>& there) const {
  const auto others = others_of(there);
  if (others.empty()) return {};
  if (there.empty()) return route_.to.name + " is starting";
  return fmt::format("{0} has not come over. Type '{1}' there; where it is switched off, '{1} --without {0}' here",
                     others.front(), route_.command);
}

/// The condition for gather(). Parses attrd_updater lines such as `name="relevo-migrate" host="node1" value="1"`.
Result<std::string> Mover::not_ready() {
  const auto said = ask(route_.from, "attrd_updater", {"--name", marker, "--query", "--all"});
  std::set<std::string> ready;
  for (const auto& line : split(said.value_or(""), '\n'))
    for (const auto& node : nodes_)
      if (line.find(fmt::format("host=\"{}\" value=\"1\"", node.name)) != std::string::npos) ready.insert(node.name);
  const auto others = others_of(ready);
  const auto document = read_cib(route_.from);
  if (others.empty() || (document && is_under_way(*document))) return std::string();
  if (ready.empty()) return route_.from.name + " has not spread the word yet";
  return fmt::format("type '{}' on {}, too. Until then nothing changes", route_.command, join(others, " and "));
}

Status Mover::gather() {
  const auto announced = ask(route_.from, "attrd_updater", {"--name", marker, "--update", "1", "--private"});
  const auto ready =
      announced ? patience_.wait(wishes_.limit, [this] { return not_ready(); }) : Status(pass(announced.error()));
  if (!ready) (void)ask(route_.from, "attrd_updater", {"--name", marker, "--delete"});
  return ready;
}

void Mover::begin() {
  patience_.outlive_terminal();
  has_begun_ = true;
}

/// Enables maintenance mode, waits for running operations, and copies the CIB to the new stack. After this step, the
/// resources keep running whatever happens to either stack.
Status Mover::keep_still() {
  auto document = read_cib(route_.from);
  if (!document) return pass(document.error());
  // Set the marker first, so that an interrupted run does not mistake its own maintenance mode for the user's.
  if (!is_on(verbs::properties(*document), maintenance))
    for (const auto* name : {marker, maintenance})
      if (const auto set = ask(route_.from, "crm_attribute", {"--name", name, "--update", "true"}); !set)
        return pass(set.error());
  auto settled = patience_.wait(daemons_limit, [this]() -> Result<std::string> {
    const auto waited = ask(route_.from, "crm_resource", {"--wait", "--timeout=20"});
    return waited ? std::string() : "something is still being started or stopped: " + waited.error().message;
  });
  if (!settled) return settled;
  document = read_cib(route_.from);
  if (!document) return pass(document.error());
  if (!is_on(verbs::properties(*document), maintenance))
    return fail(ErrorKind::try_again, "somebody has ended maintenance mode");
  if (auto made = io::make_directories(io::Root{}.state_dir(), 0755); !made) return made;
  if (auto kept = io::write_file_durably(before_, document->text(), 0600); !kept) return kept;
  return write_cib(route_.to, *document);
}

/// Copies the CIB file of the old stack, which is the only source if that stack stopped before the migration began.
/// Does not overwrite a CIB with the same or a higher version.
Status Mover::bring_files() {
  const auto read = [](const std::string& path) -> Result<cib::Document> {
    const auto text = io::read_file(path);
    return text ? cib::Document::parse(*text) : Result<cib::Document>(pass(text.error()));
  };
  const auto brought = read(route_.from.cib);
  if (!brought) return {};
  const auto there = read(route_.to.cib);
  return there && there->version() >= brought->version() ? Status() : write_cib(route_.to, *brought);
}

Status Mover::leave() {
  const auto &from = route_.from, &to = route_.to;
  if (is_enabled(from))
    for (const auto& [verb, stack] : {std::pair{"enable", &to}, {"disable", &from}})
      if (const auto done = run_tool("systemctl", {verb, stack->membership, stack->manager}); !done)
        return pass(done.error());
  if (const auto ordered = run_tool("systemctl", {"--no-block", "stop", from.manager, from.membership}); !ordered)
    return pass(ordered.error());
  return patience_.wait(daemons_limit,
                        [&]() -> Result<std::string> { return runs(from) ? from.name + " is stopping" : ""; });
}

/// The condition for meet(): all nodes are members of the new stack.
Result<std::string> Mover::not_met() {
  const auto members = ask(route_.to, "corosync-cmapctl", {"runtime.members."});
  std::set<std::string> there;
  for (const auto& line : split(members.value_or(""), '\n'))
    for (const auto& node : nodes_)
      if (line.starts_with(fmt::format("runtime.members.{}.status ", node.id)) && line.ends_with("joined"))
        there.insert(node.name);
  if (!members && !is_active(route_.to.membership))
    return fail("{} does not stay up: 'journalctl -u {}' says why", route_.to.membership, route_.to.membership);
  return missing_of(there);
}

/// Starts the new membership daemon, waits until all nodes have joined, and only then starts the resource manager.
///
/// Both stacks use the same port, so a member of the new cluster must have stopped the old stack. The two stacks
/// therefore never manage resources at the same time.
Status Mover::meet() {
  if (is_active(route_.to.manager)) return {};
  // Do not start the units that this one pulls in, because the resource manager must wait.
  const auto started = run_tool("systemctl", {"start", "--job-mode=ignore-requirements", route_.to.membership});
  if (!started) return pass(started.error());
  if (auto met = patience_.wait(wishes_.limit, [this] { return not_met(); }); !met) return met;
  // With wait_for_all, as in a two-node cluster, quorum would wait for a node that the user has declared powered off.
  // The command fails if the cluster is not waiting, which is harmless.
  if (!wishes_.without.empty())
    (void)ask(route_.to, "corosync-cmapctl", {"-s", "quorum.cancel_wait_for_all", "u8", "1"});
  const auto ordered = run_tool("systemctl", {"--no-block", "start", route_.to.manager});
  return ordered ? Status() : pass(ordered.error());
}

Result<std::vector<std::string>> Mover::compare(const std::string& saved, const cib::Document& now,
                                                LocalTime time) const {
  auto before = cib::Document::parse(saved);
  if (!before) return pass(before.error());
  for (const auto& node : wishes_.without)
    if (const auto off = relevo::advice::suppose_node(*before, node, relevo::advice::NodeEvent::leave, time.at); !off)
      return pass(off.error());
  return differences(*before, now, time);
}

/// The condition for find_all(): all nodes are online, and ending maintenance mode would not disturb any resource.
Result<std::string> Mover::not_found() {
  const auto now = read_cib(route_.to);
  if (!now) return route_.to.name + " is starting";
  const auto time = io::local_now();
  if (auto missing = missing_of(online_nodes(*now, time)); !missing.empty()) return missing;
  // Without the marker, another node has finished this check, or this migration did not enable maintenance mode.
  if (!verbs::properties(*now).contains(marker)) return std::string();
  const auto text = io::read_file(before_);
  if (!text)
    return fmt::format("this node does not know how things were: type '{}' on one that was there when it began",
                       route_.command);
  const auto moved = compare(*text, *now, time);
  if (!moved) return pass(moved.error());
  const auto wrong = moved->empty() ? disturbances(*now, time) : *moved;
  return wrong.empty() ? std::string()
                       : fmt::format("{} has not found everything as it was: {}", route_.to.name, join(wrong, "; "));
}

Status Mover::find_all() {
  return patience_.wait(daemons_limit, [this] { return not_found(); });
}

/// Ends maintenance mode if the migration enabled it. Any node can do this, and another may have done it already.
Status Mover::let_go() {
  return patience_.wait(daemons_limit, [this]() -> Result<std::string> {
    const auto now = read_cib(route_.to);
    if (!now) return now.error().message;
    const auto options = verbs::properties(*now);
    if (!options.contains(marker)) return std::string();
    // Delete the marker last, so that an interrupted run still ends maintenance mode when it is resumed.
    const auto* next = options.contains(maintenance) ? maintenance : marker;
    const auto done = ask(route_.to, "crm_attribute", {"--name", next, "--delete"});
    return done ? "maintenance mode is ending" : done.error().message;
  });
}

/// Compares the resource locations if the user had enabled maintenance mode, in which case find_all() does not.
/// A difference is not an error, because the user may have stopped or moved a service manually.
void Mover::warn_of_differences() {
  const auto text = io::read_file(before_);
  if (!text || !is_in_maintenance(route_.to)) return;
  const auto same = patience_.wait(probes_limit, [&]() -> Result<std::string> {
    const auto now = read_cib(route_.to);
    if (!now) return now.error().message;
    const auto moved = compare(*text, *now, io::local_now());
    if (!moved) return pass(moved.error());
    return join(*moved, "; ");
  });
  if (!same)
    print_warning(
        fmt::format("could not confirm that all resources are on their previous nodes ({}). Check them with "
                    "'crm_mon -1' before you end maintenance mode",
                    same.error().message));
}

Status Mover::run() {
  if (is_active(route_.from.manager)) {
    if (auto ready = gather(); !ready) return ready;
    begin();
    say("Services run on, and nobody looks after them until the end of this");
    if (auto still = keep_still(); !still) return still;
  }
  begin();
  if (!runs(route_.from) && !runs(route_.to))
    if (auto brought = bring_files(); !brought) return brought;
  if (runs(route_.from)) {
    if (auto left = leave(); !left) return left;
    say("{} has ended on this node", route_.from.name);
  }
  if (&route_.to == &relevo_stack() && !runs(route_.to))
    if (auto written = write_token(); !written) return written;
  if (auto met = meet(); !met) return met;
  if (auto found = find_all(); !found) return found;
  if (auto ended = let_go(); !ended) return ended;
  warn_of_differences();
  std::error_code ignored;
  std::filesystem::remove(before_, ignored);
  return {};
}

}  // namespace

bool is_in_maintenance(const Stack& stack) {
  const auto document = read_cib(stack);
  return document && is_on(verbs::properties(*document), maintenance);
}

Moved move(const Route& route, const Wishes& wishes) {
  const auto stop = [](Error error, std::string next = {}) {
    return tl::unexpected<Halt>(Halt{std::move(error), std::move(next)});
  };
  const auto config = cluster::check_config(io::Root{});
  if (!config) return stop(config.error());
  for (const auto& name : wishes.without)
    if (std::none_of(config->nodes.begin(), config->nodes.end(), [&](const auto& node) { return node.name == name; }))
      return stop({fmt::format("there is no node '{}': nothing was changed", name), ErrorKind::invalid});
  Mover mover(route, wishes, config->nodes);
  const auto moved = mover.run();
  if (moved) return {};
  if (!mover.has_begun()) return stop(moved.error());
  return stop(moved.error(),
              fmt::format("what runs goes on, and nobody looks after it. '{}' again goes on from here, and "
                          "'{}' goes back",
                          route.command, route.way_back));
}

}  // namespace relevo::cli::migrate
