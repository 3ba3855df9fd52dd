// What the daemon's shell must get right without a cluster: the ring number on disk, which node this host is.
#include <sys/stat.h>

#include <catch2/catch.hpp>
#include <filesystem>

#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "membership/daemon/arbiter_link.hpp"
#include "membership/daemon/local_node.hpp"
#include "membership/daemon/report.hpp"
#include "membership/daemon/ring_store.hpp"
#include "membership/daemon/setup.hpp"
#include "tests/unit/common/io/scratch.hpp"

using namespace relevo;
using namespace relevo::membership;

namespace {

const NodeId self(2);

std::uint64_t load(const Scratch& dir, Notes* notes = nullptr) {
  io::Loop loop;
  Notes mine;
  return RingStore(loop, dir.path(), self).load(notes == nullptr ? mine : *notes);
}

void spoil(const std::string& path, const std::string& content) { REQUIRE(io::write_file_durably(path, content, 0600)); }

}  // namespace

TEST_CASE("ring store: what is loaded is never smaller than any number that was stored", "[daemon]") {
  const Scratch dir;
  CHECK(load(dir) == 0);
  io::Loop loop;
  RingStore store(loop, dir.path(), self);
  std::uint64_t writes = 0;
  std::string last;
  for (std::uint64_t seq = 4; seq < 1000; seq += 4) {
    REQUIRE(store.store(seq));
    CHECK(load(dir) >= seq);
    const auto text = io::read_file(dir / "ringid_2").value();
    if (text != last) ++writes;
    last = text;
    run_until(loop, [] { return false; }, 1ms);
  }
  CHECK(writes < 40);  // 249 rings, a write for a block of them
}

