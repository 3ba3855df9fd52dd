// Tests for the checks that a cluster setup makes before it changes anything, and for resuming an interrupted commit.
#include "cli/hostd/daemon/setup.hpp"

#include "cli/hostd/helper/staging.hpp"
#include "tests/unit/cli/hostd/daemon/neighbour.hpp"

using namespace relevo;
using namespace relevo::test;

namespace {

constexpr const char* config_text = R"(totem {
    version: 2
    cluster_name: c
}
nodelist {
    node {
        ring0_addr: 172.31.0.11
        name: nodo1
        nodeid: 1
    }
}
)";

struct Outcome {
  hostd::Reply reply;
  std::vector<std::string> lines;
  bool has_changed = false;
};

Outcome run_setup(io::Loop& loop, Neighbour& host, const json& words) {
  Outcome outcome;
  bool is_over = false;
  const hostd::Responder talk{[&](const std::string& line) { outcome.lines.push_back(line); },
                              [&](hostd::Reply reply) {
                                outcome.reply = std::move(reply);
                                is_over = true;
                              }};
  host.host->execute("setup", words, talk);
  run_until(loop, [&] { return is_over; });
  outcome.has_changed = std::count(host.asked.begin(), host.asked.end(), "prepare") > 0;
  return outcome;
}

/// Runs a setup on one host. `differs` overrides fields in the state report of an otherwise suitable host.
Outcome try_setup(const json& differs, bool force = false, const std::string& config = config_text) {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  host.answers["node"] = {{"time", loop.wall().seconds}, {"addresses", {"172.31.0.11"}}, {"version", RELEVO_VERSION}};
  host.answers["node"].update(differs);
  host.start();
  return run_setup(loop, host, {{"hosts", {"nodo1"}}, {"config", config}, {"force", force}});
}

void check_refused(const Outcome& outcome, const std::string& why) {
  INFO(outcome.reply.message());
  CHECK_FALSE(outcome.reply.ok());
  CHECK(outcome.reply.message().find(why) != std::string::npos);
  CHECK_FALSE(outcome.has_changed);
}

}  // namespace

TEST_CASE("setup: succeeds without warnings if all checks pass", "[hostd]") {
  const auto outcome = try_setup(json::object());
  CHECK(outcome.reply.ok());
  CHECK(outcome.has_changed);
  CHECK(outcome.lines == std::vector<std::string>{"Cluster has been successfully set up."});
}

TEST_CASE("setup: each failed preflight check is reported before anything is changed", "[hostd]") {
  io::Loop loop;
  const auto now = loop.wall().seconds;
  check_refused(try_setup({{"time", now - 60}}), "s behind the local clock. Synchronize the clocks");
  check_refused(try_setup({{"time", now + 60}}, true), "s ahead of the local clock");
  check_refused(try_setup({{"addresses", {"172.31.0.12"}}}), "the address 172.31.0.11 is not configured on that host");
  check_refused(try_setup({{"running", true}}), "--force");
  check_refused(try_setup({{"configured", true}}), "--force");
  check_refused(try_setup({{"taken", {5405, 5405}}}), "nodo1: another program is using the cluster's UDP port 5405");
  check_refused(try_setup({{"taken", {5405}}}, true), "UDP port 5405");
  check_refused(try_setup(json::object(), false, "totem {\n"), "line 1");
}

TEST_CASE("setup: with --force, the port may be in use by the running cluster that will be replaced", "[hostd]") {
  CHECK(try_setup({{"running", true}, {"taken", {5405}}}, true).reply.ok());
}

TEST_CASE("setup: a single host causes no warning about different releases", "[hostd]") {
  CHECK(try_setup({{"version", "0.0.1"}}).lines.size() == 1);
}

