// Tests for the validation, the edits and the procedure of `relevo service`.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "cli/plans/service/creation.hpp"
#include "cli/plans/service/options.hpp"
#include "cli/plans/service/preconditions.hpp"
#include "cli/plans/service/procedure.hpp"
#include "cli/plans/service/removal.hpp"
#include "cli/plans/service/rollout.hpp"
#include "cli/plans/service/status.hpp"
#include "cli/plans/service/summary.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/local_data.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/service_placement.hpp"
#include "common/message/codes/service_update.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/cib/quorum_exemptions.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::service {
namespace {

constexpr LocalTime test_time{{1766000100}, std::chrono::seconds(0)};

Result<edit::AgentMetadata> address_metadata(const edit::Agent&) {
  edit::AgentMetadata metadata;
  metadata.parameters.emplace_back().name = "ip";
  return metadata;
}

/// Returns a cluster of two online nodes without fencing, which has the virtual IP 192.0.2.20.
cib::Document cluster_with_address() {
  const auto node_state = [](int id) {
    return fmt::format(
        R"(<node_state id="{0}" uname="n{0}" in_ccm="true" crmd="online" join="member" expected="member"/>)", id);
  };
  return cib::Document::parse(
             R"(<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" )"
             R"(have-quorum="1" dc-uuid="1"><configuration><crm_config><cluster_property_set id="o">)"
             R"(<nvpair id="o-s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>)"
             R"(<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources>)"
             R"(<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="i">)"
             R"(<nvpair id="i-ip" name="ip" value="192.0.2.20"/></instance_attributes><meta_attributes id="m">)"
             R"(<nvpair id="m-a" name="relevo-start-alone" value="true"/></meta_attributes></primitive>)"
             R"(</resources><constraints/></configuration><status>)" +
             node_state(1) + node_state(2) + "</status></cib>")
      .value();
}

void apply_to(cib::Document& document, std::vector<cib::Operation> operations) {
  auto applied = cib::apply(document, {std::move(operations), "", "", "", test_time.at});
  INFO((applied ? "" : applied.error().message));
  REQUIRE(applied);
  document = std::move(applied->document);
}

void add_to(cib::Document& document, const Request& request) {
  auto change = add_service(document, request, address_metadata);
  INFO(join_messages(change.errors, "\n").text());
  REQUIRE(change.errors.empty());
  apply_to(document, std::move(change.operations));
}

void remove_from(cib::Document& document, const std::string& name) {
  apply_to(document, stop_service(document, find_service(document, name).value()));
  apply_to(document, deletion_of(document, find_service(document, name).value()).operations);
}

/// Returns the answer of relevo-hostd in which n1 reports an enabled and running unit, and n2 replies with `second`.
std::string answer_with(const nlohmann::json& second) {
  const nlohmann::json first{{"status", 200}, {"text", encode_report({.states = {{"nginx.service", {true, true}}}})}};
  return nlohmann::json{{"n1", first}, {"n2", second.is_null() ? first : second}}.dump();
}

NodeRequest request_for(const Step& step, const char* node) {
  REQUIRE(step.kind == Step::Kind::ask_nodes);
  return decode_request(nlohmann::json::parse(step.request).at("requests").at(node).dump()).value();
}

/// Runs procedures against the forecast, with nodes that report no problem.
struct SimulatedCluster {
  cib::Document document = cluster_with_address();
  Names stops;  ///< of the last run, as `RESOURCE@NODE`
  std::chrono::seconds derived_stop = 270s;
  /// Returns the outcome of a wait, given the number of commits so far.
  std::function<Outcome(int)> on_wait = [](int) { return Outcome(); };
  Environment environment{address_metadata, {}};
  NodeReports reports;                ///< what each node reports in addition to the members of the units
  std::vector<UserMessage> messages;  ///< of the last run, until its first change to a unit or the configuration
  std::map<std::string, RunningCopy> copies;  ///< the treatment of the first unit in the last run, by node

  void settle() {
    auto result = forecast::predict(document, forecast::Conditions::of_file(test_time)).value();
    for (const auto& [plan, executed] : result.transitions)
      for (const auto id : executed)
        if (const auto& action = plan.actions[id]; action.task == scheduler::Task::stop)
          stops.push_back(plan.resources[action.resource].name + "@" + plan.nodes[action.node].name);
    document = std::move(result.document);
  }

