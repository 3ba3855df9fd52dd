// Runs the conversion to a mirror against simulated nodes, and interrupts it at every step and at every write to a
// disk. A client writes whenever the service runs, and must always find its latest write.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "cli/plans/mirror/node_rules.hpp"
#include "cli/plans/service/creation.hpp"
#include "cli/plans/service/mirror_change.hpp"
#include "cli/plans/service/recovery.hpp"
#include "cli/plans/service/removal.hpp"
#include "cli/plans/service/status.hpp"
#include "common/message/codes/mirror.hpp"
#include "common/message/codes/mirror_setup.hpp"
#include "common/message/codes/service.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/nodes.hpp"
#include "resmgr/edit/removal.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/forecast/mirror_check.hpp"
#include "resmgr/forecast/readiness.hpp"

namespace relevo::cli::service {
namespace {

namespace setup = msg::mirror_setup;

constexpr LocalTime mirror_time{{1766000100}, std::chrono::seconds(0)};
constexpr int no_data = 0, empty_database = -1;
constexpr const char* both_current = "Secondary:UpToDate:Connected:UpToDate:0";

forecast::Conditions mirror_conditions() { return forecast::Conditions::of_file(mirror_time); }

Result<edit::AgentMetadata> metadata_with_ip(const edit::Agent&) {
  edit::AgentMetadata metadata;
  metadata.parameters.emplace_back().name = "ip";
  return metadata;
}

cib::Document cluster_with_fencing() {
  const auto node_state = [](int id) {
    return fmt::format(
        R"(<node_state id="{0}" uname="n{0}" in_ccm="true" crmd="online" join="member" expected="member"/>)", id);
  };
  return cib::Document::parse(
             R"(<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" )"
             R"(have-quorum="1" dc-uuid="1"><configuration><crm_config/>)"
             R"(<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources>)"
             R"(<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="i">)"
             R"(<nvpair id="i-ip" name="ip" value="192.0.2.20"/></instance_attributes></primitive>)"
             R"(<primitive id="fence" class="stonith" type="fence_test"><instance_attributes id="f">)"
             R"(<nvpair id="f-h" name="pcmk_host_list" value="n1 n2"/></instance_attributes></primitive>)"
             R"(</resources><constraints/></configuration><status>)" +
             node_state(1) + node_state(2) + "</status></cib>")
      .value();
}

/// What a node has on its disks. Each number stands for the data after one write of the client.
struct SimulatedNode {
  int directory = no_data, old_directory = no_data, disk = no_data;
  mirror::Survey survey{.device = {.bytes = 1U << 30}, .directory = {.exists = true}};
  bool runs_outside_cluster = false;
};

struct MirrorWorld {
  cib::Document document = cluster_with_fencing();
  std::map<std::string, SimulatedNode> nodes{{"n1", {.directory = 1}}, {"n2", {.directory = empty_database}}};
  int latest = 1, formats = 0, attempts = 0;
  int events_until_fault = -1;
  bool fault_kills = false, is_killed = false, has_served_from_mirror = false;
  Request request{.unit = "app", .vip = "192.0.2.20", .directory = "/srv/app", .mirror = "/dev/vdb"};

  /// Counts a step or a write. Returns false if it does not happen.
  bool passes() {
    if (is_killed) return false;
    if (events_until_fault-- != 0) return true;
    is_killed = fault_kills;
    return false;
  }

  void publish(const char* id, const std::string& state) {
    attributes::set_transient(document, id, "#mirror-states", "app:" + state);
  }

  void change(std::vector<cib::Operation> operations) {
    auto applied = cib::apply(document, {std::move(operations), "", "", "", mirror_time.at});
    INFO((applied ? "" : applied.error().message));
    REQUIRE(applied);
    document = std::move(applied->document);
    if (!resource_element(document, "app-mirror").empty())
      for (const auto* id : {"1", "2"}) attributes::set_transient(document, id, "master-app-mirror", "10000");
    document = forecast::predict(document, mirror_conditions()).value().document;
    serve_client();
  }

