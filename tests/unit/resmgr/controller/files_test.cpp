// The daemon's files: generations and signatures of the CIB, the list of running resources.
#include <catch2/catch.hpp>

#include <filesystem>
#include <fstream>

#include <unistd.h>

#include "resmgr/controller/replica/digest.hpp"
#include "resmgr/daemon/actives_file.hpp"
#include "resmgr/daemon/actives_journal.hpp"
#include "resmgr/daemon/cib_store.hpp"

using namespace relevo;
using namespace relevo::resmgr;
namespace fs = std::filesystem;

namespace {

struct Folder {
  fs::path path = fs::temp_directory_path() / fmt::format("relevo-files-{}", ::getpid());
  Folder() { fs::create_directories(path); }
  ~Folder() { fs::remove_all(path); }
  [[nodiscard]] std::string cib() const { return (path / "cib" / "cib.xml").string(); }
};

void write(const std::string& path, const std::string& text) {
  fs::create_directories(fs::path(path).parent_path());
  std::ofstream(path, std::ios::binary) << text;
}

std::string text_with_epoch(const std::string& epoch) {
  cib::Document cib;
  cib.root().attribute("epoch") = epoch.c_str();
  return cib.disk_text();
}

controller::Persist configuration(const std::string& epoch, std::uint64_t lineage) {
  controller::Persist write;
  write.cib = text_with_epoch(epoch);
  write.lineage = lineage;
  write.proven = true;
  return write;
}

}  // namespace

TEST_CASE("cib store: nothing there gives an empty configuration and says so", "[daemon]") {
  const Folder folder;
  const auto stored = CibStore(folder.cib()).load();
  CHECK(stored.lineage == 0);
  CHECK(stored.notes.size() == 1);
}

TEST_CASE("cib store: what was saved is loaded, with its lineage", "[daemon]") {
  const Folder folder;
  const CibStore store(folder.cib());
  REQUIRE(store.save(configuration("7", 12)).has_value());
  const auto stored = store.load();
  CHECK(stored.cib.version().epoch == 7);
  CHECK(stored.lineage == 12);
}

TEST_CASE("cib store: a file without signature is imported", "[daemon]") {
  const Folder folder;
  write(folder.cib(), text_with_epoch("9"));
  const auto stored = CibStore(folder.cib()).load();
  CHECK(stored.cib.version().epoch == 9);
  CHECK(stored.lineage == 0);
}

TEST_CASE("cib store: the verdicts on fence devices outlast a damaged CIB", "[daemon]") {
  const Folder folder;
  controller::Persist what;
  what.cib = text_with_epoch("5");
  what.device_trust = "verdicts";
  REQUIRE(CibStore(folder.cib()).save(what));
  write(folder.cib(), "torn");
  CHECK(CibStore(folder.cib()).load().device_trust == "verdicts");
}

TEST_CASE("cib store: the record of copies on absent nodes is stored and cleared", "[daemon]") {
  const Folder folder;
  controller::Persist what;
  what.cib = text_with_epoch("5");
  for (const auto* record : {R"(<node_state id="2"/>)", ""}) {
    what.absent_copies = record;
    REQUIRE(CibStore(folder.cib()).save(what));
    CHECK(CibStore(folder.cib()).load().absent_copies == record);
  }
}

TEST_CASE("cib store: a torn file falls back to the older generation, loudly", "[daemon]") {
  const Folder folder;
  const CibStore store(folder.cib());
  REQUIRE(store.save(configuration("7", 12)).has_value());
  REQUIRE(store.save(configuration("8", 13)).has_value());
  const auto half = text_with_epoch("8").substr(0, 60);
  write(folder.cib(), half);
  const auto stored = store.load();
  CHECK(stored.cib.version().epoch == 7);
  CHECK(stored.lineage == 12);
  REQUIRE_FALSE(stored.notes.empty());
  CHECK(stored.notes.back().level == Level::error);
  CHECK(fs::exists(folder.cib() + ".bad"));
}

TEST_CASE("cib store: damage without an older generation is told, and never taken for an empty configuration",
          "[daemon]") {
  const Folder folder;
  const CibStore store(folder.cib());
  REQUIRE(store.save(configuration("7", 12)).has_value());
  write(folder.cib(), text_with_epoch("6"));
  for (int start = 0; start < 2; ++start) {
    const auto stored = store.load();
    CHECK_FALSE(stored.damage.empty());
    CHECK(stored.notes.back().level == Level::error);
    CHECK(fs::exists(folder.cib() + ".bad"));
  }
  REQUIRE(store.save(configuration("8", 13)).has_value());  // another node's copy
  CHECK(store.load().damage.empty());
  CHECK(store.load().cib.version().epoch == 8);
}

