// Tests that an export, an apply and a rollback leave alone what agents and the cluster write.
#include <random>

#include "common/message/codes/manifest.hpp"
#include "resmgr/manifest/state/agent_state.hpp"
#include "resmgr/manifest/state/ownership.hpp"
#include "resmgr/manifest/state/revert.hpp"
#include "tests/unit/resmgr/manifest/cluster.hpp"

namespace relevo::manifest::test {
namespace {

constexpr const char* services = R"(
nodes: {node1: {attributes: {site: a, master-site: "1"}}}
resources:
  db: {agent: 'ocf:heartbeat:pgsqlms', monitor: 10s}
  vm: {agent: 'ocf:heartbeat:VirtualDomain', params: {autoset_utilization_hv_memory: false}, utilization: {hv_memory: 8}}
  load: {agent: 'ocf:heartbeat:NodeUtilization'}
  events: {agent: 'ocf:heartbeat:azure-events-az'}
  app: {agent: 'ocf:site:app', monitor: 10s}
clones: {db-clone: {resource: db, meta: {promotable: true}}}
)";

std::string drbd_constraint(const std::string& prefix, const std::string& node) {
  return fmt::format(R"(<rsc_location rsc="db-clone" id="{0}-r0-db-clone">
    <rule role="Promoted" score="-INFINITY" id="{0}-r0-rule-db-clone">
    <expression attribute="#uname" operation="ne" value="{1}" id="{0}-r0-expr-db-clone"/></rule></rsc_location>)",
                     prefix, node);
}

struct AgentCluster : Cluster {
  AgentCluster() {
    options.live = true;
    apply(services);
    run_actions();
  }

  [[nodiscard]] cib::edit::PairOwner node(const char* id, const char* block = "instance_attributes") const {
    return cib::edit::node_pairs(cib, id, block);
  }
  [[nodiscard]] cib::edit::PairOwner properties(const std::string& set = {}) const {
    auto owner = cib::edit::section_pairs(cib, "crm_config");
    owner.set = set;
    return owner;
  }
  /// Without an `agent`, the name is not recorded, as under an earlier release.
  void write(const cib::edit::PairOwner& owner, const std::string& name, const std::string& value,
             const std::string& agent = {}) {
    auto operations = value.empty() ? cib::edit::unset_pair(owner, name) : cib::edit::set_pair(cib, owner, name, value);
    for (auto& operation : record_agent_value(cib, owner, name, agent)) operations.push_back(std::move(operation));
    if (!operations.empty()) change(operations);
  }

  /// Writes one of the kinds of state. An empty value deletes it.
  void write_state(unsigned kind, const std::string& value) {
    const auto* id = value.size() % 2 == 0 ? "1" : "2";
    const std::vector<std::string> attributes{"master-db",
                                              "master-db:1",
                                              "db-data-status",
                                              "db2hadr_inst_shop_fal",
                                              "rmq-node-attr-last-known-mq",
                                              "azure-events-az_curNodeState"};
    if (kind < attributes.size()) return write(node(id), attributes[kind], value);
    const std::vector<std::function<void()>> others{
        [&] { write(node(id, "utilization"), "host_memory", value); },
        [&] { write(cib::edit::resource_pairs(cib, "vm", "utilization"), "cpu", value); },
        [&] { write(properties("mysql_replication"), "db_REPL_INFO", value); },
        [&] { write(properties(), "azure-events-az_globalPullState", value); },
        [&] { write(node(id), "generation", value, "app"); },
        [&] { write(properties(), "leader", value, "app:1"); },
        [&] { write(properties("own-set"), "offset", value, "app"); },
        [&] { write(cib::edit::resource_pairs(cib, "app", "instance_attributes"), "token", value, "app"); },
        [&] { replace_constraint("drbd-fence-by-handler", value); },
        [&] { replace_constraint("other-prefix", value); }};
    others.at(kind - attributes.size())();
  }
  static constexpr unsigned state_kinds = 16;

