// Runs random sequences of changing commands and undos. Each undo must restore the previous configuration exactly.
#include <catch2/catch.hpp>
#include <functional>
#include <set>

#include "common/base/rng.hpp"
#include "resmgr/edit/alerts.hpp"
#include "resmgr/edit/constraints.hpp"
#include "resmgr/edit/create.hpp"
#include "resmgr/edit/defaults.hpp"
#include "resmgr/edit/enable_manage.hpp"
#include "resmgr/edit/fencing_levels.hpp"
#include "resmgr/edit/location.hpp"
#include "resmgr/edit/move_constraints.hpp"
#include "resmgr/edit/nodes.hpp"
#include "resmgr/edit/properties.hpp"
#include "resmgr/edit/removal.hpp"
#include "resmgr/edit/tags.hpp"
#include "resmgr/edit/update.hpp"
#include "tests/unit/resmgr/events/log/recorded_cluster.hpp"

using namespace relevo;

namespace {

using Step = std::function<edit::EditResult(const edit::EditContext&)>;
/// The steps of one command line.
using Command = std::vector<Step>;

Result<edit::AgentMetadata> dummy_facts(const edit::Agent&) {
  return edit::AgentMetadata{"1.1", "", "", {{"state", "string", "", "", ""}}, {{"monitor", "20s", "10s"}}};
}

/// A change as cibadmin sends it.
Step raw(cib::Verb verb, const std::string& target, const std::string& xml) {
  return [=](const edit::EditContext&) {
    edit::EditResult change;
    change.operations = {{verb, target, xml}};
    return change;
  };
}

/// Pushes an edited copy of the whole CIB. Its epoch has advanced, as after `pcs -f`.
edit::EditResult push_reordered_file(const edit::EditContext& asked) {
  const auto file = asked.document.clone();
  for (const auto* name : {"resources", "constraints"})
    file.section(name).append_move(file.section(name).first_child());
  xml::set_attribute(file.root(), "epoch", std::to_string(file.version().epoch + 3));
  return raw(cib::Verb::replace, "cib", file.text())(asked);
}

/// Returns every kind of command, with random arguments.
std::vector<Command> all_commands(Rng& rng) {
  const auto pick = [&rng](const char* prefix, std::uint64_t count) {
    return fmt::format("{}{}", prefix, 1 + rng.below(count));
  };
  const auto a = pick("r", 4), b = pick("r", 4), node = pick("n", 2), group = pick("g", 2), value = pick("", 3);
  const auto id = pick("c", 2);
  const bool flag = rng.chance(1, 2);
  const edit::Pairs pairs{{"state", flag ? value : ""}};
  const edit::RuleSpec rule{"", {}, {"site", "eq", value, "or", "rack", "gt", "1"}};
  const auto references = fmt::format(R"(<rule id-ref="{0}-rule"/><rule id-ref="{0}-rule"/>)", id);
  using A = const edit::EditContext&;
  using namespace edit;  // NOLINT(google-build-using-namespace): the table names every verb
  const Step create_one = [=](A x) { return create(x, {a, {"ocf", "heartbeat", "Dummy"}}, dummy_facts); };
  const Step stop = [=](A x) { return disable(x, {a}); }, start = [=](A x) { return enable(x, {a}); };
  const Step send = [=](A x) { return prefer(x, MoveRequest{a, node}); },
             clear = [=](A x) { return clear_move_constraints(x, {a}); };
  return {
      {create_one},
      {create_one},
      {create_one, stop},
      {stop},
      {start},
      {stop, start},
      {stop, [=](A x) { return edit::remove(x, {a}); }},
      {[=](A x) { return edit::remove(x, {a}); }},
      {send},
      {clear},
      {send, clear},
      {[=](A x) { return ban(x, {a, node}); }},
      {[=](A x) { return flag ? manage(x, {a}, true) : unmanage(x, {a}, true); }},
      {[=](A x) { return update(x, a, {pairs}, dummy_facts); }},
      {[=](A x) { return update(x, a, {{}, {}, {{"monitor", {{"interval", value + "s"}}}}}, dummy_facts); }},
      {[=](A x) { return update_meta(x, a, pairs); }},
      {[=](A x) { return update_utilization(x, a, {{"cpu", value}}); }},
      {[=](A x) { return add_to_group(x, group, {a}, {}); }},
      {[=](A x) { return ungroup(x, group, {}); }},
      {[=](A x) { return make_clone(x, a, {}, dummy_facts); }},
      {[=](A x) { return unclone(x, a); }},
      {[=](A x) { return create_tag(x, "t", {a}); }},
      {[=](A x) { return update_tag(x, "t", {{a}, {}, flag ? b : "", ""}); }},
      {[=](A x) { return update_tag(x, "t", {{}, {a}, "", ""}); }},
      {[=](A x) { return remove_tags(x, {"t"}); }},
      {[=](A x) { return prefer(x, LocationTarget{a}, {{node, value}}, flag); }},
      {[=](A x) { return add_location_rule(x, {a}, {{"constraint-id", id}}, rule); }},
      {[=](A x) { return add_rule(x, id, rule); }},
      {[=](A x) { return remove_rules(x, {id + "-rule"}); }},
      {[=](A x) { return colocate(x, {a, ""}, {b, ""}, value, {}); }},
      {[=](A x) { return add_ordering(x, {a, ""}, {b, ""}, {}); }},
      {[=](A x) { return add_ticket_constraint(x, "site", {a, ""}, {}); }},
      {[=](A x) { return add_set_constraint(x, SetKind::order, {{{a, b}, {}}}, {}); }},
      {[=](A x) { return remove_constraints(x, {id}); }},
      {[=](A x) { return remove_orders(x, {a}); }},
      {[=](A x) { return set_node_flag(x, {node}, "standby", flag); }},
      {[=](A x) { return set_node_pairs(x, node, NodeBlock::attributes, pairs); }},
      {[=](A x) { return set_properties(x, {{"batch-limit", flag ? value : ""}}); }},
      {[=](A x) { return update_defaults(x, flag ? DefaultsKind::resources : DefaultsKind::operations, pairs); }},
      {[=](A x) { return create_alert(x, {"mail", "/bin/true", {}, pairs, {}}); }},
      {[=](A x) { return add_recipient(x, "mail", {"", value, {}, {}, {}}); }},
      {[=](A x) { return remove_alerts(x, {"mail"}); }},
      {[=](A x) { return add_fencing_level(x, value, {FenceTarget::Kind::node, node, ""}, {"power"}); }},
      {[=](A x) { return remove_fencing_levels(x, value, nullptr, {}); }},
      {raw(cib::Verb::modify, "constraints", fmt::format(R"(<expression id="{}-rule-expr" value="{}"/>)", id, a))},
      {raw(cib::Verb::create, "constraints",
           fmt::format(R"(<rsc_location id="refs" rsc="{}">{}</rsc_location>)", a, references))},
      {raw(cib::Verb::remove, "//rsc_location[@id='refs']/rule[2]", "")},
      {push_reordered_file},
  };
}

/// Returns whether any step changed the configuration.
bool run_command(events::RecordedCluster& cluster, const Command& command) {
  const auto before = cluster.document.version();
  cib::CommandSteps steps;
  for (const auto& step : command) {
    const auto change = step({cluster.document, true, true});
    const auto read = cluster.document.version();
    if (!change.errors.empty() || !cluster.apply(change.operations, steps.client_name("pcs"))) break;
    steps.record(read, cluster.document.version());
  }
  return cluster.document.version() != before;
}

}  // namespace

