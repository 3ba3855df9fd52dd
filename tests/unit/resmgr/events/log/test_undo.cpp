// Which change an undo reverts, also with the history files of earlier releases, and what the history hides.
#include "common/message/codes/restore.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/events/log/legacy_text.hpp"
#include "tests/unit/resmgr/events/log/recorded_cluster.hpp"

using namespace relevo;
using events::RecordedCluster;

namespace {

cib::Operation create_resource(const std::string& id) {
  return {cib::Verb::create, "resources", fmt::format(R"(<primitive id="{}" class="lsb" type="x"/>)", id)};
}

cib::Operation delete_resource(const std::string& id) {
  return {cib::Verb::remove, "resources", fmt::format(R"(<primitive id="{}"/>)", id)};
}

void set_meta(RecordedCluster& cluster, const std::string& name, const std::string& value) {
  REQUIRE(cluster.apply(cib::edit::set_meta_attribute(cluster.document, "db", name, value)));
}

bool has_resource(const RecordedCluster& cluster, const char* id) {
  return !xml::child(cluster.document.section("resources"), "primitive", id).empty();
}

void set_on_node(RecordedCluster& cluster, const char* id, const char* name, const char* value, const char* client) {
  REQUIRE(cluster.apply(cib::edit::set_node_attribute(cluster.document, id, name, value), client));
}

std::string node_value(const RecordedCluster& cluster, const char* node, const char* name) {
  const auto path = fmt::format("node[@uname='{}']/*/nvpair[@name='{}']/@value", node, name);
  return cluster.document.section("nodes").select_node(path.c_str()).attribute().value();
}

/// Adds a node as the cluster does, without an author.
void join_node(RecordedCluster& cluster, const char* id, const char* name) {
  auto joined = cluster.document.clone();
  auto node = joined.section("nodes").append_child("node");
  xml::set_attribute(node, "id", id);
  xml::set_attribute(node, "uname", name);
  xml::set_attribute(joined.root(), "epoch", std::to_string(joined.version().epoch + 1));
  cluster.record(std::move(joined));
}

/// Removes the fields that earlier releases do not write.
void downgrade(RecordedCluster& cluster) {
  for (auto& entry : cluster.history)
    for (auto* field :
         {&entry.from_version, &entry.digest_before, &entry.digest_after, &entry.continues, &entry.reverts})
      field->clear();
}

}  // namespace

TEST_CASE("undo: a command that restores an earlier configuration is a change of its own", "[journal]") {
  RecordedCluster cluster;
  cluster.apply({create_resource("db")});
  cluster.apply({create_resource("web")});
  cluster.apply({delete_resource("web")});
  if (GENERATE(false, true)) downgrade(cluster);
  CHECK(cluster.undo().deletes.empty());
  CHECK(has_resource(cluster, "web"));
  CHECK(texts_of(cluster.undo().deletes) == std::vector<std::string>{"web (lsb:x)"});
  CHECK(has_resource(cluster, "db"));
}

TEST_CASE("undo: a change of a tag's members is recorded", "[journal]") {
  RecordedCluster cluster;
  cluster.apply({create_resource("a"), {cib::Verb::create, "tags", R"(<tag id="t"><obj_ref id="a"/></tag>)"}});
  cluster.apply({create_resource("db")});
  cluster.apply({{cib::Verb::create, "//tag", R"(<obj_ref id="db"/>)"}});
  CHECK(texts_of(cluster.history.back().description) ==
        std::vector<std::string>{"t: member list set to a, db (was a)"});
  SECTION("and reverted") {
    cluster.undo();
    CHECK(has_resource(cluster, "db"));
    CHECK_FALSE(xml::find(cluster.document.section("tags"), "obj_ref", "db"));
  }
  SECTION("and never skipped if an earlier release did not record it") {
    cluster.history.pop_back();
    downgrade(cluster);
    CHECK_FALSE(events::plan_undo(cluster.document, cluster.history));
    cluster.apply({create_resource("web")});
    cluster.undo();
    CHECK(events::plan_undo(cluster.document, cluster.history).error().kind == ErrorKind::unsupported);
  }
}

TEST_CASE("undo: a separate disable and delete are two changes, and linked steps are one", "[journal]") {
  RecordedCluster cluster;
  cluster.apply({create_resource("db")});
  set_meta(cluster, "target-role", "Stopped");
  const bool is_linked = GENERATE(false, true);
  cluster.apply({delete_resource("db")},
                to_string(cib::ClientName{"pcs", is_linked ? cluster.history.back().version : ""}));
  CHECK(texts_of(cluster.undo().change.description) == std::vector<std::string>{"deleted db (lsb:x)"});
  CHECK(xml::find(cluster.document.section("resources"), "nvpair").empty() == is_linked);
}

TEST_CASE("undo: a node that joins is not a change to undo", "[journal]") {
  RecordedCluster cluster;
  cluster.apply({create_resource("db")});
  cluster.apply({create_resource("web")});
  cluster.undo();
  join_node(cluster, "3", "n3");
  CHECK(cluster.history.back().client.empty());
  CHECK(texts_of(cluster.undo().deletes) == std::vector<std::string>{"db (lsb:x)"});
  CHECK(xml::child(cluster.document.section("nodes"), "node", "3"));
}

