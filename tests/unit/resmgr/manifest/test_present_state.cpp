// An old configuration keeps the present nodes, and what agents and the cluster have written.
#include "common/message/codes/restore.hpp"
#include "resmgr/manifest/state/present_state.hpp"
#include "resmgr/manifest/state/revert.hpp"
#include "resmgr/manifest/state/rollback.hpp"
#include "tests/unit/resmgr/manifest/cluster.hpp"

using namespace relevo;
using manifest::Origin;
using manifest::test::value_of;

namespace {

constexpr const char* replicated =
    R"(<clone id="db-clone"><primitive id="db" class="ocf" provider="x" type="y"/></clone>)";
constexpr const char* drbd_fence = R"(<rsc_location id="drbd-fence-by-handler-r0-db-clone" rsc="db-clone" node="a"
                                                    score="-INFINITY"/>)";

/// The content of the sections of a CIB.
struct Sections {
  std::string nodes{}, resources = replicated, constraints{}, properties{}, status{};

  [[nodiscard]] cib::Document parse() const {
    return value_of(cib::Document::parse(
        fmt::format(R"(<cib epoch="5" cib-last-written="then"><configuration><crm_config>{}</crm_config>
                       <nodes>{}</nodes><resources>{}</resources><constraints>{}</constraints></configuration>
                       <status>{}</status></cib>)",
                    properties, nodes, resources, constraints, status)));
  }
};

std::string pairs_xml(const std::string& id, const std::map<std::string, std::string>& values) {
  std::string text;
  for (const auto& [name, value] : values)
    text += fmt::format(R"(<nvpair id="{0}-{1}" name="{1}" value="{2}"/>)", id, name, value);
  return text;
}

std::string node_xml(int id, const std::string& name, const std::map<std::string, std::string>& values = {}) {
  const auto set = fmt::format("nodes-{}", id);
  return fmt::format(R"(<node id="{}" uname="{}"><instance_attributes id="{}">{}</instance_attributes></node>)", id,
                     name, set, pairs_xml(set, values));
}

std::string set_xml(const std::string& id, const std::map<std::string, std::string>& values) {
  return fmt::format(R"(<cluster_property_set id="{}">{}</cluster_property_set>)", id, pairs_xml(id, values));
}

/// Returns each node as `ID:NAME`, followed by its attributes, in a fixed order.
std::string nodes_text(const cib::Document& document) {
  std::set<std::string> nodes;
  for (const auto& node : document.section("nodes").children()) {
    std::set<std::string> values;
    for (const auto& pair : node.select_nodes(".//nvpair"))
      values.insert(
          fmt::format(" {}={}", xml::attribute_or(pair.node(), "name"), xml::attribute_or(pair.node(), "value")));
    nodes.insert(fmt::format("{}:{}{}", xml::attribute_or(node, "id"), xml::attribute_or(node, "uname"),
                             join({values.begin(), values.end()}, "")));
  }
  return join({nodes.begin(), nodes.end()}, ", ");
}

std::string property_in(const cib::Document& document, const std::string& name) {
  return document.section("crm_config")
      .select_node(("*/nvpair[@name='" + name + "']/@value").c_str())
      .attribute()
      .value();
}

struct Restore {
  Restore(const Sections& present, const Sections& old, Origin origin = Origin::backup)
      : result(old.parse()), warnings(manifest::keep_present_state(present.parse(), result, origin)) {
    REQUIRE(cib::validate(result));
  }
  [[nodiscard]] bool warns(const UserMessage& warning) const { return std::ranges::count(warnings, warning) == 1; }

  cib::Document result;
  std::vector<UserMessage> warnings;
};

}  // namespace

TEST_CASE("old configuration: it stays identical if the nodes and the state have not changed", "[manifest]") {
  const Sections old{.nodes = node_xml(1, "a", {{"master-db", "1"}, {"standby", "on"}}), .constraints = drbd_fence};
  auto present = old;
  present.nodes = node_xml(1, "a", {{"master-db", "1"}});
  const Restore restore(present, old);
  CHECK(restore.result.text() == old.parse().text());
  CHECK(restore.warnings.empty());
}