  void replace_constraint(const std::string& prefix, const std::string& value) {
    if (const auto id = prefix + "-r0-db-clone"; xml::find(cib.section("constraints"), "rsc_location", id))
      change({{cib::Verb::remove, "constraints", fmt::format(R"(<rsc_location id="{}"/>)", id)}});
    if (!value.empty()) create(drbd_constraint(prefix, value));
  }

  /// Returns how often the configuration contains the value.
  [[nodiscard]] std::size_t count(const std::string& value) const {
    return cib.configuration().select_nodes(fmt::format(".//*[@value='{}']", value).c_str()).size();
  }
};

}  // namespace

TEST_CASE_METHOD(AgentCluster, "export, drift checks, pruning and rollback all ignore the state of agents") {
  const auto kind = GENERATE(range(0U, state_kinds));
  CAPTURE(kind);
  const auto exported = export_manifest(cib);
  write_state(kind, "4711");
  REQUIRE(count("4711") == 1);
  CHECK(export_manifest(cib) == exported);
  CHECK(count_drifted(cib) == 0);

  options.prune = true;
  const auto before = cib.clone();
  auto edited = replaced(exported, "site: a", "site: b");
  edited = replaced(edited, R"(hv_memory: "8")", R"(hv_memory: "9")");
  edited = replaced(edited, "site:app', monitor: 10s", "site:app', monitor: 20s");
  const auto planned = value_of(plan_apply(cib, edited, options));
  CHECK(planned.differences.size() == 3);
  CHECK(planned.unlisted.empty());
  change(planned.operations);
  CHECK(count("4711") == 1);

  const auto changes = changed_objects(before, cib);
  write_state(kind, "4712");
  cib = value_of(revert(cib, changes));
  CHECK(export_manifest(cib) == exported);
  CHECK(count("4711") == 0);
  CHECK(count("4712") == 1);
}

TEST_CASE_METHOD(AgentCluster, "the state in an old export is ignored with a warning, even after its deletion") {
  const std::string value = GENERATE("4711", "");
  for (unsigned kind = 0; kind < state_kinds; ++kind) {
    write_state(kind, "4710");
    write_state(kind, value);
  }
  const auto file = replaced(services, "site: a,", "site: a, master-db: 1001, generation: 1,") + R"(
properties: {leader: node2}
property-sets: {mysql_replication: {values: {db_REPL_INFO: old}}, own-set: {values: {offset: 1}}}
constraints:
  drbd-fence-by-handler-r0-db-clone: {location: db-clone, rule: '#uname ne node2', score: -INFINITY}
)";
  const auto planned = plan(file);
  CHECK(planned.operations.empty());
  CHECK(planned.warnings.size() == 6);
  for (const auto& warning : planned.warnings) CHECK(!warning.find(msg::manifest::state_ignored).empty());
}

TEST_CASE_METHOD(AgentCluster, "state that an earlier release has recorded or changed causes no drift and no write") {
  write(node("1"), "master-db", "1001");
  Ownership legacy;
  for (const auto& object : Objects(cib))
    if (object.key.kind != Kind::record) legacy.add(object, nullptr, {});
  const auto before = cib.clone();
  legacy.store(cib);
  write(node("1"), "master-db", "990");
  CHECK(count_drifted(cib) == 0);
  cib = value_of(revert(cib, changed_objects(before, cib)));
  CHECK(count("990") == 1);
  CHECK(count("1001") == 0);
}

TEST_CASE_METHOD(AgentCluster, "what people write remains configuration, even if an agent also writes it") {
  write(node("1"), "standby", "on", "app");
  write(properties(), "batch-limit", "7", "app");
  write(cib::edit::resource_pairs(cib, "vm", "utilization"), "hv_memory", "9", "vm");
  create(R"(<rsc_location id="mine-db-clone" rsc="db-clone" node="node1" score="-INFINITY"/>)");
  for (const auto* text : {"standby", "batch-limit", R"(hv_memory: "9")", "master-site", "mine-db-clone"})
    CHECK(exports(text));
}

