// The file for `relevo run` keeps what keepalived.conf says, or a finding names what it drops.
#include <catch2/catch.hpp>

#include "cli/import/keepalived/run_file_export.hpp"
#include "common/base/text.hpp"

using namespace relevo;
using namespace relevo::cli::keepalived;
using Catch::Contains;

namespace {

/// The files of one node.
struct NodeInput {
  std::string check = "script /etc/check.sh";  ///< the lines of the vrrp_script
  std::string before{};                        ///< the text before that block
  std::string instance = "interface eth0";     ///< further lines of the instance
  std::string addresses = "10.0.0.9/24";
  std::optional<std::string> script{};
};

struct Converted {
  cli::run_file::AddressGroup group;
  std::string checks, findings, error;
};

Converted convert(const std::vector<NodeInput>& nodes, bool has_default_user = false) {
  const Include none = [](const std::string&, const std::string&) { return Result<std::vector<SourceFile>>(); };
  std::vector<NodeFile> files;
  NodeFacts facts{.has_default_user = has_default_user};
  for (const auto& node : nodes) {
    const auto name = fmt::format("n{}", files.size() + 1);
    const auto text = fmt::format(
        "{}\nvrrp_script c {{\n{}\n}}\nvrrp_instance V {{\nvirtual_router_id 1\nunicast_src_ip 10.0.0.{}\n{}\n"
        "virtual_ipaddress {{\n{}\n}}\ntrack_script {{ c }}\n}}\n",
        node.before, node.check, files.size() + 1, node.instance, node.addresses);
    files.push_back({name, read_configuration(name, parse_config({name, text}, name, none))});
    facts.read_script.emplace_back([script = node.script](const std::string&) { return script; });
  }
  const auto result = to_run_file(make_plan(std::move(files), true), {}, facts);
  Converted out;
  for (const auto& finding : result.findings.list()) out.findings += to_string(finding) + "\n";
  if (result.file)
    out.group = result.file->groups.at(0);
  else
    out.error = result.file.error().reason.text();
  out.checks = join(out.group.checks, "; ");
  return out;
}

Converted convert_pair(const NodeInput& node, bool has_default_user = false) {
  return convert({node, node}, has_default_user);
}

}  // namespace

TEST_CASE("keepalived: the run file keeps the timing of a check", "[keepalived]") {
  CHECK(convert_pair({"script /c\ninterval 7\ntimeout 15\nfall 3\nrise 2"}).checks ==
        "interval=7s timeout=15s fall=3 rise=2 command /c");
  CHECK(convert_pair({"script /c"}).checks == "timeout=1s fall=1 command /c");
  CHECK(convert_pair({"script 'nc -z -w 9 localhost 80'\ninterval 4\nfall 2"}).checks ==
        "interval=4s timeout=4s tcp 80");
  CHECK(convert_pair({"script 'nc -z -w 2 localhost 80'\ninterval 4\nfall 2"}).checks ==
        "interval=4s timeout=2s tcp 80");
  CHECK_THAT(convert_pair({"script /c\nfall 500"}).findings, Contains("fall is outside the range"));
  CHECK_THAT(convert({{"script /c"}, {"script /c\nrise 2"}}).findings, Contains("uses the values of n1"));
}

TEST_CASE("keepalived: a command in the run file keeps its user", "[keepalived]") {
  const auto as = [](const std::string& user) { return Contains("command setpriv --reuid=" + user + " "); };
  CHECK_THAT(convert_pair({.before = "global_defs { script_user nobody }"}).checks, as("nobody"));
  CHECK_THAT(convert_pair({"script \"/a | /b\"\nuser www adm"}).checks,
             as("www") && Contains("--regid=adm --clear-groups sh -c '/a | /b'"));
  CHECK_THAT(convert({{"script /c\nuser root"}, {"script /c\nuser www"}}).checks, as("www"));
  CHECK_THAT(convert_pair({}, true).checks, as("keepalived_script"));
  CHECK_THAT(convert_pair({.before = "global_defs { enable_script_security }"}).checks, as("keepalived_script"));
  CHECK_THAT(convert_pair({"script /c\nuser root", "global_defs { script_user nobody }"}, true).checks,
             Contains("command /c"));
  CHECK_THAT(convert_pair({}).findings, Contains("runs as root") && Contains("keepalived_script"));
}

