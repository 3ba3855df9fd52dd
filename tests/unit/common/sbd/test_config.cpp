// Tests for parsing and editing the SBD configuration file.
#include <catch2/catch.hpp>

#include "common/base/time.hpp"
#include "common/message/codes/sbd.hpp"
#include "common/sbd/config.hpp"

using namespace relevo;

TEST_CASE("every documented SBD variable is read") {
  const auto config = sbd::parse_config(
      "SBD_DEVICE=\"/dev/a; /dev/b;\"\nexport SBD_WATCHDOG_DEV=/dev/null # none\nSBD_WATCHDOG_TIMEOUT=15\n"
      "SBD_PACEMAKER=no\nSBD_STARTMODE=clean\nSBD_DELAY_START=71\nSBD_TIMEOUT_ACTION=off,noflush\n"
      "SBD_OPTS='-W -n node1'\nSBD_SYNC_RESOURCE_STARTUP=yes\n");
  const sbd::Config expected{
      .devices = {"/dev/a", "/dev/b"},
      .watchdog_device = "",
      .watchdog_timeout = 15s,
      .survives_disk_loss = false,
      .requires_clean_slot = true,
      .start_delay = 71s,
      .flush = false,
      .timeout_action = sbd::TimeoutAction::off,
      .node_name = "node1",
      .warnings = {msg::sbd::options_ignored("-W"), msg::sbd::variable_ignored("SBD_SYNC_RESOURCE_STARTUP")}};
  CHECK(config.value() == expected);
  CHECK(sbd::parse_config("SBD_DELAY_START=1").value().delays_start_by_msgwait);
  CHECK(sbd::parse_config("SBD_OPTS=\nSBD_DEVICE=\"\"\n").value() == sbd::Config{});
}

TEST_CASE("an invalid SBD setting is an error instead of a default") {
  const std::vector<std::pair<std::string, MessageId>> cases{
      {"SBD_DEVICE='/a;/b;/c;/d'", msg::sbd::too_many_devices},
      {"SBD_DEVICE='/a;/a'", msg::sbd::device_repeated},
      {"SBD_DEVICE=$(find_disk)", msg::sbd::path_invalid},
      {"SBD_DEVICE=\"/dev/a", msg::sbd::line_invalid},
      {"\xff\xfeS", msg::sbd::file_is_utf16},
      {". /etc/other", msg::sbd::line_invalid},
      {"SBD_WATCHDOG_TIMEOUT=0", msg::sbd::seconds_invalid},
      {"SBD_WATCHDOG_TIMEOUT=1500ms", msg::sbd::seconds_invalid},
      {"SBD_DELAY_START=-1", msg::sbd::seconds_invalid},
      {"SBD_STARTMODE=never", msg::sbd::choice_invalid},
      {"SBD_PACEMAKER=maybe", msg::sbd::choice_invalid},
      {"SBD_TIMEOUT_ACTION=off,reboot", msg::sbd::timeout_action_invalid},
      {"SBD_OPTS='-C soon'", msg::sbd::seconds_invalid},
      {"SBD_OPTS=-n", msg::sbd::node_name_invalid}};
  for (const auto& [text, code] : cases) {
    INFO(text);
    const auto config = sbd::parse_config(text);
    REQUIRE_FALSE(config);
    CHECK_FALSE(config.error().reason.find(code).empty());
  }
}

TEST_CASE("a byte order mark at the start of the SBD file is skipped") {
  const std::string mark = "\xef\xbb\xbf";
  for (const auto* comment : {"", "# about\n"})
    CHECK(sbd::parse_variables(mark + comment + "SBD_DEVICE=/dev/a\n").value().at("SBD_DEVICE") == "/dev/a");
  CHECK(sbd::with_variables(mark + "A=1\nB=2\n", {{"A", "3"}}) == mark + "A=3\nB=2\n");
}

TEST_CASE("an edit keeps comments, replaces duplicates and quotes values for the shell") {
  CHECK(sbd::with_variables("# about\nA=1\nB=\"two\nlines\"\nA=2\nC=3", {{"A", "/a;$b"}, {"B", ""}, {"D", "4"}}) ==
        "# about\nA=\"/a;\\$b\"\nC=3\nD=4\n");
}

TEST_CASE("the crash dump timeout is read from SBD_OPTS, and an edit keeps the other options") {
  CHECK(sbd::parse_config("SBD_OPTS='-C 240'").value().crashdump_timeout == 240s);
  CHECK(sbd::parse_config("SBD_OPTS=-C60").value().crashdump_timeout == 60s);
  CHECK(sbd::with_crashdump_timeout("-C 240 -n node1", "60") == "-n node1 -C 60");
  CHECK(sbd::with_crashdump_timeout("-C240 -n node1", "") == "-n node1");
}