  [[nodiscard]] bool runs_unit(const std::string& name) const {
    const procedure::Observation state(document, mirror_time);
    const auto& node = nodes.at(name);
    const bool can_start = !node.survey.directory.is_asserted || !state.active("app-filesystem", name).empty();
    return node.runs_outside_cluster || (can_start && !state.active("app", name).empty());
  }

  void serve_client() {
    for (auto& [name, node] : nodes) {
      if (!runs_unit(name)) continue;
      const bool is_mounted = !procedure::Observation(document, mirror_time).active("app-filesystem", name).empty();
      has_served_from_mirror |= is_mounted;
      auto& data = is_mounted ? nodes.at("n1").disk : node.directory;
      CAPTURE(name, is_mounted);
      REQUIRE(data == latest);
      data = ++latest;
    }
  }

  /// Returns the durable writes of an action, in the order of cli/admin/mirror/actions.cpp.
  std::vector<std::function<void()>> writes_of(const mirror::Order& order, SimulatedNode& node) {
    auto& survey = node.survey;
    const auto sign = [&survey](const mirror::Signature& signature) {
      std::erase_if(survey.device.signatures, [&](const auto& one) { return one.type == signature.type; });
      survey.device.signatures.push_back(signature);
    };
    const auto metadata_id = std::to_string(attempts);
    const auto require_mount = [&survey] { survey.directory.is_asserted = true; };
    const auto mark = [&survey] { survey.record->is_in_use = true; };
    if (order.action == mirror::Action::guard) return {require_mount};
    if (order.action == mirror::Action::commit) return {mark};
    if (order.action == mirror::Action::abandon) return {[&survey] { survey.directory.is_asserted = false; }};
    if (order.action == mirror::Action::initialize)
      return {[&survey, order] {
                survey.record = {order.settings, order.device};
                survey.device.is_recorded = true;
              },
              [=] { sign({"drbd", metadata_id}); },
              [&survey, metadata_id] { survey.record->metadata_id = metadata_id; }};
    if (order.action == mirror::Action::copy)
      return {[=, this, &node] {
                REQUIRE(!has_served_from_mirror);
                ++formats;
                node.disk = no_data;
                sign({"ext4", order.settings.id});
              },
              [this, order] { nodes.at("n2").survey.device.signatures.push_back({"ext4", order.settings.id}); },
              [&node] { node.disk = node.directory; }};
    if (order.action != mirror::Action::activate) return {};
    return {require_mount, mark, [&node] {
              if (!std::exchange(node.survey.directory.has_predecessor, true))
                node.old_directory = std::exchange(node.directory, no_data);
            }};
  }

  Result<mirror::Survey> perform(const std::string& name, const mirror::Order& order) {
    REQUIRE(mirror::check_syntax(order));
    auto& node = nodes.at(name);
    node.survey.address = name == "n1" ? "192.0.2.1" : "192.0.2.2";
    node.survey.runs_units = runs_unit(name);
    node.survey.drbd = resource_element(document, "app-mirror").empty() ? "" : fmt::format("app:{}", both_current);
    node.survey.device.generation = node.survey.device.signatures.empty() ? "" : "1";
    node.survey.disk = node.survey.device;
    auto before = node.survey;
    if (order.action == mirror::Action::connect || order.action == mirror::Action::commit)
      before.drbd = fmt::format("app:{}", both_current);
    if (auto allowed = mirror::check_order(order, before); !allowed) return pass(allowed.error());
    for (const auto& write : writes_of(order, node)) {
      if (!passes()) return fail(verbatim("the disk has failed"));
      write();
    }
    // The answer can be lost after the last write.
    return passes() ? Result<mirror::Survey>(before) : fail(verbatim("no answer"));
  }

  std::string answer(const Step& step) {
    auto replies = nlohmann::json::object();
    const auto requests = nlohmann::json::parse(step.request).at("requests");
    for (const auto& [name, text] : requests.items()) {
      const auto order = decode_request(text.dump()).value();
      auto& node = nodes.at(name);
      NodeReport report{.states = {{"app.service", {false, node.runs_outside_cluster}}}};
      for (const auto& unit : order.units) {
        report.unit_sets[unit.members.front()] = {.members = unit.members};
        if (order.action == NodeAction::prepare && unit.copy == RunningCopy::stop) node.runs_outside_cluster = false;
        if (order.action == NodeAction::restore && !unit.active.empty())
          node.runs_outside_cluster = !node.survey.directory.is_asserted;
      }
      replies[name] = {{"status", 200}, {"text", encode_report(report)}};
    }
    return replies.dump();
  }