  Step run(const Request& request) {
    const auto machine = addition(request, environment);
    stops.clear();
    messages.clear();
    copies.clear();
    int commits = 0;
    for (Outcome outcome;;) {
      auto step = machine->next(document, forecast::Conditions::of_file(test_time), std::exchange(outcome, {}));
      for (const auto* list : {&step.info, &step.warnings})
        if (copies.empty()) messages.insert(messages.end(), list->begin(), list->end());
      if (step.is_last()) return step;
      if (step.kind == Step::Kind::commit) {
        apply_to(document, step.edit.operations);
        settle();
        ++commits;
      } else if (step.kind == Step::Kind::wait) {
        outcome = on_wait(commits);
      } else if (step.kind == Step::Kind::perform) {
        outcome = Outcome::of(step.perform());
      } else {
        outcome.answer = nlohmann::json{{"n1", reply_of(step, "n1")}, {"n2", reply_of(step, "n2")}}.dump();
      }
    }
  }

  nlohmann::json reply_of(const Step& step, const char* node) {
    const auto order = request_for(step, node);
    if (order.action == NodeAction::prepare) copies[node] = order.units.at(0).copy;
    auto report = reports[node];
    for (const auto& unit : order.units)
      report.unit_sets[unit.members.front()] = {.members = unit.members, .stop_timeout = derived_stop};
    return {{"status", 200}, {"text", encode_report(report)}};
  }

  [[nodiscard]] UserMessage said(const auto& code) const { return join_messages(messages, "\n").find(code); }
  [[nodiscard]] std::string node_of(const std::string& name) const {
    return status_of({document, test_time}, find_service(document, name).value()).node;
  }
  void change(const Request& request) { REQUIRE(run(request).error.message == ""); }
  [[nodiscard]] Service app() const { return find_service(document, "app").value(); }
  [[nodiscard]] std::string text() const { return xml::print(document.configuration()); }
};

}  // namespace

TEST_CASE("An invalid option of a service is reported with its name") {
  const auto mistake = [](Request request) {
    if (request.unit.empty()) request.unit = "nginx";
    if (request.vip.empty()) request.vip = "192.0.2.20";
    edit::EditResult result;
    (void)parse_request(request, result);
    return result.errors.empty() ? "" : result.option_of_error.at(result.errors.front());
  };
  CHECK(mistake({.unit = "worker@a:b.service", .http = "http://example.com:8080/a?b"}).empty());
  for (const auto* unit : {"--now", "a b", "*", "../x", "data.mount", "worker@", "relevo-resmgrd"})
    CHECK(mistake({.unit = unit}) == "unit");
  for (const auto* vip : {"host", "192.0.2.20/33", "127.0.0.1"}) CHECK(mistake({.vip = vip}) == "vip");
  for (const auto* url : {"health", "/a\r\nX: y", "tcp:a:80"}) CHECK(mistake({.http = url}) == "http");
  CHECK(mistake({.tcp = "65536"}) == "tcp");
  CHECK(mistake({.gateway = "-f"}) == "gateway");
  CHECK(mistake({.device = "/dev/sdb"}) == "directory");
  for (const auto* directory : {"/", "//etc/", "/srv/../etc", "srv"})
    CHECK(mistake({.device = "/dev/sdb", .directory = directory, .fstype = "xfs"}) == "directory");
  CHECK(mistake({.device = "/dev/sdb", .directory = "/srv", .fstype = "xfs", .everywhere = true}) == "everywhere");
}

TEST_CASE("A service gets a schedule of trials after a pass, and keeps the administrator's own value") {
  SimulatedCluster cluster;
  const auto interval = [&] {
    return cib::ResourceView(resource_element(cluster.document, cluster.app().unit_id))
        .own_meta("relevo-trial-interval");
  };
  const auto set_interval = [&](const std::string& id, const char* value) {
    const edit::Draft draft(cluster.document);
    edit::update_block(draft, resource_element(draft.document(), id), "meta_attributes",
                       {{"relevo-trial-interval", value}});
    apply_to(cluster.document, draft.operations());
  };
  cluster.change({.vip = "192.0.2.20", .name = "app", .units = {"db", "app"}});
  CHECK(interval().empty());
  cluster.reports["n2"].has_passed_trial = true;

  SECTION("a change of only the stop timeout has no trial") {
    cluster.change({.service = "app", .stop_timeout = "20s"});
    CHECK(interval().empty());
    cluster.change({.service = "app", .tcp = "80", .stop_timeout = "30s"});
    CHECK(interval() == "24h");
  }
  SECTION("a value on the group counts") {
    set_interval(cluster.app().group_id, "0");
    cluster.change({.service = "app"});
    CHECK(interval().empty());
  }
  SECTION("a value outlasts the unit that had it") {
    set_interval(cluster.app().unit_id, "0");
    cluster.change({.service = "app", .remove_units = {"db"}});
    CHECK(interval() == "0");
  }
}

