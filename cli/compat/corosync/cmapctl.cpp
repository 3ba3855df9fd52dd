// corosync-cmapctl: keys listed, read, watched; the few that are orders set; statistics cleared.
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "cli/admin/cluster/corosync_commands.hpp"
#include "cli/compat/corosync/cmap_text.hpp"
#include "cli/compat/corosync/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/compat/tool/no_effect.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/corosync_tool.hpp"
#include "common/message/codes/general.hpp"

namespace relevo::cli::corosync {
namespace {

constexpr int look_again_ms = 250;

constexpr const char* cmap_usage =
    "Usage: corosync-cmapctl [-b] [-q] [-m icmap|stats] [COMMAND | PREFIX...]\n"
    "Without a command, list all keys, or the keys that start with PREFIX.\n"
    "You can set quorum.expected_votes and quorum.cancel_wait_for_all for the whole cluster.\n"
    "You can set logging.debug (on, off or trace), uidgid.uid.NUMBER and uidgid.gid.NUMBER (1) for this node.\n"
    "All other keys are read-only. To change a setting, edit the configuration file.\n";

constexpr Option cmap_options[] = {
    {"-g, --get", "Print the keys that the operands name"},
    {"-s, --set",
     "Set a key from the operands KEY TYPE VALUE\nTYPE is i8, i16, i32, i64, u8, u16, u32, u64, flt, dbl or str"},
    {"-d, --delete", "Delete the keys that the operands name"},
    {"-D, --delete-prefix", "Delete the keys that start with one of the operands"},
    {"-p, --load FILE", "Apply the lines in FILE: 'KEY TYPE VALUE' sets a key; '^KEY' and '^^PREFIX' delete keys"},
    {"-t, --track KEY", "Show changes to a key until you type q or the input ends"},
    {"-T, --track-prefix PREFIX", "Show changes to the keys that start with PREFIX"},
    {"-C, --clear GROUP", "Clear statistics; GROUP is knet, ipc, totem, schedmiss or all"},
    {"-m, --map icmap|stats", "Select the configuration keys (icmap, default) or the statistics (stats)"},
    {"-q, --quiet", "Print only the values"},
    {"-b, --binary", "Ignored; accepted for compatibility"},
    root_option,
    tool::help_option,
    tool::version_option};

constexpr tool::CommandLine cmap_command{"corosync-cmapctl", cmap_usage, cmap_options, tool::corosync_failed};

class CmapTool {
 public:
  CmapTool(RingDaemon& daemon, const Arguments& arguments)
      : daemon_(daemon), arguments_(arguments), stats_(arguments.value("map", "icmap") == "stats") {}

  int run() {
    const auto& words = arguments_.words();
    if (arguments_.has("clear")) return command("clear-statistics " + arguments_.value("clear"));
    if (arguments_.has("load")) return load(arguments_.value("load"));
    if (arguments_.has("set")) return set(words[0], words[1], words[2]);
    if (arguments_.has("track")) return track(arguments_.value("track"), false);
    if (arguments_.has("track-prefix")) return track(arguments_.value("track-prefix"), true);
    if (arguments_.has("delete")) return erase(words, false);
    if (arguments_.has("delete-prefix")) return erase(words, true);
    const auto now = entries();
    if (!now) return cmap_command.complain(now.error().reason);
    return list(*now, words);
  }

 private:
  Result<CmapEntries> entries() { return reports::query_cmap(daemon_, stats_); }

  int command(const std::string& text) {
    const auto done = daemon_.command(text);
    return done ? 0 : cmap_command.complain(done.error().reason);
  }

  int list(const CmapEntries& now, const std::vector<std::string>& prefixes) {
    bool any = prefixes.empty();
    for (const auto& prefix : prefixes.empty() ? std::vector<std::string>{""} : prefixes) {
      const auto text = cmap_list(now, prefix, arguments_.has("quiet"));
      any = any || !text.empty();
      fmt::print("{}", text);
    }
    return any ? 0 : tool::corosync_failed;
  }

  int set(const std::string& key, const std::string& type, const std::string& value) {
    if (const auto ok = check_cmap_value(type, value); !ok) {
      fmt::print(stderr, "{}\n", ok.error().message);
      return tool::corosync_failed;
    }
    auto order = stats_ ? Result<std::string>(fail(ErrorKind::unsupported, msg::corosync_tool::statistics_read_only()))
                        : command_to_set(key, value);
    auto done = order ? daemon_.command(*order) : order;
    if (done) return 0;
    const bool access = done.error().kind == ErrorKind::unsupported;
    fmt::print(stderr, "Failed to set key {}. Error {}\n", key, access ? "CS_ERR_ACCESS" : "CS_ERR_INVALID_PARAM");
    return cmap_command.complain(done.error().reason);
  }

