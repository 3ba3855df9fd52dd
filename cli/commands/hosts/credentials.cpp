// Implements `host invite`, `host join`, `host certificate` and `host tokens`. relevo-hostd creates and checks the
// credentials.
#include "cli/commands/hosts/credentials.hpp"

#include <ctime>

#include "cli/hostd/client/client.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/command.hpp"
#include "common/message/codes/hosts.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hosts {
namespace {
using resmgr::text_of;
constexpr std::int64_t day = std::int64_t{24} * 3600;
}  // namespace

int invite_main(const std::vector<std::string>& args) {
  Options options("relevo host invite [addr=ADDRESS]",
                  "Prints what another host joins with: once, within 10 minutes, without a password.");
  std::vector<std::string> words;
  if (const auto ended = options.words(0, 1).parse_or_end(args, words)) return *ended;
  auto request = nlohmann::json::object();
  if (!words.empty() && !words[0].starts_with("addr="))
    return print_usage_error(msg::hosts::invite_option_invalid(words[0]));
  if (!words.empty()) request["address"] = words[0].substr(5);
  const auto made = hostd::client::request_hostd(io::find_root(""), "invite", request);
  if (!made) return hostd::client::print_errors(made.error());
  say("Type this on the other host within 10 minutes. Whoever has it may join, so show it to nobody else:");
  print_line("relevo host join " + text_of(*made, "line"));
  return exit_ok;
}

int join_main(const std::vector<std::string>& args) {
  Options options("relevo host join INVITATION", "This host and the one that invites trust each other from now on.");
  std::vector<std::string> words;
  if (const auto ended = options.words(1, 1).parse_or_end(args, words)) return *ended;
  const auto joined = hostd::client::request_hostd(io::find_root(""), "accept", {{"line", words[0]}});
  if (!joined) return hostd::client::print_errors(joined.error());
  say("{}: Authorized", text_of(*joined, "name"));
  return exit_ok;
}

int certificate_main(const std::vector<std::string>& args) {
  Options options(
      "relevo host certificate [new [NAME|ADDRESS]...]",
      "Prints the certificate that browsers are shown, and on standard error for whom it is good. With 'new' all hosts "
      "take another one: for the names and addresses of all hosts, the addresses that the cluster moves, and those "
      "that "
      "are given, which later ones have, too.");
  std::vector<std::string> words;
  if (const auto ended = options.parse_or_end(args, words)) return *ended;
  const bool is_new = !words.empty() && words[0] == "new";
  if (!words.empty() && !is_new)
    return print_usage_error(msg::command::usage("relevo host certificate [new [NAME|ADDRESS]...]"));
  if (is_new) words.erase(words.begin());
  const auto reply = hostd::client::request_hostd(io::find_root(""), is_new ? "new-certificate" : "shown-certificate",
                                                  {{"names", words}});
  if (!reply) return hostd::client::print_errors(reply.error());
  // Only the certificate goes to standard output, so that it can be redirected to a file.
  if (const auto names = reply->value("names", std::vector<std::string>()); !names.empty())
    fmt::print(stderr, "{}\n", msg::hosts::certificate_names(join(names, ", ")));
  if (const auto missing = reply->value("missing", std::vector<std::string>()); !missing.empty())
    fmt::print(stderr, "{}\n", msg::hosts::certificate_names_missing(join(missing, ", ")));
  fmt::print("{}", text_of(*reply, "certificate"));
  return exit_ok;
}

int tokens_main(const std::vector<std::string>& args) {
  Options options("relevo host tokens [end NAME|all]",
                  "Logins of pcs clients outside the cluster (compat-pcsd), and their end.");
  std::vector<std::string> words;
  if (const auto ended = options.words(0, 2).parse_or_end(args, words)) return *ended;
  const auto root = io::find_root("");
  if (!words.empty()) {
    if (words.size() != 2 || words[0] != "end")
      return print_usage_error(msg::command::usage("relevo host tokens [end NAME|all]"));
    const auto done = hostd::client::request_hostd(root, "end-token", {{"name", words[1]}});
    return done ? exit_ok : hostd::client::print_errors(done.error());
  }
  const auto tokens = hostd::client::request_hostd(root, "tokens", nlohmann::json::object());
  if (!tokens) return hostd::client::print_errors(tokens.error());
  for (const auto& [name, token] : tokens->items()) {
    const auto left = static_cast<std::int64_t>(resmgr::number_of(token, "until")) - std::time(nullptr);
    say("{}: {} from {}, for {} more days", name, text_of(token, "user"), text_of(token, "address"),
        (left + day - 1) / day);
  }
  if (tokens->empty()) say("There are none");
  return exit_ok;
}

}  // namespace relevo::cli::hosts
