// The commands of the simulated administrator. Each may come at any moment, and a cluster in trouble may refuse it.
//
// A temporary setting is an element whose ID begins with "admin-". The administrator removes it again after a while.
#include <array>
#include <chrono>

#include "resmgr/cib/notices.hpp"
#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {
namespace {

std::string iso_date(WallTime time) {
  const std::chrono::sys_seconds point{std::chrono::seconds(time.seconds)};
  const auto day = std::chrono::floor<std::chrono::days>(point);
  const std::chrono::year_month_day date(day);
  const std::chrono::hh_mm_ss clock(point - day);
  return fmt::format("{}-{:02}-{:02} {:02}:{:02}:{:02}Z", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()), clock.hours().count(),
                     clock.minutes().count(), clock.seconds().count());
}

cib::Operation set_node_maintenance(const Host& host, const std::string& id) {
  const auto set = attribute_set("instance_attributes", id, {{"maintenance", "true"}});
  return modify("nodes", fmt::format(R"(<node id="{}" uname="{}">{}</node>)", host.id, host.name, set));
}

cib::Operation move_guest(const Host& host, const std::string& id) {
  return modify("constraints",
                fmt::format(R"(<constraints><rsc_location id="{}" rsc="{}" node="{}" score="1000"/></constraints>)", id,
                            guest, host.name));
}

}  // namespace

std::vector<World::Fault> World::settings_of(Host& host) {
  const auto id = "admin-node-" + host.name;
  return {
      {"maintenance mode", 6, [this] { set_for_a_while("admin-mode", set_maintenance_mode("admin-mode")); }},
      {"maintenance window", 4, [this] { open_maintenance_window(); }},
      {"node maintenance", 8, [this, &host, id] { set_for_a_while(id, set_node_maintenance(host, id)); }},
      {"maintenance attribute", 4,
       [this, &host] {
         set_maintenance_attribute(host, true);
         in_episode(choose("until", outage_time()), [this, &host] { set_maintenance_attribute(host, false); });
       }},
      {"unmanage", 6, [this] { set_meta_for_a_while("is-managed", "false"); }},
      {"disable", 3, [this] { set_meta_for_a_while("target-role", "Stopped"); }},
      {"migrate", scenario_.has_guest() ? 20U : 0U,
       [this, &host] { set_for_a_while("admin-move", move_guest(host, "admin-move")); }},
      {"apply", 5, [this] { apply_manifest(); }},
  };
}

std::vector<World::Fault> World::commands_of(Host& host) {
  auto commands = settings_of(host);
  commands.push_back({"stop one node", 12, [this, &host] { stop_for_a_while(host, 0s); }});
  commands.push_back({"stop all nodes", 8, [this] {
                        for (auto* node : nodes_) stop_for_a_while(*node, between(0s, 500ms));
                      }});
  commands.push_back({"renew", 5, [this, &host] { renew({&host}); }});
  commands.push_back({"refresh", 4, [this, &host] { request(host, controller::CleanupRequest{"", "", true}); }});
  return commands;
}

void World::run_command() {
  auto& host = random_host();
  run_step(draw_step(commands_of(host), host));
}

void World::set_for_a_while(const std::string& id, cib::Operation setting) {
  configure({std::move(setting)});
  in_episode(choose("until", outage_time()), [this, id] {
    log("the administrator removes {}", id);
    configure({remove_element(id)});
  });
}

void World::set_meta_for_a_while(const std::string& name, const std::string& value) {
  constexpr std::array resources{"r0", "r1", "r2", guest, database};
  const std::string resource = resources.at(choose("resource", rng_.below(scenario_.has_guest() ? 5 : 3)));
  const auto id = fmt::format("admin-{}-{}", name, resource);
  const auto set = attribute_set("meta_attributes", id, {{name, value}});
  set_for_a_while(id, modify("resources", fmt::format(R"(<primitive id="{}">{}</primitive>)", resource, set)));
}

/// The window stays in the configuration after it has ended.
void World::open_maintenance_window() {
  const WallTime start{wall().seconds + choose("from", between(0s, 10s)) / 1s};
  const WallTime end{start.seconds + 1 + choose("until", outage_time()) / 1s};
  configure({modify("crm_config", fmt::format(R"(<crm_config><cluster_property_set id="window">
      <rule id="window-rule" score="0"><date_expression id="window-dates" operation="in_range" start="{}" end="{}"/></rule>
      <nvpair id="window-mode" name="maintenance-mode" value="true"/></cluster_property_set></crm_config>)",
                                              iso_date(start), iso_date(end)))});
  latest_window_ends_ = std::max(latest_window_ends_, end);
}

void World::set_maintenance_attribute(const Host& host, bool is_on) {
  const auto value = is_on ? std::optional<std::string>("true") : std::nullopt;
  request(random_host(), controller::AttributeRequest{host.name, "maintenance", value});
}

/// As `relevo apply`: one change with several operations. It changes a parameter, and sometimes deletes r0 for a while.
void World::apply_manifest() {
  const auto* resource = scenario_.has_guest() && choose("guest", rng_.below(2)) == 1 ? guest : "r1";
  const auto set = attribute_set("instance_attributes", fmt::format("{}-parameters", resource),
                                 {{"state", std::to_string(faults_)}});
  std::vector operations{modify("resources", fmt::format(R"(<primitive id="{}">{}</primitive>)", resource, set))};
  if (choose("delete", rng_.below(2)) == 1) {
    operations.push_back(remove_element("r0"));
    in_episode(choose("until", outage_time()), [this] { configure(initial_configuration(scenario_)); });
  }
  configure(std::move(operations));
}

void World::end_temporary_settings(const std::string& cib) {
  const auto contains = [&](std::string_view text) { return cib.find(text) != std::string::npos; };
  if (contains(R"(id="admin-)"))
    configure({{cib::Verb::remove, "//*[starts-with(@id, 'admin-') and not(self::nvpair)]", "", false, true, true}});
  else if (contains(R"(name="maintenance")"))
    for (const auto* host : nodes_) set_maintenance_attribute(*host, false);
  // The cause of the crashes is gone, and safe mode ends with the next change of the configuration.
  if (contains(cib::safe_mode_notice)) configure({set_property("sim-repairs", std::to_string(++last_id_))});
}

bool World::has_current_device_parameters(const std::string& cib) const {
  return device_revision_ == 0 ||
         cib.find(fmt::format(R"(name="revision" value="{}")", device_revision_)) != std::string::npos;
}

std::string World::remaining_setting(const std::string& cib) const {
  if (wall() <= latest_window_ends_) return "a maintenance window is open";
  if (!has_current_device_parameters(cib)) return "the fence devices still have wrong parameters";
  for (const auto part : std::array<std::string_view, 4>{R"(id="admin-)", R"(name="maintenance")",
                                                         R"(name="standby" value="on")", cib::safe_mode_notice})
    if (cib.find(part) != std::string::npos) return fmt::format("the CIB still has {}", part);
  return {};
}

std::string World::leftover() {
  const auto cib = nodes_.front()->process->controller.snapshot().cib;
  if (auto setting = remaining_setting(cib); !setting.empty()) return setting;
  return failure_injected_ && cib.find(R"(name="fail-count-)") != std::string::npos ? "a failure has not expired" : "";
}

}  // namespace relevo::sim
