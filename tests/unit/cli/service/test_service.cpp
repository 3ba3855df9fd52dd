// Tests for the validation, the edits and the procedure of `relevo service`.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "cli/service/creation.hpp"
#include "cli/service/preconditions.hpp"
#include "cli/service/procedure.hpp"
#include "cli/service/removal.hpp"
#include "common/message/codes/service.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/cib/quorum_exemptions.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/vip/elements.hpp"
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
  const nlohmann::json first{{"status", 200}, {"text", encode_report({.unit = {true, true}})}};
  return nlohmann::json{{"n1", first}, {"n2", second.is_null() ? first : second}}.dump();
}

NodeRequest request_for(const Step& step, const char* node) {
  REQUIRE(step.kind == Step::Kind::ask_nodes);
  return decode_request(nlohmann::json::parse(step.request).at("requests").at(node).dump()).value();
}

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
  for (const auto* url : {"health", "https://a/", "/a\r\nX: y", "tcp:a:80"}) CHECK(mistake({.http = url}) == "http");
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
    CHECK(request_for(prepare, "n1").copy == RunningCopy::reload);
    CHECK(request_for(prepare, "n2").copy == RunningCopy::stop);
    REQUIRE(next(answer_with(nullptr)).kind == Step::Kind::commit);
    REQUIRE(next("", {Outcome::Kind::conflict}).kind == Step::Kind::commit);
    SECTION("a refused commit restores the units") {
      const auto restore = request_for(next("", Outcome::of(fail(ErrorKind::no_quorum, verbatim("refused")))), "n2");
      CHECK((restore.action == NodeAction::restore && restore.previous.is_enabled && restore.previous.is_active));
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

}  // namespace relevo::cli::service