TEST_CASE("setup: adjacent protocol levels cause a warning, and a larger difference is refused even with --force",
          "[hostd]") {
  const auto with_a_newer = [](unsigned levels, bool force) {
    io::Loop loop;
    Neighbour host(loop, "nodo1"), other(loop, "nodo2");
    const json state{{"time", loop.wall().seconds}, {"addresses", {"172.31.0.11"}}};
    host.answers["node"] = other.answers["node"] = state;
    host.answers["node"].update({{"version", "1.2.0"}, {"level", 3}});
    other.answers["node"].update({{"version", "1.5.0"}, {"level", 3 + levels}});
    other.book.put("host/nodo1", {{"key", host.key}, {"address", ""}}, "nodo1");
    other.start();
    host.book.put("host/nodo2", other.entry(other.port()), "nodo1");
    host.start();
    return run_setup(loop, host, {{"hosts", {"nodo1", "nodo2"}}, {"config", config_text}, {"force", force}});
  };
  const auto near = with_a_newer(1, false);
  CHECK(near.reply.ok());
  CHECK(near.lines.front() ==
        "Warning: the hosts run different releases of Relevo (nodo1: 1.2.0, nodo2: 1.5.0). Upgrade all hosts to the "
        "newest release");
  for (const bool force : {false, true})
    check_refused(with_a_newer(2, force),
                  "nodo1 runs Relevo 1.2.0 and nodo2 runs Relevo 1.5.0. These releases are not compatible. "
                  "Upgrade nodo1 first");
}

TEST_CASE("setup: a joining host is refused if its release is incompatible with that of the local host", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1"), other(loop, "nodo2");
  other.answers["node"] = {{"time", loop.wall().seconds}, {"version", "9.0"}, {"level", 200}};
  other.book.put("host/nodo1", {{"key", host.key}, {"address", ""}}, "nodo1");
  other.start();
  host.book.put("host/nodo2", other.entry(other.port()), "nodo1");
  host.start();
  check_refused(run_setup(loop, host, {{"hosts", {"nodo2"}}, {"config", config_text}, {"join", true}}),
                "nodo2 runs Relevo 9.0. These releases are not compatible. Upgrade nodo1 first");
}

TEST_CASE("setup: a node name that resolves to a loopback address is refused, even with --force", "[hostd]") {
  const std::string config =
      "totem {\nversion: 2\ncluster_name: c\n}\nnodelist {\nnode {\nring0_addr: nodo1\nname: nodo1\nnodeid: 1\n}\n"
      "node {\nring0_addr: nodo2\nname: nodo2\nnodeid: 2\n}\n}\n";
  const auto resolved = [](const json& first, const json& second) {
    return json{{"resolved", {{"nodo1", first}, {"nodo2", second}}}};
  };
  const auto one = [](const char* ip) { return json::array({ip}); };
  check_refused(try_setup(resolved(one("127.0.1.1"), one("172.31.0.12")), true, config), "loopback address 127.0.1.1");
  check_refused(try_setup(resolved(one("172.31.0.11"), json::array()), false, config), "nodo2 does not resolve");
  check_refused(try_setup(resolved(one("172.31.0.99"), one("172.31.0.12")), false, config), "172.31.0.99");
  CHECK(try_setup(resolved(one("172.31.0.11"), one("172.31.0.12")), false, config).reply.ok());
}

TEST_CASE("setup: a resumed commit does not destroy the files that it has installed", "[hostd]") {
  const io::Root root{
      (std::filesystem::temp_directory_path() / ("relevo-staging-" + std::to_string(::getpid()))).string()};
  int destroys = 0;
  const auto destroy = [&] {
    ++destroys;
    return Status{};
  };
  hostd::Staging staging(root);
  REQUIRE(staging.prepare({"1a", "nodo1"}, config_text, "key", ""));
  // A directory in place of this file makes the last write of the commit fail.
  const auto obstacle = root.state_dir() + "/prepared/last";
  std::filesystem::create_directories(obstacle);
  CHECK_FALSE(staging.commit("1a", destroy));
  CHECK(io::file_exists(root.corosync_conf()));
  std::filesystem::remove(obstacle);
  CHECK(staging.recover(destroy));
  CHECK_FALSE(staging.staged());
  CHECK(destroys == 1);
  std::filesystem::remove_all(root.prefix);
}