TEST_CASE("Every kind of service is found again, and its removal restores the configuration") {
  auto request =
      GENERATE(Request{}, Request{.http = "http://example.com/a", .gateway = "192.0.2.1"},
               Request{.tcp = "80", .everywhere = true}, Request{.gateway = "192.0.2.1", .everywhere = true},
               Request{.device = "/dev/sdb", .directory = "/srv/a", .fstype = "xfs", .start_timeout = "3min"});
  request.unit = "worker@a";
  request.vip = GENERATE("192.0.2.20", "2001:db8:0::20");
  auto document = cluster_with_address();
  const bool is_second = GENERATE(false, true);
  if (is_second) add_to(document, {.unit = "nginx", .vip = request.vip});
  const auto before = xml::print(document.configuration());
  add_to(document, request);
  const auto repeated = add_service(document, request, address_metadata);
  CHECK((repeated.errors.empty() && repeated.operations.empty()));
  const auto unit = edit::find_resource(document, "worker-a").value();
  CHECK(cib::ResourceView(unit).own_meta("relevo-start-alone") == (request.device.empty() ? "true" : ""));
  remove_from(document, "worker@a.service");
  CHECK(xml::print(document.configuration()) == before);
}

TEST_CASE("An address that a service has created is deleted with its last service") {
  auto document = cluster_with_address();
  add_to(document, {.unit = "a", .vip = "192.0.2.21"});
  add_to(document, {.unit = "b", .vip = "192.0.2.21"});
  remove_from(document, "a");
  CHECK(find_service(document, "b").value().definition.address == "192.0.2.21");
  remove_from(document, "b");
  CHECK(edit::resource_ids(document) == std::vector<std::string>{"vip"});
}

TEST_CASE("An addition of a service changes units only between its checks and its commit") {
  const auto document = cluster_with_address();
  const auto run = addition({.unit = "nginx", .vip = "192.0.2.20"}, {address_metadata, {}});
  const auto next = [&](const std::string& answer, const Outcome& outcome = {}) {
    return run->next(document, forecast::Conditions::of_file(test_time), {outcome.kind, outcome.error, answer});
  };
  REQUIRE(request_for(next(""), "n2").action == NodeAction::check);
  SECTION("the addition fails if a node runs an earlier release") {
    const auto step = next(answer_with({{"status", 404}, {"message", "unknown request"}}));
    CHECK(!step.error.reason.find(msg::service::node_too_old).empty());
  }
  SECTION("the addition fails if the report of a node is unreadable") {
    CHECK(next(answer_with({{"status", 200}, {"text", "[1"}})).kind == Step::Kind::failed);
  }
  SECTION("after the checks") {
    const auto prepare = next(answer_with(nullptr));
    CHECK(request_for(prepare, "n1").units.at(0).copy == RunningCopy::reload);
    CHECK(request_for(prepare, "n2").units.at(0).copy == RunningCopy::stop);
    REQUIRE(next(answer_with(nullptr)).kind == Step::Kind::commit);
    REQUIRE(next("", {Outcome::Kind::conflict}).kind == Step::Kind::commit);
    SECTION("a refused commit restores the units") {
      const auto restore = request_for(next("", Outcome::of(fail(ErrorKind::no_quorum, verbatim("refused")))), "n2");
      CHECK((restore.action == NodeAction::restore && !restore.units.at(0).enabled.empty() &&
             !restore.units.at(0).active.empty()));
      CHECK(next(answer_with(nullptr)).error.reason.is(msg::service::reverted));
    }
    SECTION("a commit that may still be applied starts no second copy") {
      const auto step = next("", Outcome::of(fail(ErrorKind::timeout, verbatim("late"))));
      CHECK(step.error.reason.is(msg::service::outcome_unknown));
    }
  }
}

TEST_CASE("A shared file system needs fencing, and the same disk on all nodes") {
  Definition wanted;
  wanted.file_system = FileSystem{"/dev/sdb", "/srv/a", "xfs"};
  CHECK(check_cluster(cluster_with_address(), wanted, {}, forecast::Conditions::of_file(test_time))
            .error()
            .reason.is(msg::service::fencing_required));
  CHECK(compare_nodes(wanted, {{"n1", {.file_system_uuid = "a"}}, {"n2", {.file_system_uuid = "a"}}}).empty());
  const auto problems = compare_nodes(wanted, {{"n1", {.file_system_uuid = "a"}}, {"n2", {.file_system_uuid = "b"}}});
  CHECK(!join_messages(problems, "\n").find(msg::service::file_system_differs).empty());
}

