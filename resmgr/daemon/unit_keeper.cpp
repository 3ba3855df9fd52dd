// Runs a round after each change and at intervals. The guards are in /etc, so a worker thread reads and changes them.
#include "resmgr/daemon/unit_keeper.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/monitoring.hpp"
#include "common/message/codes/unit_guard.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/cib/unit_notices.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/unit_guard/host/mount_assertions.hpp"
#include "resmgr/unit_guard/watch/manual_copies.hpp"

namespace relevo::resmgr {
namespace {

constexpr controller::ConnectionId unit_keeper_connection(UINT64_MAX - 2);
/// No signal reports an override, the end of a package upgrade, or a guard that `systemctl revert` has deleted.
constexpr Duration unit_round_interval = 2s;
constexpr Duration guard_retry_delay = 10s;

}  // namespace

UnitKeeper::UnitKeeper(io::Loop& loop, const controller::Controller& controller, Hooks hooks)
    : loop_(loop),
      controller_(controller),
      hooks_(std::move(hooks)),
      client_(loop, {nullptr, nullptr,
                     [this] {
                       for (auto& [name, unit] : watched_) unit.is_queried = false;
                     },
                     [this](const std::string& id, const std::string& state) { on_state(id, state); }}),
      timer_(loop),
      worker_(loop.context(), io::Worker::AtEnd::leave) {
  table_->installed = unit_guard::installed_guards();
  table_->kill_delay = [this](const unit_guard::ConfiguredUnit& unit) {
    return unit_guard::kill_delay(controller_.document(), io::local_now(), unit, node_, table_->passing_checks);
  };
}

UnitKeeper::~UnitKeeper() { table_->kill_delay = nullptr; }

void UnitKeeper::observe(std::uint64_t change_number, bool has_quorum, const std::string& node) {
  const bool has_changed = std::exchange(change_number_, change_number) != change_number;
  if (!has_changed && has_quorum == has_quorum_ && controller_.is_synced() == is_synced_) return;
  has_quorum_ = has_quorum;
  is_synced_ = controller_.is_synced();
  node_ = node;
  if (has_changed) read_configuration();
  schedule(0s);
}

void UnitKeeper::read_configuration() {
  table_->configured = unit_guard::configured_units(controller_.document(), io::local_now());
  has_date_rules_ = std::ranges::any_of(std::array{"resources", "rsc_defaults"}, [&](const char* name) {
    return !xml::find(controller_.document().section(name), "date_expression").empty();
  });
  if (auto required = unit_guard::requirements_of(table_->configured); required != required_) {
    required_ = std::move(required);
    next_update_ = {};
  }
  auto previous = std::exchange(watched_, {});
  for (const auto& [main, unit] : table_->configured)
    for (const auto& member : unit.members) (watched_[member] = std::move(previous[member])).main = main;
}

void UnitKeeper::schedule(Duration delay) {
  const auto due = loop_.now() + delay;
  if (next_round_ && *next_round_ <= due) return;
  next_round_ = due;
  timer_.at(due, [this] { run_round(); });
}

void UnitKeeper::run_round() {
  next_round_.reset();
  // A date rule can change is-managed without a change of the CIB.
  if (has_date_rules_) read_configuration();
  if (!watched_.empty()) schedule(unit_round_interval);
  query_units();
  for (const auto& [main, wait] : std::map(table_->upgrades)) trigger_monitor(main, main);
  // The stored configuration can be outdated or lost.
  if (!is_synced_) return;
  update_guards();
  const auto found = watch_.step(collect_facts(), loop_.now());
  if (found.due) schedule(*found.due - loop_.now());
  probe_copies(found);
  if (!publish(found.notice)) schedule(unit_round_interval);
}

void UnitKeeper::query_units() {
  for (auto& [name, unit] : watched_) {
    if (std::exchange(unit.is_queried, true)) continue;
    client_.query(name, [this, name = name](const auto& state) {
      const auto found = watched_.find(name);
      if (found == watched_.end()) return;
      found->second.is_queried = state || state.error().kind != systemd::CallError::Kind::disconnected;
      if (!state) return;
      found->second.id = state->id;
      on_state(state->id, state->active_state);
    });
  }
}

void UnitKeeper::on_state(const std::string& id, const std::string& active_state) {
  for (auto& [name, unit] : watched_) {
    // A daemon-reload repeats the state of every unit.
    if (unit.id != id || std::exchange(unit.active_state, active_state) == active_state) continue;
    // executor::ServiceWatch follows the main unit.
    if (name != unit.main) trigger_monitor(unit.main, name);
    schedule(100ms);
  }
}

void UnitKeeper::trigger_monitor(const std::string& main, const std::string& member) {
  const auto unit = table_->configured.find(main);
  if (unit == table_->configured.end()) return;
  for (const auto& resource : hooks_.active_resources())
    if (std::ranges::count(unit->second.resources, model::primitive_id(resource)) != 0)
      hooks_.trigger_monitor(resource, msg::monitoring::unit_changed(member));
}

void UnitKeeper::update_guards() {
  if (required_.guards.empty() && table_->installed.empty() && failures_.empty()) return;
  schedule(unit_round_interval);
  if (is_updating_ || loop_.now() < next_update_) return;
  is_updating_ = true;
  struct Job {
    unit_guard::Requirements required;
    unit_guard::Failures failures{};
    unit_guard::Guards installed{};
  };
  const auto job = std::make_shared<Job>(Job{required_});
  worker_.add(
      // Without quorum, the other nodes may have a newer configuration that needs the guard.
      [job, verifies = !has_verified_, releases = has_quorum_] {
        job->failures = unit_guard::install_guards(job->required.guards, verifies);
        for (const auto& [directory, units] : job->required.mounts)
          if (const auto done = unit_guard::assert_mount(units, directory); !done)
            job->failures.emplace(units.front().front(), done.error().reason);
        if (releases) job->failures.merge(unit_guard::release_unused_guards(job->required));
        job->installed = unit_guard::installed_guards();
      },
      [this, job] {
        for (const auto& [main, cause] : job->failures)
          if (!failures_.contains(main)) log::write(Level::warning, msg::unit_guard::change_failed(main, cause));
        is_updating_ = false;
        has_verified_ = job->failures.empty();
        failures_ = std::move(job->failures);
        table_->installed = std::move(job->installed);
        if (job->required != required_) return schedule(0s);
        if (!failures_.empty()) next_update_ = loop_.now() + guard_retry_delay;
      });
}

std::map<std::string, unit_guard::UnitFacts> UnitKeeper::collect_facts() const {
  std::map<std::string, unit_guard::UnitFacts> all;
  for (const auto& [main, cause] : failures_) all[main].has_guard_failed = true;
  if (watched_.empty()) return all;
  std::set<std::string> active;
  for (const auto& resource : hooks_.active_resources()) active.emplace(model::primitive_id(resource));
  for (const auto& [main, unit] : table_->configured) {
    auto& facts = all[main];
    facts.is_expected = std::ranges::any_of(unit.resources, [&](const auto& id) { return active.contains(id); });
    facts.has_permission = unit.is_guarded && io::file_exists(unit_guard::drop_in_path(main));
    facts.has_override = unit.is_guarded && io::file_exists(unit_guard::override_path(main));
    facts.awaits_upgrade = table_->upgrades.contains(main);
  }
  for (const auto& [name, unit] : watched_)
    all[unit.main].is_running |=
        !unit.active_state.empty() && unit.active_state != "inactive" && unit.active_state != "failed";
  return all;
}

/// The probe records the copy, and the scheduler then recovers the resource as `multiple-active` says.
void UnitKeeper::probe_copies(const unit_guard::UnitWatch::Output& found) {
  auto units = found.copies;
  units.insert(units.end(), found.manual_copies.begin(), found.manual_copies.end());
  const auto previous = std::exchange(examined_at_, {});
  if (units.empty() || !has_quorum_ || cib::has_notice(controller_.document(), cib::safe_mode_notice)) return;
  std::vector<std::string> resources;
  for (const auto& unit : units) {
    const bool is_unchanged = previous.contains(unit) && previous.at(unit) == controller_.version();
    const auto count = resources.size();
    const auto& configured = table_->configured.at(unit);
    for (const auto& resource : configured.resources) {
      if (is_unchanged) continue;
      const auto& document = controller_.document();
      std::vector<std::string> probes;
      if (std::ranges::count(found.manual_copies, unit) != 0)
        probes = unit_guard::probes_for_manual_copy(document, io::local_now(), resource, node_);
      else if (unit_guard::needs_probe(document, io::local_now(), resource, node_, configured.is_guarded))
        probes = {resource};
      if (!probes.empty()) log::write(Level::warning, msg::unit_guard::second_copy(unit, resource));
      resources.insert(resources.end(), probes.begin(), probes.end());
    }
    // A request can fail, so only a decision against it is remembered.
    if (resources.size() == count) examined_at_[unit] = controller_.version();
  }
  for (const auto& resource : resources)
    hooks_.feed(controller::ClientRequest{unit_keeper_connection, ++last_request_,
                                          controller::CleanupRequest{resource, node_, true}});
}

bool UnitKeeper::publish(const std::string& notice) {
  const auto& document = controller_.document();
  const auto state = document.section("status").find_child_by_attribute("node_state", "uname", node_.c_str());
  const auto value = notice.empty() ? std::nullopt : std::optional(notice);
  if (attributes::transient(document, state.attribute("id").value(), cib::unit_notice) == value) return true;
  hooks_.feed(controller::ClientRequest{unit_keeper_connection, ++last_request_,
                                        controller::AttributeRequest{node_, std::string(cib::unit_notice), value}});
  return false;
}

}  // namespace relevo::resmgr
