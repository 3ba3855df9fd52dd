// Tests for the forecast of a whole `relevo cluster update`.
#include <catch2/catch.hpp>

#include "cli/plans/update/preview.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/prediction.hpp"
#include "common/message/codes/update.hpp"
#include "resmgr/forecast/status_writer.hpp"
#include "tests/unit/resmgr/explain/small_cib.hpp"

namespace relevo::cli::update {
namespace {

using explain::test::at_rest;
using explain::test::here;
using explain::test::small_cib;

std::string sticky_resource(const std::string& id) {
  return explain::test::dummy(id, fmt::format(R"(<meta_attributes id="{0}-meta">)"
                                              R"(<nvpair id="{0}-sticky" name="resource-stickiness" value="10"/>)"
                                              R"(</meta_attributes>)",
                                              id));
}

std::string node_score(const char* id, const char* node, const char* score, const char* role = "Started") {
  return fmt::format(R"(<rsc_location id="{0}-{1}" rsc="{0}" node="{1}" score="{2}" role="{3}"/>)", id, node, score,
                     role);
}

std::string promotable_clone(const std::string& primitive) {
  return fmt::format(R"(<clone id="db-clone"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/>)"
                     R"(</meta_attributes>{}</clone>)",
                     primitive);
}

/// Sets the promotion scores of `db` as an agent does, and returns the idle cluster.
cib::Document with_primary(const cib::Document& document, const char* primary, const char* replica) {
  forecast::StatusWriter writer(document.root(), here.at);
  writer.set_transient(primary, "master-db", "1000");
  writer.set_transient(replica, "master-db", "100");
  return at_rest(document);
}

Result<std::vector<NodePreview>> preview_of_update(const cib::Document& document, Reboot reboot = Reboot::never) {
  return preview_update(document, forecast::Conditions::of_file(here),
                        {.coordinator = "n1", .reboot = reboot, .nodes = {{"n1", {}}, {"n2", {}}}});
}

/// Returns one line for each node: its name, the moves of its standby, and those of its return.
Strings outline_of_update(const cib::Document& document, Reboot reboot = Reboot::never) {
  Strings lines;
  const auto nodes = preview_of_update(document, reboot).value();
  for (const auto& one : nodes) {
    CHECK(std::ranges::none_of(one.warnings, [](auto& text) { return text.is(msg::prediction::update_may_stop); }));
    lines.push_back(fmt::format("{}: {} / {}", one.node, join(one.moves, ", "), join(one.returns, ", ")));
  }
  return lines;
}

TEST_CASE("update preview: a service that prefers a node moves away and back") {
  const auto with_score = [](const char* score) {
    return outline_of_update(at_rest(small_cib(sticky_resource("web"), node_score("web", "n1", score))));
  };
  CHECK(with_score("5") == Strings{"n2:  / ", "n1: web to n2 / "});
  CHECK(with_score("50") == Strings{"n2:  / ", "n1: web to n2 / web to n1"});
}

TEST_CASE("update preview: the second standby also moves what the first one has moved") {
  const auto document = at_rest(small_cib(sticky_resource("db") + sticky_resource("web"),
                                          node_score("db", "n2", "5") + node_score("web", "n1", "5")));
  CHECK(outline_of_update(document) == Strings{"n2: db to n1 / ", "n1: db to n2, web to n2 / "});
}

TEST_CASE("update preview: a replica that has returned can be promoted, and its start is not a move") {
  const bool prefers_n1 = GENERATE(false, true);
  const auto document = small_cib(promotable_clone(sticky_resource("db")),
                                  prefers_n1 ? node_score("db-clone", "n1", "5000", "Promoted") : "");
  CHECK(outline_of_update(with_primary(document, "n1", "n2")) ==
        Strings{"n2:  / ", prefers_n1 ? "n1: db to n2 / db to n1" : "n1: db to n2 / "});
}

TEST_CASE("update preview: a certain reboot clears the fail counts that keep a service away") {
  const auto document = small_cib(sticky_resource("web"), node_score("web", "n1", "50"));
  forecast::StatusWriter(document.root(), here.at).count_failure("n1", "web", "start_0", model::Score::infinity);
  const auto failed = at_rest(document);
  CHECK(outline_of_update(failed, Reboot::always) == Strings{"n1:  / web to n1", "n2:  / "});
  CHECK(preview_of_update(failed).error().reason.is(msg::update::would_stop));
}

TEST_CASE("update preview: a node in standby stays there, so the last active node cannot be drained") {
  const auto idle = at_rest(small_cib(sticky_resource("web"), node_score("web", "n1", "5")));
  const auto conditions = forecast::Conditions::of_file(here);
  const auto one_left = forecast::predict(idle, conditions, {{forecast::EventKind::standby, "n2"}}).value().document;
  CHECK(preview_of_update(one_left).error().reason.is(msg::update::would_stop));
}

TEST_CASE("update preview: an obstacle that only an earlier step causes is a warning") {
  // This agent does not start a former primary again, so n2 cannot take the database back.
  const auto database = promotable_clone(
      R"(<primitive id="db" class="ocf" provider="heartbeat" type="pgsql"><instance_attributes id="i">)"
      R"(<nvpair id="r" name="rep_mode" value="sync"/></instance_attributes></primitive>)");
  const auto document = small_cib(database + sticky_resource("web"), node_score("web", "n1", "5"));
  const auto nodes = preview_of_update(with_primary(document, "n2", "n1")).value();
  REQUIRE(nodes.at(1).node == "n1");
  CHECK(nodes[1].warnings.at(0).is(msg::prediction::update_may_stop));
}

}  // namespace
}  // namespace relevo::cli::update
