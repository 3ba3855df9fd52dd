// Tests which processes and units are watched for a resource, and how often the host is scanned.
#include <catch2/catch.hpp>

#include "common/message/codes/monitoring.hpp"
#include "resmgr/executor/service_watch.hpp"
#include "tests/unit/resmgr/executor/script.hpp"

using namespace relevo;
using namespace relevo::executor;
using namespace std::chrono_literals;

namespace {
using Pids = std::vector<int>;

/// A host with an unrelated daemon, and a resource whose start ran from second 100 to second 101.
struct SearchedHost {
  HostProcesses host;
  ServiceClues service{"db", "custom", {}, {{Instant(100s), Instant(101s)}}};

  SearchedHost() { add(5, 1, "cron", 1s); }
  HostProcess& add(int pid, int parent, const std::string& name, std::chrono::seconds started) {
    return host.processes[pid] = {{pid, static_cast<std::uint64_t>(started.count())}, name, parent, Instant(started)};
  }
  [[nodiscard]] Pids found() const {
    Pids pids;
    for (const auto& process : find_main_processes(service, host)) pids.push_back(process.id.pid);
    return pids;
  }
};

struct Watching {
  ServiceWatch watch;
  Instant now{100s};
  NamedProcess process{{10, 1}, "server"};

  ServiceWatch::Output feed(const ServiceWatch::Input& input) { return watch.step(input, now); }
  ServiceWatch::Output ran(const std::string& resource, const std::string& task, const std::string& unit = "") {
    auto op = testing::operation(resource, task, task == "monitor" ? 10s : 0s);
    op.type = "custom";
    return feed(RunEnded{op, 0, now, unit});
  }
  ServiceWatch::Output finish_scan() {
    auto out = feed(ServiceWatch::Found{{{"a", process}}});
    now += ServiceWatch::scan_pause;
    return out;
  }
};
}  // namespace

TEST_CASE_METHOD(SearchedHost,
                 "a daemon and its wrapper are found by their start time, without workers and cron jobs") {
  add(10, 1, "wrapper", 100s);
  add(11, 10, "server", 100s);
  add(12, 11, "server", 100s);
  add(13, 5, "backup", 100s);
  add(14, 1, "later", 102s);
  add(15, 1, "other", 100s).resource = "web";
  CHECK(found() == Pids{10, 11});
}

TEST_CASE_METHOD(SearchedHost, "a daemon that was running before the probe is found") {
  auto& process = add(10, 1, "postgres", 50s);
  add(11, 1, "other", 50s).command_line = "other -D /srv/db2";
  service.paths["data"] = "/srv/db";
  CHECK(found().empty());
  SECTION("by its environment") { process.resource = "db"; }
  SECTION("by an argument") { process.command_line = "postgres --data=/srv/db -v"; }
  SECTION("by its directory") { process.directory = "/srv/db"; }
  SECTION("by its program") { service.type = "pgsqlms"; }
  SECTION("by a PID file with the resource's name") { host.pid_files["/run/anything_db.pid"] = 10; }
  SECTION("by a PID file with the agent's name") { host.pid_files["/run/custom/main.pid"] = 10; }
  SECTION("by the name of its predecessor") { service.exited = {{{9, 40}, "postgres"}}; }
  CHECK(found() == Pids{10});
}

TEST_CASE_METHOD(SearchedHost, "a configured PID file replaces the guesses unless it is stale") {
  for (int pid = 10; pid < 30; ++pid) add(pid, 1, "server", 100s);
  service.paths["pidfile"] = "/srv/lock";
  host.pid_files["/srv/lock"] = 29;
  CHECK(found() == Pids{29});
  host.pid_files["/srv/lock"] = 99;
  CHECK(found().size() == max_main_processes);
}

TEST_CASE_METHOD(SearchedHost, "a process that a monitor has left behind is not watched") {
  auto& process = add(10, 1, "logger", 200s);
  process.resource = "db";
  process.agent_task = "monitor";
  CHECK(found().empty());
}

TEST_CASE_METHOD(SearchedHost, "a restarted daemon is preferred to older daemons with the same name") {
  for (int pid = 10; pid < 30; ++pid) add(pid, 1, "server", pid < 20 ? 100s : 150s);
  add(40, 1, "server", 200s);
  service.exited = {{{9, 100}, "server"}};
  CHECK(found().at(0) == 40);
}

TEST_CASE_METHOD(SearchedHost, "only a configured PID file or the agent's variables make a process certain") {
  auto& process = add(10, 1, "custom", 100s);
  CHECK_FALSE(find_main_processes(service, host).at(0).is_certain);
  SECTION("variables") { process.resource = "db"; }
  SECTION("PID file") {
    service.paths["pidfile"] = "/srv/lock";
    host.pid_files["/srv/lock"] = 10;
  }
  CHECK(find_main_processes(service, host).at(0).is_certain);
}

