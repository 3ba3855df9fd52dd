// The shortcuts for large clusters give the same results as the slow, obvious ways.
#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "common/base/rng.hpp"
#include "common/io/file.hpp"
#include "resmgr/cib/configuration_only.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/client/differences.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/daemon/actives_journal.hpp"
#include "resmgr/daemon/event_log_queue.hpp"
#include "tests/unit/resmgr/cib/sample.hpp"
#include "tests/unit/resmgr/controller/alone.hpp"

namespace relevo::controller::testing {
namespace {

struct ScratchDirectory {
  ScratchDirectory() { std::filesystem::create_directories(path); }
  ScratchDirectory(const ScratchDirectory&) = delete;
  ScratchDirectory& operator=(const ScratchDirectory&) = delete;
  ~ScratchDirectory() {
    std::error_code ignored;
    std::filesystem::remove_all(path, ignored);
  }

  std::string path = fmt::format("{}/relevo-scale-{}", std::filesystem::temp_directory_path().string(), ::getpid());
};

cib::Document cib_with_status() {
  return cib::sample::document(
      cib::sample::wrap(cib::sample::configuration(), R"(<status><node_state id="1"/><node_state id="2"/></status>)"));
}

std::string dummy(std::uint64_t number) {
  return fmt::format(R"(<primitive id="r{}" class="ocf" provider="heartbeat" type="Dummy"/>)", number);
}

cib::Operation random_operation(const cib::Document& document, Rng& rng) {
  const std::vector<std::string> targets{"resources",
                                         "resources",
                                         "configuration",
                                         "tags",
                                         "/cib/configuration/resources",
                                         "/cib/configuration/resources/primitive[@id='r1']",
                                         "/cib/configuration/../status/node_state[@id='1']",
                                         "/cib/configuration/resources[1 * /cib/status/node_state/@id]",
                                         "/cib/configuration/tags | //node_state"};
  const std::vector<std::string> parts{dummy(0), dummy(1), dummy(2), "", "<tags/>", "<resources/>", "<status/>"};
  if (rng.chance(1, 10)) return cib::version_guard(document);
  return {static_cast<cib::Verb>(rng.below(6)), targets[rng.below(targets.size())], parts[rng.below(parts.size())],
          rng.chance(1, 2), rng.chance(1, 2)};
}

std::vector<std::string> saved_resources(const std::string& path) {
  const auto saved = resmgr::load_actives(path).value();
  std::vector<std::string> ids(saved.operations.size());
  std::ranges::transform(saved.operations, ids.begin(), &executor::Operation::resource);
  std::ranges::sort(ids);
  return ids;
}

/// Returns a node that is running the first probes of 200 resources.
Alone probing_many_resources() {
  auto node = with_configuration("", "", 1);
  std::string resources;
  for (std::uint64_t i = 0; i < 200; ++i) resources += dummy(i);
  node.ask(1, ApplyRequest{cib::sample::change(
                  {{cib::Verb::replace, "resources", "<resources>" + resources + "</resources>"}})});
  node.stored();
  REQUIRE_FALSE(node.commands.empty());
  return node;
}

}  // namespace

TEST_CASE("a change that is applied in place gives the same CIB as one that is applied to a copy") {
  Rng rng(1);
  auto document = cib_with_status();
  int committed = 0;
  for (int round = 0; round < 3000; ++round) {
    const auto change = cib::sample::change({random_operation(document, rng), random_operation(document, rng)});
    const auto expected = cib::apply(document, change);
    const auto tried = cib::try_change(document, change);
    REQUIRE(tried.has_value() == expected.has_value());
    if (!tried || !cib::ignores_status(change)) continue;
    cib::commit_in_place(document, change, *tried);
    REQUIRE(document.text() == expected->document.text());
    ++committed;
  }
  CHECK(committed > 100);
}

TEST_CASE("the configuration cannot be replaced with a status section") {
  CHECK_FALSE(
      cib::sample::run(cib_with_status(), {{cib::Verb::replace, "/cib/configuration", "<status/>"}}).has_value());
}

TEST_CASE("the operation history is the same with and without its index") {
  Rng rng(2);
  const auto plain = cib_with_status(), indexed = cib_with_status();
  HistoryIndex index;
  for (int round = 0; round < 1000; ++round) {
    const auto uuid = std::to_string(rng.below(3)), resource = fmt::format("r:{}", rng.below(5));
    const auto result = done(running(resource), static_cast<int>(rng.below(2)));
    const auto action = rng.below(12);
    for (auto view : {HistoryView(plain), HistoryView(indexed, &index)}) {
      if (action == 0)
        view.erase(uuid);
      else if (action == 1)
        replace_history(view, uuid, "n", {result});
      else if (action < 5)
        forget_resource(view, uuid, resource);
      else
        record(view, uuid, "n", result);
      REQUIRE(view.instances(view.node(uuid), "r").size() == recorded_resources(plain, uuid).size());
    }
    REQUIRE(indexed.text() == plain.text());
  }
}

TEST_CASE("a large cluster acknowledges a change before it plans, and sends no action of the outdated plan") {
  auto node = probing_many_resources();
  const auto probes = std::exchange(node.commands, {});
  node.ask(2, property("cluster-delay", "30s"));
  node.stored();
  REQUIRE(node.replies.back().id == 2);
  CHECK(std::holds_alternative<cib::Version>(node.replies.back().answer));
  const auto& probe = std::get<Execute>(probes.front()).operation;
  node.feed(done(probe, probe.expected_rc));
  CHECK(node.commands.empty());
  SECTION("the plan follows shortly") { node.pass(std::chrono::milliseconds(20)); }
  SECTION("a failure is planned for at once") { node.feed(done(std::get<Execute>(probes.back()).operation, 1)); }
  CHECK_FALSE(node.commands.empty());
}

TEST_CASE("a large cluster plans at once for the first of many failures, and once for the others") {
  auto node = probing_many_resources();
  const auto probes = std::exchange(node.commands, {});
  const auto fail_probe = [&](std::size_t i) { node.feed(done(std::get<Execute>(probes.at(i)).operation, 1)); };
  fail_probe(0);
  CHECK_FALSE(std::exchange(node.commands, {}).empty());
  for (std::size_t i = 1; i < 4; ++i) fail_probe(i);
  CHECK(node.commands.empty());
  node.pass(std::chrono::milliseconds(20));
  CHECK(node.commands.size() == 3);
}

TEST_CASE("a large cluster plans in a step of its own after a sync") {
  auto node = probing_many_resources();
  node.commands.clear();
  node.view();
  REQUIRE(node.core.is_synced());
  CHECK_FALSE(node.feed(Tick{}).planned);
  CHECK(node.commands.empty());
  node.now += std::chrono::milliseconds(15);
  CHECK(node.core.next_deadline() == node.now);
  CHECK(node.feed(Tick{}).planned);
}

TEST_CASE("a large history is trimmed only if it has expired entries") {
  const ScratchDirectory directory;
  const auto path = directory.path + "/history";
  resmgr::EventLogWriter writer(path);
  const auto write_megabytes = [&](int count, std::int64_t day) {
    for (int i = 0; i < 10 * count; ++i)
      writer.add(std::vector{events::event_entry({1700000000 + day * 86400}, {verbatim(std::string(100'000, 'x'))})});
    return events::decode(io::read_file(path).value()).size();
  };
  CHECK(write_megabytes(5, 0) == 50);
  CHECK(write_megabytes(1, 29) == 60);
  CHECK(write_megabytes(1, 31) < 50);
}

TEST_CASE("write_json gives the same text as the JSON library, also for invalid UTF-8") {
  Rng rng(5);
  constexpr std::string_view bytes = "a \"\\\n\t\x01\x7f\x80\x9f\xa9\xc3\xe2\xf0\xff";
  for (int round = 0; round < 5000; ++round) {
    std::string text(rng.below(12), ' ');
    for (char& byte : text) byte = bytes[rng.below(bytes.size())];
    const nlohmann::json value{{text, {{"cib", text}}}, {"list", {1, text}}, {"empty", nlohmann::json::object()}};
    REQUIRE(resmgr::write_json(value) == value.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
  }
}

TEST_CASE("every change of the active resources can be read back at once") {
  const ScratchDirectory directory;
  const auto path = directory.path + "/executor-state", journal_path = resmgr::actives_journal_path(path);
  resmgr::ActivesJournal journal(path);
  Rng rng(3);
  for (int round = 0; round < 230; ++round) {
    const auto resource = std::to_string(rng.below(40));
    REQUIRE(journal.save("n1", {{resource, rng.chance(3, 4) ? std::optional(running(resource)) : std::nullopt}}));
    if (round % 100 == 0) REQUIRE(journal.merge());
    REQUIRE(saved_resources(path) == journal.resources());
  }
  const std::vector before(journal.resources().begin(), journal.resources().end());
  REQUIRE(journal.save("n1", {{"last", running("last")}}));
  SECTION("an incomplete last record is ignored") {
    std::filesystem::resize_file(journal_path, std::filesystem::file_size(journal_path) - 1);
    CHECK(saved_resources(path) == before);
  }
  SECTION("the journal is ignored after an earlier release has rewritten the main file") {
    REQUIRE(resmgr::replace_private_file(path, as_text(resmgr::encode(resmgr::Actives{"n1", {running("only")}}))));
    CHECK(saved_resources(path) == std::vector<std::string>{"only"});
  }
  SECTION("after a merge, the main file alone has all resources") {
    REQUIRE(journal.merge());
    CHECK_FALSE(std::filesystem::exists(journal_path));
    CHECK(saved_resources(path) == journal.resources());
  }
}

TEST_CASE("a full history queue delays further changes and loses none") {
  const ScratchDirectory directory;
  const auto path = directory.path + "/history";
  io::Loop loop;
  resmgr::EventLogQueue queue(loop, path);
  auto document = cib_with_status();
  queue.set_baseline(document.disk_text());
  constexpr auto count = resmgr::EventLogQueue::max_configurations + 1;
  for (std::uint64_t i = 1; i <= count; ++i) {
    document = cib::sample::run(document, {{cib::Verb::create, "resources", dummy(i)}}).value().document;
    queue.add_configuration({document.disk_text(), true, i}, WallTime{1700000000});
  }
  bool is_ready = false;
  queue.when_ready([&] { is_ready = true; });
  CHECK_FALSE(is_ready);
  loop.offload([] {}, [&] { loop.stop(); }, io::Loop::Helping::configuration);
  loop.run();
  CHECK(is_ready);
  CHECK(events::decode(io::read_file(path).value()).size() == count);
}

TEST_CASE("a subscriber rebuilds each CIB from the differences") {
  Rng rng(4);
  std::string before;
  for (int round = 0; round < 1000; ++round) {
    std::string after(rng.below(30), ' ');
    for (char& letter : after) letter = "ab\n"[rng.below(3)];
    REQUIRE(resmgr::snapshot_from_event({{"cib_changes", resmgr::cib_changes(before, after)}}, before).value().cib ==
            after);
    before = after;
  }
  CHECK(resmgr::cib_changes("a\nb\nc\nd\n", "a\nb\nx\nd\n").dump() == R"([[0,4],"x\n",[6,2]])");
  CHECK_FALSE(resmgr::snapshot_from_event({{"cib_changes", resmgr::cib_changes("long\n", "long\n")}}, "a").has_value());
  CHECK_FALSE(resmgr::snapshot_from_event({{"cib_changes", nullptr}}, "a").has_value());
}

}  // namespace relevo::controller::testing
