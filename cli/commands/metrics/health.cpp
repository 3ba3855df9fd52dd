// `relevo health` asks the local resource manager directly, so it works without relevo-hostd.
#include "resmgr/model/health.hpp"

#include <algorithm>
#include <array>

#include "cli/commands/metrics/metrics.hpp"
#include "cli/session/resource_operand.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/metrics.hpp"
#include "resmgr/client/client.hpp"

namespace relevo::cli::metrics {
namespace {

Result<model::Health> request_health(const io::Root& root, const std::string& path) {
  auto client = resmgr::Client::connect(root.resmgr_socket(), 1s);
  if (!client) return pass(client.error());
  return client->health(path);
}

int run_health(const Arguments& args) {
  const bool promoted = args.has("promoted"), unpromoted = args.has("unpromoted");
  const bool quorum = args.has("quorum"), live = args.has("live");
  auto ids = args.words();
  if (std::ranges::count(std::array{promoted, unpromoted, quorum, live}, true) > 1 ||
      (ids.empty() ? promoted || unpromoted : quorum || live))
    return print_usage_error(msg::metrics::health_arguments_invalid());

  if (!ids.empty())
    if (const auto resolved = session::resolve_resource_operand({"", args.value("root"), 1s}, ids[0]); !resolved)
      return print_usage_error(resolved.error().reason);
  std::string path = quorum ? "quorum" : live ? "live" : "node";
  if (!ids.empty()) path = "resource/" + ids[0] + (promoted ? "/promoted" : unpromoted ? "/unpromoted" : "");
  const auto health = request_health(io::find_root(args.value("root")), path);
  if (!health && health.error().kind == ErrorKind::permission) return print_error(health.error());
  print_line(model::health_word(health.value_or(model::Health::unavailable)));
  if (!health) print_error(health.error());
  if (health == model::Health::unknown) return print_usage_error(msg::metrics::resource_unknown(ids.at(0)));
  return health == model::Health::ok ? exit_ok : exit_failed;
}

}  // namespace

Command health_command() {
  return Command(
      "health", "Check whether this node or a resource on it can serve clients", run_health,
      Usage("[RESOURCE [--promoted | --unpromoted] | --quorum | --live]", 0, 1,
            "Check whether a resource can serve clients on this node. Without arguments, check the node.\n"
            "The exit status is 0 if the check passes, 1 if it fails, and 2 if the resource does not exist.\n\n"
            "Example:\n"
            "  relevo health db --promoted",
            {{"--promoted", "Require the resource to be promoted"},
             {"--unpromoted", "Require the resource to be unpromoted"},
             {"--quorum", "Check only that this node has quorum"},
             {"--live", "Check only that the cluster daemons answer"},
             root_option}));
}

}  // namespace relevo::cli::metrics