  /// Looks at the keys anew: a line of a settings file may have made what the next one deletes.
  int erase(const std::vector<std::string>& keys, bool prefix) {
    const auto now = entries();
    if (!now) return cmap_command.complain(now.error().reason);
    int code = 0;
    for (const auto& key : keys) code = std::max(code, prefix ? erase_all(*now, key) : erase_one(*now, key));
    return code;
  }

  int erase_one(const CmapEntries& now, const std::string& key) {
    const bool is_there = now.contains(key);
    auto order = is_there ? command_to_delete(key) : Result<std::string>(fail(ErrorKind::not_found, UserMessage()));
    const auto done = order ? daemon_.command(*order) : order;
    if (done) return 0;
    fmt::print(stderr, "Can't delete key {}. Error {}\n", key, done.error().kind == ErrorKind::not_found ? "CS_ERR_NOT_EXIST" : "CS_ERR_ACCESS");
    return is_there ? cmap_command.complain(done.error().reason) : tool::corosync_failed;
  }

  /// Nothing there is nothing to do, as in the original. One that must stay keeps none of the others.
  int erase_all(const CmapEntries& now, const std::string& prefix) {
    int code = 0;
    for (auto it = now.lower_bound(prefix); it != now.end() && it->first.starts_with(prefix); ++it) code = std::max(code, erase_one(now, it->first));
    return code;
  }

  int load(const std::string& path) {
    const auto text = io::read_file(path, 1U << 20);
    if (!text) return cmap_command.complain(text.error().reason);
    const auto settings = read_cmap_settings(*text);
    if (!settings) return cmap_command.complain(msg::general::context(path, settings.error().reason));
    int code = 0;
    for (const auto& s : *settings) {
      const int one = s.kind == CmapSetting::Kind::set ? set(s.key, s.type, s.value) : erase({s.key}, s.kind == CmapSetting::Kind::erase_prefix);
      code = std::max(code, one);
    }
    return code;
  }

  int track(const std::string& key, bool prefix) {
    auto before = entries();
    if (!before) return cmap_command.complain(before.error().reason);
    fmt::print("Type \"q\" to finish\n");
    std::fflush(stdout);
    for (;;) {
      pollfd input{STDIN_FILENO, POLLIN, 0};
      char c = 0;
      if (::poll(&input, 1, look_again_ms) > 0 && (::read(STDIN_FILENO, &c, 1) != 1 || c == 'q')) return 0;
      auto now = entries();
      if (!now) return cmap_command.complain(now.error().reason);
      fmt::print("{}", cmap_changes(*before, *now, key, prefix));
      std::fflush(stdout);
      before = std::move(now);
    }
  }

  RingDaemon& daemon_;
  const Arguments& arguments_;
  bool stats_;
};

/// What can be said of the words before the daemon is asked.
Status check(const Arguments& arguments) {
  const auto map = arguments.value("map", "icmap");
  if (map != "icmap" && map != "default" && map != "stats")
    return fail(ErrorKind::invalid, msg::corosync_tool::invalid_map_name());
  int actions = 0;
  for (const std::string name : {"get", "set", "delete", "delete-prefix", "track", "track-prefix", "load", "clear"})
    actions += arguments.has(name) ? 1 : 0;
  if (actions > 1) return fail(ErrorKind::invalid, msg::corosync_tool::conflicting_cmap_commands());
  const auto count = arguments.words().size();
  if (arguments.has("set") && count < 3) return fail(ErrorKind::invalid, msg::corosync_tool::set_arguments_missing());
  if ((arguments.has("get") || arguments.has("delete") || arguments.has("delete-prefix")) && count == 0)
    return fail(ErrorKind::invalid, msg::corosync_tool::key_missing());
  const auto part = arguments.value("clear", "all");
  for (const std::string known : {"knet", "totem", "ipc", "schedmiss", "all"})
    if (part == known) return {};
  return fail(ErrorKind::invalid, msg::corosync_tool::invalid_statistics_group());
}

}  // namespace

int cmapctl(const std::vector<std::string>& args) {
  Arguments arguments;
  if (const auto ended = cmap_command.begin(args, arguments)) return *ended;
  tool::warn_of_no_effect(arguments, {"binary"});
  if (const auto ok = check(arguments); !ok) {
    fmt::print(stderr, "{}\n", ok.error().message);
    return tool::corosync_failed;
  }
  if (arguments.has("get"))
    return cluster_admin::show_cmap_keys({.keys = arguments.words(),
                                          .statistics = arguments.value("map") == "stats",
                                          .quiet = arguments.has("quiet"),
                                          .root = arguments.value("root")});
  const auto daemon = cluster_admin::connect_as_cmapctl(arguments.value("root"));
  if (!daemon) return tool::corosync_failed;
  return CmapTool(*daemon, arguments).run();
}

}  // namespace relevo::cli::corosync