TEST_CASE("old configuration: a node that has the ID of a removed node keeps its name and attributes", "[manifest]") {
  const Restore restore({.nodes = node_xml(1, "a") + node_xml(2, "c", {{"site", "new"}})},
                        {.nodes = node_xml(1, "a", {{"site", "x"}}) + node_xml(2, "b", {{"standby", "on"}}),
                         .constraints = R"(<rsc_location id="by-name" rsc="db-clone" node="b" score="1"/>
      <rsc_location id="by-rule" rsc="db-clone"><rule id="r" score="1">
        <expression id="e" attribute="#uname" operation="eq" value="B"/></rule></rsc_location>
      <rsc_location id="other" rsc="db-clone" node="a" score="1"/>)"});
  CHECK(nodes_text(restore.result) == "1:a site=x, 2:c site=new");
  CHECK(restore.warnings == std::vector{msg::restore::node_not_restored("b"), msg::restore::node_kept("c"),
                                        msg::restore::names_removed_node("by-name", "b"),
                                        msg::restore::names_removed_node("by-rule", "b")});
}

TEST_CASE("old configuration: attributes follow the name of a node whose ID has changed", "[manifest]") {
  const Restore restore({.nodes = node_xml(1, "c", {{"site", "z"}}) + node_xml(2, "a", {{"master-db", "7"}})},
                        {.nodes = node_xml(1, "a", {{"site", "x"}, {"master-db", "1"}})});
  CHECK(nodes_text(restore.result) == "1:c site=z, 2:a master-db=7 site=x");
}

TEST_CASE("old configuration: a new node that loses its fence device is named", "[manifest]") {
  const auto device = [](const char* hosts) {
    return fmt::format(R"(<primitive id="f" class="stonith" type="fence_x"><instance_attributes id="i">{}
                          </instance_attributes></primitive>)",
                       pairs_xml("i", {{"pcmk_host_list", hosts}}));
  };
  const Restore restore({node_xml(1, "a") + node_xml(2, "c"), device("a c")},
                        {node_xml(1, "a") + node_xml(2, "b"), device("a b")});
  CHECK(restore.warns(msg::restore::node_without_fencing("c")));
}

TEST_CASE("old configuration: changed, new and deleted values of agents stay as they are", "[manifest]") {
  const auto record = set_xml("relevo-apply-agent-values", {{"entry", "db nodes instance_attributes lsn"}});
  const Sections present{.nodes = node_xml(1, "a", {{"master-db", "-1000"}, {"lsn", "9"}}) + node_xml(2, "b"),
                         .properties = set_xml("cib-bootstrap-options", {{"have-watchdog", "true"}}) +
                                       set_xml("replication", {{"db_REPL_INFO", "b"}}) + record};
  const Sections old{
      .nodes = node_xml(1, "a", {{"master-db", "1000"}}) + node_xml(2, "b", {{"lsn", "1"}}),
      .properties = set_xml("cib-bootstrap-options", {{"have-watchdog", "false"}, {"batch-limit", "3"}})};
  const Restore restore(present, old, GENERATE(Origin::backup, Origin::file));
  CHECK(nodes_text(restore.result) == "1:a lsn=9 master-db=-1000, 2:b");
  CHECK(property_in(restore.result, "db_REPL_INFO") == "b");
  CHECK(property_in(restore.result, "have-watchdog") == "true");
  CHECK(property_in(restore.result, "batch-limit") == "3");
  CHECK_FALSE(property_in(restore.result, "entry").empty());
  CHECK(restore.warnings == std::vector{msg::restore::values_kept("have-watchdog, master-db (a), lsn (b)")});
}