TEST_CASE_METHOD(AgentCluster, "a file takes over a name after the resource that wrote it has been removed") {
  write(node("1"), "generation", "4711", "app");
  apply("");
  CHECK(count("4711") == 1);
  CHECK(!exports("generation"));
  apply("nodes: {node1: {attributes: {generation: mine}}}");
  CHECK(exports("generation: mine"));
}

TEST_CASE_METHOD(AgentCluster, "a resource that DRBD has fenced cannot be renamed") {
  create(drbd_constraint("drbd-fence-by-handler", "node1"));
  options.prune = options.force = true;
  CHECK(!errors(replaced(export_manifest(cib), "db-clone", "disk")).find(msg::manifest::fenced_by_drbd).empty());
}

TEST_CASE_METHOD(AgentCluster, "an export omits an operational default unless it overrides another value") {
  write(node("1"), "standby", "off");
  write(properties(), "maintenance-mode", "false");
  change(cib::edit::set_meta_attribute(cib, "db", "target-role", "Started"));
  for (const auto* name : {"standby", "maintenance-mode", "target-role"}) CHECK(!exports(name));
  change(cib::edit::set_meta_attribute(cib, "db-clone", "target-role", "Stopped"));
  CHECK(exports("target-role: Started"));
}

TEST_CASE("after any switchover, failure or maintenance, an unchanged export changes nothing and shows no drift") {
  const auto seed = GENERATE(range(1U, 41U));
  CAPTURE(seed);
  std::mt19937 random(seed);
  AgentCluster cluster;
  const auto pick = [&](std::initializer_list<const char*> choices) {
    return choices.begin()[random() % choices.size()];
  };
  // An operator ends each intervention by deleting the setting, or by setting its default.
  const auto operate = [&](bool may_begin) {
    const auto value = [&](const char* on, const char* off) {
      return may_begin ? pick({on, off, ""}) : pick({off, ""});
    };
    const auto meta = [&] {
      return cib::edit::resource_pairs(cluster.cib, pick({"db-clone", "app"}), "meta_attributes");
    };
    const std::vector<std::function<void()>> actions{
        [&] { cluster.write(cluster.node(pick({"1", "2"})), pick({"standby", "maintenance"}), value("on", "off")); },
        [&] { cluster.write(cluster.properties(), "maintenance-mode", value("true", "false")); },
        [&] { cluster.write(meta(), "target-role", value("Stopped", "Started")); },
        [&] { cluster.write(meta(), "is-managed", value("false", "true")); },
        [&] { cluster.write(cluster.properties(), "last-lrm-refresh", std::to_string(random())); },
        [&] { cluster.fail(pick({"db", "app"}), pick({"node1", "node2"})); },
        [&] {
          const auto id = fmt::format("cli-ban-app-{}", random());
          if (may_begin)
            cluster.create(fmt::format(R"(<rsc_location id="{}" rsc="app" node="node1" score="-1"/>)", id));
        }};
    if (random() % 2 == 0) return actions[random() % actions.size()]();
    cluster.write_state(static_cast<unsigned>(random() % AgentCluster::state_kinds), pick({"1001", "990", "-1", ""}));
  };

  for (int step = 0; step < 20; ++step) operate(/*may_begin=*/false);
  const auto exported = export_manifest(cluster.cib);
  const auto first = value_of(plan_apply(cluster.cib, exported, cluster.options));
  REQUIRE(first.differences.empty());
  if (!first.operations.empty()) cluster.change(first.operations);
  for (int step = 0; step < 20; ++step) {
    CAPTURE(step);
    operate(/*may_begin=*/true);
    if (step % 4 == 0) cluster.run_actions();
    cluster.options.prune = random() % 2 == 0;
    const auto planned = value_of(plan_apply(cluster.cib, exported, cluster.options));
    REQUIRE(planned.operations.empty());
    REQUIRE(planned.unlisted.empty());
    REQUIRE(count_drifted(cluster.cib) == 0);
  }
}

}  // namespace relevo::manifest::test
