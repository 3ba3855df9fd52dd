// Tests for the import of a keepalived.conf with load balancing. keepalived keeps running that part, and its resource
// is removed with the last virtual IP.
#include <catch2/catch.hpp>

#include "cli/import/keepalived/balancing.hpp"
#include "cli/import/keepalived/import_change.hpp"
#include "common/message/codes/lost_references.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/lost_references.hpp"
#include "resmgr/edit/removal.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/model/vip_score.hpp"

using namespace relevo;
using namespace relevo::cli;
using namespace relevo::cli::keepalived;

namespace {

const Include nothing_included = [](const std::string&, const std::string&) {
  return Result<std::vector<SourceFile>>();
};

std::string pair_with(int priority, const std::string& more) {
  std::string out = "global_defs {\nrouter_id LVS\n}\nvrrp_script c {\nscript /bin/true\n}\n";
  for (const auto* name : {"A", "B"})
    out += "vrrp_instance " + std::string(name) + " {\ninterface eth0\npriority " + std::to_string(priority) +
           "\nvirtual_ipaddress { 10.0.0." + (*name == 'A' ? "1" : "2") +
           " }\ntrack_script { c }\nnotify_master /bin/n\n}\n";
  return out + more;
}

const std::string balancing =
    "virtual_server 10.0.0.1 80\n{\nlb_kind DR  # direct\nreal_server 10.0.0.7 80 {\nMISC_CHECK {\nmisc_path "
    "\"/bin/check '#1' \\\"a b\\\"\"\n}\n}\n}\n";

ImportPlan pair_plan(const std::string& more) {
  std::vector<NodeFile> servers;
  for (const auto* name : {"nodo1", "nodo2"})
    servers.push_back(
        {name, read_configuration("k.conf", parse_config({"k.conf", pair_with(servers.empty() ? 9 : 8, more)}, name,
                                                         nothing_included))});
  return make_plan(std::move(servers), false);
}

cib::Document after(const cib::Document& document, std::vector<cib::Operation> operations) {
  auto out = cib::apply(document, {std::move(operations), "nodo1", "import", "root", WallTime{1}});
  if (!out) FAIL(out.error().message);
  return std::move(out->document);
}

cib::Document two_nodes() {
  return std::move(
      cib::Document::parse("<cib epoch=\"1\" num_updates=\"0\" admin_epoch=\"0\" validate-with=\"pacemaker-3.9\">"
                           "<configuration><crm_config/><nodes><node id=\"1\" uname=\"nodo1\"/><node id=\"2\" "
                           "uname=\"nodo2\"/></nodes><resources/><constraints/></configuration><status/></cib>")
          .value());
}

cib::Document without(const cib::Document& document, const std::string& id) {
  auto change = edit::remove({document, false, true}, {id});
  REQUIRE(change.errors.empty());
  const auto left = after(document, std::move(change.operations));
  edit::Draft draft(left);
  edit::vip::remove_imported_instance(draft, id);
  CHECK(edit::remove_lost_references(draft).empty());
  return after(left, draft.operations());
}

/// Adds a ban of the load balancer, a colocation of the two instances, and a move and a tag of one.
cib::Document with_own_references(const cib::Document& document) {
  edit::Draft draft(document);
  const auto add = [&draft](const char* section, const std::string& text) {
    REQUIRE(draft.section(section).append_buffer(text.data(), text.size()));
  };
  add("constraints",
      "<rsc_location id='my-ban' rsc='" + edit::vip::clone_of(vip_score::balancer) +
          "' node='nodo2' score='-INFINITY'/><rsc_colocation id='apart' rsc='A' with-rsc='B' score='-5'/>");
  add("constraints", "<rsc_location id='cli-prefer-B' rsc='B' node='nodo2' score='INFINITY'/>");
  add("tags", "<tag id='mine'><obj_ref id='B'/></tag>");
  return after(document, draft.operations());
}

template <typename Messages>
std::set<std::string> named_in(const Messages& warnings) {
  std::set<std::string> names;
  for (const auto& warning : warnings)
    names.insert(warning.argument(warning.is(msg::lost_references::constraint_deleted) ? "constraint" : "tag").text());
  return names;
}

}  // namespace

