// Tests for the owners of temporary settings, with the edits of the real procedures.
#include <catch2/catch.hpp>

#include "common/message/codes/procedure.hpp"
#include "common/message/codes/temporary.hpp"
#include "resmgr/access/authorize.hpp"
#include "resmgr/access/view.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/edit/bundles.hpp"
#include "resmgr/edit/enable_manage.hpp"
#include "resmgr/edit/move_constraints.hpp"
#include "resmgr/edit/update.hpp"
#include "resmgr/manifest/manifest.hpp"
#include "resmgr/procedure/deletion.hpp"
#include "resmgr/procedure/move.hpp"
#include "resmgr/procedure/restart.hpp"
#include "resmgr/temporary/bookkeeping.hpp"
#include "resmgr/temporary/notices.hpp"
#include "tests/unit/resmgr/procedure/procedure_run.hpp"

namespace relevo::temporary {
namespace {

/// A cluster whose changes pass the bookkeeping, as they do in the resource manager. The command runs on n2.
struct OwnedRun : test::ProcedureRun {
  using ProcedureRun::ProcedureRun;

  void send(procedure::Operations operations, std::int64_t pid = 7) {
    cib::Change sent{std::move(operations), "", "", "", now.at};
    auto intent = take_intent(document, sent.operations);
    if (const auto policy = cib::acl::Policy::for_user(document, {user})) {
      auto allowed = acls::authorize_change(document, *policy, sent);
      REQUIRE(allowed);
      sent = std::move(*allowed);
      restrict_intent(intent, document, *policy);
    }
    for (auto& operation : record_operations(document, sent, intent, {"n2", "boot-1", pid, 100}, fences))
      sent.operations.push_back(std::move(operation));
    change(sent.operations);
  }
  void commit_first_edit() {
    advance();
    REQUIRE(step.kind == Kind::commit);
    send(step.edit.operations);
  }
  [[nodiscard]] std::vector<Holding> holdings() const {
    return read_holdings(document, stored_reports(document), fences);
  }
  /// Lets n2 report on its owners.
  void report(const std::string& boot, bool has_ended) {
    const auto value = report_ended_owners(holdings(), "n2", boot, [&](const Owner&) { return has_ended; });
    if (value) attributes::set_transient(document, "2", attributes::private_name(ended_owners_attribute), *value);
  }
  void lose_node() { change({{cib::Verb::modify, "status", R"(<node_state id="2" in_ccm="false" crmd="offline"/>)"}}); }
  void fence(model::FenceState state, const char* action = "reboot", const char* node = "n2") {
    fences.push_back({node, action, state, "", "", "", {}, "", {}, fences.size() + 1});
  }
  /// Lets the DC act, and returns whether it has changed anything.
  bool clean_up(bool is_idle = true) {
    const auto cleanup = next_cleanup(document, holdings(), is_idle);
    if (cleanup) change(cleanup->change.operations);
    return cleanup.has_value();
  }
  [[nodiscard]] std::optional<std::string> role_of(const char* id) const {
    return cib::edit::pair_value(cib::edit::resource_pairs(document, id, "meta_attributes"), "target-role");
  }
  [[nodiscard]] std::string constraints() const { return xml::print(document.section("constraints")); }