  /// Returns the last step. That of a killed command is a failure.
  Step run(const Request& wanted, const char* local_node = "n1") {
    is_killed = false;
    const MirrorAccess access{.perform = std::bind_front(&MirrorWorld::perform, this),
                              .confirm = [](const UserMessage&) { return Status(); },
                              .lock = [](const std::string&) { return Status(); },
                              .fresh = {.id = fmt::format("id-{}", ++attempts), .secret = "secret"}};
    const auto machine = addition(wanted, {.load_metadata = metadata_with_ip,
                                           .probe_address = {},
                                           .local_node = local_node,
                                           .mirror = std::make_shared<MirrorAccess>(access)});
    for (Outcome outcome; !is_killed;) {
      auto step = machine->next(document, mirror_conditions(), std::exchange(outcome, {}));
      if (step.is_last()) return step;
      if (step.kind == Step::Kind::perform)
        outcome = Outcome::of(step.perform());
      else if (!passes())
        outcome = Outcome::of(fail(verbatim("the step has failed")));
      else if (step.kind == Step::Kind::commit)
        change(step.edit.operations);
      else if (step.kind == Step::Kind::ask_nodes)
        outcome.answer = answer(step);
      serve_client();
    }
    return {.kind = Step::Kind::failed};
  }

  void succeed(const Request& wanted) { REQUIRE(run(wanted).error.message == ""); }

  void convert() {
    nodes.at("n1").runs_outside_cluster = true;
    succeed(request);
    publish("1", "Primary:UpToDate:Connected:UpToDate:0");
    publish("2", both_current);
  }

  [[nodiscard]] ServiceStatus status() const {
    return status_of({document, mirror_time}, find_service(document, "app").value());
  }

  [[nodiscard]] forecast::Readiness readiness(const char* id) const {
    const auto all = forecast::assess(document, mirror_conditions());
    const auto found = std::ranges::find(all, id, &forecast::Readiness::resource);
    REQUIRE(found != all.end());
    return *found;
  }
};

bool is_refused(const Step& step, const auto& code) { return !step.error.reason.find(code).empty(); }

}  // namespace

TEST_CASE("A conversion that is interrupted at any step loses no write, and the same command completes it") {
  const bool kills = GENERATE(true, false), is_new = GENERATE(true, false);
  int position = 0;
  for (bool was_interrupted = true; was_interrupted; ++position) {
    CAPTURE(kills, is_new, position);
    MirrorWorld world;
    if (is_new)
      world.nodes.at("n1").runs_outside_cluster = true;
    else
      world.succeed({.unit = "app", .vip = "192.0.2.20"});
    world.fault_kills = kills;
    world.events_until_fault = position;
    const auto first = world.run(world.request);
    was_interrupted = world.events_until_fault < 0;
    // A stopped service that remains in the configuration says why it is stopped.
    if (const auto service = find_service(world.document, "app"); service && world.status().state != "running")
      CHECK((service->conversion || service->is_changing));
    if (!kills && first.kind == Step::Kind::failed && is_refused(first, msg::service::reverted))
      CHECK(world.runs_unit("n1"));
    // The second attempt is interrupted too, at another step.
    world.events_until_fault = position * 7 % 31;
    (void)world.run(world.request);
    world.events_until_fault = -1;
    world.succeed(world.request);
    CHECK((world.has_served_from_mirror && world.status().state == "running" && !world.status().service.is_changing));
    CHECK(world.nodes.at("n1").disk == world.latest);
    CHECK((world.nodes.at("n1").old_directory > 0 && world.nodes.at("n2").old_directory == empty_database));
  }
  CHECK(position > 30);
}