TEST_CASE("old configuration: only a file can give first scores to a resource that the cluster lacks", "[manifest]") {
  const Sections empty{node_xml(1, "a"), ""}, old{node_xml(1, "a", {{"master-db", "1"}})};
  CHECK(nodes_text(Restore(empty, old, Origin::backup).result) == "1:a");
  CHECK(nodes_text(Restore(empty, old, Origin::file).result) == "1:a master-db=1");
  const Sections after_deletion{node_xml(1, "a", {{"master-db", "-1"}}), ""};
  CHECK(nodes_text(Restore(after_deletion, old, Origin::file).result) == "1:a master-db=-1");
}

TEST_CASE("old configuration: it neither removes nor brings back a fencing constraint of DRBD", "[manifest]") {
  const Sections without{}, with{.constraints = drbd_fence};
  const std::string id = "drbd-fence-by-handler-r0-db-clone";
  const Restore kept(with, without), ended(without, with), deleted(with, {.resources = ""});
  CHECK(kept.result.section("constraints").first_child());
  CHECK(kept.warns(msg::restore::constraint_kept(id)));
  CHECK_FALSE(ended.result.section("constraints").first_child());
  CHECK(ended.warns(msg::restore::constraint_not_restored(id)));
  CHECK(deleted.warns(msg::restore::constraint_removed(id, "db-clone")));
}

TEST_CASE("old configuration: a rollback that has ended does not come back", "[manifest]") {
  auto old = Sections().parse();
  manifest::store_rollback(old, {manifest::PendingRollback::Stage::applied});
  manifest::keep_present_state(Sections().parse(), old, Origin::backup);
  CHECK_FALSE(manifest::has_rollback(old));
}

TEST_CASE("old configuration: a whole cluster gets the nodes of the backup and the stored scores", "[manifest]") {
  const Restore restore({node_xml(1, "a", {{"master-db", "-1"}}) + node_xml(2, "c")},
                        {node_xml(1, "a", {{"master-db", "1"}}) + node_xml(2, "b", {{"master-db", "2"}})},
                        Origin::whole_cluster);
  CHECK(nodes_text(restore.result) == "1:a master-db=-1, 2:b");
  CHECK(restore.warns(msg::restore::other_nodes("a, b", "a, c")));
}

TEST_CASE("old configuration: a rollback follows nodes that were removed or have another ID", "[manifest]") {
  const auto before = Sections{node_xml(1, "a", {{"site", "x"}}) + node_xml(2, "b", {{"site", "x"}})}.parse();
  const auto after = Sections{node_xml(1, "a", {{"site", "y"}}) + node_xml(2, "b", {{"site", "y"}})}.parse();
  const auto present = Sections{node_xml(1, "c", {{"site", "z"}}) + node_xml(3, "a", {{"site", "y"}})}.parse();
  CHECK(nodes_text(value_of(manifest::revert(present, manifest::changed_objects(before, after)))) ==
        "1:c site=z, 3:a site=x");
}

TEST_CASE("old configuration: only a copy of the present version with its members is an explicit edit", "[manifest]") {
  const auto present =
      Sections{.nodes = node_xml(1, "a"), .status = R"(<node_state id="1" uname="a" in_ccm="true"/>)"}.parse();
  const auto file = present.clone();
  xml::set_attribute(file.root(), "epoch", "9");
  CHECK(manifest::is_edit_of(present, file.root()));
  CHECK(manifest::is_edit_of(present, file.section("nodes")));
  CHECK_FALSE(manifest::is_edit_of(present, file.configuration()));
  SECTION("an earlier author") { xml::set_attribute(file.root(), "cib-last-written", "earlier"); }
  SECTION("an earlier version") { xml::set_attribute(file.root(), "epoch", "4"); }
  SECTION("another node with the ID of a member") {
    xml::set_attribute(file.section("nodes").first_child(), "uname", "b");
    CHECK_FALSE(manifest::is_edit_of(present, file.section("nodes")));
  }
  CHECK_FALSE(manifest::is_edit_of(present, file.root()));
}
