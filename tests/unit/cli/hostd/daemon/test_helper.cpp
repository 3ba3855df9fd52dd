// Tests for the privileged helper of relevo-hostd. It must accept only permitted users and a fixed set of requests.
#include <sys/wait.h>

#include "cli/hostd/helper/helper.hpp"
#include "common/io/fd.hpp"
#include "common/io/unix_path.hpp"
#include "tests/support/skip.hpp"
#include "tests/unit/cli/hostd/daemon/neighbour.hpp"

using namespace relevo;
using namespace relevo::test;

namespace {

struct HelperWorld {
  io::Root root{(std::filesystem::temp_directory_path() / ("relevo-helper-" + std::to_string(::getpid()))).string()};
  bool has_folder = std::filesystem::create_directories(root.run_dir());
  io::Loop loop;
  hostd::Helper helper;

  explicit HelperWorld(uid_t served) : helper(loop, root, served) { REQUIRE(helper.listen()); }
  ~HelperWorld() {
    std::error_code ignored;
    std::filesystem::remove_all(root.prefix, ignored);
  }
};

/// Returns whether the helper closes a connection from a process of this user.
bool is_sent_away(HelperWorld& world, uid_t user) {
  const auto path = world.root.hostd_helper_socket();
  const auto child = ::fork();
  REQUIRE(child >= 0);
  if (child == 0) {
    const io::Fd socket(::socket(AF_UNIX, SOCK_STREAM, 0));
    const auto name = io::unix_path(path);
    constexpr timeval patience{0, 300'000};
    ::setsockopt(socket.get(), SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    if (::setresuid(user, user, user) != 0 || !name || ::connect(socket.get(), name->get(), sizeof(sockaddr_un)) != 0)
      ::_exit(2);
    char byte = 0;
    ::_exit(::recv(socket.get(), &byte, 1, 0) == 0 ? 1 : 0);
  }
  int status = 0;
  run_until(world.loop, [&] { return ::waitpid(child, &status, WNOHANG) == child; });
  REQUIRE(WEXITSTATUS(status) != 2);
  return WEXITSTATUS(status) == 1;
}

}  // namespace

TEST_CASE("helper: rejects unknown requests, and paths, shell syntax or options in place of names", "[hostd]") {
  HelperWorld world(::getuid());
  hostd::HelperClient hands(world.loop, world.root.hostd_helper_socket());
  const auto status = [&](const std::string& what, const json& words) {
    std::optional<hostd::Reply> end;
    hands.send(what, words, {{}, [&](hostd::Reply reply) { end = std::move(reply); }});
    run_until(world.loop, [&] { return end.has_value(); });
    return end->status;
  };
  for (const auto* what : {"", "run", "/bin/sh", "start --all", "start\n", "Start", "read", "../node"})
    CHECK(status(what, {{"path", "/etc/shadow"}, {"command", "id"}}) == 404);
  CHECK(status("put", {{"file", "../../etc/shadow"}, {"content", "eA=="}}) == 404);
  for (const auto* name : {"--force", "$(id)", "a b", ""}) {
    CHECK(status("adopt", {{"name", name}, {"address", "10.0.0.1"}}) == 400);
    CHECK(status("adopt", {{"name", "a"}, {"address", name}}) == 400);
    CHECK(status("release", {{"name", name}}) == 400);
  }
  CHECK(status("forget", {{"node", "--force"}}) == 400);
  CHECK(status("node", json::object()) == 200);
}

TEST_CASE("helper: every failed login takes at least one second and returns the same message", "[hostd]") {
  HelperWorld world(::getuid());
  hostd::HelperClient hands(world.loop, world.root.hostd_helper_socket());
  for (const auto* user : {"root", "nobody-of-that-name", ""}) {
    const auto begun = world.loop.now();
    std::optional<hostd::Reply> end;
    hands.send("account", {{"user", user}, {"password", "wrong"}},
               {{}, [&](hostd::Reply reply) { end = std::move(reply); }});
    run_until(world.loop, [&] { return end.has_value(); });
    CHECK(end->message() == "Username and/or password is incorrect");
    CHECK(world.loop.now() - begun >= 1s);
  }
}

TEST_CASE("helper: accepts connections only from root and the configured user, regardless of the socket's mode",
          "[hostd]") {
  if (::getuid() != 0) {
    relevo::test::report_skip("changing to another user needs root");
    return;
  }
  constexpr uid_t served = 4711, other = 4712;
  HelperWorld world(served);
  using std::filesystem::perms;
  CHECK(std::filesystem::status(world.root.hostd_helper_socket()).permissions() ==
        (perms::owner_read | perms::owner_write));
  std::filesystem::permissions(world.root.hostd_helper_socket(), perms::all);
  CHECK_FALSE(is_sent_away(world, 0));
  CHECK_FALSE(is_sent_away(world, served));
  CHECK(is_sent_away(world, other));
}
