// Tests for the requests that change and restore the files of one node.
#include <catch2/catch.hpp>
#include <filesystem>

#include "cli/admin/sbd/cluster.hpp"
#include "cli/admin/sbd/node_requests.hpp"
#include "cli/admin/sbd/watchdogs.hpp"
#include "cli/support/private_temp_dir.hpp"
#include "common/config/edit/fencing.hpp"
#include "common/io/file.hpp"
#include "common/sbd/io/config_file.hpp"
#include "tests/unit/cli/admin/sbd/samples.hpp"

using namespace relevo;
using namespace relevo::cli::sbd_admin;
using namespace relevo::sbd_samples;

TEST_CASE("enabling twice adds one section, and disabling restores the text") {
  const auto text = cluster_text(3);
  const auto enabled = config::set_watchdog_fencing(text, true).value();
  const auto paused = config::set_fencing_option(enabled, "paused_until", "5").value();
  CHECK(config::set_watchdog_fencing(paused, true).value() == paused);
  CHECK(config::set_fencing_option(paused, "paused_until", "").value() == enabled);
  CHECK(config::set_watchdog_fencing(paused, false).value() == text);
}

TEST_CASE("a node changes only the files below its root") {
  const cli::PrivateTempDir directory;
  REQUIRE(directory.check());
  const io::Root root{directory.path()};
  REQUIRE(io::make_directories(root.config_dir()));
  REQUIRE(io::write_file_durably(root.cluster_conf(), cluster_text(3), 0644));

  SECTION("a change is undone only under its own ID") {
    REQUIRE(change_local_files(root, "1", {{{"SBD_WATCHDOG_TIMEOUT", "7"}}, true, true}));
    REQUIRE(restore_local_files(root, "2"));
    CHECK(is_enabled(root));
    CHECK(sbd::read_config(root).value().watchdog_timeout == 7s);
    REQUIRE(restore_local_files(root, "1"));
  }
  SECTION("an invalid request is refused") {
    cli::hostd::Handlers handlers;
    add_handlers(handlers, root);
    for (const auto* text : {R"({"action":"change"})", R"({"action":"restore"})", R"({"action":"inspect","level":99})",
                             R"({"action":"change","id":"1","variables":{"PATH":"/tmp"}})",
                             R"({"action":"change","id":"1","enabled":true,"variables":{"SBD_STARTMODE":"x"}})"}) {
      const auto request = nlohmann::json::parse(text);
      const auto* operation = find_operation(cli::hostd::Channel::helper_socket, "sbd", request);
      REQUIRE(operation != nullptr);
      unsigned status = 0;
      handlers.run(*operation, request, {{}, [&](const cli::hostd::Reply& reply) { status = reply.status; }});
      CHECK(status >= 400);
    }
  }
  SECTION("a watchdog without an entry in sysfs, such as ipmi_watchdog, is listed") {
    REQUIRE(io::make_directories(root.prefix + "/dev"));
    std::filesystem::create_symlink("/dev/null", root.prefix + "/dev/watchdog");
    CHECK(list_watchdogs(root) == std::vector<std::string>{"/dev/watchdog"});
    // With this entry, /dev/watchdog is only another name for the same device.
    REQUIRE(io::make_directories(root.prefix + "/sys/class/watchdog/watchdog0"));
    CHECK(list_watchdogs(root) == std::vector<std::string>{"/dev/watchdog0"});
  }
  SECTION("another root has no watchdog") {
    CHECK(list_watchdogs(root).empty());
    CHECK(inspect_local_node(root, {}, Inspection::devices).lacks_watchdog);
  }
  CHECK(io::read_file(root.cluster_conf()).value() == cluster_text(3));
  CHECK_FALSE(io::file_exists(sbd::config_path(root)));
  CHECK_FALSE(io::file_exists(root.prefix + "/etc/modules-load.d/relevo-softdog.conf"));
}
