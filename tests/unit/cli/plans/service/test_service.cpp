// Tests for the validation, the edits and the procedure of `relevo service`.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "cli/plans/service/creation.hpp"
#include "cli/plans/service/preconditions.hpp"
#include "cli/plans/service/procedure.hpp"
#include "cli/plans/service/removal.hpp"
#include "cli/plans/service/status.hpp"
#include "cli/plans/service/summary.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/service_update.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/cib/quorum_exemptions.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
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
  apply_to(document, delete_service(document, find_service(document, name).value()));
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

  void settle() {
    auto result = forecast::predict(document, forecast::Conditions::of_file(test_time)).value();
    for (const auto& [plan, executed] : result.transitions)
      for (const auto id : executed)
        if (const auto& action = plan.actions[id]; action.task == scheduler::Task::stop)
          stops.push_back(plan.resources[action.resource].name + "@" + plan.nodes[action.node].name);
    document = std::move(result.document);
  }

  Step run(const Request& request) {
    const auto machine = addition(request, {address_metadata, {}});
    stops.clear();
    int commits = 0;
    for (Outcome outcome;;) {
      auto step = machine->next(document, forecast::Conditions::of_file(test_time), std::exchange(outcome, {}));
      if (step.is_last()) return step;
      if (step.kind == Step::Kind::commit) {
        apply_to(document, step.edit.operations);
        settle();
        ++commits;
      } else if (step.kind == Step::Kind::wait) {
        outcome = on_wait(commits);
      } else {
        NodeReport report;
        for (const auto& unit : request_for(step, "n2").units)
          report.unit_sets[unit.members.front()] = {.members = unit.members, .stop_timeout = derived_stop};
        outcome.answer = answer_with({{"status", 200}, {"text", encode_report(report)}});
      }
    }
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

TEST_CASE("A node of release 0.3.0 takes part only in the service requests that it understands") {
  const auto old =
      decode_request(R"({"action":"restore","copy":"stop","enabled":true,"unit":"nginx","vip":"192.0.2.20"})").value();
  CHECK((old.is_legacy && old.service == "nginx" && old.units.at(0).enabled == Names{"nginx.service"}));
  CHECK(!decode_request(R"({"action":"prepare","node_units":[{"copy":"stop","members":["*.service"]}]})"));
  const auto after_check = [](const Request& request) {
    const auto run = addition(request, {address_metadata, {}});
    (void)run->next(cluster_with_address(), forecast::Conditions::of_file(test_time), {});
    return run->next(cluster_with_address(), forecast::Conditions::of_file(test_time),
                     {.answer = answer_with({{"status", 200}, {"text", R"({"problems":[],"active":true})"}})});
  };
  const auto prepare = after_check({.units = {"nginx"}, .vips = {"192.0.2.20"}});
  const auto sent = nlohmann::json::parse(prepare.request).at("requests").at("n2");
  CHECK((sent.at("unit") == "nginx" && sent.at("copy") == "stop" && sent.at("active") == true));
  CHECK(!prepare.warnings.at(0).find(msg::service_update::node_has_no_guard).empty());
  CHECK(!after_check({.vip = "192.0.2.20", .units = {"a", "b"}})
             .error.reason.find(msg::service_update::node_too_old)
             .empty());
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