TEST_CASE("a service on an address without quorum needs fencing from the moment that fencing is enabled") {
  const bool is_fencing_first = GENERATE(true, false);
  auto document = cluster_with_address();
  const auto enable_fencing = [&] {
    apply_to(document, cib::edit::set_cluster_property(document, "stonith-enabled", "true"));
  };
  apply_to(document, cib::edit::set_meta_attribute(document, "vip", "requires", "nothing"));
  if (is_fencing_first) enable_fencing();
  add_to(document, {.unit = "app", .vip = "192.0.2.20"});
  if (!is_fencing_first) {
    CHECK(cib::resources_exempt_from_quorum(document, false) == std::set<std::string>{"app", "vip"});
    enable_fencing();
  }
  CHECK(cib::resources_exempt_from_quorum(document, false) == std::set<std::string>{"vip"});
  const auto cluster = scheduler::read_cluster_state(document, test_time.at);
  const auto need_of = [&](const char* id) {
    return cluster.resources[scheduler::find_resource(cluster, id).value()].options.requires_;
  };
  CHECK(need_of("app") == scheduler::Requires::fencing);
  CHECK(need_of("vip") == scheduler::Requires::nothing);
}

TEST_CASE("Neither an update of a service nor its revert stops a unit that remains") {
  SimulatedCluster cluster;
  const bool everywhere = GENERATE(false, true), shares_address = GENERATE(false, true);
  if (shares_address) cluster.change({.unit = "other", .vip = "192.0.2.20"});
  cluster.change({.name = "app",
                  .tcp = "80",
                  .gateway = "192.0.2.1",
                  .units = {"db", "app"},
                  .vips = {"192.0.2.20", "192.0.2.21"},
                  .everywhere = everywhere});
  const std::vector<Request> requests{{.add_vips = {"2001:db8::20"}},
                                      {.vip = "192.0.2.22"},
                                      {.remove_vips = {"192.0.2.20"}},
                                      {.remove_vips = {"192.0.2.21"}},
                                      {.units = {"cache", "app", "db"}},
                                      {.units = {"cache", "app"}},
                                      {.remove_units = {"db"}},
                                      {.http = "/", .tcp = "81"},
                                      {.gateway = "none", .checks = {"none"}},
                                      {.name = "shop", .start_timeout = "5min"},
                                      {.everywhere = !everywhere, .no_everywhere = everywhere}};
  const auto index = GENERATE(range(0U, 11U));
  auto request = requests.at(index);
  request.service = "app";
  CAPTURE(everywhere, shares_address, index);
  const auto before = cluster.text();
  // The user interrupts the first phase, then the second one, and so on.
  for (int phase = 1;; ++phase) {
    cluster.on_wait = [phase](int commits) {
      return commits == phase ? Outcome{Outcome::Kind::interrupted} : Outcome();
    };
    const auto last = cluster.run(request);
    CAPTURE(phase, last.error.message, cluster.stops);
    REQUIRE_FALSE((is_listed(cluster.stops, "app@n1") || is_listed(cluster.stops, "other@n1")));
    if (last.kind == Step::Kind::done) break;
    REQUIRE((phase < 6 && last.error.reason.is(msg::service_update::reverted)));
    REQUIRE(cluster.text() == before);
  }
  CHECK((cluster.text() != before && !cluster.app().is_changing));
  CHECK(status_of({cluster.document, test_time}, cluster.app()).state == "running");
}

TEST_CASE("A new service that cannot start on the active node moves neither the address nor another service") {
  SimulatedCluster cluster;
  const bool everywhere = GENERATE(false, true), shares_address = GENERATE(false, true);
  cluster.settle();
  if (shares_address) cluster.change({.unit = "other", .vip = "192.0.2.20"});
  const auto before = cluster.text();
  cluster.on_wait = [&](int commits) {
    if (commits != 1) return Outcome();
    const auto constraints = cluster.document.section("constraints");
    auto ban = edit::vip::element(constraints, "rsc_location", "failed-start");
    for (const auto& [name, value] : edit::Pairs{{"rsc", "app"}, {"node", "n1"}, {"score", "-INFINITY"}})
      xml::set_attribute(ban, name, value);
    cluster.settle();
    edit::vip::remove_by_id(cluster.document.section("constraints"), "failed-start");
    return Outcome::of(fail(verbatim("the start has failed")));
  };
  CHECK(cluster.run({.unit = "app", .vip = "192.0.2.20", .everywhere = everywhere}).kind == Step::Kind::failed);
  CHECK_THAT(join(cluster.stops, " "), !Catch::Contains("vip@") && !Catch::Contains("other@"));
  CHECK(cluster.text() == before);
}

