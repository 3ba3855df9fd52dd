// Tests for reading, exporting and applying manifests.
#include <fstream>

#include "common/message/codes/edit.hpp"
#include "common/message/codes/manifest.hpp"
#include "common/message/codes/model.hpp"
#include "resmgr/manifest/forecast.hpp"
#include "resmgr/manifest/state/ownership.hpp"
#include "resmgr/manifest/stop_step.hpp"
#include "tests/unit/resmgr/manifest/cluster.hpp"

namespace relevo::manifest::test {

TEST_CASE_METHOD(Cluster, "a manifest with every key is exported as it was written") {
  std::string text;
  std::getline(std::ifstream(RELEVO_SOURCE_DIR "/tests/fuzz/corpus/manifest/all_keys"), text, '\0');
  options.prune = true;
  change(value_of(plan_apply(cib, text, options)).operations);
  CHECK(without_export_list(export_manifest(cib)) == text);
  CHECK(count_drifted(cib) == 0);
  for (const auto& variant : {text, text + "---\n", "\xEF\xBB\xBF" + text, join(split(text, '\n'), "\r\n")})
    CHECK(value_of(plan_apply(cib, variant, options)).operations.empty());
}

TEST_CASE_METHOD(Cluster, "every scalar stays the text that was written") {
  const auto text = GENERATE(as<std::string>(), "no", "010", "1e3", "~", "null", "", " a ", "a: b #c", "*x", "a\nb\n",
                             "\r\t", "<&\"'>", "\xC2\x85");
  apply("resources: {a: {agent: 'lsb:a', params: {p: x}}}");
  xml::set_attribute(xml::find(cib.section("resources"), "nvpair"), "value", text);
  const auto copy = value_of(plan_apply(Cluster().cib, export_manifest(cib), options));
  CHECK(xml::attribute_or(xml::find(copy.document.section("resources"), "nvpair"), "value", "absent") == text);
}

TEST_CASE_METHOD(Cluster, "an unquoted null is a missing value") {
  for (const std::string word : {"null", "~", "NULL"})
    CHECK_FALSE(plan_apply(cib, "relevo: 1\nresources: {a: {agent: 'lsb:a', params: {p: " + word + "}}}", options));
}

TEST_CASE_METHOD(Cluster, "JSON may escape a character as a surrogate pair") {
  const auto* json =
      R"({"relevo": 1, "resources": {"a": {"agent": "lsb:a", "params": {"p": "\ud83d\ude00 \\ud83d'"}}}})";
  const auto planned = value_of(plan_apply(cib, json, options));
  CHECK(xml::attribute_or(xml::find(planned.document.section("resources"), "nvpair"), "value") ==
        "\xF0\x9F\x98\x80 \\ud83d'");
}

TEST_CASE_METHOD(Cluster, "all mistakes are reported together, each with its line and the nearest word") {
  const auto lines = split(errors(R"(relevo: 1
properties: {no-quorum-polcy: stop}
resources:
  vip: {agent: "lsb:a", parms: {}}
  vip: {agent: "lsb:b"}
  web: {agent: "lsb:b", monitor: soon}
groups: {site: [vip, wep]}
constraints:
  home:
    location: sitte
    node: nod1
  first: {order: vip, then: web, kind: Optinal}
tgas: {}
)")
                               .text(),
                           '\n');
  const std::vector<std::pair<int, std::string>> expected{
      {2, "'no-quorum-policy'?"}, {4, "'params'?"},    {5, "line 4"}, {6, "'soon'"}, {7, "'web'?"}, {10, "'site'?"},
      {11, "'node1'?"},           {12, "'Optional'?"}, {13, "tags"}};
  REQUIRE(lines.size() == expected.size());
  for (std::size_t i = 0; i < lines.size(); ++i)
    CHECK(lines[i].starts_with(fmt::format("config:{}: ", expected[i].first)));
  for (std::size_t i = 0; i < lines.size(); ++i) CHECK(lines[i].find(expected[i].second) != std::string::npos);
}

TEST_CASE_METHOD(Cluster, "malformed and oversized input is refused with its cause") {
  namespace m = msg::manifest;
  const std::vector<std::pair<std::string, MessageId>> cases{
      {"", m::empty_file},
      {"# comment\n", m::empty_file},
      {"tags: {}", m::version_missing},
      {"relevo: 2", m::unknown_version},
      {"relevo: &a 1", m::anchor_or_tag},
      {"relevo: !!int 1", m::anchor_or_tag},
      {"relevo: 1\n---\nrelevo: 1", m::second_document},
      {"tags:\n\ta: [b]", m::invalid_indentation},
      {"relevo: 1\ntags:\n\xC2\xA0\xC2\xA0x: y\n  z: y", m::invalid_indentation},
      {"relevo:\xC2\xA0"
       "1",
       m::no_break_space},
      {"relevo: 1\ntags:\xC2\xA0\n  t: [u]", m::no_break_space},
      {"relevo: 1\nproperties:\n  x:\xC2\xA0y\n  z: y", m::no_break_space},
      {"relevo: 1\nproperties: {z: y, x:\xC2\xA0y}", m::no_break_space},
      {"relevo: 1\nnodes: {node1: {attributes: {x\xC2\xA0: y}}}", m::no_break_space},
      {"nodes: {node1: {utilization: {cpu: many}}}", msg::edit::utilization_not_integer},
      {"defaults: {operations: {timeout: soon}}", msg::model::invalid_value},
      {"resources: {a: {agent: 'lsb:a', meta: {target-role: Stoped}}}", msg::model::invalid_choice},
      {"resources: {a: {agent: 'lsb:a'}}\nfencing: {levels: {l: {level: 1, target: node1, devices: [a]}}}",
       msg::edit::fence_devices_missing},
      {"relevo: [1", m::invalid_yaml},
      {"relevo: \xF1x", m::invalid_encoding},
      {R"(relevo: "\0")", m::control_character},
      {std::string(1'000'000, '['), m::too_deep},
      {"[" + join(std::vector<std::string>(500'000, "a"), ",") + "]", m::too_many_values},
      {std::string(max_manifest_bytes + 1, '#'), m::too_large},
      {"properties:\n  a: #b", m::value_missing},
      {"properties: {cluster-name: x}", m::reserved_name},
      {"property-sets: {relevo-apply-objects: {}}", m::reserved_name},
      {"xml: <cluster_property_set id='relevo-apply-rollback-0'/>", m::xml_not_an_object},
      {"nodes: {node9: {}}", m::unknown_node},
      {"clones: {a: a}", m::invalid_member},
      {"{resources: {a: {agent: 'lsb:a'}}, groups: {g: [a], h: [a]}}", m::repeated_member},
      {"{resources: {a: {agent: 'lsb:a'}}, groups: {a: []}}", m::duplicate_object},
      {"resources: {a: {agent: 'lsb:a', params: {p: {secret: {file: p}}}}}", m::secret_file_refused}};
  for (const auto& [text, code] : cases) {
    CAPTURE(code.name);
    CHECK(!errors(text).find(code).empty());
  }
}

TEST_CASE_METHOD(Cluster, "parameters are checked against the agent's metadata") {
  options.load_metadata = [](const edit::Agent&) {
    return edit::parse_metadata(R"(<resource-agent name="a"><parameters><parameter name="state" unique="1"/>
      </parameters><actions/></resource-agent>)");
  };
  apply("resources: {a: {agent: 'lsb:a', params: {state: 1}}, b: {agent: 'lsb:a', params: {state: 2}}}");
  const auto refused = errors(
      "relevo: 1\nresources: {a: {agent: 'lsb:a', params: {state: 1}},\n"
      "  b: {agent: 'lsb:a', params: {state: 1, stat: 1}}}");
  CHECK(!refused.find(msg::edit::parameter_not_unique).empty());
  CHECK(!refused.find(msg::edit::unknown_parameter).empty());
  CHECK(!errors("resources: {a: {agent: 'lsb:../a'}}").find(msg::manifest::agent_has_path).empty());
  CHECK(errors("relevo: 1\nresources: {a: {agent: 'lsb:a'}}\nclones: {c: {resource: a, meta: {promotable: true}}}")
            .text()
            .starts_with("config:3: "));
  // Two secrets are not duplicates.
  apply("resources: {a: {agent: 'lsb:a', params: {state: 'lrm://'}}, b: {agent: 'lsb:a', params: {state: 'lrm://'}}}");
}

TEST_CASE_METHOD(Cluster, "an invalid XPath is reported with its line") {
  CHECK(errors("relevo: 1\nacls: {roles: {r: [{kind: read, xpath: '//['}]}}").text().starts_with("config:2: "));
}

TEST_CASE_METHOD(Cluster, "a change warns about the problems that it adds") {
  const std::string cycle =
      "resources: {a: {agent: 'lsb:a'}, b: {agent: 'lsb:b'}}\n"
      "constraints: {ab: {order: a, then: b}, ba: {order: b, then: a}}\n";
  CHECK(!all_warnings(cib, plan(cycle), start_time).empty());
  apply(cycle);
  CHECK(all_warnings(cib, plan(cycle + "tags: {t: [a]}"), start_time).empty());
  options.prune = options.live = true;
  CHECK(!join_messages(plan(cycle).warnings, "\n").find(msg::edit::no_fence_device).empty());
}

TEST_CASE_METHOD(Cluster, "a short node name selects the node") {
  create(R"(<node id="3" uname="db.example.com"/>)");
  const std::string file =
      "nodes: {db: {attributes: {a: b}}}\nresources: {a: {agent: 'lsb:a'}}\n"
      "constraints: {home: {location: a, node: db}}";
  apply(file);
  CHECK(exports("node: db.example.com"));
  CHECK(plan(file).operations.empty());
}

TEST_CASE_METHOD(Cluster, "a removed resource is disabled first even if it has not started yet") {
  apply("resources: {old: {agent: 'lsb:a'}}");
  const auto renamed = plan("resources: {new: {agent: 'lsb:a'}}");
  CHECK(resources_to_stop(cib, renamed, start_time) == std::vector<std::string>{"old"});
  change({replace_configuration(value_of(StopStep::make(cib, renamed)).disabled())});
  CHECK(resources_to_stop(cib, renamed, start_time).empty());
}

TEST_CASE_METHOD(Cluster, "only what the last file listed is removed without --prune") {
  create(R"(<primitive id="manual" class="lsb" type="a"/>)");
  CHECK(plan("").unlisted == std::vector<std::string>{"manual"});
  create(R"(<primitive id="listed" class="lsb" type="b"/>)");
  apply("properties: {batch-limit: 3}\nresources: {a: {agent: 'lsb:c'}, listed: {agent: 'lsb:b'}}");
  CHECK(differences("") == "unset properties.batch-limit (currently '3')\nremove resources.listed\nremove resources.a");
  create(R"(<rsc_location id="theirs" rsc="a" node="node1" score="1"/>)");
  CHECK(!errors("relevo: 1").find(msg::manifest::still_referenced).empty());
  options.prune = true;
  apply("");
  CHECK(export_manifest(cib) == "relevo: 1\n");
  CHECK(xml::find(cib.configuration(), "nvpair", "name"));
}

TEST_CASE_METHOD(Cluster, "standby, maintenance, bans and target-role are drift only if the file sets them") {
  options.prune = true;
  const std::string file = "nodes: {node1: {attributes: {site: a}}}\nresources: {a: {agent: 'lsb:a'}}";
  apply(file);
  change(cib::edit::set_node_attribute(cib, "1", "standby", "on"));
  change(cib::edit::set_cluster_property(cib, "maintenance-mode", "true"));
  change(cib::edit::set_meta_attribute(cib, "a", "target-role", "Stopped"));
  create(R"(<rsc_location id="cli-ban-a-on-node1" rsc="a" node="node1" score="-INFINITY"/>)");
  CHECK(plan(file).operations.empty());
  CHECK(count_drifted(cib) == 0);
  apply("resources: {a: {agent: 'lsb:a', meta: {priority: 1}}}");
  CHECK(exports(R"(meta: {priority: "1", target-role: Stopped})"));
  CHECK(exports(R"(attributes: {standby: "on"})"));
  apply("resources: {a: {agent: 'lsb:a', meta: {target-role: started}}}");
  change(cib::edit::set_meta_attribute(cib, "a", "target-role", "Stopped"));
  CHECK(count_drifted(cib) == 1);
  CHECK(differences("") == "remove resources.a\nremove constraints.cli-ban-a-on-node1");
}

TEST_CASE_METHOD(Cluster, "an ID that an ACL refers to survives an update and an export") {
  create(R"(<primitive id="a" class="lsb" type="a"><instance_attributes id="s">
    <nvpair id="pw" name="password" value="one"/></instance_attributes></primitive>)");
  create(R"(<acl_role id="r"><acl_permission id="p" kind="deny" xpath="//*[@id='pw']"/></acl_role>)");
  const std::string file = "resources: {a: {agent: 'lsb:a', params: {password: two}}}";
  CHECK(differences(file) == "change resources.a.params.password from '(hidden)' to '(hidden)'");
  apply(file);
  CHECK(exports(R"(<nvpair id="pw" name="password" value="two"/>)"));
}

TEST_CASE_METHOD(Cluster, "a stored secret is kept while its parameter is lrm://, and is never exported") {
  options.load_secret = [](auto, const auto&, const std::string& path) {
    return Result<std::string>("lrm://1/" + path);
  };
  const auto file = [](const std::string& value) {
    return "resources: {a: {agent: 'lsb:a', params: {p: " + value + "}}}";
  };
  apply(file("{secret: {file: one}}"));
  CHECK(!exports("lrm://1/"));
  CHECK(plan(file("{secret: {file: one}}")).operations.empty());
  CHECK(plan(file("'lrm://'")).operations.empty());
  CHECK(plan(file("{secret: {file: two}}")).differences.size() == 1);
  apply(file("plain"));
  CHECK(configuration().find("lrm://") == std::string::npos);
}

TEST_CASE_METHOD(Cluster, "the order of default sets follows the file") {
  apply("defaults: {resource-sets: {a: {values: {priority: 1}}, b: {values: {priority: 2}}}}");
  const std::string swapped = "defaults: {resource-sets: {b: {values: {priority: 2}}, a: {values: {priority: 1}}}}";
  apply(swapped);
  CHECK(xml::attribute_or(cib.section("rsc_defaults").last_child(), "id") == "a");
  CHECK(plan(swapped).operations.empty());
}

}  // namespace relevo::manifest::test