TEST_CASE("undo: it skips what agents and the cluster have written, and keeps their values", "[journal]") {
  RecordedCluster cluster;
  cluster.apply({create_resource("db")});
  cluster.apply({create_resource("web")});
  // The undo patch of this change deletes the set in which the agent then stores its score.
  set_on_node(cluster, "2", "standby", "on", "pcs");
  set_on_node(cluster, "2", "master-db", "1000", "crm_attribute");
  set_on_node(cluster, "2", "master-db", "-1000", "crm_attribute");
  cluster.apply(cib::edit::set_cluster_property(cluster.document, "have-watchdog", "true"), "relevo-resmgrd");
  if (GENERATE(false, true)) downgrade(cluster);
  CHECK(events::undoable_changes(cluster.document, cluster.history).size() == 3);
  CHECK(cluster.undo().warnings.empty());
  CHECK(node_value(cluster, "n2", "standby").empty());
  CHECK(node_value(cluster, "n2", "master-db") == "-1000");
  set_on_node(cluster, "2", "master-db", "990", "crm_attribute");
  cluster.undo();
  CHECK_FALSE(has_resource(cluster, "web"));
  CHECK(node_value(cluster, "n2", "master-db") == "990");
  CHECK(xml::find(cluster.document.section("crm_config"), "nvpair"));
}

TEST_CASE("undo: an administrator's edit of a score is reverted until the agent writes the score", "[journal]") {
  RecordedCluster cluster;
  cluster.apply({create_resource("db")});
  set_on_node(cluster, "1", "master-db", "1", "crm_attribute");
  set_on_node(cluster, "1", "master-db", "2", "pcs");
  const bool is_overwritten = GENERATE(false, true);
  if (is_overwritten) set_on_node(cluster, "1", "master-db", "3", "crm_attribute");
  CHECK(cluster.undo().warnings.empty() != is_overwritten);
  CHECK(node_value(cluster, "n1", "master-db") == (is_overwritten ? "3" : "1"));
}

TEST_CASE("undo: crm_attribute is not skipped for a name that no agent writes", "[journal]") {
  RecordedCluster cluster;
  cluster.apply({create_resource("db")});
  set_on_node(cluster, "1", "site", "a", "crm_attribute");
  cluster.undo();
  CHECK(node_value(cluster, "n1", "site").empty());
  CHECK(has_resource(cluster, "db"));
}

TEST_CASE("undo: an agent's change between the steps of a command does not separate them", "[journal]") {
  RecordedCluster cluster;
  cluster.apply({create_resource("db"), create_resource("web")});
  set_meta(cluster, "target-role", "Stopped");
  const auto stop = cluster.history.back().version;
  set_on_node(cluster, "1", "master-web", "5", "crm_attribute");
  cluster.apply({delete_resource("db")}, to_string(cib::ClientName{"pcs", stop}));
  cluster.undo();
  CHECK(has_resource(cluster, "db"));
  CHECK_FALSE(xml::find(cluster.document.section("resources"), "nvpair"));
  CHECK(node_value(cluster, "n1", "master-web") == "5");
}

TEST_CASE("undo: it neither removes nor brings back a fencing constraint of DRBD", "[journal]") {
  constexpr const char* fence = R"(<rsc_location id="drbd-fence-by-handler-r0-db" rsc="db" node="n2" score="-1"/>)";
  RecordedCluster cluster;
  cluster.apply({create_resource("db")});
  cluster.apply({create_resource("web")});
  cluster.apply({{cib::Verb::create, "constraints", fence}}, "cibadmin");
  const bool is_lifted = GENERATE(false, true);
  if (is_lifted) cluster.apply({{cib::Verb::remove, "constraints", fence}}, "cibadmin");
  cluster.undo();
  CHECK_FALSE(has_resource(cluster, "web"));
  CHECK(cluster.document.section("constraints").first_child().empty() == is_lifted);
}

TEST_CASE("undo: a removed node does not come back, and its successor does not get its attributes", "[journal]") {
  RecordedCluster cluster;
  set_on_node(cluster, "2", "standby", "on", "pcs");
  set_on_node(cluster, "2", "standby", "off", "pcs");
  cluster.apply({{cib::Verb::remove, "nodes", R"(<node id="2"/>)"}});
  join_node(cluster, "2", "n3");
  const auto removal = cluster.undo();
  CHECK(removal.changes_nothing);
  CHECK(removal.warnings == std::vector{msg::restore::node_not_restored("n2")});
  for (int change = 0; change < 2; ++change) CHECK(cluster.undo().changes_nothing);
  CHECK(xml::print(cluster.document.section("nodes"), xml::Style::compact) ==
        R"(<nodes><node id="1" uname="n1"/><node id="2" uname="n3"/></nodes>)");
}

TEST_CASE("undo: it fails if the configuration changes after the confirmation", "[journal]") {
  RecordedCluster cluster;
  cluster.apply({create_resource("db")});
  const auto planned = events::plan_undo(cluster.document, cluster.history);
  cluster.apply({create_resource("web")});
  CHECK_FALSE(cluster.apply(planned.value().operations));
}

TEST_CASE("history: secrets are hidden in sentences and in undo patches", "[journal]") {
  RecordedCluster cluster;
  cluster.apply({create_resource("db")});
  for (const std::string secret : {"sesame1", "sesame2"}) {
    set_meta(cluster, "password", secret);
    set_meta(cluster, "pin", secret);
    set_meta(cluster, "options", "username=u,password=" + secret + ",vers=3");
    set_meta(cluster, "url", "https://u:" + secret + "@host/path");
  }
  cluster.apply({delete_resource("db")});
  cluster.history[1].description = {verbatim("db: password is sesame1")};  // as an earlier release wrote it
  std::string shown;
  for (const auto& entry : cluster.history)
    shown += encode(without_secrets(entry, [](auto resource, auto name) { return resource == "db" && name == "pin"; }));
  CHECK_THAT(shown, !Catch::Contains("sesame"));
  CHECK_THAT(shown, Catch::Contains("db: options is username=u,password=(hidden),vers=3"));
  CHECK_THAT(shown, Catch::Contains("https://u:(hidden)@host/path"));
  CHECK(legacy_text(without_secrets(verbatim("db: password has another value"))) == "db: password has another value");
}