TEST_CASE("A change of a service keeps what the request does not name") {
  SimulatedCluster cluster;
  cluster.change({.unit = "app", .vip = "192.0.2.20", .tcp = "80", .start_timeout = "100s"});
  const auto set_meta = [&](const char* name, const char* value) {
    apply_to(cluster.document, cib::edit::set_meta_attribute(cluster.document, "app", name, value));
  };
  SECTION("a repeated addition extends the service") {
    cluster.change({.vip = "192.0.2.21", .units = {"db", "app"}, .checks = {"process app"}});
    CHECK(cluster.app().definition.units == Names{"db.service", "app.service"});
    CHECK(cluster.app().definition.addresses == Names{"192.0.2.20", "192.0.2.21"});
    CHECK(cluster.app().definition.checks.size() == 2);
  }
  SECTION("an addition of another unit cannot take the name") {
    CHECK(cluster.run({.unit = "db", .vip = "192.0.2.20", .name = "app"})
              .error.reason.is(msg::service_update::name_in_use));
  }
  SECTION("only derived timeouts follow the unit") {
    cluster.derived_stop = 600s;
    cluster.change({.service = "app"});
    CHECK((cluster.app().units[0].stop_timeout == 600s && cluster.app().definition.start_timeout == 100s));
    xml::set_attribute(operation_element(resource_element(cluster.document, "app"), "stop"), "timeout", "7min");
    cluster.change({.service = "app"});
    CHECK(cluster.app().units[0].stop_timeout == 7min);
    cluster.change({.service = "app", .stop_timeout = "none"});
    CHECK(cluster.app().units[0].stop_timeout == 600s);
  }
  SECTION("a stopped service stays stopped") {
    set_meta("target-role", "Stopped");
    cluster.settle();
    cluster.change({.service = "app", .units = {"db", "app"}});
    CHECK(procedure::Observation(cluster.document, test_time).active("app-db").empty());
  }
  SECTION("another client's edit ends the update, and a repeated command completes it") {
    cluster.on_wait = [&](int) {
      set_meta("priority", "5");
      return Outcome();
    };
    CHECK(cluster.run({.service = "app", .add_vips = {"192.0.2.21"}}).error.reason.is(msg::service::outcome_unknown));
    CHECK(cluster.app().is_changing);
    cluster.change({.service = "app"});
    CHECK((!cluster.app().is_changing && cluster.stops.empty()));
    CHECK(cluster.app().primitives.front() == "address-192.0.2.21");
  }
  SECTION("a new file system ends the exemption from quorum") {
    add_to(cluster.document, {.service = "app", .device = "/dev/sdb", .directory = "/srv/a", .fstype = "xfs"});
    const cib::ResourceView unit(resource_element(cluster.document, "app"));
    CHECK((unit.own_meta("relevo-start-alone").empty() && unit.own_meta("multiple-active").empty()));
    CHECK(cluster.app().primitives == Names{"app-filesystem", "app", "app-check"});
  }
  SECTION("an addition reuses the group that a removal has kept") {
    edit::vip::set_primitive(edit::vip::element(resource_element(cluster.document, "app-service"), "primitive", "own"),
                             "heartbeat", "Dummy");
    remove_from(cluster.document, "app");
    add_to(cluster.document, {.unit = "app", .vip = "192.0.2.20"});
    CHECK(cluster.app().group_id == "app-service");
  }
  SECTION("two services cannot follow each other's addresses") {
    cluster.change({.unit = "other", .vips = {"192.0.2.20", "192.0.2.21"}});
    CHECK(!cluster.run({.service = "app", .add_vips = {"192.0.2.21"}})
               .error.reason.find(msg::service_update::addresses_split)
               .empty());
  }
}

TEST_CASE("Each option of a service reaches the nodes, and has an equivalent command") {
  for (const auto& option : request_options()) {
    INFO(option.name);
    NodeRequest order{.request = {.service = "app"}};
    option.set(order.request, {"value"});
    CHECK(request_for(node_step({{"n1", order}}), "n1").request == order.request);
    CHECK(arguments_of(order.request).size() == 2);
  }
  CHECK(options_of({.vip = "a", .name = "n", .vips = {"b"}, .checks = {"tcp 80"}, .everywhere = true}) ==
        Names{"--vip a", "--name n", "--vip b", "--check 'tcp 80'", "--everywhere"});
}

