// Tests for the SELinux denials and the firewall commands of `relevo doctor`.
#include <catch2/catch.hpp>

#include "common/message/codes/hostd.hpp"
#include "resmgr/doctor/judge.hpp"
#include "resmgr/doctor/selinux.hpp"

namespace relevo::doctor {
namespace {

std::string denial(int time, const char* program, const char* domain) {
  return fmt::format(
      "type=AVC msg=audit({}.123:45): avc:  denied  {{ read write }} for  pid=7 comm=\"{}\" name=\"x\" "
      "scontext=system_u:system_r:{}:s0 tcontext=system_u:object_r:var_t:s0 tclass=file permissive=0\n",
      time, program, domain);
}

Finding only_finding(Hosts hosts, const char* check) {
  Input input;
  input.hosts = std::move(hosts);
  const auto findings = judge(input, check);
  REQUIRE_FALSE(findings.empty());
  return findings.front();
}

TEST_CASE("only recent denials of the cluster's processes are counted") {
  const auto denials = find_denials(denial(50, "sh", "cluster_t") + denial(100, "relevo-arbiter", "init_t") +
                                        denial(200, "nginx", "httpd_t") + denial(300, "mount", "pacemaker_t") +
                                        "type=AVC msg=audit(400.1:2): avc:  granted  { read } comm=\"relevo\"\n",
                                    WallTime{100});
  CHECK(denials.count == 2);
  CHECK(denials.last == "mount (pacemaker_t): { read write } var_t:file");
}

TEST_CASE("SELinux passes only if its log was read and has no denial") {
  HostView view;
  view.glob = [](const std::string& pattern) { return std::vector{pattern}; };
  const auto grade = [&](const std::optional<std::string>& log) {
    view.run = [&](const auto&, const auto&) { return log; };
    HostFacts host;
    host.denials = read_denials(view, WallTime{1000});
    return only_finding({{"n1", host}}, "hosts.selinux").grade;
  };
  CHECK(grade("") == Grade::pass);
  CHECK(grade(denial(900, "sh", "cluster_t")) == Grade::warn);
  CHECK(grade(std::nullopt) == Grade::warn);
  CHECK(only_finding({{"n1", {}}}, "hosts.selinux").grade == Grade::warn);
}

TEST_CASE("the firewall command uses the profile only if it is installed and has the port") {
  using enum Firewall::Kind;
  CHECK(firewall_command({ufw, true}, {5412, true}) == "ufw allow relevo");
  CHECK(firewall_command({ufw, true}, {5413, true}) == "ufw allow 5413/udp");
  CHECK(firewall_command({ufw, true}, {5405, false}) == "ufw allow 5405/tcp");
  CHECK(firewall_command({firewalld, false}, {2224, false}) ==
        "firewall-cmd --permanent --add-port=2224/tcp && firewall-cmd --reload");
  CHECK(firewall_command({none, true}, {2224, false}).empty());
}

TEST_CASE("the remedy for an unreachable host names the command for the firewall of the other hosts") {
  Hosts hosts;
  hosts["n1"].firewall = {Firewall::Kind::ufw, true};
  hosts["n2"].error = msg::hostd::connect_failed("n2", "10.0.0.2", "timeout", 2224);
  CHECK_THAT(only_finding(hosts, "hosts.reachable").remedy.text(), Catch::EndsWith("On n2, run 'ufw allow relevo'."));
}

}  // namespace
}  // namespace relevo::doctor