TEST_CASE("A completed conversion is not repeated, even after its configuration was lost") {
  MirrorWorld world;
  const auto initial = xml::print(world.document.configuration());
  world.convert();
  const auto configuration = xml::print(world.document.configuration());
  world.succeed(world.request);
  CHECK(xml::print(world.document.configuration()) == configuration);

  const auto may_delete = [&] {
    const auto operations = deletion_of(world.document, world.status().service).operations;
    return forecast::check_mirrors_after(world.document, mirror_conditions(), operations).has_value();
  };
  CHECK(!may_delete());
  world.change(stop_service(world.document, world.status().service));
  CHECK(may_delete());
  const auto deletion = deletion_of(world.document, world.status().service);
  CHECK(deletion.warnings.empty());
  world.change(deletion.operations);
  CHECK(xml::print(world.document.configuration()) == initial);
  SECTION("the mirror is used again") {
    world.succeed(world.request);
    CHECK(world.status().state == "running");
  }
  SECTION("it is refused if the unit could have run on the directory") {
    world.nodes.at("n2").survey.directory.is_asserted = false;
    CHECK(is_refused(world.run(world.request), setup::ran_without_mirror));
  }
  SECTION("it is refused if a disk was mounted directly") {
    world.nodes.at("n2").survey.device.superblock = "changed";
    CHECK(is_refused(world.run(world.request), setup::copies_differ));
  }
  CHECK(world.formats == 1);
}

TEST_CASE("An unfinished conversion allows only its completion or its abandonment, on the node with the data") {
  MirrorWorld world;
  world.succeed({.unit = "app", .vip = "192.0.2.20"});
  CHECK(is_refused(world.run(world.request, "n2"), setup::runs_elsewhere));
  const bool is_committed = GENERATE(false, true);
  world.fault_kills = true;
  const auto has_reached_point = [&] {
    return is_committed ? world.nodes.at("n1").survey.is_in_use() : world.formats > 0;
  };
  for (int position = 0; !has_reached_point(); ++position) {
    world.events_until_fault = position;
    (void)world.run(world.request);
  }
  world.events_until_fault = -1;
  CHECK(is_refused(world.run({.service = "app", .tcp = "80"}), setup::unfinished));
  CHECK(is_refused(world.run(world.request, "n2"), setup::began_elsewhere));
  const auto abandoned = world.run({.service = "app", .mirror = "none"});
  CHECK(is_refused(abandoned, setup::too_late_to_abandon) == is_committed);
  CHECK(world.runs_unit("n1") == !is_committed);
}

TEST_CASE("The directory of a stopped service is copied only if nothing shows that its data is elsewhere") {
  MirrorWorld world;
  SECTION("it was the mount point of another disk") {
    world.nodes.at("n1").survey.directory.is_asserted = true;
    CHECK(is_refused(world.run(world.request), setup::was_mount_point));
  }
  SECTION("the other node has newer files") {
    world.nodes.at("n2").survey.directory.changed_at = 1;
    CHECK(is_refused(world.run(world.request), setup::newer_elsewhere));
  }
  CHECK(world.formats == 0);
}

