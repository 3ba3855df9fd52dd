// The file of `relevo run`: its errors, and what is derived from it.
#include <catch2/catch.hpp>

#include "cli/plans/run/agreement.hpp"
#include "cli/plans/run/configuration.hpp"
#include "common/message/codes/lost_references.hpp"
#include "common/message/codes/run.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/model/check_secrets.hpp"

namespace relevo::cli::run_file::file_test {
namespace {

constexpr const char *two_nodes = "{a: 10.0.0.1, b: 10.0.0.2}",
                     *three_nodes = "{a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3}";

Result<File> file_with(const char* nodes, const char* addresses = "[10.0.0.9]") {
  return parse(fmt::format("relevo: 1\nnodes: {}\naddresses: {}\n", nodes, addresses), "run.yaml");
}

edit::vip::HostFacts in_subnet(const Address& /*ip*/, const std::string& /*nic*/) { return {nullptr, true}; }
edit::vip::HostFacts outside_subnets(const Address& /*ip*/, const std::string& /*nic*/) { return {nullptr, false}; }

}  // namespace

TEST_CASE("'relevo run' routes an address outside the subnets, and another host does not change it") {
  const auto file = file_with(two_nodes, "[192.0.2.9]").value();
  const auto routed = first_cib({}, file, outside_subnets, {}).value();
  const cib::ResourceView address(xml::find(routed.section("resources"), "primitive", "address-192.0.2.9"));
  CHECK(address.parameter("via") == "arp");
  CHECK(address.parameter("cidr_netmask") == "32");
  CHECK(address_warnings(file, outside_subnets).size() == 1);
  CHECK(address_warnings(file, in_subnet).empty());

  const auto plain = first_cib({}, file, in_subnet, {}).value();
  edit::Draft stays_routed(routed), stays_plain(plain);
  write_file(stays_routed, file, in_subnet, edit::vip::CheckForm::script);
  write_file(stays_plain, file, outside_subnets, edit::vip::CheckForm::script);
  CHECK(stays_routed.operations().empty());
  CHECK(stays_plain.operations().empty());
}

TEST_CASE("a mistake in the file of 'relevo run' is reported with its cause") {
  const auto [nodes, addresses, cause] = GENERATE(table<const char*, const char*, const char*>({
      {"{}", "[]", "'nodes' has the wrong form"},
      {"{a: host}", "[]", "not an IP address"},
      {"{'a b': 10.0.0.1}", "[]", "not a valid name"},
      {"{a: 10.0.0.1, A: 10.0.0.2}", "[]", "cannot distinguish"},
      {"{a: 10.0.0.1, b: 'fd00::2'}", "[]", "IP version"},
      {two_nodes, "[10.0.0.1]", "appears twice"},
      {two_nodes, "[127.0.0.1]", "unicast"},
      {two_nodes, "[{address: 10.0.0.9, prefer: c}]", "not listed"},
      {two_nodes, "[{address: 10.0.0.9, check: tcp 80}]", "unknown key 'check'"},
      {two_nodes, "[{address: 10.0.0.9, stay: maybe}]", "stay: true"},
      {two_nodes, "[{nic: eth0}]", "wrong form"},
  }));
  const auto file = file_with(nodes, addresses);
  REQUIRE(!file);
  CHECK_THAT(file.error().reason.text(), Catch::Contains(cause) && Catch::Contains("run.yaml"));
}

TEST_CASE("the first CIB of 'relevo run' has the options of a check, and the masked file has no secret of it") {
  const auto file =
      file_with(two_nodes, R"([{address: 10.0.0.9, checks: ["timeout=15 command a\nb sesame", "tcp 80 at node"]}])")
          .value();
  CHECK(parse(format(file), "").value() == file);
  CHECK(longest_check_timeout(file) == 15s);
  const auto document = first_cib({}, file, in_subnet, {}).value();
  CHECK(edit::vip::checks_of(document, "address-10.0.0.9") == checks_of(file.groups.front()));
  CHECK(model::without_check_secrets("relevo-run-file", shared_text(file)).find("sesame") == std::string::npos);
}

TEST_CASE("a file of 'relevo run' with settings that cannot work is read, and those settings are named") {
  const auto long_command = fmt::format("[{{address: 10.0.0.9, checks: command {}}}]", std::string(200'000, 'x'));
  CHECK(unusable_settings(file_with(two_nodes, long_command.c_str()).value()).size() == 1);
  CHECK(unusable_settings(file_with(two_nodes, "['fe80::1/64']").value()).size() == 1);
  CHECK(unusable_settings(file_with(two_nodes, "[{address: 'fe80::1/64', nic: eth0}, 'fd00::1']").value()).empty());
}

TEST_CASE("neither an error nor the masked file of 'relevo run' shows the secret of a check") {
  for (const auto* check : {"http http://user:sesame@localhost/", "http http://10.0.0.9/?key=sesame"})
    CHECK(file_with(two_nodes, fmt::format("[{{address: 10.0.0.9, checks: '{}'}}]", check).c_str())
              .error()
              .reason.text()
              .find("sesame") == std::string::npos);
  const auto file =
      file_with(two_nodes, R"([{address: 10.0.0.9, checks: ["command a\nb sesame", "http /?k=sesame"]}])").value();
  CHECK(model::without_check_secrets("relevo-run-file", shared_text(file)).find("sesame") == std::string::npos);
}

TEST_CASE("removing an address from the file of 'relevo run' leaves nothing of it in the CIB") {
  const auto before =
      file_with(two_nodes, "[10.0.0.9, {address: [10.0.0.7, 10.0.0.8], prefer: b, checks: tcp 80}]").value();
  const auto document = first_cib({}, before, in_subnet, {}).value();
  edit::Draft draft(document);
  write_file(draft, before, in_subnet, edit::vip::CheckForm::script);
  CHECK(draft.operations().empty());
  write_file(draft, file_with(two_nodes).value(), in_subnet, edit::vip::CheckForm::script);
  const auto fresh = first_cib({}, file_with(two_nodes).value(), in_subnet, {}).value();
  for (const auto* section : {"resources", "constraints"})
    CHECK(xml::print(draft.document().section(section)) == xml::print(fresh.section(section)));
}

TEST_CASE("an administrator's constraint on a removed address or tracker does not block the file of 'relevo run'") {
  const auto before = file_with(two_nodes, "[10.0.0.9, {address: 10.0.0.7, checks: tcp 80}]").value();
  const auto document = first_cib({}, before, in_subnet, {}).value();
  constexpr std::string_view own_constraints =
      "<rsc_colocation id='apart' rsc='address-10.0.0.9' with-rsc='address-10.0.0.7' score='-5'/>"
      "<rsc_location id='my-ban' rsc='vip-checks-clone' node='b' score='-INFINITY'/>";
  REQUIRE(document.section("constraints").append_buffer(own_constraints.data(), own_constraints.size()));
  edit::Draft draft(document);
  CHECK(write_file(draft, file_with(two_nodes).value(), in_subnet, edit::vip::CheckForm::script) ==
        std::vector{msg::lost_references::constraint_deleted("apart", "address-10.0.0.7"),
                    msg::lost_references::constraint_deleted("my-ban", "vip-checks-clone")});
  CHECK(cib::apply(document, {draft.operations(), "a", "run", "root", WallTime{1}}).has_value());
}

TEST_CASE("cluster.conf gives back the layout from which it was written") {
  auto layout = layout_of(file_with(three_nodes).value());
  layout.without_vote = {"c"};
  const auto text = cluster_conf_text(layout, "uuid", 7);
  CHECK(layout_of(config::parse_cluster_config(text, "").value()) == layout);
  CHECK(layout_of(config::parse_cluster_config(text + "totem {\n  token: 5000\n}\n", "").value()).has_other_settings);
}

TEST_CASE("the interface and the metrics address need not agree") {
  const auto one = version_of(file_with(two_nodes, "[{address: 10.0.0.9, nic: eth0}]").value());
  auto other = file_with(two_nodes).value();
  other.metrics = "10.0.0.2";
  CHECK(version_of(other)->shared_digest == one->shared_digest);
  CHECK(version_of(other)->digest != one->digest);
  other.groups.front().stays = true;
  CHECK(version_of(other)->shared_digest != one->shared_digest);
}

TEST_CASE("a new start from the file keeps a node in standby, and drops a removed one") {
  const auto before = first_cib({}, file_with(three_nodes).value(), in_subnet, {}).value();
  auto standby =
      before.section("nodes").find_child_by_attribute("node", "uname", "a").append_child("instance_attributes");
  xml::set_attribute(standby, "id", "standby-of-a");
  const auto file = file_with(two_nodes, "[10.0.0.8]").value();
  const auto after = first_cib(before, file, in_subnet, {}).value();
  CHECK(xml::find(after.section("nodes"), "instance_attributes", "standby-of-a"));
  CHECK_FALSE(after.section("nodes").find_child_by_attribute("node", "uname", "c"));
  CHECK(has_all_addresses(after, file));
  CHECK_FALSE(has_all_addresses(after, file_with(two_nodes).value()));
}

}  // namespace relevo::cli::run_file::file_test
