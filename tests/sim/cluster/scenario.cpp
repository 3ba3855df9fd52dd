// Draws scenarios from seeds, and writes their configuration as CIB changes.
#include "tests/sim/cluster/scenario.hpp"

#include <fmt/format.h>

#include <array>
#include <map>

#include "common/base/rng.hpp"

namespace relevo::sim {
namespace {

using Pairs = std::map<std::string, std::string>;

std::string service(const std::string& id, const char* interval) {
  const Pairs meta{{"resource-stickiness", "10"}, {"allow-migrate", id == guest ? "true" : ""}};
  return fmt::format(R"(<primitive id="{0}" class="ocf" provider="heartbeat" type="Dummy">{1}<operations>)"
                     R"(<op id="{0}-monitor" name="monitor" interval="{2}"/></operations></primitive>)",
                     id, attribute_set("meta_attributes", id + "-meta", meta), interval);
}

std::string promotable_clone(const Scenario& scenario) {
  const Pairs meta{{"promotable", "true"},
                   {"promoted-max", scenario.bug == PlantedBug::promoted_max_two ? "2" : "1"},
                   {"clone-max", scenario.clone_max > 0 ? std::to_string(scenario.clone_max) : ""}};
  return fmt::format(
      R"(<clone id="{0}-clone">{1}<primitive id="{0}" class="ocf" provider="pacemaker" type="Stateful"><operations>)"
      R"(<op id="{0}-monitor-promoted" name="monitor" interval="20s" role="Promoted"/>)"
      R"(<op id="{0}-monitor-unpromoted" name="monitor" interval="31s" role="Unpromoted"/>)"
      R"(</operations></primitive></clone>)",
      database, attribute_set("meta_attributes", "clone-meta", meta));
}

std::string fence_device(const Scenario& scenario, const std::string& id, Pairs parameters) {
  const bool storage = id == "storage";
  parameters["pcmk_delay_base"] = scenario.delay_base;
  parameters["pcmk_delay_max"] = scenario.delay_max;
  for (const auto* action : {"monitor", "list", "status", "off", "on", "reboot"})
    parameters[fmt::format("pcmk_{}_timeout", action)] = "120s";
  return fmt::format(R"(<primitive id="{0}" class="stonith" type="{1}">{2}{3}<operations>)"
                     R"(<op id="{0}-monitor" name="monitor" interval="120s"/></operations></primitive>)",
                     id, storage ? "fence_sim_storage" : "fence_sim_power",
                     attribute_set("instance_attributes", id + "-parameters", parameters),
                     storage ? attribute_set("meta_attributes", id + "-meta", {{"provides", "unfencing"}}) : "");
}

/// The devices also reach the one node that a run may add.
std::string fence_devices(const Scenario& scenario) {
  std::string names;
  std::string boards;
  for (std::size_t i = 1; i <= scenario.nodes + 1; ++i) {
    names += fmt::format("{}n{}", i > 1 ? " " : "", i);
    boards += fence_device(scenario, fmt::format("board{}", i), {{"pcmk_host_list", fmt::format("n{}", i)}});
  }
  const auto shared = [&](const char* id) { return fence_device(scenario, id, {{"pcmk_host_list", names}}); };
  switch (scenario.fencing) {
    case Fencing::shared_switch:
      return fence_device(scenario, "power", {});
    case Fencing::device_per_node:
      return boards;
    case Fencing::power_levels:
      return shared("power") + shared("pdu-a") + shared("pdu-b");
    case Fencing::storage:
      return shared("storage");
    case Fencing::storage_levels:
      return shared("storage") + shared("power");
    case Fencing::sbd_device:
      return R"(<primitive id="sbd" class="stonith" type="external/sbd">)" +
             attribute_set("instance_attributes", "sbd-parameters",
                           {{"pcmk_delay_base", scenario.delay_base}, {"pcmk_delay_max", scenario.delay_max}}) +
             "</primitive>";
    case Fencing::watchdog_levels:
      return shared("power") + R"(<primitive id="watchdog" class="stonith" type="fence_watchdog"/>)";
    case Fencing::watchdog:
    case Fencing::disabled:
      break;
  }
  return {};
}

cib::Operation fencing_levels(const char* first, const char* second) {
  return modify("configuration",
                fmt::format(R"(<fencing-topology><fencing-level id="level-1" target-pattern="n.*" index="1" )"
                            R"(devices="{}"/><fencing-level id="level-2" target-pattern="n.*" index="2" )"
                            R"(devices="{}"/></fencing-topology>)",
                            first, second));
}

void draw_fencing(Scenario& scenario, Rng& rng) {
  constexpr std::array<std::size_t, 6> sizes{2, 2, 3, 3, 3, 5};
  const auto size = scenario.seed % sizes.size();
  scenario.nodes = sizes.at(size);
  scenario.arbiter = size == 1;
  constexpr std::array kinds{Fencing::shared_switch, Fencing::shared_switch, Fencing::device_per_node,
                             Fencing::power_levels,  Fencing::storage,       Fencing::storage_levels};
  scenario.fencing = kinds.at(rng.below(kinds.size()));
  if (rng.chance(1, 6)) scenario.fence_action = "off";
  constexpr std::array delays{"", "", "5s", "30s", "n1:10s"};
  scenario.delay_base = delays.at(rng.below(delays.size()));
  if (scenario.delay_base.empty() && rng.chance(1, 3)) scenario.delay_max = "15s";
  scenario.group = rng.chance(1, 2);
  if (scenario.nodes > 2 && rng.chance(1, 4)) scenario.clone_max = 2;
  scenario.ranked_scores = rng.chance(2, 3);
  scenario.agents.slow = rng.below(40);
  scenario.agents.device_slow = rng.below(100);
  scenario.agents.device_fails = rng.below(30);
  // A fence loop needs a node that boots faster than its fence device acts.
  scenario.longest_boot = rng.chance(1, 2) ? 8s : 120s;
  if (scenario.has_storage() && rng.chance(1, 3)) scenario.fence_reaction = "panic";
}

}  // namespace

cib::Operation modify(const std::string& target, const std::string& xml) {
  cib::Operation operation;
  operation.target = target;
  operation.xml = xml;
  operation.allow_create = true;
  return operation;
}

std::string attribute_set(const std::string& element, const std::string& id, const Pairs& pairs) {
  auto xml = fmt::format(R"(<{} id="{}">)", element, id);
  for (const auto& [name, value] : pairs)
    if (!value.empty()) xml += fmt::format(R"(<nvpair id="{0}-{1}" name="{1}" value="{2}"/>)", id, name, value);
  return xml + fmt::format("</{}>", element);
}

Scenario draw_scenario(std::uint64_t seed, bool fencing, bool long_run, Workload workload) {
  Scenario scenario;
  scenario.seed = seed;
  auto rng = Rng(seed).fork(2);
  scenario.agents.slow = rng.below(10);
  scenario.agents.start_fails = rng.below(8);
  scenario.agents.stop_fails = rng.chance(1, 3) ? 2 : 0;
  scenario.agents.wrong_result = rng.below(4);
  if (fencing) {
    draw_fencing(scenario, rng);
  } else {
    scenario.nodes = 2 + seed % 4;
    scenario.arbiter = scenario.nodes % 2 == 0 && seed % 8 < 4;
    scenario.longest_boot = long_run ? 120s : 4s;
    scenario.duration = 0s;
  }
  if (long_run) scenario.duration = 1h;
  scenario.administrator = Rng(seed).fork(4).chance(4, 5);
  scenario.miswired_fallback = Rng(seed).fork(5).chance(1, 2);
  scenario.workload = workload;
  if (workload != Workload::faults) return scenario;
  scenario.checks_recovery = scenario.administrator;
  // A third of the clusters with fencing, and a quarter of the others, have two nodes already.
  if (auto size = Rng(seed).fork(7); scenario.nodes > 2 && size.chance(1, fencing ? 4 : 3)) {
    scenario.nodes = 2;
    scenario.clone_max = 0;
    scenario.arbiter = size.chance(1, 3);
  }
  return scenario;
}

Scenario watchdog_scenario(std::uint64_t seed, bool long_run, Workload workload) {
  auto scenario = draw_scenario(seed, true, long_run, workload);
  auto rng = Rng(seed).fork(3);
  const bool needs_disk = scenario.nodes == 2 && !scenario.arbiter;
  if (needs_disk || rng.chance(1, 4)) scenario.sbd_disks = 1 + rng.below(3);
  scenario.fencing = rng.chance(1, 6) ? Fencing::watchdog_levels : Fencing::watchdog;
  if (scenario.sbd_disks > 0 && rng.chance(1, 3)) scenario.fencing = Fencing::sbd_device;
  if (scenario.fencing == Fencing::watchdog) scenario.delay_base = scenario.delay_max = "";
  if (rng.chance(1, 3)) scenario.shortest_watchdog_timeout = std::chrono::seconds(rng.between(3, 10));
  return scenario;
}

Scenario witness_scenario(std::uint64_t seed, bool long_run) {
  auto scenario = seed % 3 == 2 ? watchdog_scenario(seed, long_run) : draw_scenario(seed, seed % 3 == 1, long_run);
  auto rng = Rng(seed).fork(8);
  scenario.nodes = 2;
  scenario.clone_max = 0;
  scenario.arbiter = scenario.witness = true;
  if (scenario.fencing != Fencing::sbd_device) scenario.sbd_disks = 0;
  scenario.late_claim = rng.chance(7, 8);
  // With a short interval, faults meet cycles, and the log becomes long enough for its cleanup.
  if (rng.chance(1, 4)) scenario.check_interval = 3s;
  if (scenario.duration == 0s && rng.chance(1, 2)) scenario.duration = 10min;
  return scenario;
}

Scenario takeover_scenario(std::uint64_t seed, bool long_run) {
  struct Kind {
    std::size_t nodes;
    Fencing fencing;
    std::size_t sbd_disks = 0;
    bool arbiter = false, witness = false;
  };
  constexpr std::array kinds{Kind{2, Fencing::device_per_node},
                             Kind{2, Fencing::watchdog_levels, 1},
                             Kind{2, Fencing::watchdog_levels, 0, true, true},
                             Kind{2, Fencing::power_levels},
                             Kind{2, Fencing::watchdog_levels, 0, true},
                             Kind{2, Fencing::sbd_device, 1},
                             Kind{2, Fencing::shared_switch, 0, true},
                             Kind{3, Fencing::watchdog_levels}};
  const auto& kind = kinds.at(seed % kinds.size());
  auto scenario = draw_scenario(seed, true, long_run);
  scenario.takeovers = scenario.administrator = scenario.checks_recovery = true;
  scenario.nodes = kind.nodes;
  scenario.fencing = kind.fencing;
  scenario.sbd_disks = kind.sbd_disks;
  scenario.arbiter = kind.arbiter;
  scenario.witness = kind.witness;
  scenario.clone_max = 0;
  scenario.fence_reaction = "stop";
  constexpr std::array delays{"n1:10s", "n2:10s", "n1:10s", "n2:10s", ""};
  scenario.delay_base = delays.at(Rng(seed).fork(10).below(delays.size()));
  scenario.delay_max = "";
  return scenario;
}

Scenario promotion_scenario(std::uint64_t seed, std::uint64_t count) {
  Scenario scenario;
  scenario.seed = seed;
  scenario.fencing = Fencing::shared_switch;
  scenario.ranked_scores = true;
  scenario.agents.slow = 10;
  scenario.longest_boot = 4s;
  scenario.workload = Workload::promotions;
  scenario.promotions = count;
  return scenario;
}

Scenario forecast_scenario(std::uint64_t seed) {
  const auto kind = Rng(seed).fork(6).below(4);
  auto scenario = kind == 0 ? watchdog_scenario(seed, false, Workload::forecasts)
                            : draw_scenario(seed, kind != 1, false, Workload::forecasts);
  // Whether a watchdog expires during a slow stop depends on the duration, which no forecast knows.
  scenario.agents = {.slow = scenario.has_watchdog() ? 0 : scenario.agents.slow,
                     .device_slow = scenario.agents.device_slow};
  scenario.miswired_fallback = false;
  scenario.forecasts = 8;
  return scenario;
}

std::string describe(const Scenario& scenario) {
  constexpr std::array fencing{"no fencing",   "one power switch", "one device per node",
                               "power levels", "storage fencing",  "storage and power levels",
                               "watchdog",     "external/sbd",     "power and watchdog levels"};
  auto text = fmt::format("{} nodes{}, {}", scenario.nodes,
                          scenario.witness   ? " and a witness"
                          : scenario.arbiter ? " and an arbiter"
                                             : "",
                          fencing.at(static_cast<std::size_t>(scenario.fencing)));
  if (scenario.has_watchdog())
    text +=
        fmt::format(", {} disks, driver minimum {} s", scenario.sbd_disks, scenario.shortest_watchdog_timeout.count());
  if (!scenario.late_claim) text += ", no late claims";
  if (scenario.administrator) text += ", with an administrator";
  if (scenario.fence_action != "reboot") text += ", stonith-action=" + scenario.fence_action;
  if (!scenario.delay_base.empty()) text += ", pcmk_delay_base=" + scenario.delay_base;
  if (!scenario.delay_max.empty()) text += ", pcmk_delay_max=" + scenario.delay_max;
  if (scenario.clone_max > 0) text += fmt::format(", clone-max={}", scenario.clone_max);
  return text;
}

std::vector<cib::Operation> initial_configuration(const Scenario& scenario) {
  std::vector<cib::Operation> operations;
  operations.push_back(set_property("stonith-enabled", scenario.has_fencing() ? "true" : "false"));
  // With fencing, safety must not depend on the guard time.
  if (scenario.has_fencing() || scenario.bug == PlantedBug::no_guard_time)
    operations.push_back(set_property("relevo-guard-time", "0"));
  const auto* interval = scenario.has_fencing() || scenario.duration >= 1h ? "30s" : "1s";
  const auto pair = service("r1", interval) + service("r2", interval);
  auto resources = service("r0", interval) + (scenario.group ? R"(<group id="g">)" + pair + "</group>" : pair);
  if (scenario.has_fencing()) {
    resources += promotable_clone(scenario) + fence_devices(scenario);
    operations.push_back(set_property("stonith-action", scenario.fence_action));
    operations.push_back(set_property("fence-reaction", scenario.fence_reaction));
    // Agents and devices take up to 100 s, so only one that hangs exceeds these timeouts.
    operations.push_back(set_property("stonith-timeout", "120s"));
    operations.push_back(modify(
        "configuration",
        "<op_defaults>" + attribute_set("meta_attributes", "defaults", {{"timeout", "150s"}}) + "</op_defaults>"));
  }
  if (scenario.has_guest()) resources += service(guest, interval);
  if (scenario.administrator) {
    const auto defaults = attribute_set("meta_attributes", "resource-defaults", {{"failure-timeout", "60s"}});
    operations.push_back(modify("configuration", "<rsc_defaults>" + defaults + "</rsc_defaults>"));
  }
  operations.push_back(modify("resources", "<resources>" + resources + "</resources>"));
  if (scenario.fencing == Fencing::power_levels) operations.push_back(fencing_levels("power", "pdu-a,pdu-b"));
  if (scenario.fencing == Fencing::storage_levels) operations.push_back(fencing_levels("storage", "power"));
  if (scenario.fencing == Fencing::watchdog_levels) operations.push_back(fencing_levels("power", "watchdog"));
  return operations;
}

cib::Operation set_property(const std::string& name, const std::string& value) {
  return modify("crm_config", "<crm_config>" +
                                  attribute_set("cluster_property_set", "cib-bootstrap-options", {{name, value}}) +
                                  "</crm_config>");
}

cib::Operation set_maintenance_mode(const std::string& id) {
  const auto set = attribute_set("cluster_property_set", id, {{"maintenance-mode", "true"}});
  return modify("crm_config", "<crm_config>" + set + "</crm_config>");
}

cib::Operation remove_element(const std::string& id) {
  return {cib::Verb::remove, fmt::format("/cib/configuration//*[@id='{}']", id), "", false, true, true};
}

std::vector<cib::Operation> remove_node_entries(std::uint32_t node) {
  const auto remove = [node](const char* section, const char* element) {
    return cib::Operation{cib::Verb::remove, section, fmt::format(R"(<{} id="{}"/>)", element, node), false, true};
  };
  return {remove("nodes", "node"), remove("status", "node_state")};
}

std::vector<cib::Operation> update_power_devices(const Scenario& scenario, std::uint64_t revision) {
  std::vector<std::string> devices{"power"};
  if (scenario.fencing == Fencing::power_levels) devices = {"power", "pdu-a", "pdu-b"};
  if (scenario.fencing == Fencing::device_per_node) {
    devices.clear();
    for (std::size_t i = 1; i <= scenario.nodes + 1; ++i) devices.push_back(fmt::format("board{}", i));
  }
  std::vector<cib::Operation> operations;
  for (const auto& id : devices) {
    const auto set = attribute_set("instance_attributes", id + "-parameters", {{"revision", std::to_string(revision)}});
    operations.push_back(modify("resources", fmt::format(R"(<primitive id="{}">{}</primitive>)", id, set)));
  }
  return operations;
}

cib::Operation set_standby(std::uint32_t node, bool standby) {
  const auto attributes =
      attribute_set("instance_attributes", fmt::format("nodes-{}", node), {{"standby", standby ? "on" : "off"}});
  return modify("nodes", fmt::format(R"(<node id="{0}" uname="n{0}">{1}</node>)", node, attributes));
}

cib::Operation set_clone_enabled(bool enabled) {
  const auto meta = attribute_set("meta_attributes", "clone-meta", {{"target-role", enabled ? "Started" : "Stopped"}});
  return modify("resources", fmt::format(R"(<clone id="{}-clone">{}</clone>)", database, meta));
}

}  // namespace relevo::sim