TEST_CASE("A copy that the constraint of DRBD's handler excludes is not current, whatever it says of itself") {
  MirrorWorld world;
  world.convert();
  world.change({{cib::Verb::create, "constraints",
                 R"(<rsc_location rsc="app-mirror-clone" id="drbd-fence-by-handler-app-app-mirror-clone">)"
                 R"(<rule role="Master" score="-INFINITY" id="r">)"
                 R"(<expression attribute="#uname" operation="ne" value="n1" id="e"/></rule></rsc_location>)"}});
  world.publish("1", "Secondary:Diskless:Connected:UpToDate:0");
  world.publish("2", "Secondary:UpToDate:Connected:Diskless:0");
  const auto mirror = world.status().mirror.value();
  CHECK(mirror.sole_current_node().empty());
  CHECK_THAT(mirror.warning().text(), Catch::Contains("relevo service recover app --keep n2"));
  const cib::Operation deletion{cib::Verb::remove, "constraints",
                                fmt::format(R"(<rsc_location id="{}"/>)", mirror.constraint)};
  CHECK(!forecast::check_mirrors_after(world.document, mirror_conditions(), {deletion}));
}

TEST_CASE("A device that is busy, too small or not empty is refused before anything changes") {
  MirrorWorld world;
  const auto before = xml::print(world.document.configuration());
  auto& survey = world.nodes.at(GENERATE("n1", "n2")).survey;
  SECTION("busy") {
    survey.device.is_busy = true;
    CHECK(is_refused(world.run(world.request), setup::device_busy));
  }
  SECTION("too small") {
    survey.device.bytes = 1U << 20;
    CHECK(is_refused(world.run(world.request), setup::device_too_small));
  }
  SECTION("with a signature that the unfinished conversion did not write") {
    if (GENERATE(false, true)) survey.record = {{.id = "own"}, "/dev/vdb", "own"};
    survey.device.is_recorded = survey.record.has_value();
    survey.device.signatures = {{GENERATE("ext4", "drbd", "gpt"), "other"}};
    CHECK(is_refused(world.run(world.request), setup::device_has_data));
  }
  CHECK(xml::print(world.document.configuration()) == before);
  CHECK((world.formats == 0 && !survey.directory.is_asserted));
}

TEST_CASE(
    "A mirror whose standby is synchronizing, disconnected, diskless or split is blocked, and so is its service") {
  MirrorWorld world;
  world.convert();
  CHECK(world.readiness("app-mirror").verdict != takeover::Verdict::blocked);
  CHECK(world.status().mirror.value().warning().empty());
  const auto [primary, standby, words] = GENERATE(table<std::string, std::string, std::string>(
      {{"Connected:Inconsistent:40", "Inconsistent:Connected:UpToDate:40", "n2 is synchronizing (40% done)"},
       {"Connecting:DUnknown:0", "UpToDate:Connecting:DUnknown:0", "not connected"},
       {"Connected:Diskless:0", "Diskless:Connected:UpToDate:0", "the disk of n2 has failed"},
       {"StandAlone:DUnknown:0", "UpToDate:Connecting:DUnknown:0", "relevo service recover app --keep n1"}}));
  world.publish("1", "Primary:UpToDate:" + primary);
  // The report of one node is enough.
  CHECK(world.readiness("app").verdict == takeover::Verdict::blocked);
  world.publish("2", "Secondary:" + standby);
  for (const auto* id : {"app-mirror", "app"}) CHECK(world.readiness(id).reason.is(msg::mirror::not_ready));
  CHECK_THAT(world.status().mirror.value().warning().text(), Catch::Contains(words));

  const auto allows_standby = [&](const char* node) {
    const auto change = edit::set_node_flag({world.document}, {node}, "standby", true);
    return forecast::check_mirrors_after(world.document, mirror_conditions(), change.operations).has_value();
  };
  CHECK((!allows_standby("n1") && allows_standby("n2")));
  CHECK(!forecast::check_mirrors_without(world.document, mirror_time, {"n1"}));
  CHECK(!forecast::check_room_for_node(world.document, mirror_time, 3));
}

TEST_CASE("Only an empty device replaces a disk, and only while the other copy is current") {
  MirrorWorld world;
  world.convert();
  auto current = world.nodes.at("n1").survey;
  current.drbd = "app:Primary:UpToDate:Connected:Diskless:0";
  mirror::Survey replaced{.address = "192.0.2.2", .device = {.bytes = 1U << 30}};
  world.publish("1", current.drbd.substr(4));
  world.publish("2", "Secondary:Diskless:Connected:UpToDate:0");
  const auto plan = [&] {
    return mirror::plan_replacement({.order = {.name = "app", .device = "/dev/vdc"}, .local_node = "n1"},
                                    {{"n1", current}, {"n2", replaced}}, world.status().mirror.value());
  };
  CHECK(plan().value().hazard.is(setup::confirm_replacement));
  SECTION("a disk that has this mirror is attached without a question") {
    replaced.device.generation = "1";
    replaced.device.signatures = {{"drbd", "any"}, {"ext4", current.record.value().settings.id}};
    CHECK(plan().value().hazard.empty());
  }
  SECTION("a disk of another mirror is refused") {
    replaced.device.signatures = {{"drbd", "any"}, {"ext4", "other"}};
    CHECK(!plan().error().reason.find(setup::device_has_data).empty());
  }
  SECTION("a smaller disk is refused") {
    current.mirror_bytes = replaced.device.bytes;
    CHECK(!plan().error().reason.find(setup::device_too_small).empty());
  }
  SECTION("a copy that may be old is not the source") {
    current.drbd = "app:Secondary:Consistent:Connecting:DUnknown:0";
    CHECK(plan().error().reason.is(setup::peer_not_current));
  }
}

TEST_CASE("A copy that is kept gets a generation of its own before the other one is discarded") {
  MirrorWorld world;
  world.convert();
  mirror::Surveys nodes{{"n1", world.nodes.at("n1").survey}, {"n2", world.nodes.at("n2").survey}};
  nodes["n1"].drbd = "app:Primary:UpToDate:Connecting:Outdated:0";
  nodes["n2"].drbd = "app:Secondary:Outdated:StandAlone:DUnknown:0";
  const auto tasks =
      mirror::plan_recovery({.order = {.name = "app"}}, nodes, world.status().mirror.value(), "n2").value().tasks;
  std::vector<std::pair<std::string, mirror::Action>> orders;
  for (const auto& [node, order] : tasks) orders.emplace_back(node, order.action);
  using enum mirror::Action;
  CHECK(orders == decltype(orders){{"n1", disconnect}, {"n2", force}, {"n1", discard}, {"n2", connect}});
  // Nothing is forced while the other node still writes.
  CHECK(mirror::check_order(tasks.front().order, nodes["n1"]).error().reason.is(setup::discard_on_primary));
}

TEST_CASE("A recovery is refused while a node is in maintenance mode") {
  MirrorWorld world;
  world.convert();
  world.change(edit::set_node_flag({world.document}, {"n1"}, "maintenance", true).operations);
  CHECK(is_refused(recovery("app", "n2", {})->next(world.document, mirror_conditions(), {}), setup::not_managed));
}

TEST_CASE("No directory of another service may be above or below a mirror") {
  MirrorWorld world;
  world.convert();
  const auto [directory, is_nested] =
      GENERATE(table<std::string, bool>({{"/srv/app/inner", true}, {"/srv", true}, {"/srv/application", false}}));
  Request other{.unit = "other", .vip = "192.0.2.21", .directory = directory};
  (GENERATE(true, false) ? other.mirror : other.device) = "/dev/vdc";
  if (other.mirror.empty()) other.fstype = "ext4";
  const auto errors = add_service(world.document, other, metadata_with_ip).errors;
  CHECK(!join_messages(errors, "\n").find(setup::directories_nested).empty() == is_nested);
}

TEST_CASE("A service whose group was deleted by hand returns after its clone is deleted too") {
  MirrorWorld world;
  world.convert();
  const auto service = world.status().service;
  const auto deletion = [&](const std::string& id) {
    return edit::remove({world.document, false, true}, {id}).operations;
  };
  CHECK(!forecast::check_mirrors_after(world.document, mirror_conditions(), deletion(service.mirror_clone_id)));
  world.change(deletion(service.group_id));
  CHECK(is_refused(world.run(world.request), setup::clone_remains));
  CHECK(forecast::check_mirrors_after(world.document, mirror_conditions(), deletion(service.mirror_clone_id)));
  world.change(deletion(service.mirror_clone_id));
  world.succeed(world.request);
  CHECK((world.status().state == "running" && world.formats == 1));
}

TEST_CASE("The state of DRBD is read from its events") {
  const auto states = takeover::parse_drbd_events(
      "exists resource name:app role:Primary suspended:no write-ordering:flush\n"
      "exists connection name:app conn-name:peer connection:Connected role:Secondary congested:no\n"
      "exists device name:app volume:0 minor:0 disk:UpToDate client:no size:1000 read:8\n"
      "exists peer-device name:app conn-name:peer volume:0 replication:SyncSource peer-disk:Inconsistent "
      "out-of-sync:580\n"
      "exists resource name:lone role:Secondary\nexists device name:lone volume:0 minor:1 disk:UpToDate\n"
      "exists device name:lone volume:1 minor:2 disk:Outdated\nexists -\n");
  const auto text = takeover::encode_drbd_states(states);
  CHECK(text == "app:Primary:UpToDate:Connected:Inconsistent:40 lone:Secondary:Outdated:StandAlone:DUnknown:0");
  CHECK(takeover::decode_drbd_states(text + " broken:word") == states);
}

}  // namespace relevo::cli::service
