// Tests how SharedData loads, saves and reports changes, and when the Replicator calls its `on_sync` callback.
#include "cli/hostd/daemon/replicator.hpp"
#include "cli/hostd/daemon/shared_data.hpp"
#include "tests/unit/cli/hostd/daemon/neighbour.hpp"

using namespace relevo;
using namespace relevo::test;

TEST_CASE("shared data: each change is saved before it is reported", "[hostd]") {
  using Change = hostd::SharedData::Change;
  io::Loop loop;
  const Neighbour host(loop, "nodo1");
  std::vector<Change> changes;
  hostd::SharedStore saved;
  hostd::SharedData data(hostd::shared_store_file(host.root()), {}, {"nodo1", host.key, 2224}, [&](Change change) {
    changes.push_back(change);
    saved = hostd::load_shared_store(host.root()).value();
  });

  data.write("role/ana", {{"role", "viewer"}});
  CHECK(saved.text() == data.store().text());

  hostd::SharedStore other;
  other.put("host/nodo2", {{"key", "key2"}}, "nodo2");
  data.merge(other.text());
  CHECK(saved.text() == data.store().text());
  CHECK(data.name_of("key2") == "nodo2");

  // Neither a repeated merge nor invalid text is a change.
  data.merge(other.text());
  data.merge("not JSON");
  CHECK(changes == std::vector{Change::written, Change::merged});
}

TEST_CASE("shared data: an invalid file is renamed, and the data starts empty", "[hostd]") {
  io::Loop loop;
  const Neighbour host(loop, "nodo1");
  const auto file = hostd::shared_store_file(host.root());
  REQUIRE(io::write_file_durably(file, "not JSON", 0600));
  CHECK(hostd::load_shared_store(host.root()).value().names("").empty());
  CHECK_FALSE(io::file_exists(file));
  CHECK(io::file_exists(file + ".bad"));
}

TEST_CASE("replicator: on_sync is not called before the initial synchronization has ended", "[hostd]") {
  io::Loop loop;
  const Neighbour host(loop, "nodo1");
  const auto identity = hostd::Identity::load(host.identity_file()).value();
  hostd::SharedData data(hostd::shared_store_file(host.root()), {}, {"nodo1", host.key, 2224},
                         [](hostd::SharedData::Change) {});
  hostd::Peers peers(loop, identity);
  int calls = 0;
  hostd::Replicator replicator(loop, data, peers, [&] { ++calls; });

  replicator.sync_with_all();
  CHECK(calls == 0);
  replicator.start();  // ends at once, because there is no other host
  CHECK(calls == 1);
  replicator.sync_with_all();
  CHECK(calls == 2);
}