TEST_CASE("The requests and reports of a service have the form of release 0.4.0") {
  const auto request = nlohmann::json::parse(R"({
    "action": "restore", "service": "old", "service_name": "app", "name": "app", "unit": "a", "units": ["b"],
    "stop_timeout": "9s", "everywhere": true, "released_units": ["c.service"], "resources": ["r"],
    "node_units": [{"members": ["a.service"], "copy": "stop", "enabled": ["a.service"], "active": []}],
    "ports": {"192.0.2.20": [80]}, "udp_ports": [53], "holder": "n1", "holds_address": true, "settled": true})");
  const auto sent = nlohmann::json::parse(encode_requests({{"n1", decode_request(request.dump()).value()}}));
  for (const auto& [name, value] : request.items()) CHECK(sent.at("requests").at("n1").at(name) == value);

  const auto report = nlohmann::json::parse(R"({
    "problems": [{"text": "p"}], "warnings": [{"text": "w"}], "files": {"/f": true}, "listeners": "",
    "file_system_uuid": "u", "nonlocal_bind": true, "trial_passed": true, "open_ports": [80],
    "ports": {"192.0.2.20": [80]}, "udp_ports": [53], "images": {"i": "1"},
    "unit_sets": {"a.service": {"members": ["a.service"], "unmanaged": ["b.service"], "leave_processes": [],
                                "start_timeout": 7, "stop_timeout": 8}},
    "states": {"a.service": {"enabled": true, "active": false}}, "blocked_ports": [{"port": 80, "text": "b"}]})");
  auto reports = decode_reports(answer_with({{"status", 200}, {"text", report.dump()}}), {"n2"});
  auto answered = nlohmann::json::parse(encode_report(reports.at("n2")));
  answered["unit_sets"]["a.service"].erase("attached");
  for (const auto& [name, value] : report.items()) CHECK(answered.at(name) == value);
  CHECK(!reports.at("n2").data_units);

  // That release can perform every option that it has, and does not need the local files.
  refuse_unknown_options({.stop_timeout = "9s", .add_units = {"b"}, .local_files = {"/srv"}, .force = true}, reports);
  CHECK(reports.at("n2").problems.size() == 1);
  std::erase(reports.at("n2").known_options, "stop_timeout");
  refuse_unknown_options({.stop_timeout = "9s"}, reports);
  CHECK(reports.at("n2").problems.back().is(msg::service_update::option_unknown_to_node));
}

TEST_CASE("The operations of a service's check follow its options") {
  auto document = cluster_with_address();
  const auto times = [&] {
    const auto check = resource_element(document, "nginx-check");
    const auto monitor = operation_element(check, "monitor");
    return fmt::format("{} {} {}", xml::attribute_or(monitor, "interval"), xml::attribute_or(monitor, "timeout"),
                       xml::attribute_or(operation_element(check, "start"), "timeout"));
  };
  add_to(document,
         {.unit = "nginx", .vip = "192.0.2.20", .checks = {"interval=2 timeout=40 rise=2 tcp:192.0.2.20:80"}});
  CHECK(times() == "2s 51s 112s");
  CHECK(request_of(find_service(document, "nginx")->definition).checks ==
        Names{"interval=2s timeout=40s rise=2 tcp 80"});
  add_to(document, {.service = "nginx", .checks = {"timeout=10 tcp 80"}});
  CHECK(times() == "5s 43s 40s");
  add_to(document, {.service = "nginx", .checks = {"http /"}});
  CHECK(times() == "5s 20s 30s");
  add_to(document, {.service = "nginx", .http = "/health at node"});
  CHECK(request_of(find_service(document, "nginx")->definition).checks == Names{"http /health at node"});
}

TEST_CASE("A check with options is refused for a node of release 0.4.0") {
  auto old_report = nlohmann::json::parse(encode_report({}));
  old_report.erase("options");
  auto reports = decode_reports(answer_with({{"status", 200}, {"text", old_report.dump()}}), {"n1", "n2"});
  refuse_unknown_options({.checks = {"http /"}}, reports);
  CHECK(reported_problems(reports).empty());
  refuse_unknown_options({.add_checks = {"fall=1 http /"}}, reports);
  CHECK(reports.at("n1").problems.empty());
  CHECK_THAT(reports.at("n2").problems.at(0).text(), Catch::Contains("0.4.0"));
}

