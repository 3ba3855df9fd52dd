// Which change an undo reverts, also with the history files of earlier releases, and what the history hides.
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
  auto joined = cluster.document.clone();
  auto node = joined.section("nodes").append_child("node");
  xml::set_attribute(node, "id", "3");
  xml::set_attribute(node, "uname", "n3");
  xml::set_attribute(joined.root(), "epoch", std::to_string(joined.version().epoch + 1));
  cluster.record(std::move(joined));
  CHECK(cluster.history.back().client.empty());
  CHECK(texts_of(cluster.undo().deletes) == std::vector<std::string>{"db (lsb:x)"});
  CHECK(xml::child(cluster.document.section("nodes"), "node", "3"));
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
