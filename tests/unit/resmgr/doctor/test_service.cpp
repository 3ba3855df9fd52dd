// Tests the checks of units, configurations and sockets on a simulated host. tests/system/doctor uses real programs.
#include <catch2/catch.hpp>

#include "common/message/codes/doctor.hpp"
#include "resmgr/doctor/configuration_test.hpp"
#include "resmgr/doctor/sockets.hpp"
#include "resmgr/doctor/unit_checks.hpp"

namespace relevo::doctor {
namespace {

/// A host with the unit app.service, whose main command is `command`.
struct SimulatedService {
  explicit SimulatedService(const std::string& command, const std::string& settings = {})
      : unit(fmt::format("LoadState=loaded\n{}\nExecStartEx={{ path={} ; argv[]={} ; flags= ; pid=0 }}\n", settings,
                         command.substr(0, command.find(' ')), command)) {
    check.standard = "systemd";
    check.type = "app";
  }

  ResourceFacts examine() {
    ServiceHost host;
    host.read = [](const std::string&, std::size_t) { return std::nullopt; };
    host.kind_of = [](const std::string& path) {
      return path.starts_with("/usr/") ? PathKind::executable : PathKind::missing;
    };
    host.run = [this](const std::vector<std::string>& command, const std::string& input) -> ProgramResult {
      if (command[0] == "systemctl") return {0, unit};
      if (command[0] == "getent") return {0, "app:x:7:8::/:/bin/sh"};
      if (command[0] == "id") return {0, "8 9"};
      if (input.find("'ldd'") != std::string::npos || input.find("'test'") != std::string::npos) return {};
      last_command = command;
      last_script = input;
      return test_result;
    };
    ResourceFacts facts;
    test_configuration(host, check, check.standard == "systemd" ? check_unit_start(host, check, facts) : std::nullopt,
                       facts.service);
    return facts;
  }

  std::string unit, last_script;
  std::vector<std::string> last_command;
  ResourceCheck check;
  ProgramResult test_result;
};

TEST_CASE("the configuration test of a unit uses the options of its command") {
  const auto [command, test] = GENERATE(table<std::string, std::string>(
      {{"/usr/sbin/nginx -g daemon on; pid /a; -c /b", "'/usr/sbin/nginx' '-t' '-g' 'daemon on; pid /a;' '-c' '/b'"},
       {"/usr/sbin/haproxy -f ${FILE} $OPTIONS", "'/usr/sbin/haproxy' '-c' '-f' '/f' '-t' '/jail'"},
       {"/usr/sbin/apachectl start", "'/usr/sbin/apachectl' '-t'"},
       {"/usr/sbin/httpd -f $FILE -DSSL -k start", "'/usr/sbin/httpd' '-t' '-f' '/f' '-DSSL'"},
       {"/usr/sbin/named -f $OPTIONS -c /n", "'named-checkconf' '-t' '/jail' '/n'"}}));
  SimulatedService service(command, R"(Environment=FILE=/f "OPTIONS=-t /jail")");
  service.test_result.exit_code = 1;
  const auto facts = service.examine();
  CHECK_THAT(service.last_script, Catch::EndsWith("/dev/null " + test + "\n"));
  CHECK(facts.service.is_exact_test);
  CHECK(facts.service.configuration_error.is(msg::doctor::action_failed));
}

TEST_CASE("the configuration test of an OCF agent uses its parameters") {
  SimulatedService service("");
  service.check.standard = "ocf";
  service.check.provider = "heartbeat";
  service.check.parameters = {{"configfile", "/a"}, {"named_config", "/n"}};
  for (const auto& [type, test] :
       {std::pair("apache", "'apachectl' '-t' '-f' '/a'\n"), std::pair("named", "'named-checkconf' '/n'\n")}) {
    service.check.type = type;
    CHECK(service.examine().service.coverage.made == takeover::check::configuration);
    CHECK_THAT(service.last_script, Catch::EndsWith(test));
  }
}

TEST_CASE("the configuration test of a unit runs as the unit's user") {
  SimulatedService service("/usr/sbin/nginx", "User=app");
  service.examine();
  CHECK(service.last_command == std::vector<std::string>{"setpriv", "--reuid=7", "--regid=8", "--groups=8,9,8", "sh"});
}

TEST_CASE("a program on storage that is mounted elsewhere is not checked, and any other missing program fails") {
  SimulatedService service("/srv/data/app");
  service.check.lacks_storage = true;
  service.check.later_mount_points = {"/srv/dat"};
  CHECK(service.examine().unit_error == msg::doctor::unit_path_missing("/srv/data/app", "ExecStart"));
  service.check.later_mount_points = {"/srv/data"};
  const auto facts = service.examine();
  CHECK(facts.unit_error.empty());
  CHECK(facts.service.coverage == takeover::Coverage{takeover::check::unit_settings, takeover::check::programs, true});
}

TEST_CASE("nginx may fail to bind only to a virtual IP that starts before it") {
  SimulatedService service("/usr/sbin/nginx");
  service.test_result = {1, "nginx: [emerg] bind() to 192.0.2.100:80 failed (99: Cannot assign requested address)"};
  service.check.later_addresses = {"192.0.2.10"};
  CHECK_FALSE(service.examine().service.configuration_error.empty());
  service.check.later_addresses = {"192.0.2.100"};
  CHECK(service.examine().service.configuration_error.empty());
}

TEST_CASE("only the listening sockets of servers are read from a socket table") {
  const std::string table =
      "sl local_address rem_address st tx_queue:rx_queue tr:when retrnsmt uid timeout inode\n"
      "0: 00000000:0050 00000000:0000 0A 0:0 0:0 0 0 0 11\n1: 0A00000A:0051 00000000:0000 0A 0:0 0:0 0 0 0 12\n"
      "2: 00000000:0052 0A00000A:9000 01 0:0 0:0 0 0 0 13\n3: 00000000:9000 00000000:0000 07 0:0 0:0 0 0 0 14\n";
  const std::map<std::string, takeover::Listener> expected{{"11", {"TCP", 80, "any", ""}},
                                                           {"12", {"TCP", 81, "virtual", ""}}};
  CHECK((parse_socket_table(table, "TCP", {"10.0.0.10"}) == expected));
  CHECK(parse_socket_table(table, "UDP", {}).empty());
}

}  // namespace
}  // namespace relevo::doctor