TEST_CASE("keepalived: the load balancing settings are extracted into an equivalent configuration", "[keepalived]") {
  const auto whole = parse_config({"k.conf", pair_with(9, balancing)}, "n", nothing_included).statements;
  const auto part = load_balancing_config(whole);
  CHECK(part ==
        "global_defs {\nrouter_id LVS\n}\nvirtual_server 10.0.0.1 80 {\nlb_kind DR\nreal_server 10.0.0.7 80 {\n"
        "MISC_CHECK {\nmisc_path \"/bin/check '#1' \\\"a b\\\"\"\n}\n}\n}\n");
  CHECK(load_balancing_config(parse_config({"k.conf", part}, "n", nothing_included).statements) == part);
  CHECK(load_balancing_config(parse_config({"k.conf", pair_with(9, "")}, "n", nothing_included).statements).empty());
}

TEST_CASE("keepalived: the load balancing clone exists only while the files configure load balancing", "[keepalived]") {
  const auto plan = pair_plan(balancing);
  const auto with = after(two_nodes(), build_import_change(two_nodes(), plan).operations);
  CHECK(edit::id_exists(with, "vip-balancing-clone"));
  CHECK(build_import_change(with, plan).operations.empty());
  const auto gone = after(with, build_import_change(with, pair_plan("")).operations);
  CHECK_FALSE(edit::id_exists(gone, "vip-balancing-clone"));
  CHECK(gone.section("constraints").find_child_by_attribute("rsc", "vip-balancing-clone").empty());
}

TEST_CASE("keepalived: removing a virtual IP manually also removes its imported resources and constraints",
          "[keepalived]") {
  const auto with = after(two_nodes(), build_import_change(two_nodes(), pair_plan(balancing)).operations);
  const auto one = without(with, "A");
  CHECK(edit::id_exists(one, "vip-balancing-clone"));
  CHECK_FALSE(edit::vip::is_imported(one, "A"));
  CHECK(edit::vip::is_imported(one, "B"));
  // The result must equal an import of files that never contained A.
  auto only_b = pair_plan(balancing);
  std::erase_if(only_b.services, [](const Service& service) { return service.name == "A"; });
  CHECK(build_import_change(one, only_b).operations.empty());
  const auto none = without(one, "B");
  CHECK(none.section("resources").first_child().empty());
  CHECK(none.section("constraints").first_child().empty());
}

TEST_CASE("keepalived: an import keeps the administrator's references, or names those that it deletes",
          "[keepalived]") {
  const auto plan = pair_plan(balancing);
  const auto imported = with_own_references(after(two_nodes(), build_import_change(two_nodes(), plan).operations));
  CHECK(build_import_change(imported, plan).operations.empty());

  const auto without_balancer = build_import_change(imported, pair_plan(""));
  CHECK(named_in(without_balancer.warnings) == std::set<std::string>{"my-ban"});
  CHECK(edit::id_exists(after(imported, without_balancer.operations), "apart"));

  const auto nothing = make_plan({}, false);
  const auto removal = build_import_change(imported, nothing);
  CHECK(named_in(removal.warnings) == std::set<std::string>{"apart", "mine", "my-ban"});
  const auto emptied = after(imported, removal.operations);
  const auto restored = after(emptied, undo_operations(emptied, imported, nothing));
  for (const auto* id : {"apart", "mine", "my-ban"}) {
    CHECK_FALSE(edit::id_exists(emptied, id));
    CHECK(edit::id_exists(restored, id));
  }
}

TEST_CASE("keepalived: the removal of an address names only the administrator's references", "[keepalived]") {
  const auto imported = after(two_nodes(), build_import_change(two_nodes(), pair_plan(balancing)).operations);
  CHECK(edit::vip::removal_warnings(imported, "B").empty());
  CHECK(named_in(edit::vip::removal_warnings(with_own_references(imported), "B")) ==
        std::set<std::string>{"apart", "mine"});
}
