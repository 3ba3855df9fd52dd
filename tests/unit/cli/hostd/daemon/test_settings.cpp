// Tests for hostd.conf: its defaults, valid settings, error messages, and changes while the daemon runs.
#include <catch2/catch.hpp>
#include <filesystem>

#include "cli/hostd/settings/settings.hpp"
#include "common/io/file.hpp"

using namespace relevo;
using cli::hostd::parse_settings;

TEST_CASE("settings: an empty file yields the defaults, and each option overrides its default", "[hostd]") {
  const auto usual = parse_settings("# nothing\n\n", "f");
  REQUIRE(usual);
  CHECK(usual->port == 2224);
  CHECK_FALSE(usual->bind);
  CHECK_FALSE(usual->compat_pcsd);
  CHECK(usual->change_seconds == 900);
  CHECK(usual->session_seconds == 43200);
  const auto all = parse_settings(
      "port: 3333\nbind: fd00::1\ncompat-pcsd: yes  # for the old scripts\nchange-for: 5min\nwatch-for: 168h\n", "f");
  REQUIRE(all);
  CHECK(all->port == 3333);
  CHECK(all->bind == parse_ip("fd00::1"));
  CHECK(all->compat_pcsd);
  CHECK(all->change_seconds == 300);
  CHECK(all->session_seconds == 168 * 3600);
  CHECK_FALSE(parse_settings("bind: all\n", "f")->bind);
}

TEST_CASE("settings: an error names the file, the line, the option and the valid values", "[hostd]") {
  const auto error = [](const char* text) {
    const auto read = parse_settings(text, "hostd.conf");
    return read ? std::string() : read.error().message;
  };
  CHECK(error("# ports\nport: 70000\n") == "hostd.conf: line 2: 'port' must be a number from 1 to 65535, not '70000'");
  CHECK(error("bind: nodo1") == "hostd.conf: line 1: 'bind' must be an IP address of this host, or 'all', not 'nodo1'");
  CHECK(error("compat-pcsd: maybe") == "hostd.conf: line 1: 'compat-pcsd' must be 'yes' or 'no', not 'maybe'");
  CHECK(error("change-for: 1s") == "hostd.conf: line 1: 'change-for' must be a duration from 2min to 24h, not '1s'");
  CHECK(error("watch-for: ever") == "hostd.conf: line 1: 'watch-for' must be a duration from 5min to 720h, not 'ever'");
  CHECK(error("prot: 3333") ==
        "hostd.conf: line 1: unknown option 'prot' (did you mean 'port'?). The valid options are: port, bind, "
        "compat-pcsd, change-for, watch-for");
  CHECK(error("port 3333").starts_with("hostd.conf: line 1: "));
  CHECK(error("port: 3333\nweb {\n}\n") ==
        "hostd.conf: line 2: 'web' starts a section, but this file does not allow sections");
}

TEST_CASE("settings: changes to the file take effect at run time, and an invalid file keeps the previous settings",
          "[hostd]") {
  const auto folder = std::filesystem::temp_directory_path() / ("relevo-settings-" + std::to_string(::getpid()));
  const io::Root root{folder.string()};
  std::filesystem::create_directories(root.config_dir());
  cli::hostd::LiveSettings settings(root);
  CHECK(settings.current().change_seconds == 900);
  REQUIRE(io::write_file_durably(cli::hostd::settings_file(root), "change-for: 5min\n", 0644));
  CHECK(settings.current().change_seconds == 300);
  REQUIRE(io::write_file_durably(cli::hostd::settings_file(root), "change-for: 5 apples\n", 0644));
  CHECK(settings.current().change_seconds == 300);
  std::filesystem::remove_all(folder);
  CHECK(settings.current().change_seconds == 900);
}