TEST_CASE("keepalived: the run file has the findings of the plan, and names each dropped setting", "[keepalived]") {
  const auto converted = convert_pair({"script 'killall -0 haproxy'\nweight 2\ninit_fail", "include other.conf",
                                       "interface eth0\nversion 3\nadvert_int 0.1\ngarp_master_refresh 5"});
  CHECK(converted.error.empty());
  for (const auto* text : {"other.conf", "weight is not imported", "init_fail", "advert_int is not imported",
                           "garp_master_refresh", "PID namespace"})
    CHECK_THAT(converted.findings, Contains(text));
  CHECK_THAT(converted.findings, !Contains("cluster.conf"));
  CHECK_THAT(convert_pair({"script 'nc -z localhost 80'"}).findings, !Contains("PID namespace") && !Contains("weight"));
}

TEST_CASE("keepalived: checks of each node's own address become one check", "[keepalived]") {
  const NodeInput first{"script 'nc -z 10.0.0.1 80'"}, second{"script 'nc -z 10.0.0.2 80'"};
  CHECK(convert({first, second}).checks == "timeout=1s fall=1 tcp 80 at node");
  CHECK(convert({first, first}).checks == "timeout=1s fall=1 tcp 10.0.0.1:80");
  CHECK_THAT(convert({second, first}).error, Contains("the checks of V differ between n1 and n2"));
}

TEST_CASE("keepalived: a script is translated only if its copies agree", "[keepalived]") {
  const NodeInput web{.script = "nc -z localhost 80"}, other{.script = "nc -z localhost 81"}, missing;
  CHECK_THAT(convert({web, web}).checks, Contains("tcp 80"));
  CHECK_THAT(convert({web, other}).checks, Contains("command /etc/check.sh"));
  CHECK_THAT(convert({web, other}).findings, Contains("closest built-in check is 'timeout=1s fall=1 tcp 80'"));
  CHECK_THAT(convert({missing, web}).findings, Contains("derived from the script of n2"));
  CHECK_THAT(convert({missing, missing}).findings, Contains("do not include /etc/check.sh"));
}

TEST_CASE("keepalived: hosts with different interface names get a run file", "[keepalived]") {
  const auto converted = convert({{}, {.instance = "interface enp2s0"}});
  CHECK((converted.error.empty() && converted.group.nic.empty()));
  CHECK_THAT(converted.findings, Contains("'nic: eth0' on n1, 'nic: enp2s0' on n2"));
  CHECK(convert_pair({}).group.nic == "eth0");
  CHECK(convert_pair({.addresses = "10.0.0.9/24 dev eth1"}).group.nic == "eth1");
  CHECK_THAT(convert_pair({.addresses = "10.0.0.9/24\n10.0.1.9/24 dev eth1"}).findings, Contains("several interfaces"));
}

TEST_CASE("keepalived: a refusal of the run file names only a keyword that the file has", "[keepalived]") {
  CHECK_THAT(convert_pair({.instance = "interface eth0\nnotify_master /n"}).error,
             Contains("n1:9: 'relevo run' does not support notify_master") && !Contains("smtp_alert"));
  CHECK_THAT(convert_pair({.addresses = "10.0.0.9 label eth0:1"}).error, Contains("label") && !Contains("brd"));
  CHECK_THAT(convert_pair({.instance = "interface eth0\ntrack_interface { eth1 }"}).error, Contains("track_interface"));
  CHECK(convert_pair({.instance = "interface eth0\nsmtp_alert"}).error.empty());
}

TEST_CASE("keepalived: text that is not UTF-8 is refused for the run file", "[keepalived]") {
  CHECK_THAT(convert_pair({"script /pr\xfc"}).error, Contains("n1:2: a name or a command"));
  CHECK_THAT(convert_pair({.instance = "interface \xfc"}).error, Contains("is not UTF-8"));
}