TEST_CASE("ring store: a number far ahead, as other nodes may bring it, is durable at once", "[daemon]") {
  const Scratch dir;
  io::Loop loop;
  RingStore store(loop, dir.path(), self);
  REQUIRE(store.store(4));
  REQUIRE(store.store(40));       // the helper thread may reserve the next block now
  REQUIRE(store.store(100'000));  // and must not take this one back
  run_until(loop, [] { return false; }, 20ms);
  CHECK(load(dir) >= 100'000);
}

TEST_CASE("ring store: a restart during the same boot continues after the last used number", "[daemon]") {
  const Scratch dir;
  io::Loop loop;
  Notes notes;
  RingStore first(loop, dir.path(), self, dir.path());
  REQUIRE(first.load(notes) == 0);
  REQUIRE(first.store(4));
  REQUIRE(first.store(8));
  RingStore second(loop, dir.path(), self, dir.path());
  SECTION("and needs no write") {
    CHECK(second.load(notes) == 8);
    CHECK(second.has(13));
  }
  SECTION("unless the host has rebooted") {
    spoil(dir / "ringid_2.used", fmt::format("another-boot {} 8\n", 4 + ring_block));
    CHECK(second.load(notes) == 4 + ring_block);
  }
  SECTION("unless a release that ignores the file has run in between") {
    REQUIRE(RingStore(loop, dir.path(), self).store(2000));
    CHECK(second.load(notes) == 2000 + ring_block);
  }
}

TEST_CASE("ring store: either copy alone is enough, and a lost one costs a block", "[daemon]") {
  for (const std::string damaged : {"ringid_2", "ringid_2.bak"}) {
    for (const std::string content : {"", "relevo ring number 1\nnode 2\nreserved 1\nchecksum 0000000000000000\n", "\xff\xfe"}) {
      const Scratch dir;
      io::Loop loop;
      REQUIRE(RingStore(loop, dir.path(), self).store(500));
      spoil(dir / damaged, content);
      Notes notes;
      CHECK(load(dir, &notes) >= 500 + ring_block);
      REQUIRE(notes.size() == 1);
      CHECK(notes[0].level == Level::warning);
      CHECK(notes[0].message.text().find(damaged) != std::string::npos);
    }
  }
}

TEST_CASE("ring store: the only good copy is never overwritten in its place", "[daemon]") {
  const Scratch dir;
  io::Loop loop;
  RingStore store(loop, dir.path(), self);
  REQUIRE(store.store(4));
  REQUIRE(std::filesystem::remove(dir / "ringid_2.bak"));
  REQUIRE(io::make_directories(dir / "ringid_2.bak/in-the-way"));
  REQUIRE(store.store(5000));  // one copy is enough
  const auto only = io::read_file(dir / "ringid_2").value();
  CHECK_FALSE(store.store(100'000));
  CHECK(io::read_file(dir / "ringid_2").value() == only);
  std::filesystem::remove_all(dir / "ringid_2.bak");
  REQUIRE(store.store(100'000));
  CHECK(io::read_file(dir / "ringid_2").value() == io::read_file(dir / "ringid_2.bak").value());
}

TEST_CASE("ring store: with both copies damaged it says so twice and claims nothing", "[daemon]") {
  const Scratch dir;
  spoil(dir / "ringid_2", "x");
  spoil(dir / "ringid_2.bak", ring_file_text(NodeId(3), 77));  // of another node
  Notes notes;
  CHECK(load(dir, &notes) == 0);
  CHECK(notes.size() == 2);
}

TEST_CASE("ring store: no cut or changed byte of a file passes for a number", "[daemon]") {
  const auto text = ring_file_text(self, 123456);
  CHECK(parse_ring_file(text, self).value() == 123456);
  for (std::size_t n = 0; n < text.size(); ++n) {
    CHECK_FALSE(parse_ring_file(text.substr(0, n), self));
    auto changed = text;
    changed[n] = static_cast<char>(changed[n] ^ 1);
    CHECK_FALSE(parse_ring_file(changed, self));
  }
  CHECK_FALSE(parse_ring_file(text + "\n", self));
}

TEST_CASE("ring store: a folder that takes no file is an error", "[daemon]") {
  io::Loop loop;
  RingStore store(loop, "/nonexistent/state", self);
  const auto stored = store.store(4);
  REQUIRE_FALSE(stored);
  CHECK(stored.error().message.find("/nonexistent/state/ringid_2") != std::string::npos);
}

namespace {

config::ClusterConfig cluster(const std::vector<std::pair<std::string, std::string>>& nodes) {
  config::ClusterConfig c;
  std::uint32_t id = 0;
  for (const auto& [name, address] : nodes) c.nodes.push_back({NodeId(++id), name, {address}, 1});
  return c;
}

Result<NodeId> find(const config::ClusterConfig& c, const HostFacts& host) {
  return find_local_node(c, resolve_nodes(c).value(), host);
}

}  // namespace

TEST_CASE("setup: the shortest time-out of a link counts, also where a link has its own", "[daemon]") {
  config::TotemConfig totem;
  totem.link_timeout = 200ms;
  CHECK(shortest_link_timeout(totem) == 200ms);
  totem.links.resize(2);
  totem.links[0].timeout = 900ms;
  CHECK(shortest_link_timeout(totem) == 200ms);
  totem.links[1].timeout = 80ms;
  CHECK(shortest_link_timeout(totem) == 80ms);
}

TEST_CASE("local node: the host name decides, whole or short, before any address", "[daemon]") {
  const auto c = cluster({{"alpha", "10.0.0.1"}, {"beta.example.com", "10.0.0.2"}, {"gamma", "10.0.0.3"}});
  const auto address = *parse_ip("10.0.0.3");
  CHECK(find(c, {"beta.example.com", {address}}).value() == NodeId(2));
  CHECK(find(c, {"Alpha.Example.org", {address}}).value() == NodeId(1));
  CHECK(find(c, {"beta", {address}}).value() == NodeId(2));
  CHECK(find(c, {"unknown", {address}}).value() == NodeId(3));
}

TEST_CASE("local node: an address that serves as a name is compared whole", "[daemon]") {
  const auto c = cluster({{"10.0.0.1", "10.0.0.1"}, {"10.0.0.2", "10.0.0.2"}});
  CHECK(find(c, {"host", {*parse_ip("10.0.0.2")}}).value() == NodeId(2));
  CHECK_FALSE(find(c, {"10.9.9.9", {}}));
}

TEST_CASE("local node: when nothing fits, the error says what was looked for", "[daemon]") {
  const auto c = cluster({{"alpha", "10.0.0.1"}, {"beta", "10.0.0.2"}});
  const auto found = find(c, {"omega", {*parse_ip("10.0.0.9")}});
  REQUIRE_FALSE(found);
  CHECK(found.error().message.find("omega") != std::string::npos);
  CHECK(found.error().message.find("alpha, beta") != std::string::npos);
}

TEST_CASE("addresses: names resolve, link n gets port + n, what does not resolve is named", "[daemon]") {
  auto c = cluster({{"alpha", "localhost"}});
  c.nodes[0].addresses.push_back("fd00::7");
  const auto resolved = resolve_nodes(c).value();
  CHECK(resolved.at(NodeId(1))[0].port == 5405);
  CHECK(to_string(resolved.at(NodeId(1))[1]) == "[fd00::7]:5406");
  c.nodes[0].addresses[1] = "no.such.name.invalid";
  const auto missing = resolve_nodes(c);
  REQUIRE_FALSE(missing);
  CHECK(missing.error().message.find("node 1 (alpha): ring1_addr") != std::string::npos);
  CHECK(missing.error().message.find("no.such.name.invalid") != std::string::npos);
}

TEST_CASE("names: what does not resolve is where it was last, everything else is asked for", "[daemon]") {
  const auto c = cluster({{"alpha", "10.0.0.1"}, {"beta", "no.such.name.invalid"}});
  const auto known = parse_names("no.such.name.invalid 10.0.0.2\n10.0.0.1 10.9.9.9\nnonsense\nalpha alpha\n");
  REQUIRE(known.size() == 2);
  std::vector<std::string> remembered;
  const auto all = resolve_nodes(c, known, &remembered).value();
  CHECK(to_string(all.at(NodeId(1))[0]) == "10.0.0.1:5405");
  CHECK(to_string(all.at(NodeId(2))[0]) == "10.0.0.2:5405");
  CHECK(remembered == std::vector<std::string>{"no.such.name.invalid"});
  CHECK(names_text(names_of(c, all)) == "no.such.name.invalid 10.0.0.2\n");
}

TEST_CASE("arbiter link: why there is no connection is kept for the report", "[daemon]") {
  const Scratch dir;
  io::Loop loop;
  NeighborResolver neighbors(loop);
  ArbiterLink link(loop, neighbors, dir / "arbiter.token", [](const stack::Input&) {});
  config::DeviceConfig device;
  device.configured = true;
  device.host = "127.0.0.1";
  device.port = 1;
  link.configure(device);
  REQUIRE(run_until(loop, [&] { return !link.trouble().empty(); }));
  CHECK_THAT(link.trouble().text(),
             Catch::Contains("the arbiter's token is missing. Run 'relevo-arbiter add-cluster'"));
  CHECK_FALSE(link.has_token());
  ShellFacts facts;
  facts.arbiter_trouble = link.trouble();
  CHECK_THAT(status_report({}, {}, facts), Catch::Contains("\"device_trouble\": \"" + link.trouble().text()) &&
                                               Catch::Contains("\"device_has_token\": false"));

  link.perform({arbiter::Connect{}});
  CHECK(run_until(loop, [&] { return link.trouble().text() == "127.0.0.1:1: Connection refused"; }));
  device.configured = false;
  link.configure(device);
  CHECK(link.trouble().empty());
}
