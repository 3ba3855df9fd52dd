// The output of `relevo fencing`, as a table and as JSON.
#include "cli/admin/sbd/report.hpp"

#include <algorithm>
#include <array>
#include <ctime>
#include <nlohmann/json.hpp>

#include "cli/admin/sbd/devices.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/config/detection_time.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "common/sbd/io/config_file.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/fencer/delays.hpp"

namespace relevo::cli::sbd_admin {
namespace {

/// How one node is fenced.
struct NodeFencing {
  std::string name, method, state;
  watchdog::NodeState watchdog;
  std::optional<Duration> takeover{};  ///< from the failure to the proof of the watchdog, if the cluster uses it

  [[nodiscard]] bool has_watchdog() const { return watchdog.timeout > 0s; }
  [[nodiscard]] const char* grade() const {
    return watchdog.grade == watchdog::Grade::hardware ? "hardware" : "best effort";
  }
};

const char* mode_name(watchdog::Mode mode) {
  switch (mode) {
    case watchdog::Mode::disabled:
      return "disabled";
    case watchdog::Mode::starting:
      return "starting";
    case watchdog::Mode::armed:
      return "armed";
    case watchdog::Mode::paused:
      return "paused";
    case watchdog::Mode::no_device:
      return "none";
    case watchdog::Mode::failed:
      return "failed";
    case watchdog::Mode::unknown:
      break;
  }
  return "unknown";
}

NodeFencing node_fencing(const Cluster& cluster, const cib::Document& cib, const std::string& name) {
  const auto state = cluster.state_of(name);
  NodeFencing node{name, "none", cluster.is_member(name) ? mode_name(state.mode) : "offline", state};
  if (!cib::bool_option(cib, "stonith-enabled")) return node;
  const WallTime now{std::time(nullptr)};
  const fencer::FenceTarget target{name, false, cluster.live->members};
  const bool uses_device =
      std::ranges::any_of(fencer::fencing_levels_for(cib, target, now).levels,
                          [](const auto& level) { return !std::ranges::all_of(level, &fencer::Device::self_fencing); });
  if (state.fence_wait) {
    const auto& totem = cluster.config.totem;
    node.takeover =
        fencer::takeover_time(cib, target,
                              {.until_fence = config::detection_time(totem) + totem.failure_grace.after_detection +
                                              cib::duration_option(cib, "relevo-guard-time"),
                               .wait = std::max(*state.fence_wait, cib::least_watchdog_wait(cib, state.timeout)),
                               .has_disks = state.disks > 0,
                               .disk_delay = cluster.config.quorum.two_node ? state.timeout : 0s},
                              now);
  }
  std::vector<std::string> methods;
  if (uses_device) methods.emplace_back("device");
  if (node.takeover) methods.emplace_back(state.disks > 0 ? "disk" : "watchdog");
  if (!methods.empty()) node.method = join(methods, "+");
  return node;
}

std::string seconds_text(Duration duration) {
  return fmt::format("{:.1f} s", std::chrono::duration<double>(duration).count());
}

using Row = std::array<std::string, 9>;

Row table_row(const NodeFencing& node) {
  const auto& state = node.watchdog;
  const auto known = [&node](const std::string& text) { return node.has_watchdog() && !text.empty() ? text : "-"; };
  return {node.name,
          node.method,
          node.state,
          known(state.driver),
          known(node.grade()),
          known(fmt::format("{} s", state.timeout.count())),
          node.takeover ? seconds_text(*node.takeover) : "-",
          known(seconds_text(state.longest_gap)),
          state.disks > 0 ? fmt::format("{} of {}", state.usable_disks, state.disks) : "-"};
}

void print_rows(const std::vector<Row>& rows) {
  std::array<std::size_t, std::tuple_size_v<Row>> widths{};
  for (const auto& row : rows)
    for (std::size_t i = 0; i < row.size(); ++i) widths.at(i) = std::max(widths.at(i), row.at(i).size());
  for (const auto& row : rows) {
    std::string line;
    for (std::size_t i = 0; i < row.size(); ++i) line += fmt::format("{:<{}}  ", row.at(i), widths.at(i));
    print_line(trim(line));
  }
}

nlohmann::json node_json(const NodeFencing& node) {
  const auto& state = node.watchdog;
  const auto or_null = [](bool is_known, const nlohmann::json& value) { return is_known ? value : nlohmann::json(); };
  return {{"name", node.name},
          {"method", node.method},
          {"state", node.state},
          {"driver", or_null(node.has_watchdog(), state.driver)},
          {"grade", or_null(node.has_watchdog(), node.grade())},
          {"timeout_ms", or_null(node.has_watchdog(), to_ms(state.timeout))},
          {"takeover_ms", or_null(node.takeover.has_value(), to_ms(node.takeover.value_or(0s)))},
          {"longest_gap_ms", or_null(node.has_watchdog(), to_ms(state.longest_gap))},
          {"disks", state.disks},
          {"usable_disks", state.usable_disks},
          {"problem", or_null(!state.problem.empty(), state.problem.text())}};
}

Status print_devices(const io::Root& root, bool headers) {
  const auto settings = sbd::read_config(root);
  if (!settings) return pass(settings.error());
  for (const auto& path : settings->devices) {
    const auto content = read_device(path);
    if (!content)
      print_warning(content.error().reason);
    else if (headers)
      fmt::print("\nSBD header on device '{}':\n{}", path, sbd::dump_text(content->header, path));
    else
      fmt::print("\nMessages list on device '{}':\n{}", path, sbd::list_text(content->slots));
  }
  return {};
}

}  // namespace

void print_node_table(const Cluster& cluster, const cib::Document& cib) {
  std::vector<Row> rows{
      {"Node", "Method", "Watchdog", "Driver", "Grade", "Timeout", "Takeover", "Longest gap", "Disks"}};
  for (const auto& name : cluster.node_names()) rows.push_back(table_row(node_fencing(cluster, cib, name)));
  print_rows(rows);
  for (const auto& name : cluster.node_names())
    if (const auto problem = cluster.state_of(name).problem; !problem.empty()) print_warning(about_node(name, problem));
  if (const auto end = cluster.live->watchdog.paused_until; end && end->seconds > std::time(nullptr))
    say("Watchdog fencing is paused for another {} min. To end the pause, run 'relevo fencing resume'.",
        (end->seconds - std::time(nullptr) + 59) / 60);
}

Status print_fencing(const io::Root& root, bool as_json) {
  const auto cluster = read_cluster(root);
  if (!cluster) return pass(cluster.error());
  if (!cluster->live) return fail(ErrorKind::not_connected, msg::sbd_command::cluster_not_running());
  const auto cib = read_cib(*cluster);
  if (!cib) return pass(cib.error());
  const auto& state = cluster->live->watchdog;
  const bool fences = cib::bool_option(*cib, "stonith-enabled");
  if (as_json) {
    auto nodes = nlohmann::json::array();
    for (const auto& name : cluster->node_names()) nodes.push_back(node_json(node_fencing(*cluster, *cib, name)));
    print_json({{"stonith_enabled", fences},
                {"watchdog_enabled", state.enabled},
                {"paused_until", state.paused_until ? nlohmann::json(state.paused_until->seconds) : nlohmann::json()},
                {"nodes", nodes}});
    return {};
  }
  print_node_table(*cluster, *cib);
  if (!state.enabled) say("Watchdog fencing is disabled.");
  if (!fences) print_warning(msg::sbd_command::fencing_disabled());
  return {};
}

void print_expected_timing(const config::ClusterConfig& config, const NodeReports& reports) {
  const auto timers = watchdog::timers_of(config.totem);
  std::chrono::seconds longest_timeout{};
  Duration takeover{};
  bool is_probed = true;
  for (const auto& [node, report] : reports) {
    const auto timeout = std::max(report.timeout(), watchdog::minimum_timeout(timers));
    const bool is_granted = report.granted && report.granted->timeout == timeout;
    is_probed = is_probed && is_granted;
    longest_timeout = std::max(longest_timeout, timeout);
    const watchdog::Granted granted{timeout, is_granted ? report.granted->shorter : timeout, report.may_reset_late};
    auto wait = watchdog::timing_of(timers, granted).fence_wait;
    if (report.may_reset_late) print_warning(msg::sbd_command::watchdog_untested(node));
    for (const auto& header : report.headers) wait = std::max<Duration>(wait, header.timeouts.msgwait);
    // With disks, the wait begins after the grace period, and one of two nodes lets the other write first.
    if (!report.headers.empty()) wait += config.totem.failure_grace.total + (reports.size() == 2 ? timeout : 0s);
    takeover = std::max(takeover, wait);
  }
  say("Watchdog fencing is enabled. The watchdog timeout is {} s, and the takeover time is {}.",
      longest_timeout.count(), seconds_text(takeover));
  if (!is_probed) say("These times are estimates. Run 'relevo fencing' after the cluster has started.");
}

Status print_slots(const io::Root& root) { return print_devices(root, false); }
Status print_headers(const io::Root& root) { return print_devices(root, true); }

}  // namespace relevo::cli::sbd_admin