TEST_CASE("A node refuses a service request that it cannot perform as it was meant") {
  CHECK(!decode_request(GENERATE(R"({"action":"prepare","node_units":[{"copy":"stop","members":["*.service"]}]})",
                                 R"({"action":"prepare","node_units":[{"copy":"new","members":["a.service"]}]})",
                                 R"({"action":"prepare","node_units":[7]})", R"({"action":"prepare","unit":"a"})",
                                 R"({"action":"new","node_units":[]})", R"({"node_units":[]})", "[")));
}

TEST_CASE("An addition extends the local files of a service, and an update replaces them") {
  edit::EditResult result;
  const auto files_after = [&](const char* service, const Names& given) {
    const auto current = parse_request({.unit = "app", .vip = "192.0.2.20", .local_files = {"/old"}}, result);
    return parse_request({.service = service, .local_files = given}, result, current).local_files;
  };
  CHECK(files_after("", {"/a/", "/b,*.db"}) == Names{"/old", "/a", "/b", "*.db"});
  CHECK(files_after("app", {"/a"}) == Names{"/a"});
  CHECK(files_after("app", {}) == Names{"/old"});
  CHECK(files_after("app", {"none"}).empty());
  CHECK(result.errors.empty());
  files_after("app", {GENERATE("", "relative", "/a,", "/a\nb")});
  CHECK(result.errors.at(0).is(msg::service_update::local_files_invalid));
}

TEST_CASE("A new service starts on the node where it runs beside its data") {
  SimulatedCluster cluster;
  cluster.settle();  // the address starts on n1
  const NodeReport stopped{.data_paths = {"/var/lib/db"}, .data_units = Names{"db"}};
  auto running = stopped;
  running.states["db.service"].is_active = true;
  cluster.reports = {{"n1", stopped}, {"n2", running}};
  Request request{.unit = "db", .vip = "192.0.2.20"};
  const auto add_and_expect = [&](const std::string& node) {
    cluster.change(request);
    CHECK(cluster.node_of("db") == node);
    CHECK(cluster.copies.at(node) == RunningCopy::reload);
    CHECK(cluster.text().find(temporary_set_suffix) == std::string::npos);
    CHECK(!cluster.said(msg::local_data::own_files).empty());
  };
  const auto expect_obstacle = [&](const auto& cause) {
    add_and_expect("n1");
    CHECK(!cluster.said(msg::service_placement::replaced).find(cause).empty());
    CHECK(cluster.said(msg::service_placement::copies_stop).argument("nodes") == verbatim("n2"));
  };
  const auto locate_address = [&](const char* node, const char* score) {
    const auto location = edit::vip::element(cluster.document.section("constraints"), "rsc_location", "own");
    for (const auto& [name, value] : edit::Pairs{{"rsc", "vip"}, {"node", node}, {"score", score}})
      xml::set_attribute(location, name, value);
  };
  SECTION("an existing address moves there") {
    request.everywhere = GENERATE(false, true);
    add_and_expect("n2");
    CHECK(!cluster.said(msg::local_data::warning).empty());
    CHECK(!cluster.said(msg::service_placement::address_moves).empty());
  }
  SECTION("a new address starts there") {
    cluster.reports = {{"n1", running}, {"n2", stopped}};
    request.vip = "192.0.2.21";
    add_and_expect("n1");
  }
  SECTION("of several copies, the local one stays, also if the data is accepted") {
    running.data_paths.clear();
    cluster.reports = {{"n1", running}, {"n2", running}};
    const std::string local = GENERATE("n1", "n2");
    cluster.environment.local_node = local;
    cluster.environment.confirm = []() -> Status { return fail(verbatim("no question is needed")); };
    add_and_expect(local);
    CHECK(cluster.said(msg::service_placement::copies_stop).argument("nodes") == verbatim(local == "n1" ? "n2" : "n1"));
  }
  SECTION("the copy on a node that does not search for data counts too") {
    cluster.reports["n2"].data_units.reset();
    add_and_expect("n2");
    CHECK(cluster.said(msg::service_placement::not_searched).argument("node") == verbatim("n2"));
  }
  SECTION("a copy without data does not move the address") {
    cluster.reports = {{"n2", {.states = running.states, .data_units = Names()}}};
    cluster.environment.local_node = "n2";
    add_and_expect("n1");
    CHECK(cluster.said(msg::service_placement::copies_stop).empty());
  }
  SECTION("a local copy without data gets a new address, because its clients still use the node's own") {
    const NodeReport without_data{.states = running.states, .data_units = Names()};
    cluster.reports = {{"n1", without_data}, {"n2", without_data}};
    const std::string local = GENERATE("n1", "n2");
    cluster.environment.local_node = local;
    request.vip = "192.0.2.21";
    add_and_expect(local);
    CHECK(cluster.said(msg::service_placement::copies_stop).empty());
  }
  SECTION("a ban is named before the change") {
    locate_address("n2", "-INFINITY");
    expect_obstacle(msg::service_placement::not_allowed);
  }
  SECTION("a preference is named before the change") {
    locate_address("n1", "100");
    expect_obstacle(msg::service_placement::prefers_other);
  }
  SECTION("another service on the address does not move") {
    cluster.change({.unit = "web", .vip = "192.0.2.20"});
    expect_obstacle(msg::service_placement::moves_others);
    CHECK(cluster.stops.empty());
  }
  SECTION("an existing service does not move for a new unit") {
    cluster.change({.unit = "web", .vip = "192.0.2.20"});
    cluster.reports["n2"].data_units = Names{"web-db"};
    cluster.change({.service = "web", .add_units = {"db"}});
    CHECK(cluster.node_of("web") == "n1");
    CHECK(!cluster.said(msg::service_placement::exists_elsewhere).empty());
  }
  SECTION("a declined question changes nothing") {
    const auto before = cluster.text();
    cluster.environment.confirm = []() -> Status { return fail(msg::service_placement::declined()); };
    CHECK(cluster.run(request).error.reason.is(msg::service_placement::declined));
    CHECK((cluster.copies.empty() && cluster.text() == before));
  }
  SECTION("a failed start removes the constraint") {
    const auto before = cluster.text();
    cluster.on_wait = [](int commits) { return commits == 1 ? Outcome{Outcome::Kind::interrupted} : Outcome(); };
    CHECK(cluster.run(request).error.reason.is(msg::service::reverted));
    CHECK(cluster.text() == before);
  }
  SECTION("an update completes an addition that was killed") {
    cluster.on_wait = [](int) { return Outcome{.read_error = Error(verbatim("killed"))}; };
    CHECK(cluster.run(request).kind == Step::Kind::failed);
    CHECK(find_service(cluster.document, "db").value().is_changing);
    cluster.on_wait = [](int) { return Outcome(); };
    request = {.service = "db"};
    cluster.change(request);
    CHECK((cluster.node_of("db") == "n2" && cluster.text().find(temporary_set_suffix) == std::string::npos));
  }
}

