// Tests for the scope and the limits of declared files, and for the rules that the simulator does not reach.
#include <catch2/catch.hpp>

#include "cli/plans/files/revision.hpp"
#include "common/message/codes/file_sync.hpp"
#include "resmgr/model/digest.hpp"

namespace relevo::cli::files {
namespace {

Entry file_with(std::string content) { return {Entry::Kind::file, 0644, "root", "root", std::move(content)}; }
Entry directory() { return {Entry::Kind::directory, 0755, "root", "root"}; }

Snapshot app_with(Tree entries) {
  entries["/etc/app"] = directory();
  return {{{"/etc/app"}}, std::move(entries)};
}

Revision child_of(const std::vector<Header>& parents, Snapshot files) {
  return make_revision(parents, std::move(files), true, model::md5_hex);
}

bool fails_with(const Status& status, MessageId code) { return !status && status.error().reason.is(code); }

TEST_CASE("a scope omits local files, locks, swap files and the archives of certbot") {
  const Scope scope{{"/etc/app", "/etc/letsencrypt"}, {"/etc/app/local*"}};
  for (const auto* path : {"/etc/app", "/etc/app/a.conf~", "/etc/app/.htpasswd", "/etc/letsencrypt/live/a/cert.pem"})
    CHECK(scope.covers(path));
  for (const auto* path : {"/etc/app2", "/etc/app/local.d/a", "/etc/app/.a.conf.swp", "/etc/app/.relevo-staging-app/1",
                           "/etc/letsencrypt/.certbot.lock", "/etc/letsencrypt/keys/0001_key-certbot.pem",
                           "/etc/letsencrypt/renewal-hooks/deploy/zz-relevo-sync"})
    CHECK_FALSE(scope.covers(path));
}

TEST_CASE("a revision with any bytes survives its encoding, and a damaged one is refused") {
  const auto revision = child_of({}, app_with({{"/etc/app/key", file_with(std::string("\0\xff\n", 3))}}));
  auto decoded = hostd::decode<Revision>(hostd::encode(revision));
  CHECK(decoded.files == revision.files);
  CHECK(check_revision(decoded));
  decoded.files.tree["/etc/app/key"].mode = 04755;
  CHECK(fails_with(check_revision(decoded), msg::file_sync::revision_damaged));
}

TEST_CASE("an entry outside the scope or below a link is refused") {
  const Entry link{Entry::Kind::link, 0, "root", "root", "/etc"};
  CHECK(check_structure(app_with({{"/etc/app/out", link}})));
  for (const auto* path : {"/etc/app/out/passwd", "/etc/app/../passwd", "/etc/passwd", "/etc/app/missing/a"})
    CHECK(fails_with(check_structure(app_with({{"/etc/app/out", link}, {path, file_with("x")}})),
                     msg::file_sync::entry_invalid));
}

TEST_CASE("the limits allow 2,000 entries and 2 MiB, and no more") {
  auto files = app_with({{"/etc/app/large", file_with(std::string(max_size, 'x'))}});
  while (files.tree.size() < max_entries) files.tree[fmt::format("/etc/app/{}", files.tree.size())] = file_with("");
  CHECK(check_source(files));
  auto larger = files;
  larger.tree["/etc/app/2"] = file_with("x");
  CHECK(fails_with(check_source(larger), msg::file_sync::too_large));
  files.tree["/etc/app/last"] = file_with("");
  CHECK(fails_with(check_source(files), msg::file_sync::too_many_entries));
}

TEST_CASE("a missing or empty source and an owner without a name are refused") {
  CHECK(fails_with(check_source({{{"/etc/app"}}}), msg::file_sync::source_missing));
  CHECK(fails_with(check_source(app_with({})), msg::file_sync::source_empty));
  CHECK(fails_with(check_source(app_with({{"/etc/app/a", {Entry::Kind::file, 0644, "#4242", "root", "x"}}})),
                   msg::file_sync::owner_unnamed));
}

TEST_CASE("a new directory or a path outside the revision does not count as an edit") {
  const auto own = child_of({}, app_with({{"/etc/app/a", file_with("1")}}));
  auto disk = own.files;
  disk.scope.paths.emplace_back("/etc/other");
  disk.tree["/etc/other"] = file_with("x");
  disk.tree["/etc/app/empty"] = directory();
  const auto summary = summarize(own, disk);
  CHECK(summary.edits.empty());
  CHECK(summary.has_new_paths);
}

TEST_CASE("a node installs only the part of a revision that it declares") {
  auto files =
      app_with({{"/etc/app/a", file_with("1")}, {"/etc/app/own", file_with("2")}, {"/etc/other", file_with("3")}});
  files.scope.paths.emplace_back("/etc/other");
  const auto part = child_of({}, files).within({{"/etc/app"}, {"/etc/app/own"}});
  CHECK(part.files.tree == app_with({{"/etc/app/a", file_with("1")}}).tree);
  CHECK(check_revision(part));
}

TEST_CASE("a node without a revision fetches from the node that serves, and no node fetches what it has rejected") {
  const auto base = child_of({}, app_with({}));
  const auto left = child_of({base.header}, app_with({{"/etc/app/a", file_with("left")}}));
  const auto right = child_of({base.header}, app_with({{"/etc/app/a", file_with("right")}}));
  for (const std::string active : {"n1", "n2"}) {
    Summaries others{{"n1", summarize(left, left.files)}, {"n2", summarize(right, right.files)}};
    others[active].runs_service = true;
    CHECK(plan_catch_up(summarize({}, base.files), others, true).source == active);
  }
  const Summaries newer{{"n1", summarize(left, left.files)}};
  CHECK(plan_catch_up(summarize(base, base.files), newer, true, left.header.id).source.empty());
}

TEST_CASE("no node catches up while another one is syncing") {
  const auto base = child_of({}, app_with({}));
  const auto next = child_of({base.header}, app_with({{"/etc/app/a", file_with("1")}}));
  Summaries others{{"n1", summarize(next, next.files)}, {"n2", summarize(next, next.files)}};
  CHECK_FALSE(plan_catch_up(summarize(base, base.files), others, true).source.empty());
  others["n1"].is_syncing = true;
  CHECK(plan_catch_up(summarize(base, base.files), others, true).source.empty());
}

TEST_CASE("a node that has missed more revisions than the history has reports a conflict") {
  const auto first = child_of({}, app_with({}));
  auto latest = first;
  for (int i = 0; i < 1000; ++i) latest = child_of({latest.header}, first.files);
  CHECK(judge_offer(summarize(first, first.files), latest) == Verdict::install);
  CHECK(judge_offer(summarize(first, first.files), child_of({latest.header}, first.files)) == Verdict::diverged);
}

TEST_CASE("only a file that has gained the node's name as a whole word is reported") {
  const Tree before{{"/a", file_with("node1")}};
  const Tree after{
      {"/a", file_with("node1 x")}, {"/b", file_with("node12 10.0.0.11")}, {"/c", file_with("listen 10.0.0.1:80")}};
  CHECK(files_that_gained({"node1", "10.0.0.1"}, before, after) == Strings{"/c"});
}

}  // namespace
}  // namespace relevo::cli::files
