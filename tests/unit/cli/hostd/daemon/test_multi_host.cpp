// Tests for operations that involve several hosts, such as stopping the cluster and adding or removing a host.
#include "tests/unit/cli/hostd/daemon/neighbour.hpp"

using namespace relevo;
using namespace relevo::test;

TEST_CASE("multi-host: reachable hosts are drained before they stop, and an unreachable host is reported", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1"), other(loop, "nodo2");
  other.book.put("host/nodo1", {{"key", host.key}, {"address", ""}}, "nodo1");
  other.start();
  host.book.put("host/nodo2", other.entry(other.port()), "nodo1");
  host.book.put("host/nodo3", {{"key", "gone"}, {"address", "127.0.0.1"}, {"port", 1U}}, "nodo1");
  for (auto* one : {&host, &other}) one->answers["node"] = {{"running", true}};
  host.answers["lost"] = {{"nodes", {"nodo3"}}};
  host.start();
  std::optional<hostd::Reply> end;
  host.host->execute("all", {{"verb", "stop"}, {"hosts", {"nodo1", "nodo2", "nodo3"}}},
                     {[](const std::string&) {}, [&](hostd::Reply reply) { end = std::move(reply); }});
  run_until(loop, [&] { return end.has_value(); });
  CHECK(end->message().find("nodo3") != std::string::npos);
  CHECK(host.told["empty"]["nodes"] == json{"nodo1", "nodo2"});
  for (const auto* one : {&host, &other}) {
    CHECK(std::count(one->asked.begin(), one->asked.end(), "stop") == 1);
    CHECK(one->told.at("leave") == host.told["empty"]);
  }
  const auto place = [&](const char* what) { return std::find(host.asked.begin(), host.asked.end(), what); };
  CHECK(place("leave") < place("empty"));
  CHECK(place("empty") < place("stop"));
}

TEST_CASE("multi-host: an error on one host is sent as it occurs, and the final reply marks it as reported",
          "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  host.book.put("host/nodo3", {{"key", "gone"}, {"address", "127.0.0.1"}, {"port", 1U}}, "nodo1");
  host.start();
  std::vector<std::string> said;
  std::optional<hostd::Reply> end;
  const auto tell = [&](const std::string& line) { said.push_back(line); };
  host.host->execute("all", {{"verb", "enable"}, {"hosts", {"nodo1", "nodo3"}}},
                     {tell, [&](hostd::Reply reply) { end = std::move(reply); },
                      [&](const UserMessage& error) { tell(error.text()); }});
  run_until(loop, [&] { return end.has_value(); });
  CHECK(said.size() == 2);
  CHECK(std::count(said.begin(), said.end(), "nodo1: Cluster Enabled") == 1);
  CHECK(end->body["told"] == true);
  CHECK(end->message().find("nodo3") != std::string::npos);
}

TEST_CASE("multi-host: if the local node is not running, a running node drains the nodes that are to stop", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1"), other(loop, "nodo2");
  other.book.put("host/nodo1", {{"key", host.key}, {"address", ""}}, "nodo1");
  other.answers["node"] = {{"running", true}};
  other.start();
  host.book.put("host/nodo2", other.entry(other.port()), "nodo1");
  host.start();
  bool is_over = false;
  host.host->execute("all", {{"verb", "stop"}, {"hosts", {"nodo1", "nodo2"}}},
                     {[](const std::string&) {}, [&](const hostd::Reply&) { is_over = true; }});
  run_until(loop, [&] { return is_over; });
  CHECK(other.told["empty"]["nodes"] == json{"nodo2"});
  CHECK(std::count(host.asked.begin(), host.asked.end(), "empty") == 0);
}

TEST_CASE("multi-host: a malformed request gets a reply with status 400", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  host.start();
  auto command = io::connect_unix(loop, host.root().hostd_socket());
  REQUIRE(command);
  std::string said;
  (*command)->start([&](const io::Frame& frame) { said = as_text(frame.payload); }, {});
  (*command)->send(cli::hostd::protocol::frame_request, as_bytes("[]"));
  run_until(loop, [&] { return !said.empty(); });
  CHECK(json::parse(said)["status"] == 400);
}

TEST_CASE("multi-host: a host name or address that contains shell syntax or resembles an option is rejected",
          "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  host.start();
  for (const auto* name : {"$(reboot)", "a b", "`id`", "-x", "a;b", "a'b", "a\nb", ""}) {
    std::optional<hostd::Reply> end;
    const auto ask = [&](const char* what, const json& words) {
      end.reset();
      host.host->execute(what, words, {{}, [&](hostd::Reply reply) { end = std::move(reply); }});
      run_until(loop, [&] { return end.has_value(); });
      return end->status;
    };
    CHECK(ask("look", {{"hosts", {{name, {{"address", "127.0.0.1"}}}}}}) == 400);
    if (*name != '\0') CHECK(ask("invite", {{"address", name}}) == 400);
  }
}

