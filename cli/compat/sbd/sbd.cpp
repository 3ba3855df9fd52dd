// Parses the options of `sbd`, and prints the results in its formats.
#include "cli/compat/sbd/sbd.hpp"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <map>

#include "cli/admin/sbd/devices.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/command.hpp"
#include "common/message/codes/sbd.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "common/sbd/config.hpp"
#include "common/sbd/io/disk.hpp"

namespace relevo::cli::sbd_tool {
namespace {

constexpr const char* usage = "sbd -d DEVICE... [OPTIONS] create | dump | list | allocate NODE | message NODE TYPE";

/// A parsed command line.
struct Request {
  std::vector<std::string> devices, words;
  std::map<std::string, std::string> timeouts;
  std::string local_name = sbd_admin::local_host_name();
  std::uint32_t io_timeout = static_cast<std::uint32_t>(sbd_admin::default_io_timeout.count());

  [[nodiscard]] const std::string& node() const { return words.at(1) == "LOCAL" ? local_name : words.at(1); }
};

Status create(const Request& request) {
  sbd::Timeouts timeouts;
  if (const char* variable = std::getenv("SBD_WATCHDOG_TIMEOUT");
      variable != nullptr && request.timeouts.at("watchdog-timeout").empty()) {
    const auto config = sbd::config_of({{"SBD_WATCHDOG_TIMEOUT", variable}});
    if (!config) return pass(config.error());
    timeouts.watchdog = config->watchdog_timeout;
    timeouts.msgwait = 2 * timeouts.watchdog;
  }
  for (const auto& [name, value] : request.timeouts)
    if (!value.empty())
      if (auto set = sbd_admin::set_timeout(timeouts, name, value); !set) return set;
  if (auto done = sbd_admin::initialize_devices(request.devices, timeouts); !done) return done;
  for (const auto& path : request.devices) say("Device {} is initialized.", path);
  return {};
}

/// Implements `dump` and `list`. fence_sbd detects a failed device by the words "NOT dumped".
Status show(const Request& request, bool header) {
  std::vector<UserMessage> errors;
  for (const auto& path : request.devices) {
    const auto content = sbd_admin::read_device(path, std::chrono::seconds(request.io_timeout));
    if (content) {
      fmt::print("{}", header ? sbd::dump_text(content->header, path) : sbd::list_text(content->slots));
    } else {
      fmt::print(stderr, "=={} on disk {} NOT dumped\n", header ? "Header" : " Slots", path);
      errors.push_back(content.error().reason);
    }
  }
  return errors.empty() ? Status() : fail(join_messages(errors, "\n"));
}

Status allocate(const Request& request) {
  for (const auto& path : request.devices)
    if (const auto content = sbd_admin::read_device(path, std::chrono::seconds(request.io_timeout)); !content)
      return pass(content.error());
  for (const auto& path : request.devices) {
    const auto disk = sbd::Disk::open(path);
    if (const auto slot = disk ? disk->allocate(request.node()) : pass(disk.error()); !slot) return pass(slot.error());
    say("Slot for {} has been allocated on {}.", request.node(), path);
  }
  return {};
}

Status send(const Request& request) {
  const auto type = sbd::parse_message_type(request.words.at(2));
  if (!type) return pass(type.error());
  return sbd_admin::send_message(request.devices, request.node(), {*type, request.local_name},
                                 std::chrono::seconds(request.io_timeout));
}

/// Uses SBD_DEVICE if there is no -d, for scripts that have read the configuration file into their environment.
Status select_devices(std::vector<std::string>& devices) {
  if (const char* variable = std::getenv("SBD_DEVICE"); devices.empty() && variable != nullptr) {
    const auto config = sbd::config_of({{"SBD_DEVICE", variable}});
    if (!config) return pass(config.error());
    devices = config->devices;
  }
  if (devices.empty()) return fail(msg::sbd_command::device_required("-d PATH"));
  if (devices.size() > sbd::max_devices) return fail(msg::sbd::too_many_devices(devices.size(), sbd::max_devices));
  return {};
}

Status execute(Request& request) {
  const auto& verb = request.words.front();
  if (verb == "watch") return fail(msg::sbd_command::watch_unsupported());
  if (verb == "query-watchdog")
    return fail(msg::sbd_command::use_other_command(verb, "relevo stonith sbd watchdog list"));
  if (verb == "test-watchdog")
    return fail(msg::sbd_command::use_other_command(verb, "relevo stonith sbd watchdog test"));
  if (auto selected = select_devices(request.devices); !selected) return selected;
  const auto operands = request.words.size() - 1;
  if (verb == "create" && operands == 0) return create(request);
  for (const auto& [name, value] : request.timeouts)
    if (!value.empty()) print_warning(msg::sbd_command::timeout_only_for_create(name));
  // fence_sbd appends the word None to `dump` and `list`.
  if ((verb == "dump" || verb == "list") && (operands == 0 || (operands == 1 && request.words[1] == "None")))
    return show(request, verb == "dump");
  if (verb == "allocate" && operands == 1) return allocate(request);
  if (verb == "message" && operands == 2) return send(request);
  return fail(msg::command::usage(usage));
}

int run_sbd(const Arguments& args) {
  Request request;
  request.devices = args.values("d");
  request.local_name = args.value("n", request.local_name);
  request.timeouts["watchdog-timeout"] = args.value("1");
  request.timeouts["allocate-timeout"] = args.value("2");
  request.timeouts["loop-timeout"] = args.value("3");
  request.timeouts["msgwait-timeout"] = args.value("4");
  request.io_timeout = args.number("I", request.io_timeout);
  request.words = args.words();
  const auto done = execute(request);
  return done ? exit_ok : print_error(Error(done.error().reason));
}

}  // namespace

int run(const std::vector<std::string>& args) {
  auto normalized = args;
  std::ranges::replace_if(normalized, [](const std::string& word) { return word == "-vv" || word == "-vvv"; }, "-v");
  return run_with_usage(
      "sbd",
      Usage(
          std::string_view(usage).substr(4), 1, 3,
          "Initialize and inspect SBD devices, and write messages to their slots.\n"
          "TYPE is test, reset, off, crashdump, exit or clear. The node name LOCAL means this host.\n"
          "Warning: 'create' overwrites the start of each device, and does not ask for confirmation.\n\n"
          "Example:\n"
          "  sbd -d /dev/disk/by-id/wwn-0x5000 list",
          {repeatable_option("-d DEVICE", "Use this SBD device; may be given up to three times (default: $SBD_DEVICE)"),
           {"-n NAME", "Use NAME as the name of this host"},
           {"-1 SECONDS", "Set the watchdog timeout for 'create' (default: $SBD_WATCHDOG_TIMEOUT or 5)"},
           {"-2 SECONDS", "Set the slot allocation timeout for 'create' (default: 2)"},
           {"-3 SECONDS", "Set the loop timeout for 'create' (default: 1)"},
           {"-4 SECONDS", "Set the msgwait timeout for 'create' (default: 10)"},
           number_option("-I N", "Wait at most N seconds for a device (default: 3)", 1, 3600),
           {"-R", "Run without real-time priority (default)"},
           {"-v", "Print the cause of each failure (default)"},
           {"-D", "Ignored; 'sbd' has no debug output"},
           {"-5 SECONDS", "Ignored; it concerns only the daemon of the sbd package"}},
          exit_failed),
      run_sbd, normalized);
}

}  // namespace relevo::cli::sbd_tool