TEST_CASE("cib store: a pair that does not fit together never replaces the older generation", "[daemon]") {
  const Folder folder;
  const CibStore store(folder.cib());
  REQUIRE(store.save(configuration("7", 12)).has_value());
  REQUIRE(store.save(configuration("8", 12)).has_value());
  write(folder.cib(), text_with_epoch("9"));  // the power went before its signature was there
  REQUIRE(store.save(configuration("9", 12)).has_value());
  write(folder.cib(), "torn");
  const auto stored = store.load();
  CHECK(stored.damage.empty());
  CHECK(stored.cib.version().epoch == 7);
}

TEST_CASE("cib store: a write that fails leaves both generations as they were", "[daemon]") {
  const Folder folder;
  const CibStore store(folder.cib());
  REQUIRE(store.save(configuration("7", 12)).has_value());
  REQUIRE(store.save(configuration("8", 12)).has_value());
  fs::create_directories(folder.cib() + ".new.sig/full");  // where the new signature would go
  CHECK_FALSE(store.save(configuration("9", 12)).has_value());
  CHECK(store.load().cib.version().epoch == 8);
  fs::remove_all(folder.cib() + ".new.sig");
  REQUIRE(store.save(configuration("9", 12)).has_value());
  CHECK(store.load().cib.version().epoch == 9);
}

TEST_CASE("cib store: where the configuration has been comes back, and what was not taken over is kept beside it",
          "[daemon]") {
  const Folder folder;
  const CibStore store(folder.cib());
  auto write_one = configuration("7", 12);
  write_one.trail = "0.1 ff:0.7";
  write_one.proven = false;
  write_one.unranked_epochs = 2;
  write_one.apart = controller::ApartFile{"cib.xml.apart-0.5", "<cib/>"};
  REQUIRE(store.save(write_one).has_value());
  const auto stored = store.load();
  CHECK(stored.trail == "0.1 ff:0.7");
  CHECK_FALSE(stored.proven);
  CHECK(stored.unranked_epochs == 2);
  CHECK(fs::exists(fs::path(folder.cib()).parent_path() / "cib.xml.apart-0.5"));
}

TEST_CASE("cib store: the first release's files are read as they are, and it reads ours", "[daemon]") {
  const Folder folder;
  const auto text = text_with_epoch("7");
  write(folder.cib(), text);
  write(folder.cib() + ".sig", "relevo cib signature 1\ndigest " + controller::text_digest(text) + "\nlineage 12\n");
  const CibStore store(folder.cib());
  const auto stored = store.load();
  CHECK(stored.damage.empty());
  CHECK(stored.lineage == 12);
  CHECK(stored.proven);
  CHECK(stored.trail.empty());
  auto next = configuration("8", 13);
  next.trail = "0.7 ff:0.8";
  REQUIRE(store.save(next).has_value());
  std::ifstream file(folder.cib() + ".sig");
  std::string first, digest, lineage;
  std::getline(file, first);
  std::getline(file, digest);
  std::getline(file, lineage);
  CHECK(first == "relevo cib signature 1");
  CHECK(digest == "digest " + controller::text_digest(next.cib));
  CHECK(lineage == "lineage 13");
}

TEST_CASE("cib store: a crash between text and signature falls back to what was acknowledged", "[daemon]") {
  const Folder folder;
  const CibStore store(folder.cib());
  REQUIRE(store.save(configuration("7", 12)).has_value());
  REQUIRE(store.save(configuration("8", 12)).has_value());
  // The third save kept the second generation and wrote its text; then the power went.
  fs::copy_file(folder.cib(), folder.cib() + ".1", fs::copy_options::overwrite_existing);
  fs::copy_file(folder.cib() + ".sig", folder.cib() + ".1.sig", fs::copy_options::overwrite_existing);
  fs::remove(folder.cib());
  write(folder.cib(), text_with_epoch("9"));
  const auto stored = store.load();
  CHECK(stored.cib.version().epoch == 8);
}

TEST_CASE("actives: the list comes back, no file is an empty list, garbage is an error", "[daemon]") {
  const Folder folder;
  const auto path = (folder.path / "executor-state").string();
  CHECK(load_actives(path)->operations.empty());
  executor::Operation op;
  op.resource = "VIP";
  op.task = "start";
  op.parameters = {{"ip", "172.31.0.100"}};
  REQUIRE(ActivesJournal(path).save("nodo1", {{"VIP", op}}).has_value());
  const auto back = load_actives(path);
  REQUIRE(back.has_value());
  CHECK(back->node == "nodo1");
  REQUIRE(back->operations.size() == 1);
  CHECK(back->operations[0].parameters.at("ip") == "172.31.0.100");
  write(path, "garbage");
  CHECK_FALSE(load_actives(path).has_value());
}