TEST_CASE("multi-host: removing a host replaces the session key and certificate, and key files have mode 0600",
          "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  host.book.put("host/nodo1", host.entry(1), "nodo1");
  host.book.put("host/nodo2", {{"key", "AAAA"}, {"address", ""}}, "nodo1");
  host.book.put("session/key", "old", "nodo1");
  host.start();
  const auto certificate = [&] {
    return resmgr::text_of(host.host->shared_data().store().get("web/certificate"), "certificate");
  };
  run_until(loop, [&] { return !certificate().empty(); });
  const auto before = certificate();
  std::optional<hostd::Reply> end;
  host.host->execute("part", {{"hosts", {"nodo2"}}}, {{}, [&](hostd::Reply reply) { end = std::move(reply); }});
  run_until(loop, [&] { return end.has_value(); });
  CHECK(end->ok());
  CHECK(host.host->shared_data().store().names("host/") == std::vector<std::string>{"nodo1"});
  CHECK(host.host->shared_data().store().get("session/key") != "old");
  CHECK(certificate() != before);
  using std::filesystem::perms;
  constexpr auto own = perms::owner_read | perms::owner_write, group = perms::group_read | perms::group_write;
  const auto mode = [](const std::string& path) { return std::filesystem::status(path).permissions(); };
  CHECK(mode(hostd::shared_store_file(host.root())) == own);
  CHECK(mode(host.identity_file()) == own);
  CHECK(mode(host.root().hostd_socket()) == (own | group));
}

TEST_CASE("multi-host: removing all hosts also removes an entry that has the local key under another host's name",
          "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1.example.com");
  for (const auto* name : {"nodo1", "nodo1.example.com", "nodo2"})
    host.book.put(std::string("host/") + name, host.entry(1), "");
  host.start();
  CHECK(host.host->shared_data().own_name() == "nodo1.example.com");
  bool is_over = false;
  host.host->execute("part", {{"hosts", json::array()}}, {{}, [&](const hostd::Reply&) { is_over = true; }});
  run_until(loop, [&] { return is_over; });
  CHECK(host.host->shared_data().store().names("host/") == std::vector<std::string>{"nodo1", "nodo1.example.com"});
}

TEST_CASE("multi-host: a host keeps its address entry when a joining host has a conflicting entry for it", "[hostd]") {
  io::Loop loop;
  Neighbour old(loop, "nodo1"), fresh(loop, "nodo3", "127.0.0.3");
  old.book.put("host/nodo1", old.entry(1), "nodo0");
  // The new host's entry for nodo1 gets the same counter. The greater host name wins such a tie.
  fresh.book.put("host/nodo1", nullptr, "nodo3");
  old.start();
  fresh.start();
  std::optional<hostd::Reply> end;
  old.host->execute("join",
                    {{"hosts", {{"nodo3", fresh.entry(fresh.port())}}}, {"user", "hacluster"}, {"password", "x"}},
                    {{}, [&](hostd::Reply reply) { end = std::move(reply); }});
  run_until(loop, [&] { return end.has_value(); });
  REQUIRE(end->body["nodo3"]["status"] == 200);
  CHECK(old.host->shared_data().store().get("host/nodo1") == old.entry(old.port()));
  CHECK(fresh.host->shared_data().store().get("host/nodo1") == old.entry(old.port()));
}

TEST_CASE("multi-host: a node whose entry has only a key adds its address to the shared data", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  host.book.put("host/nodo1", {{"key", host.key}, {"address", ""}}, "nodo2");
  host.answers["node"] = {{"nodes", json::array({{{"name", "nodo1"}, {"address", "127.0.0.1"}}})}};
  host.start();
  run_until(loop, [&] { return host.host->shared_data().store().get("host/nodo1")["address"] == "127.0.0.1"; });
}

TEST_CASE("multi-host: a host rejects an invitation from another host with the same name", "[hostd]") {
  io::Loop loop;
  Neighbour first(loop, "debian"), copy(loop, "debian", "127.0.0.2");
  first.start();
  copy.start();
  const auto ask = [&loop](Neighbour& host, const char* what, const json& words) {
    std::optional<hostd::Reply> end;
    host.host->execute(what, words, {{}, [&](hostd::Reply reply) { end = std::move(reply); }});
    run_until(loop, [&] { return end.has_value(); });
    return *end;
  };
  const auto invited = ask(first, "invite", {{"address", "127.0.0.1"}});
  REQUIRE(invited.ok());
  CHECK(ask(copy, "accept", {{"line", invited.body["line"]}}).message().starts_with("both hosts are named debian"));
  CHECK(first.host->shared_data().store().get("host/debian").dump().find(copy.key) == std::string::npos);
}

TEST_CASE("multi-host: a query of the host states cannot make a helper test a port", "[hostd]") {
  io::Loop loop;
  Neighbour host(loop, "nodo1");
  host.start();
  const hostd::NodeQuery query{.hosts = {"nodo1"}, .ring = true, .ports = {{"127.0.0.1", 5405}}};
  host.host->execute("states", hostd::encode(query), {{}, [](const hostd::Reply&) {}});
  run_until(loop, [&] { return host.told["node"]["ring"] == true; });
  CHECK(host.told["node"]["ports"].empty());
}
