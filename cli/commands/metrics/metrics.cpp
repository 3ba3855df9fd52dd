// Argument parsing and output for `relevo metrics`.
#include "cli/commands/metrics/metrics.hpp"

#include <algorithm>

#include "cli/hostd/client/client.hpp"
#include "cli/hostd/protocol/metrics_address.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/metrics.hpp"

namespace relevo::cli::metrics {
namespace {

using Args = std::vector<std::string>;
using hostd::MetricsHost;
using hostd::MetricsStatus;

void print_status(const MetricsStatus& status) {
  if (status.enabled)
    say("Metrics and health checks are enabled over {}. Metrics require {} token.", status.tls ? "HTTPS" : "HTTP",
        status.token ? "a" : "no");
  else
    say("Metrics and health checks are disabled.");
  for (const auto& host : status.hosts)
    say("  {}: {}{}{}", host.name, host.state, host.state == "listening" ? " on " + host.address : "",
        host.problem.empty() ? "" : " (" + host.problem + ")");
}

bool has_host_in(const MetricsStatus& status, const char* state) {
  return std::ranges::count(status.hosts, state, &MetricsHost::state) != 0;
}

int change_settings(const std::string& root, const hostd::MetricsChange& change) {
  const auto status = hostd::client::request(io::find_root(root), hostd::ops.set_metrics, change);
  if (!status) return hostd::client::print_errors(status.error());
  print_status(*status);
  for (const auto& host : status->hosts)
    if (host.state == "unknown") print_warning(msg::metrics::host_not_updated(host.name));
  if (change.settings && !has_host_in(*status, "unknown"))
    for (const auto& address : change.settings->listen)
      if (std::ranges::count(status->hosts, address, &MetricsHost::address) == 0)
        print_warning(msg::metrics::address_unused(address));
  return has_host_in(*status, "failed") ? exit_failed : exit_ok;
}

int enable(const Arguments& args) {
  auto listen = args.values("listen");
  const bool token = args.has("token");
  if (listen.empty()) listen.push_back(fmt::format(":{}", hostd::protocol::default_metrics_port));
  for (auto& text : listen) {
    const auto address = hostd::protocol::parse_metrics_address(text);
    if (!address) return print_usage_error(msg::metrics::address_invalid(text));
    if (address->family != Address::Family::none) text = to_string(*address);
  }
  const int code = change_settings(args.value("root"), {hostd::MetricsSettings{listen, args.has("tls"), token}});
  if (code == exit_ok && !(args.has("tls") && token))
    print_warning(token ? msg::metrics::token_without_tls() : msg::metrics::anonymous_access());
  return code;
}

int disable(const Arguments& args) { return change_settings(args.value("root"), {}); }

int show_status(const Arguments& args) {
  const auto status = hostd::client::request(io::find_root(args.value("root")), hostd::ops.metrics_status);
  if (!status) return hostd::client::print_errors(status.error());
  if (args.has("json"))
    print_json(hostd::encode(*status));
  else
    print_status(*status);
  return has_host_in(*status, "failed") || has_host_in(*status, "unknown") ? exit_failed : exit_ok;
}

}  // namespace

CommandTable commands() {
  return {Command("status", "Show where each host serves metrics (default)", show_status,
                  Usage("[--json]", 0, 0,
                        "Show where each host serves metrics and the endpoints for load balancers.\n"
                        "The exit status is 1 if a host cannot open the port or does not answer.\n\n"
                        "Example:\n"
                        "  relevo metrics status",
                        {{"--json", "Print the status as JSON"}, root_option})),
          Command("enable", "Serve metrics and load balancer endpoints on all hosts", enable,
                  Usage("[--listen ADDRESS:PORT]... [--tls] [--token]", 0, 0,
                        "Serve Prometheus metrics and the endpoints for load balancers on all hosts.\n"
                        "This replaces any earlier settings.\n"
                        "If --listen is repeated, each host uses the first address on which it can listen.\n\n"
                        "Example:\n"
                        "  relevo metrics enable --tls --token",
                        {repeatable_option("--listen ADDRESS:PORT",
                                           "Listen on this address (default: all addresses, port 9664)"),
                         {"--tls", "Use HTTPS with the certificate of the web UI"},
                         {"--token", "Require an API token for the metrics"},
                         root_option})),
          Command("disable", "Stop serving metrics and load balancer endpoints", disable,
                  Usage("", 0, 0,
                        "Stop serving metrics and the endpoints for load balancers on all hosts.\n"
                        "Warning: a load balancer that uses the endpoints will treat all nodes as failed.\n\n"
                        "Example:\n"
                        "  relevo metrics disable",
                        {root_option}))};
}

}  // namespace relevo::cli::metrics
