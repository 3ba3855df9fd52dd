// Tests what a file owns, and that a rename neither duplicates a service nor leaves it unable to start.
#include "common/message/codes/manifest.hpp"
#include "resmgr/manifest/state/ownership.hpp"
#include "tests/unit/resmgr/manifest/cluster.hpp"

namespace relevo::manifest::test {
namespace {

/// A cluster that another tool has configured.
struct ManualCluster : Cluster {
  ManualCluster() {
    options.track_ownership = false;
    apply(R"(
properties: {batch-limit: 3}
resources:
  disk: {agent: 'ocf:x:fs', params: {device: sda, options: ro}}
  web: {agent: 'systemd:nginx'}
  alone: {agent: 'ocf:x:mount', params: {device: sdb, options: ro}}
  plain: {agent: 'ocf:x:apache', monitor: 7s}
  db: {agent: 'ocf:x:pg'}
groups: {site: [disk, web]}
clones: {copies: db}
)");
    run_actions();
    options.track_ownership = true;
    exported = export_manifest(cib);
    old_export = without_export_list(exported);
  }

  std::string exported, old_export;
};

}  // namespace

TEST_CASE_METHOD(ManualCluster, "an export owns its objects without an earlier apply, so a rename replaces them") {
  const std::string id = GENERATE("disk", "alone", "plain", "db", "site", "copies");
  const auto planned = value_of(plan_apply(cib, replaced(exported, id, "renamed"), options));
  CHECK(planned.unlisted.empty());
  CHECK(!Objects(planned.document).find({Kind::resource, id}));
  const bool is_primitive = id != "site" && id != "copies";
  CHECK(planned.removed_resources == std::vector<std::string>(is_primitive ? 1 : 0, id));
  CHECK(planned.replacements == std::vector<std::string>(is_primitive ? 1 : 0, "renamed"));
}

TEST_CASE_METHOD(ManualCluster, "a rename in a file that does not own the old name is refused, even with --force") {
  const std::string id = GENERATE("disk", "alone", "plain", "db", "site", "copies");
  const auto renamed = replaced(old_export, id, "renamed");
  options.force = true;
  CHECK(!plan_apply(cib, renamed, options));
  options.prune = true;
  CHECK(value_of(plan_apply(cib, renamed, options)).unlisted.empty());
}

TEST_CASE_METHOD(ManualCluster, "a rename is recognized by the required parameters if another one changes too") {
  options.load_metadata = [](const edit::Agent&) {
    return edit::parse_metadata(R"(<resource-agent name="a"><parameters><parameter name="device" required="1"/>
      <parameter name="options"/></parameters><actions/></resource-agent>)");
  };
  const std::string file = "resources: {renamed: {agent: 'ocf:x:mount', params: {device: sdb, options: rw}}}";
  CHECK(!errors("relevo: 1\n" + file).find(msg::manifest::second_copy).empty());
  CHECK(differences(replaced(file, "sdb", "sdc")) == "create resources.renamed");
}

TEST_CASE_METHOD(ManualCluster, "an applied file owns what it lists, even if it has changed nothing") {
  change(value_of(plan_apply(cib, old_export, options)).operations);
  const auto planned = value_of(plan_apply(cib, replaced(old_export, "disk", "renamed"), options));
  CHECK(planned.removed_resources == std::vector<std::string>{"disk"});
}

TEST_CASE_METHOD(ManualCluster, "a setting that is deleted from an export is removed, unless operators control it") {
  change(cib::edit::set_node_attribute(cib, "1", "standby", "on"));
  auto file = replaced(export_manifest(cib), R"(batch-limit: "3")", "");
  file = replaced(file, R"(standby: "on")", "");
  const auto planned = value_of(plan_apply(cib, file, options));
  REQUIRE(planned.differences.size() == 1);
  CHECK(planned.differences.front().setting == "batch-limit");
}

TEST_CASE_METHOD(ManualCluster, "an object that is added after the export is kept, and is drift") {
  options.live = true;
  change(value_of(plan_apply(cib, exported, options)).operations);
  CHECK(count_drifted(cib) == 0);
  create(R"(<primitive id="theirs" class="lsb" type="t"/>)");
  create(R"(<rsc_location id="avoids" rsc="site" node="node1" score="-INFINITY"/>)");
  CHECK(count_drifted(cib) == 2);
  const auto planned = value_of(plan_apply(cib, exported, options));
  CHECK(planned.operations.empty());
  CHECK(planned.unlisted == std::vector<std::string>{"theirs", "avoids"});
}

TEST_CASE_METHOD(ManualCluster, "a group member that is added after the export is drift, and prevents an apply") {
  change(
      {{cib::Verb::modify, "resources", R"(<group id="site"><primitive id="theirs" class="lsb" type="t"/></group>)"}});
  CHECK(!errors(exported).find(msg::manifest::member_left_behind).empty());
  options.compare_only = true;
  CHECK(value_of(plan_apply(cib, exported, options)).unlisted == std::vector<std::string>{"theirs"});
}

TEST_CASE_METHOD(ManualCluster, "a resource with a stored secret is renamed only if the file supplies the secret") {
  change(cib::edit::set_instance_attributes(cib, GENERATE("disk", "site"), {{"key", "lrm://"}}));
  change(cib::edit::set_meta_attribute(cib, "disk", "relevo-secret-key", "lrm://1/x"));
  const auto renamed = replaced(export_manifest(cib), "disk", "renamed");
  CHECK(!errors(renamed).find(msg::manifest::rename_loses_secret).empty());
  options.load_secret = [](auto, const auto&, const auto&) { return Result<std::string>("lrm://1/y"); };
  CHECK(plan("resources: {renamed: {agent: 'ocf:x:fs', params: {key: {secret: {file: f}}}}}").warnings.empty());
}

TEST_CASE_METHOD(ManualCluster, "a resource with permanent promotion scores cannot be renamed") {
  change(cib::edit::set_node_attribute(cib, "1", "master-db", "1001"));
  CHECK(!errors(replaced(exported, "db", "renamed")).find(msg::manifest::rename_loses_state).empty());
  CHECK(plan_apply(cib, replaced(exported, "copies", "renamed"), options));
}

}  // namespace relevo::manifest::test
