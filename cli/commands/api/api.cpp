// Argument parsing and output for `relevo token` and `relevo api`.
#include "cli/commands/api/api.hpp"

#include <unistd.h>

#include <algorithm>

#include <fmt/chrono.h>
#include <nlohmann/json.hpp>

#include "cli/hostd/client/client.hpp"
#include "cli/hostd/schema/openapi.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/args.hpp"
#include "common/message/codes/http_api.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::api_commands {
namespace {

using Args = std::vector<std::string>;
using nlohmann::json;
using resmgr::text_of;

constexpr const char* root_help = "Use DIR instead of / as the root directory";

std::string time_text(std::int64_t seconds) {
  return seconds == 0 ? "never" : fmt::format("{:%Y-%m-%d %H:%M}", io::local_calendar({seconds}));
}

int create_token(const Args& args) {
  std::string root, role;
  Args names, lifetimes;
  Options options("relevo token create NAME --role ROLE [--expires DURATION]",
                  "Create a token for the HTTP API, and print it. The token cannot be shown again.\n\n"
                  "Example:\n"
                  "  relevo token create deploy --role operating --expires 30d");
  options.value("--role", "ROLE", "Give the token the role viewer, operating or admin", role);
  options.values("--expires", "DURATION", "Set the lifetime, such as 12h or 30d, or 'never' (default: 90d)", lifetimes);
  options.value("--root", "DIR", root_help, root);
  if (const auto ended = options.words(1, 1).parse_or_end(args, names)) return *ended;
  if (role.empty()) return print_usage_error(msg::http_api::token_role_invalid());
  hostd::ApiTokenRequest request{names.front(), role};
  if (std::ranges::adjacent_find(lifetimes, std::not_equal_to()) != lifetimes.end())
    return print_usage_error(msg::args::repeated_option("--expires"));
  if (!lifetimes.empty()) request.expires = lifetimes.back();
  const auto answer = hostd::client::request(io::find_root(root), hostd::ops.create_api_token, request);
  if (!answer) return print_error(answer.error());
  print_line(answer->token);
  if (std::ferror(stdout) != 0) return print_error(Error(msg::http_api::token_not_printed(names.front())));
  if (::isatty(STDERR_FILENO) == 1) fmt::print(stderr, "Expires: {}\n", time_text(answer->expires));
  if (!answer->unreachable.empty())
    print_warning(msg::http_api::token_not_distributed(join(answer->unreachable, ", ")));
  return exit_ok;
}

void print_token_table(const json& tokens) {
  if (tokens.empty()) return print_line("No API tokens");
  std::size_t width = std::string_view("NAME").size();
  for (const auto& token : tokens) width = std::max(width, text_of(token, "name").size());
  constexpr std::string_view row = "{:<{}}  {:<9}  {:<16}  {:<16}  {}";
  say(row, "NAME", width, "ROLE", "EXPIRES", "LAST USED", "CREATED BY");
  for (const auto& token : tokens)
    say(row, text_of(token, "name"), width, text_of(token, "role"),
        resmgr::flag_of(token, "expired") ? "expired" : time_text(resmgr::signed_of(token, "expires")),
        time_text(resmgr::signed_of(token, "last_used")), text_of(token, "created_by"));
}

int list_tokens(const Args& args) {
  std::string root;
  bool as_json = false;
  Options options("relevo token list [--json]",
                  "List the API tokens with their role, expiry and last use.\n\n"
                  "Example:\n"
                  "  relevo token list");
  options.flag("--json", "Print the list as JSON", as_json);
  options.value("--root", "DIR", root_help, root);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  const auto answer = hostd::client::request(io::find_root(root), hostd::ops.list_api_tokens);
  if (!answer) return print_error(answer.error());
  if (as_json)
    print_json(hostd::encode(*answer));
  else
    print_token_table(answer->tokens);
  return exit_ok;
}

int revoke_token(const Args& args) {
  std::string root;
  Args names;
  Options options("relevo token revoke NAME",
                  "Revoke an API token on all hosts.\n\n"
                  "Example:\n"
                  "  relevo token revoke deploy");
  options.value("--root", "DIR", root_help, root);
  if (const auto ended = options.words(1, 1).parse_or_end(args, names)) return *ended;
  const auto answer = hostd::client::request(io::find_root(root), hostd::ops.revoke_api_token, {names.front()});
  if (!answer) return print_error(answer.error());
  say("Revoked the token '{}'.", names.front());
  if (const auto hosts = join(answer->unreachable.value_or(Args()), ", "); !hosts.empty())
    print_warning(msg::http_api::token_still_accepted(hosts));
  return exit_ok;
}

int print_schema(const Args& args) {
  Options options("relevo api schema",
                  "Print the OpenAPI 3.1 document of the HTTP API. The command needs no running daemon.\n\n"
                  "Example:\n"
                  "  relevo api schema > openapi.json");
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  print_line(trim(hostd::api::openapi_document()));
  return exit_ok;
}

}  // namespace

int run_token(const Args& args) {
  return run_command("relevo token",
                     {{"create", "Create an API token, and print it once", create_token},
                      {"list", "List the API tokens and their last use", list_tokens},
                      {"revoke", "Revoke an API token on all hosts", revoke_token}},
                     args);
}

int run_api(const Args& args) {
  return run_command("relevo api", {{"schema", "Print the OpenAPI document of the HTTP API", print_schema}}, args);
}

}  // namespace relevo::cli::api_commands
