// Tests for reading and installing declared files, in a temporary directory.
#include <catch2/catch.hpp>

#include <sys/stat.h>

#include <filesystem>
#include <fstream>

#include "cli/admin/files/disk/installer.hpp"
#include "cli/admin/files/disk/paths.hpp"
#include "cli/admin/files/disk/reader.hpp"
#include "common/base/rng.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/file_sync.hpp"

namespace relevo::cli::files {
namespace {

namespace fs = std::filesystem;

/// A declared directory beside the state of its installer.
class Host {
 public:
  Host() { fs::create_directory(app); }
  ~Host() {
    std::error_code ignored;
    fs::remove_all(top, ignored);
  }
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;

  [[nodiscard]] Snapshot disk() const { return read_disk({{app}}).value(); }
  [[nodiscard]] static Entry entry(Entry::Kind kind, std::string content = {}) {
    Entry made{kind, kind == Entry::Kind::link ? 0U : 0750U, "", "", std::move(content)};
    Accounts().name_owner({::geteuid(), ::getegid()}, made);
    return made;
  }
  /// Returns the present files with these contents.
  [[nodiscard]] Snapshot with(const std::map<std::string, std::string>& contents) const {
    auto files = disk();
    for (const auto& [name, content] : contents) files.tree[app + name] = entry(Entry::Kind::file, content);
    return files;
  }
  static void write(const std::string& path, const std::string& content) { std::ofstream(path) << content; }

  std::string top = [] {
    auto pattern = (fs::canonical(fs::temp_directory_path()) / "relevo-files-XXXXXX").string();
    return std::string(::mkdtemp(pattern.data()));
  }();
  std::string app = top + "/app", marker = top + "/state/installation";
  Installer installer{top + "/state", top + "/saved", "app"};
};

void add_random_entries(Rng& rng, const std::string& directory, int depth, Tree& tree) {
  for (const auto* name : {"/a", "/b", "/c"}) {
    const auto path = directory + name;
    const auto roll = rng.below(depth == 0 ? 3 : 5);
    if (roll == 1) tree[path] = Host::entry(Entry::Kind::file, std::to_string(rng.below(3)));
    if (roll == 2) tree[path] = Host::entry(Entry::Kind::link, rng.chance(1, 2) ? ".." : "b");
    if (roll < 3) continue;
    tree[path] = Host::entry(Entry::Kind::directory);
    tree[path].mode = roll == 3 ? 0700 : 0755;
    add_random_entries(rng, path, depth - 1, tree);
  }
}

TEST_CASE("any tree replaces any other, each displaced file is saved, and a repeated completion changes nothing") {
  const Host host;
  Rng rng(1);
  for (int round = 0; round < 30; ++round) {
    const auto before = host.disk();
    Snapshot wanted{before.scope, {{host.app, before.tree.at(host.app)}}};
    add_random_entries(rng, host.app, 2, wanted.tree);
    const auto saved = host.installer.prepare(before, wanted).value();
    REQUIRE(host.disk() == before);
    const auto marker = io::read_file(host.marker).value();
    for (int completion = 0; completion < 2; ++completion) {
      Host::write(host.marker, marker);
      REQUIRE(host.installer.complete().value().empty());
      REQUIRE(host.disk() == wanted);
    }
    REQUIRE_FALSE(fs::exists(host.app + "/.relevo-staging-app"));
    for (const auto& path : differing_paths(before, wanted))
      if (before.tree.contains(path) && before.tree.at(path).kind != Entry::Kind::directory) {
        const auto directory = open_directory(parent_of(saved + path)).value();
        REQUIRE(read_entry(directory.get(), path).value().value_or(FoundEntry()).entry.content ==
                before.tree.at(path).content);
      }
  }
}

TEST_CASE("an edit between an interruption and the completion is kept") {
  const Host host;
  for (const auto* name : {"/changed", "/removed"}) Host::write(host.app + name, "old");
  auto wanted = host.with({{"/changed", "new"}, {"/added", "new"}});
  wanted.tree.erase(host.app + "/removed");
  REQUIRE(host.installer.prepare(host.disk(), wanted));
  for (const auto* name : {"/changed", "/removed", "/added"}) Host::write(host.app + name, "edit");
  const auto kept = host.installer.complete().value();
  CHECK(kept.size() == 3);
  for (const auto& path : kept) CHECK(io::read_file(path).value() == "edit");
  CHECK(differing_paths(host.disk(), wanted).size() == kept.size());
}

TEST_CASE("the records change together with the files, and a canceled installation changes neither") {
  const Host host;
  const auto before = host.disk();
  REQUIRE(host.installer.prepare(before, host.with({{"/a", "1"}}), {{"record", "1"}}));
  REQUIRE(host.installer.cancel());
  REQUIRE(host.installer.complete());
  CHECK(fs::is_empty(host.app));
  CHECK_FALSE(fs::exists(host.top + "/state/record"));
  REQUIRE(host.installer.prepare(before, host.with({{"/a", "2"}}), {{"record", "2"}}));
  REQUIRE(host.installer.complete());
  CHECK(io::read_file(host.top + "/state/record").value() == "2");
}

TEST_CASE("an unknown owner changes nothing") {
  const Host host;
  auto wanted = host.with({{"/a", "1"}, {"/b", "2"}});
  wanted.tree[host.app + "/b"].user = "no-such-user";
  CHECK_FALSE(host.installer.prepare(host.disk(), wanted).error().reason.find(msg::file_sync::user_unknown).empty());
  CHECK_FALSE(host.installer.is_pending());
  CHECK(fs::is_empty(host.app));
}

TEST_CASE("a link that replaces a directory during an installation is not followed") {
  const Host host;
  for (const auto& path : {host.app + "/conf", host.top + "/outside"}) fs::create_directory(path);
  REQUIRE(host.installer.prepare(host.disk(), host.with({{"/conf/a", "1"}})));
  fs::remove(host.app + "/conf");
  fs::create_directory_symlink(host.top + "/outside", host.app + "/conf");
  CHECK_FALSE(host.installer.complete());
  CHECK(fs::is_empty(host.top + "/outside"));
  fs::remove(host.app + "/conf");
  CHECK(host.installer.complete());
  CHECK(io::read_file(host.app + "/conf/a").value() == "1");
}

TEST_CASE("a directory with a local file survives its deletion") {
  const Host host;
  const auto wanted = host.disk();
  fs::create_directory(host.app + "/conf");
  Host::write(host.app + "/conf/own", "local");
  REQUIRE(host.installer.prepare(read_disk({{host.app}, {"*/own"}}).value(), wanted));
  REQUIRE(host.installer.complete());
  CHECK(io::read_file(host.app + "/conf/own").value() == "local");
}

TEST_CASE("the reader refuses a declared link, a special file and a file above the limit") {
  const Host host;
  fs::create_directory_symlink(host.app, host.top + "/link");
  for (const auto* path : {"/link", "/link/a"})
    CHECK(read_disk({{host.top + path}}).error().reason.is(msg::file_sync::path_has_link));
  REQUIRE(::mkfifo((host.app + "/pipe").c_str(), 0600) == 0);
  CHECK(read_disk({{host.app}}).error().reason.is(msg::file_sync::special_file));
  Host::write(host.app + "/large", std::string(max_size + 1, 'x'));
  CHECK(read_disk({{host.app}, {"*/pipe"}}).error().reason.is(msg::file_sync::too_large));
}

}  // namespace
}  // namespace relevo::cli::files
