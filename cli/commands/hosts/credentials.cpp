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

namespace relevo::cli::hosts {
namespace {
using hostd::ops;
constexpr std::int64_t day = std::int64_t{24} * 3600;

int invite_main(const Arguments& args) {
  const auto& words = args.words();
  hostd::InvitationRequest request;
  if (!words.empty() && !words[0].starts_with("addr="))
    return print_usage_error(msg::hosts::invite_option_invalid(words[0]));
  if (!words.empty()) request.address = words[0].substr(5);
  const auto made = hostd::client::request(io::find_root(""), ops.invite, request);
  if (!made) return hostd::client::print_errors(made.error());
  say("Run this command on the other host within 10 minutes. Keep it secret, because anyone who has it can join:");
  print_line("relevo host join " + made->line);
  return exit_ok;
}

int join_main(const Arguments& args) {
  const auto joined = hostd::client::request(io::find_root(""), ops.accept_invitation, {args.words()[0]});
  if (!joined) return hostd::client::print_errors(joined.error());
  say("{}: Authorized", joined->name);
  return exit_ok;
}

int certificate_main(const Arguments& args) {
  auto words = args.words();
  const bool is_new = !words.empty() && words[0] == "new";
  if (!words.empty() && !is_new)
    return print_usage_error(msg::command::usage("relevo host certificate [new [NAME|ADDRESS]...]"));
  if (is_new) words.erase(words.begin());
  const auto root = io::find_root("");
  const auto reply = is_new ? hostd::client::request(root, ops.renew_certificate, {words})
                            : hostd::client::request(root, ops.show_certificate);
  if (!reply) return hostd::client::print_errors(reply.error());
  // Only the certificate goes to standard output, so that it can be redirected to a file.
  if (!reply->names.empty()) fmt::print(stderr, "{}\n", msg::hosts::certificate_names(join(reply->names, ", ")));
  if (!reply->missing.empty())
    fmt::print(stderr, "{}\n", msg::hosts::certificate_names_missing(join(reply->missing, ", ")));
  fmt::print("{}", reply->certificate);
  return exit_ok;
}

int tokens_main(const Arguments& args) {
  const auto& words = args.words();
  const auto root = io::find_root("");
  if (!words.empty()) {
    if (words.size() != 2 || words[0] != "end")
      return print_usage_error(msg::command::usage("relevo host tokens [end NAME|all]"));
    const auto done = hostd::client::request(root, ops.revoke_login_token, {words[1]});
    return done ? exit_ok : hostd::client::print_errors(done.error());
  }
  const auto tokens = hostd::client::request(root, ops.list_login_tokens);
  if (!tokens) return hostd::client::print_errors(tokens.error());
  for (const auto& [name, token] : *tokens) {
    const auto left = token.until - std::time(nullptr);
    say("{}: {} from {}, expires in {} day(s)", name, token.user, token.address, (left + day - 1) / day);
  }
  if (tokens->empty()) say("No login tokens");
  return exit_ok;
}

}  // namespace

CommandTable credential_commands() {
  return {
      Command(
          "invite", "Print a command that authenticates another host without a password", invite_main,
          Usage("[addr=ADDRESS]", 0, 1,
                "Print an invitation command. Run it on another host to authenticate that host without a password.\n"
                "The command is single-use and expires in 10 minutes.\n"
                "Use addr= to set the address that the other host connects to.\n\n"
                "Examples:\n"
                "  relevo host invite")),
      Command("join", "Accept an invitation from 'relevo host invite'", join_main,
              Usage("INVITATION", 1, 1,
                    "Accept an invitation from 'relevo host invite'. Run this command on the invited host.\n"
                    "The two hosts are then authenticated to each other.\n\n"
                    "Examples:\n"
                    "  relevo host join INVITATION")),
      Command(
          "certificate", "Print or replace the TLS certificate of the web UI", certificate_main,
          Usage(
              "[new [NAME|ADDRESS]...]", 0, any_number,
              "Print the TLS certificate of the web UI. Its subject alternative names are printed to standard error.\n"
              "With 'new', create a new certificate and install it on all hosts.\n"
              "The new certificate covers the names and addresses of all hosts, the virtual IPs, and any names that "
              "you add.\n"
              "The added names are also included in future certificates.\n\n"
              "Examples:\n"
              "  relevo host certificate > cluster.crt\n"
              "  relevo host certificate new cluster.example.com")),
      Command("tokens", "List or revoke the login tokens of external pcs clients", tokens_main,
              Usage("[end NAME|all]", 0, 2,
                    "List the login tokens of external pcs clients, which connect through the pcsd-compatible API "
                    "(compat-pcsd).\n"
                    "With 'end', revoke the named token, or all tokens.\n\n"
                    "Examples:\n"
                    "  relevo host tokens\n"
                    "  relevo host tokens end all"))};
}

}  // namespace relevo::cli::hosts
