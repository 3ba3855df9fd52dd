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
#include "common/message/codes/http_api.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::api_commands {
namespace {

using Args = std::vector<std::string>;
using nlohmann::json;
using resmgr::text_of;

std::string time_text(std::int64_t seconds) {
  return seconds == 0 ? "never" : fmt::format("{:%Y-%m-%d %H:%M}", io::local_calendar({seconds}));
}

int create_token(const Arguments& args) {
  if (args.value("role").empty()) return print_usage_error(msg::http_api::token_role_invalid());
  hostd::ApiTokenRequest request{args.words().front(), args.value("role")};
  if (args.has("expires")) request.expires = args.value("expires");
  const auto answer = hostd::client::request(io::find_root(args.value("root")), hostd::ops.create_api_token, request);
  if (!answer) return print_error(answer.error());
  print_line(answer->token);
  if (std::ferror(stdout) != 0) return print_error(Error(msg::http_api::token_not_printed(args.words().front())));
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

int list_tokens(const Arguments& args) {
  const auto answer = hostd::client::request(io::find_root(args.value("root")), hostd::ops.list_api_tokens);
  if (!answer) return print_error(answer.error());
  if (args.has("json"))
    print_json(hostd::encode(*answer));
  else
    print_token_table(answer->tokens);
  return exit_ok;
}

int revoke_token(const Arguments& args) {
  const auto answer =
      hostd::client::request(io::find_root(args.value("root")), hostd::ops.revoke_api_token, {args.words().front()});
  if (!answer) return print_error(answer.error());
  say("Revoked the token '{}'.", args.words().front());
  if (const auto hosts = join(answer->unreachable.value_or(Args()), ", "); !hosts.empty())
    print_warning(msg::http_api::token_still_accepted(hosts));
  return exit_ok;
}

int print_schema(const Arguments& /*args*/) {
  print_line(trim(hostd::api::openapi_document()));
  return exit_ok;
}

}  // namespace

CommandTable token_commands() {
  return {Command("create", "Create an API token, and print it once", create_token,
                  Usage("NAME --role ROLE [--expires DURATION]", 1, 1,
                        "Create a token for the HTTP API, and print it. The token cannot be shown again.\n\n"
                        "Example:\n"
                        "  relevo token create deploy --role operating --expires 30d",
                        {{"--role ROLE", "Give the token the role viewer, operating or admin"},
                         {"--expires DURATION", "Set the lifetime, such as 12h or 30d, or 'never' (default: 90d)"},
                         root_option})),
          Command("list", "List the API tokens and their last use", list_tokens,
                  Usage("[--json]", 0, 0,
                        "List the API tokens with their role, expiry and last use.\n\n"
                        "Example:\n"
                        "  relevo token list",
                        {{"--json", "Print the list as JSON"}, root_option})),
          Command("revoke", "Revoke an API token on all hosts", revoke_token,
                  Usage("NAME", 1, 1,
                        "Revoke an API token on all hosts.\n\n"
                        "Example:\n"
                        "  relevo token revoke deploy",
                        {root_option}))};
}

CommandTable commands() {
  return {Command("schema", "Print the OpenAPI document of the HTTP API", print_schema,
                  Usage("", 0, 0,
                        "Print the OpenAPI 3.1 document of the HTTP API. The command needs no running daemon.\n\n"
                        "Example:\n"
                        "  relevo api schema > openapi.json"))};
}

}  // namespace relevo::cli::api_commands
