// Tests for one host's part in the coordinated stop of several hosts. A fake resource manager reports a preset state.
#include "cli/hostd/helper/coordinated_stop.hpp"

#include "tests/unit/cli/hostd/daemon/neighbour.hpp"

using namespace relevo;
using namespace relevo::test;

namespace {

class Manager {
 public:
  explicit Manager(io::Loop& loop) {
    std::filesystem::create_directories(root.run_dir());
    auto server = io::UnixServer::listen(loop, root.resmgr_socket(), 0600, [this](std::unique_ptr<io::Connection> one) {
      clients_.push_back(std::move(one));
      auto* client = clients_.back().get();
      client->start([this, client](const io::Frame& frame) { answer(*client, frame); }, [](const UserMessage&) {});
    });
    REQUIRE(server);
    server_ = std::move(*server);
  }
  ~Manager() {
    server_.reset();
    std::filesystem::remove_all(root.prefix);
  }

  const io::Root root{
      (std::filesystem::temp_directory_path() / ("relevo-leaving-" + std::to_string(::getpid()))).string()};
  std::map<std::string, std::string> marks;  ///< the `shutdown` attribute of each node
  bool idle = true;
  int queries = 0;

 private:
  void answer(io::Connection& client, const io::Frame& frame) {
    const auto order = resmgr::read_json(as_text(frame.payload));
    REQUIRE(order);
    ++queries;
    json out{{"id", resmgr::number_of(*order, "id")}, {"done", true}};
    if (resmgr::text_of(*order, "op") == "attribute")
      marks[resmgr::text_of(*order, "node")] = resmgr::text_of(*order, "value");
    else
      out["snapshot"] = resmgr::to_json(resmgr::Snapshot{cib(), "nodo1", "nodo1", true, {}, true, idle});
    client.send(resmgr::frame_reply, as_bytes(resmgr::write_json(out)));
  }
  [[nodiscard]] std::string cib() const {
    std::string states;
    for (const auto& [node, mark] : marks)
      states += fmt::format(
          R"(<node_state id="{0}" uname="{0}"><transient_attributes id="{0}"><instance_attributes id="s-{0}">)"
          R"(<nvpair id="n-{0}" name="shutdown" value="{1}"/></instance_attributes></transient_attributes></node_state>)",
          node, mark);
    return fmt::format(
        R"(<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.0"><configuration><crm_config/>)"
        R"(<nodes/><resources/><constraints/></configuration><status>{}</status></cib>)",
        states);
  }

  std::unique_ptr<io::UnixServer> server_;
  std::vector<std::unique_ptr<io::Connection>> clients_;
};

}  // namespace

TEST_CASE("coordinated stop: resumes after a restart, follows a marked node, and stops once the cluster is idle",
          "[hostd]") {
  io::Loop loop;
  Manager manager(loop);
  int stops = 0;
  {
    hostd::CoordinatedStop before(loop, manager.root, [&] { ++stops; });
    REQUIRE(before.begin({{"nodo1", "nodo2"}, "1766000000"}));
    CHECK_FALSE(before.has_begun());
  }
  manager.marks["nodo2"] = "1766000000";
  manager.idle = false;
  hostd::CoordinatedStop leaving(loop, manager.root, [&] { ++stops; });
  leaving.resume();
  run_until(loop, [&] { return manager.marks.contains("nodo1"); });
  CHECK(manager.marks["nodo1"] == "1766000000");
  run_until(loop, [&] { return leaving.has_begun(); });
  CHECK(stops == 0);
  manager.idle = true;
  run_until(loop, [&] { return stops > 0; });
  leaving.clear();
  CHECK_FALSE(leaving.has_begun());
  CHECK_FALSE(io::file_exists(manager.root.run_dir() + "/leaving.json"));
}

TEST_CASE("coordinated stop: the shutdown attribute of a different stop is ignored", "[hostd]") {
  io::Loop loop;
  Manager manager(loop);
  manager.marks["nodo2"] = "1";
  hostd::CoordinatedStop leaving(loop, manager.root, [] { FAIL("the stop callback ran"); });
  REQUIRE(leaving.begin({{"nodo1", "nodo2"}, "1766000000"}));
  // The host abandons the stop after ten checks that find no node with this stop's mark.
  run_until(loop, [&] { return !io::file_exists(manager.root.run_dir() + "/leaving.json"); });
  CHECK_FALSE(manager.marks.contains("nodo1"));
}

TEST_CASE("coordinated stop: no query follows a stop callback that ends the monitoring", "[hostd]") {
  io::Loop loop;
  Manager manager(loop);
  manager.marks["nodo1"] = "1766000000";
  std::function<void()> stop;
  hostd::CoordinatedStop leaving(loop, manager.root, [&] { stop(); });
  io::Timer timer(loop);
  bool has_waited = false;
  int queries_at_stop = 0;
  stop = [&] {
    leaving.clear();
    queries_at_stop = manager.queries;
    timer.after(std::chrono::milliseconds(1500), [&] { has_waited = true; });
  };
  REQUIRE(leaving.begin({{"nodo1", "nodo2"}, "1766000000"}));
  run_until(loop, [&] { return has_waited; });
  CHECK(manager.queries == queries_at_stop);
}