TEST_CASE_METHOD(Watching, "an event names the process only if it certainly belongs to the resource") {
  process.is_certain = GENERATE(false, true);
  ran("a", "start");
  finish_scan();
  const auto event = feed(ServiceWatch::Exited{process.id}).triggers.at(0).event;
  CHECK(event.is(msg::monitoring::process_exited) == process.is_certain);
  CHECK(event.is(msg::monitoring::possible_process_exited) != process.is_certain);
}

TEST_CASE_METHOD(Watching, "the search for a successor uses the name that the daemon had after its exec") {
  ran("a", "start");
  feed(ServiceWatch::Found{{{"a", {process.id, "sh"}}}});
  now += ServiceWatch::repeat_delay;
  REQUIRE(feed(Tick{}).search.size() == 1);
  finish_scan();
  CHECK_FALSE(watch.next_deadline());
  feed(ServiceWatch::Exited{process.id});
  CHECK(ran("a", "monitor").search.at(0).exited.at(0).name == "server");
}

TEST_CASE_METHOD(Watching, "the name of an exited daemon is kept until the resource stops") {
  SECTION("after a restart of the resource manager") { feed(ServiceWatch::Restored{{"a", process}, true}); }
  SECTION("after an exit") {
    feed(ServiceWatch::Restored{{"a", process}});
    CHECK(feed(ServiceWatch::Exited{process.id}).removed.empty());
  }
  for (int pid = 20; pid < 40; ++pid) {
    feed(ServiceWatch::Restored{{"a", {{pid, 2}, "unrelated"}}});
    feed(ServiceWatch::Exited{{pid, 2}});
  }
  CHECK(ran("a", "monitor").search.at(0).exited.at(0).name == "server");
  CHECK(ran("a", "stop").removed.size() == 2);
}

TEST_CASE_METHOD(Watching, "many starts share one scan, and Dummy needs none") {
  CHECK(feed(RunEnded{testing::operation("dummy", "start"), 0, now, ""}).search.empty());
  std::size_t searches = 0;
  for (int i = 0; i < 2000; ++i) searches += ran(std::to_string(i), "start").search.size();
  CHECK(searches == 1);
  CHECK(finish_scan().search.empty());
  CHECK(watch.next_deadline() == now);
  CHECK(feed(Tick{}).search.size() == 1999);
}

TEST_CASE_METHOD(Watching, "only the first monitor and the monitors after an exit cause a scan") {
  ran("a", "start");
  CHECK(finish_scan().added.size() == 1);
  CHECK(ran("a", "monitor").search.size() == 1);
  CHECK(finish_scan().added.empty());
  CHECK(ran("a", "monitor").search.empty());
  feed(ServiceWatch::Exited{process.id});
  CHECK(ran("a", "monitor").search.size() == 1);
}

TEST_CASE_METHOD(Watching, "a zombie triggers the monitor again when it is reaped") {
  feed(ServiceWatch::Restored{{"a", process}});
  CHECK(feed(ServiceWatch::Exited{process.id, true}).triggers.size() == 1);
  CHECK(feed(ServiceWatch::Exited{process.id, false}).triggers.size() == 1);
  CHECK_FALSE(watch.is_watched(process.id));
}

TEST_CASE_METHOD(Watching, "a stop ends only the watches of its resource, also during a scan") {
  for (const auto* resource : {"a", "b"}) feed(ServiceWatch::Restored{{resource, process}});
  ran("a", "promote");
  CHECK(ran("a", "stop").removed.size() == 1);
  CHECK(finish_scan().added.empty());
  const auto triggers = feed(ServiceWatch::Exited{process.id}).triggers;
  REQUIRE(triggers.size() == 1);
  CHECK(triggers[0].resource == "b");
}

TEST_CASE_METHOD(Watching, "a unit triggers its monitor when its state changes or signals were lost") {
  CHECK(ran("a", "start", "web.service").search.empty());
  CHECK(feed(ServiceWatch::UnitSignal{"web.service", "active"}).triggers.empty());
  CHECK(feed(ServiceWatch::UnitSignal{"other.service", "failed"}).triggers.empty());
  CHECK(feed(ServiceWatch::UnitSignal{"web.service", "failed"}).triggers.size() == 1);
  CHECK(feed(ServiceWatch::SignalsLost{}).triggers.size() == 1);
  ran("a", "stop", "web.service");
  CHECK(feed(ServiceWatch::UnitSignal{"web.service", "inactive"}).triggers.empty());
}
