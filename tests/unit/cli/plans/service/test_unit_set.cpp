// The members and timeouts of a service, from the properties of its units.
#include <catch2/catch.hpp>

#include "cli/plans/service/unit_set.hpp"

namespace unit_set_test {
namespace {

using namespace std::chrono_literals;
using Units = std::vector<std::string>;

std::string command(const std::string& setting, const std::string& program, const std::string& arguments = "") {
  return setting + "Ex={ path=" + program + " ; argv[]=" + program + " " + arguments + " ; flags= ; }\n";
}

auto set_of_db(std::map<std::string, std::string> units, const Units& stored = {}) {
  return relevo::cli::service::find_unit_set(
      [&](const std::string& name) { return "Id=" + name + "\nLoadState=loaded\n" + units[name]; }, "db.service",
      stored);
}

}  // namespace

TEST_CASE("A service has the instances that its wrapper starts, and their timeouts") {
  const auto instance =
      "PartOf=db.service\nTimeoutStartUSec=infinity\nTimeoutStopUSec=1min 30s\n" + command("ExecStart", "/bin/db");
  const auto set =
      set_of_db(
          {{"db.service",
            "Wants=db@new.service\nConsistsOf=db@new.service\nRequires=cache.service\nTimeoutStartUSec=infinity\n" +
                command("ExecStart", "/bin/true")},
           {"db@new.service", instance},
           {"db@old.service", instance}},
          {"db@old.service"})
          .value();
  CHECK(set.members == Units{"db.service", "db@new.service"});
  CHECK(set.unmanaged == Units{"cache.service"});
  CHECK(set.start_timeout == 910s);
  CHECK(set.stop_timeout == 270s);
}

TEST_CASE("A disabled trigger is a member only if it was one before") {
  const std::map<std::string, std::string> units{{"db.service", "TriggeredBy=db.socket"},
                                                 {"db.socket", "Triggers=db.service"}};
  CHECK(set_of_db(units).value().members.size() == 1);
  CHECK(set_of_db(units, {"db.socket"}).value().members.size() == 2);
}

TEST_CASE("A unit that starts with a service is attached unless it ends with it") {
  const auto set =
      set_of_db({{"db.service",
                  "Wants=mailer.service dump.timer setup.service needy.service idle.service network.target\n"
                  "Upholds=agent.service\n"},
                 {"setup.service", "Type=oneshot"},
                 {"needy.service", "Requires=db.service"},
                 {"idle.service", "StopWhenUnneeded=yes"}});
  CHECK(set.value().attached == Units{"agent.service", "dump.timer", "mailer.service"});
}

TEST_CASE("A Docker container that could run without its unit is refused") {
  const auto accepts = [](const char* arguments, const char* stop_setting) {
    return set_of_db(
               {{"db.service", command("ExecStart", "/bin/docker", arguments) + command(stop_setting, "/bin/docker")}})
        .has_value();
  };
  CHECK(accepts("run --restart no db", "ExecStopPost"));
  CHECK_FALSE(accepts("run db", "ExecStop"));
  CHECK_FALSE(accepts("run --restart=always db", "ExecStopPost"));
  CHECK_FALSE(accepts("run db", "ExecReload"));
}

}  // namespace unit_set_test