TEST_CASE("A blocked port of a service is an error if it is checked, or if no other port is open") {
  edit::EditResult ignored;
  const auto wanted = parse_request({.unit = "app", .vip = "192.0.2.20", .tcp = "80"}, ignored);
  const auto is_error = [&](std::uint16_t blocked, const std::vector<std::uint16_t>& ports) {
    NodeReports reports;
    reports["n2"].blocked_ports.emplace(blocked, verbatim("blocked"));
    return !Summary().judge_blocked_ports(wanted, {.ports = {{wanted.address, ports}}}, reports).empty();
  };
  CHECK((is_error(80, {80, 8404}) && is_error(8404, {8404}) && !is_error(8404, {80, 8404})));
}

TEST_CASE("A service reports the units that the cluster could not control on their own") {
  const UnitSets wrapper{{"db.service", {{"db.service", "db@main.service"}}}};
  auto document = cluster_with_address();
  const auto add = [&](const char* unit) {
    return add_service(document, {.unit = unit, .vip = "192.0.2.20"}, address_metadata, {}, wrapper);
  };
  const bool is_wrapper_first = GENERATE(true, false);
  apply_to(document, add(is_wrapper_first ? "db" : "db@test").operations);
  CHECK(add(is_wrapper_first ? "db@test" : "db").errors.at(0).is(msg::service_update::instance_of_wrapper));

  NodeReports reports;
  reports["n1"].unit_sets = wrapper;
  reports["n2"].unit_sets["db.service"].members = {"db.service"};
  reports["n2"].listeners.emplace();
  CHECK(!compare_nodes({}, reports).at(0).find(msg::service_update::instance_missing).empty());

  const auto show = [](const std::string&) { return std::string("Id=db.service\nRefuseManualStop=yes\n"); };
  CHECK(find_unit_set(show, "db.service", {}).error().reason.is(msg::service_update::refuses_control));

  add_to(document, {.unit = "app", .vip = "192.0.2.21"});
  Summary summary;
  summary.add_units(document, find_service(document, "app").value(),
                    {{"app.service", {.unmanaged = {is_wrapper_first ? "db.service" : "db@test.service"}}}});
  CHECK(summary.warnings.at(0).is(msg::service_update::requires_elsewhere));
}

}  // namespace relevo::cli::service
