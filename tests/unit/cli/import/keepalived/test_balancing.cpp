// Tests for the import of a keepalived.conf with load balancing. keepalived keeps running that part, and its resource
// is removed with the last virtual IP.
#include <catch2/catch.hpp>

#include "cli/import/keepalived/balancing.hpp"
#include "cli/import/keepalived/import_change.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/removal.hpp"
#include "resmgr/edit/vip/checks.hpp"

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
  return after(left, draft.operations());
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
