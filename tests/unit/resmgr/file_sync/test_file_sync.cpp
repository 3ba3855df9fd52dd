// Tests for the declaration of files, and for the states that the status derives from the reports.
#include <catch2/catch.hpp>

#include "resmgr/file_sync/reports.hpp"
#include "resmgr/unit_guard/watch/configured_units.hpp"

namespace relevo::file_sync {
namespace {

std::string unit_xml(const std::string& id, const std::string& paths, const std::string& service = "web") {
  return fmt::format(R"(<primitive id="{0}" class="systemd" type="{0}"><meta_attributes id="{0}-meta">
      <nvpair id="{0}-service" name="relevo-service" value="{2}"/><nvpair id="{0}-files" name="relevo-files" value="{1}"/>
      <nvpair id="{0}-units" name="relevo-units" value="{0}.service {0}.socket"/></meta_attributes></primitive>)",
                     id, paths, service);
}

cib::Document document_with(const std::string& resources) {
  return cib::Document::parse(
             fmt::format(R"(<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9">
      <configuration><crm_config/><nodes/><resources>{}</resources><constraints/></configuration><status/></cib>)",
                         resources))
      .value();
}

std::vector<NodeState> states_of(const std::vector<Report>& reports) {
  std::vector<NodeRevision> nodes;
  for (const auto& report : reports) {
    const auto published = decode_reports(encode_reports({{"web", report}})).at("web");
    nodes.push_back({fmt::format("n{}", nodes.size()), true, nodes.empty(), published, NodeState::current});
  }
  judge_nodes(nodes, "web");
  std::vector<NodeState> states;
  for (const auto& one : nodes) {
    CHECK(one.warning.empty() == (one.state == NodeState::current));
    states.push_back(one.state);
  }
  return states;
}

TEST_CASE("the files of the host, of the cluster and of temporary directories cannot be declared") {
  for (const auto* path : {"/etc/nginx", "/etc/default/app", "/srv/www", "/etc/ssh/sshd_config", "/etc/ssl/private",
                           "/etc/systemd/system/app.service", "/usr/local/etc/app", "/var/lib/app/conf"})
    CHECK(check_path(path));
  for (const auto* path : {"/",
                           "/etc",
                           "/etc/shadow",
                           "/etc/ssh",
                           "/etc/ssh/ssh_host_rsa_key",
                           "/etc/sudoers.d/app",
                           "/var",
                           "/var/lib/relevo/files",
                           "/etc/relevo/authkey",
                           "/etc/systemd",
                           "/etc/systemd/system",
                           "/usr",
                           "/etc/systemd/system/multi-user.target.wants",
                           "/root/.ssh",
                           "/run/app",
                           "etc/app",
                           "",
                           "/etc/app/../shadow",
                           "//etc/shadow",
                           "/etc/app*",
                           "/etc/a,b",
                           "/etc/a\nb"}) {
    INFO(path);
    CHECK_FALSE(check_path(path));
  }
}

TEST_CASE("a path belongs to one service, and is not declared twice") {
  const auto all = declarations(document_with(unit_xml("nginx", "/etc/nginx") + unit_xml("app", "", "app")));
  REQUIRE(all.size() == 1);
  CHECK(check_declaration(all[0], all));
  CHECK(check_declaration({"app", {"/etc/nginx2"}}, all));
  CHECK_FALSE(check_declaration({"app", {"/etc/nginx/conf.d"}}, all));
  CHECK_FALSE(check_declaration({"app", {"/etc/app", "/etc/app/a"}}, all));
}

TEST_CASE("a user other than root may change a service, but not its declared paths") {
  const auto allows = [before = document_with(unit_xml("nginx", "/etc/nginx"))](const std::string& after) {
    return check_unprivileged_change(before, document_with(after)).has_value();
  };
  CHECK(allows(""));
  CHECK(allows(unit_xml("nginx", "/etc/nginx", "shop") + unit_xml("app", "/etc/nginx", "shop")));
  CHECK_FALSE(allows(unit_xml("nginx", "/etc/nginx,/etc/cron.d")));
  CHECK_FALSE(allows(unit_xml("nginx", "")));
  CHECK_FALSE(allows(unit_xml("nginx", "/etc/nginx") +
                     unit_xml("app", R"("/><nvpair id="local" name="relevo-local-files" value="*.pem)")));
  CHECK_FALSE(allows(unit_xml("nginx", R"(/etc/nginx"/><nvpair id="local" name="relevo-local-files" value="*.pem)")));
  CHECK_FALSE(allows(unit_xml("nginx", "/etc/nginx") + unit_xml("app", "/etc/cron.d", "app")));
  CHECK_FALSE(
      allows(unit_xml("nginx", "/etc/nginx") + R"(<template id="t" class="systemd" type="app"><meta_attributes id="m">
      <nvpair id="p" name="relevo-files" value="/etc/cron.d"/></meta_attributes></template><primitive id="app" template="t"/>)"));
}

TEST_CASE("only the guard of a service unit with declared files requires the completion of an installation") {
  const auto document = document_with(unit_xml("nginx", "/etc/nginx") + unit_xml("app", "", "app"));
  auto guards = unit_guard::requirements_of(unit_guard::configured_units(document, LocalTime{WallTime{0}, {}})).guards;
  const auto requires_completion = [&](const char* unit) {
    return unit_guard::guard_text(guards.at(unit))
               .find("Requires=relevo-files@web.service\nAfter=relevo-files@web.service\n") != std::string::npos;
  };
  CHECK(requires_completion("nginx.service"));
  CHECK_FALSE(requires_completion("nginx.socket"));
  CHECK_FALSE(requires_completion("app.service"));
  guards.at("nginx.service").is_retired = true;
  CHECK_FALSE(requires_completion("nginx.service"));
}

TEST_CASE("the name of a service cannot lead out of the directory of the revisions") {
  CHECK(files_instance("my-app_1.2") == "my-app_1.2");
  for (const auto* name : {"..", "a/../..", "a b", "a,b", "-x"})
    CHECK(files_instance(name).find_first_not_of("0123456789abcdef") == std::string::npos);
}

TEST_CASE("a filtered view has only the reports of the services that it shows") {
  CHECK(visible_reports(document_with(unit_xml("nginx", "/etc/nginx")), "hidden,b,1,0,, web,a,1,0,e,") ==
        "web,a,1,0,e,");
}

TEST_CASE("the status tells an old revision from a conflict") {
  using enum NodeState;
  using States = std::vector<NodeState>;
  const Lineage first{"a", 1}, second{"b", 2, {"a"}}, separate{"c", 3, {"d", "a"}};
  CHECK(states_of({{second}, {second}}) == States{current, current});
  CHECK(states_of({{second}, {first}, {}}) == States{current, old, none});
  CHECK(states_of({{second}, {separate}}) == States{conflict, conflict});
  CHECK(states_of({{.lineage = second, .has_edits = true}, {.lineage = first, .has_edits = true}}) ==
        States{edited, conflict});
  CHECK(states_of({{second}, {.lineage = first, .has_rejected = true}}) == States{current, rejected});
  CHECK(states_of({{{"z", 40, Strings(39, "y")}}, {first}}) == States{current, old});
}

}  // namespace
}  // namespace relevo::file_sync