  std::vector<model::Fence> fences;
  std::string user = "root";
};

}  // namespace

TEST_CASE("owners: a procedure that finishes leaves no record", "[temporary]") {
  OwnedRun run(procedure::restart("web"));
  run.commit_first_edit();
  REQUIRE(run.holdings().size() == 1);
  CHECK(status_warning(run.holdings().front(), "").empty());
  run.advance();
  run.record("web", "n1", "stop");
  run.advance();
  run.send(run.step.edit.operations);
  CHECK_FALSE(has_records(run.document));
}

TEST_CASE("owners: each proof that the owner is gone reverts a restart", "[temporary]") {
  OwnedRun run(procedure::restart("web"));
  const auto previous = GENERATE(std::optional<std::string>(), std::optional<std::string>("Started"));
  if (previous) run.set_meta("web", "target-role", "Started");
  run.commit_first_edit();
  const auto fate = GENERATE(Fate::ended, Fate::rebooted, Fate::fenced, Fate::removed);
  if (fate == Fate::ended || fate == Fate::rebooted)
    run.report(fate == Fate::ended ? "boot-1" : "boot-2", fate == Fate::ended);
  else
    run.lose_node();
  if (fate == Fate::fenced) run.fence(model::FenceState::success);
  if (fate == Fate::removed) run.change({{cib::Verb::remove, "nodes", R"(<node id="2"/>)"}});
  REQUIRE(run.holdings().at(0).fate == fate);
  CHECK(run.clean_up(/*is_idle=*/false));
  CHECK(run.role_of("web") == previous);
  CHECK_FALSE(has_records(run.document));
}

TEST_CASE("owners: absence, an earlier fence and an unknown boot ID prove nothing", "[temporary]") {
  OwnedRun run(procedure::restart("web"));
  run.fence(model::FenceState::success);
  run.commit_first_edit();
  run.report("", false);
  run.lose_node();
  run.fence(model::FenceState::pending);
  run.fence(model::FenceState::failed);
  run.fence(model::FenceState::success, "on");
  run.fence(model::FenceState::success, "reboot", "n1");
  CHECK_FALSE(run.clean_up());
  const auto holding = run.holdings().at(0);
  CHECK(status_warning(holding, "").is(msg::temporary::owner_absent));
  CHECK(revert_command(holding) == "relevo resource enable web");
}

TEST_CASE("owners: a setting that the administrator changes or sets again is kept", "[temporary]") {
  OwnedRun run(procedure::restart("web"));
  run.commit_first_edit();
  const auto set_role = [&](const char* role) {
    run.send(cib::edit::set_meta_attribute(run.document, "web", "target-role", role), 8);
  };
  SECTION("by another value and then the same one") {
    set_role("Started");
    set_role("Stopped");
  }
  SECTION("by a change that has bypassed the records, and then the same value") {
    run.set_meta("web", "target-role", "Started");
    auto text = xml::print(run.document.section("resources"));
    run.send({{cib::Verb::replace, "resources", text.replace(text.find("Started"), 7, "Stopped")}});
  }
  SECTION("by the same value") { set_role("Stopped"); }
  SECTION("by 'resource meta'") {
    run.send(edit::update_meta({run.document}, "web", {{"target-role", "Stopped"}}).operations, 8);
  }
  SECTION("by 'resource disable'") { run.send(edit::disable({run.document}, {"web"}).operations, 8); }
  CHECK_FALSE(has_records(run.document));
  CHECK(run.role_of("web") == "Stopped");
}

TEST_CASE("owners: a running restart does not start what the administrator has disabled since", "[temporary]") {
  OwnedRun run(procedure::restart("web"));
  run.commit_first_edit();
  run.advance();
  run.send(edit::disable({run.document}, {"web"}).operations, 8);
  run.record("web", "n1", "stop");
  run.advance();
  CHECK(run.failed_with(msg::procedure::role_changed));
  CHECK(run.role_of("web") == "Stopped");
}

TEST_CASE("owners: a running move keeps the constraint that the administrator has set again", "[temporary]") {
  OwnedRun run(procedure::move({"web", "n2"}));
  run.commit_first_edit();
  run.advance();
  run.send(edit::prefer({run.document}, edit::MoveRequest{"web", "n2"}).operations, 8);
  REQUIRE_FALSE(has_records(run.document));
  run.record("web", "n1", "stop");
  run.record("web", "n2", "start");
  run.advance();
  CHECK(run.step.kind == test::ProcedureRun::Kind::wait);
  CHECK_THAT(run.constraints(), Catch::Contains("cli-prefer-web"));
}

TEST_CASE("owners: a replacement of the properties does not end a record", "[temporary]") {
  OwnedRun run(procedure::move({"web", "n2"}));
  const auto properties = xml::print(run.document.section("crm_config"));
  run.commit_first_edit();
  run.send({{cib::Verb::replace, "crm_config", properties}}, 8);
  REQUIRE(run.holdings().size() == 1);
  CHECK(run.holdings().front().owner.pid == 7);
}

TEST_CASE("owners: an export has the stop of a deletion, but not that of a restart", "[temporary]") {
  const bool is_restart = GENERATE(true, false);
  OwnedRun run(is_restart ? procedure::restart("web") : procedure::deletion({"web"}));
  const auto before = manifest::export_manifest(run.document);
  run.commit_first_edit();
  const auto during = manifest::export_manifest(run.document);
  CHECK((during.find("Stopped") == std::string::npos) == is_restart);
  if (is_restart) CHECK(during == before);
}

TEST_CASE("owners: a user who cannot read the records can make a stop permanent", "[temporary]") {
  OwnedRun run(procedure::restart("web"));
  run.change(cib::edit::set_cluster_property(run.document, "enable-acl", "true"));
  run.change({{cib::Verb::create, "configuration", R"(<acls><acl_role id="r">
      <acl_permission id="r1" kind="write" xpath="//resources"/></acl_role>
      <acl_role id="v"><acl_permission id="v1" kind="read" xpath="//nodes"/></acl_role>
      <acl_target id="operator"><role id="r"/></acl_target><acl_target id="viewer"><role id="v"/></acl_target></acls>)"}});
  run.commit_first_edit();
  const auto view_for = [&](const char* user) {
    return acls::view_of(run.document, cib::acl::Policy::for_user(run.document, {user}).value());
  };
  CHECK_FALSE(has_records(view_for("viewer")));
  const auto view = cib::Document::parse(xml::print(view_for("operator").root())).value();
  CHECK(settings_in_force(view).empty());
  run.user = "operator";
  run.send(edit::disable({view}, {"web"}).operations, 8);
  CHECK_FALSE(has_records(run.document));
  CHECK(run.role_of("web") == "Stopped");
}

TEST_CASE("owners: an update of a bundle can make its stop permanent", "[temporary]") {
  OwnedRun run(procedure::restart("web"));
  run.change({{cib::Verb::create, "resources", R"(<bundle id="box"><podman image="box"/></bundle>)"}});
  run.send(with_claim(edit::disable({run.document}, {"box"}).operations, {Purpose::restart}));
  REQUIRE(has_records(run.document));
  edit::BundleSpec wanted;
  wanted.meta = {{"target-role", "Stopped"}};
  run.send(edit::update_bundle({run.document}, "box", wanted).operations, 8);
  CHECK_FALSE(has_records(run.document));
}

TEST_CASE("owners: a change that only carries the setting along keeps its owner", "[temporary]") {
  OwnedRun run(procedure::restart("web"));
  run.commit_first_edit();
  auto edited = run.document.clone();
  xml::set_attribute(xml::child(edited.section("resources"), "primitive", "web"), "description", "new");
  run.send({{cib::Verb::replace, "configuration", xml::print(edited.configuration())}}, 8);
  CHECK(run.holdings().size() == 1);
}

TEST_CASE("owners: a restored backup with a temporary setting is reverted too", "[temporary]") {
  OwnedRun run(procedure::restart("web"));
  run.commit_first_edit();
  const auto backup = xml::print(run.document.configuration());
  run.send(cib::edit::unset_meta_attribute(run.document, "web", "target-role"));
  run.send({{cib::Verb::replace, "configuration", backup}}, 8);
  run.report("boot-1", true);
  CHECK(run.clean_up());
  CHECK_FALSE(run.role_of("web"));
}

TEST_CASE("owners: an abandoned move ends when the cluster is idle, and restores what it has replaced", "[temporary]") {
  OwnedRun run(procedure::move({"web", "n2"}));
  run.set_location("cli-prefer-web", "web", "n1", "INFINITY");
  run.set_location("cli-ban-web-on-n2", "web", "n2", "-INFINITY");
  const auto before = run.constraints();
  run.commit_first_edit();
  run.report("boot-1", true);
  CHECK_FALSE(run.clean_up(/*is_idle=*/false));
  CHECK(status_warning(run.holdings().at(0), "").is(msg::temporary::revert_pending));
  CHECK(run.clean_up());
  CHECK(run.constraints() == before);
}

TEST_CASE("owners: a second move does not bring back the constraint of the first", "[temporary]") {
  OwnedRun run(procedure::move({"web", "n2"}));
  const auto before = run.constraints();
  run.commit_first_edit();
  run.send(with_claim(edit::prefer({run.document}, {"web", "n1"}).operations, {Purpose::move}), 8);
  REQUIRE(run.holdings().size() == 1);
  CHECK(run.holdings().at(0).owner.pid == 8);
  run.report("boot-1", true);
  CHECK(run.clean_up());
  CHECK(run.constraints() == before);
}

TEST_CASE("owners: the cluster never ends a deletion's stop, maintenance mode or an update's standby", "[temporary]") {
  OwnedRun run(procedure::deletion({"web", "other"}));
  std::string command;
  SECTION("a deletion") {
    run.commit_first_edit();
    command = "relevo resource enable other web";
  }
  SECTION("maintenance mode") {
    run.send(with_claim(cib::edit::set_cluster_property(run.document, "maintenance-mode", "true"), {Purpose::renewal}));
    command = "relevo property set maintenance-mode=false";
  }
  SECTION("a standby") {
    run.send(with_claim(cib::edit::set_node_attribute(run.document, "1", "standby", "on"), {Purpose::cluster_update}));
    command = "relevo node unstandby n1";
  }
  SECTION("a service name that contains shell metacharacters") {
    run.send(with_claim(edit::disable({run.document}, {"web"}).operations, {Purpose::service_removal, "a'; b"}));
    command = "relevo service start a...b";
  }
  procedure::Operations again;
  for (const auto& setting : settings_in_force(run.document))
    again.push_back({cib::Verb::modify, "configuration", setting.record.current});
  run.send(with_claim(again, {Purpose::restart}), 8);
  run.report("boot-1", true);
  CHECK_FALSE(run.clean_up());
  REQUIRE(run.holdings().size() == 1);
  CHECK(status_warning(run.holdings().front(), "").is(msg::temporary::abandoned));
  CHECK(revert_command(run.holdings().front()) == command);
}

TEST_CASE("owners: the end of a procedure in relevo-hostd outlasts the report of its node", "[temporary]") {
  OwnedRun run(procedure::restart("web"));
  run.send(with_claim(edit::disable({run.document}, {"web"}).operations, {.purpose = Purpose::deletion, .run = 3}));
  run.report("boot-1", true);
  CHECK(run.clean_up());
  attributes::clear_transient(run.document, "2");
  CHECK(run.holdings().at(0).fate == Fate::ended);
  CHECK_FALSE(run.clean_up());
}

TEST_CASE("owners: the node of an absent renewal must start before maintenance mode ends", "[temporary]") {
  OwnedRun run(procedure::restart("web"));
  run.send(with_claim(cib::edit::set_cluster_property(run.document, "maintenance-mode", "true"), {Purpose::renewal}));
  run.lose_node();
  CHECK(revert_command(run.holdings().at(0)) == "relevo cluster start n2");
  CHECK(status_warning(run.holdings().at(0), "").is(msg::temporary::renewal_absent));
}

TEST_CASE("owners: a claim with a suffix leaves the other constraints of its change alone", "[temporary]") {
  OwnedRun run(procedure::restart("web"));
  const auto location = [](const char* id) -> cib::Operation {
    return {cib::Verb::create, "constraints",
            fmt::format(R"(<rsc_location id="{}" rsc="web" node="n1" score="1"/>)", id)};
  };
  run.send(with_claim({location("lasting"), location("first-start")}, {Purpose::service_update, "web", "-start"}));
  REQUIRE(run.holdings().at(0).settings.size() == 1);
  CHECK(run.holdings().at(0).settings.front().record.element_id == "first-start");
}

TEST_CASE("owners: a claim does not take a standby of the administrator", "[temporary]") {
  OwnedRun run(procedure::restart("web"));
  run.commit_first_edit();
  const auto standby = cib::edit::set_node_attribute(run.document, "1", "standby", "on");
  run.send(standby, 8);
  run.send(with_claim(standby, {Purpose::cluster_update}), 9);
  CHECK(run.holdings().size() == 1);
}

TEST_CASE("owners: a transient standby is reverted, and its record goes with its node's attributes", "[temporary]") {
  OwnedRun run(procedure::restart("web"));
  run.send(with_claim({{cib::Verb::modify, "status", R"(<node_state id="1"><transient_attributes id="1">
      <instance_attributes id="status-1"><nvpair id="status-1-standby" name="standby" value="on"/>
      </instance_attributes></transient_attributes></node_state>)"}},
                      {Purpose::fencing_test}));
  REQUIRE(run.holdings().size() == 1);
  if (GENERATE(false, true))
    run.report("boot-1", true);
  else
    attributes::clear_transient(run.document, "1");
  CHECK(run.clean_up());
  CHECK_FALSE(attributes::transient(run.document, "1", "standby"));
  CHECK_FALSE(has_records(run.document));
}

TEST_CASE("owners: a user who may only set target-role owns it, and one who may only read cannot take it",
          "[temporary]") {
  OwnedRun run(procedure::restart("web"));
  run.change(cib::edit::set_cluster_property(run.document, "enable-acl", "true"));
  run.change({{cib::Verb::create, "configuration", R"(<acls><acl_role id="r">
      <acl_permission id="r1" kind="read" xpath="/cib"/>
      <acl_permission id="r2" kind="write" xpath="//nvpair[@name='target-role']"/></acl_role>
      <acl_role id="v"><acl_permission id="v1" kind="read" xpath="/cib"/></acl_role>
      <acl_target id="operator"><role id="r"/></acl_target><acl_target id="viewer"><role id="v"/></acl_target></acls>)"}});
  run.user = "operator";
  run.commit_first_edit();
  run.user = "viewer";
  run.send(edit::disable({run.document}, {"web"}).operations, 8);
  run.send(with_claim(edit::disable({run.document}, {"web"}).operations, {Purpose::restart}), 8);
  CHECK(run.holdings().at(0).owner.pid == 7);
  run.user = "operator";
  run.send(cib::edit::unset_meta_attribute(run.document, "web", "target-role"));
  CHECK_FALSE(has_records(run.document));
}

TEST_CASE("owners: an unprocessed claim adds no record, and the DC removes a damaged record", "[temporary]") {
  OwnedRun run(procedure::restart("web"));
  run.advance();
  run.change(run.step.edit.operations);
  CHECK_FALSE(has_records(run.document));
  run.change({{cib::Verb::create, "crm_config", R"(<cluster_property_set id="relevo-apply-temporary">
      <nvpair id="x" name="x" value="&lt;setting purpose='0'"/></cluster_property_set>)"}});
  CHECK(run.clean_up());
  CHECK_FALSE(has_records(run.document));
  CHECK(run.role_of("web") == "Stopped");
}

}  // namespace relevo::temporary