TEST_CASE("undo: each undo in a random sequence of commands restores the previous configuration", "[verbs]") {
  std::set<std::size_t> effective;
  std::size_t kinds = 0;
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    INFO("seed " << seed);
    Rng rng(seed);
    events::RecordedCluster cluster;
    std::vector<cib::Document> previous;
    const auto undo_and_compare = [&] {
      cluster.undo();
      INFO(xml::print(cluster.document.configuration()) << xml::print(previous.back().configuration()));
      REQUIRE(xml::equal(cluster.document.configuration(), previous.back().configuration()));
      previous.pop_back();
    };
    for (int round = 0; round < 400; ++round) {
      if (!previous.empty() && rng.chance(1, 8)) undo_and_compare();
      const auto commands = all_commands(rng);
      kinds = commands.size();
      const auto kind = static_cast<std::size_t>(rng.below(kinds));
      auto before = cluster.document.clone();
      if (!run_command(cluster, commands[kind])) continue;
      effective.insert(kind);
      const bool is_only_new_version =
          commands[kind].size() == 1 && xml::equal(before.configuration(), cluster.document.configuration());
      if (!is_only_new_version) previous.push_back(std::move(before));
    }
    while (!previous.empty()) undo_and_compare();
    CHECK(events::plan_undo(cluster.document, cluster.history).error().kind == ErrorKind::not_found);
  }
  // A command that is always refused would test nothing.
  for (std::size_t kind = 0; kind < kinds; ++kind) {
    INFO("command " << kind);
    CHECK(effective.contains(kind));
  }
}
