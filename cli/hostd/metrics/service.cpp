// Keeps the port in the configured state, and routes its requests.
#include "cli/hostd/metrics/service.hpp"

#include <nlohmann/json.hpp>

#include "cli/hostd/daemon/api_tokens.hpp"
#include "cli/hostd/metrics/endpoints/routes.hpp"
#include "cli/hostd/protocol/metrics_address.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/metrics.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd::metrics {
namespace {

constexpr Duration listen_retry_interval = 5s;

Sources sources_of(Host& host) {
  return {[&host](const auto& done) {
            host.helper().request(ops.collect_metrics, {}, [done](Reply reply) { done(std::move(reply.body)); });
          },
          [&host](const auto& done) { host.read_history(done); },
          [&host]() -> std::optional<WallTime> {
            const auto info = io::read_certificate(host.certificate().current().certificate);
            return info ? std::optional(info->expires_at) : std::nullopt;
          }};
}

}  // namespace

Service::Service(DaemonServices services, Host& host)
    : services_(std::move(services)),
      host_(host),
      collector_(services_.loop, services_.root, sources_of(host)),
      health_(services_.loop, services_.root.resmgr_socket()),
      retry_timer_(services_.loop) {
  add_handlers();
  host_.observe_shared_data([this] { apply_settings(); });
  // The port opens at once, because load balancers treat a closed port as a failure.
  apply_settings();
}

Result<std::string> Service::first_usable_address(const MetricsSettings& settings,
                                                  const std::function<Status(Address)>& use) {
  std::vector<UserMessage> problems;
  for (const auto& text : settings.listen) {
    const auto address = protocol::parse_metrics_address(text);
    if (!address) return fail(ErrorKind::invalid, msg::metrics::address_invalid(text));
    const auto used = use(*address);
    if (used) return text;
    problems.push_back(msg::metrics::address_unusable(text, used.error().reason));
  }
  return fail(problems.empty() ? msg::metrics::address_invalid("") : join_messages(problems, "; "));
}

void Service::apply_settings() {
  if (const auto& wanted = services_.shared_store().get(settings_entry); wanted != settings_) {
    if (settings_.is_null()) collector_.reset_counters();
    settings_ = wanted;
    listener_.reset();
    address_.clear();
    problem_ = {};
  }
  if (settings_.is_null()) return;
  const bool tls = resmgr::flag_of(settings_, "tls");
  if (!listener_) {
    const auto address =
        first_usable_address(decode<MetricsSettings>(settings_), [&](const Address& candidate) -> Status {
          auto listener = Listener::open(services_.loop, candidate, tls, std::bind_front(&Service::handle, this));
          if (!listener) return pass(listener.error());
          listener_ = std::move(*listener);
          return {};
        });
    if (!address) {
      if (problem_.empty()) log::write(Level::error, msg::metrics::listen_failed(address.error().reason));
      problem_ = address.error().reason;
      return retry_timer_.after(listen_retry_interval, [this] { apply_settings(); });
    }
    address_ = *address;
    problem_ = {};
    log::write(Level::notice, msg::metrics::listening(address_));
  }
  if (!tls) return;
  if (const auto used = listener_->use_certificate(host_.certificate().current()); !used)
    log::write(Level::error, used.error().reason);
}

void Service::handle(const io::HttpRequest& request, const io::HttpExchange& exchange) {
  if (answer_unless_scrape(request, exchange, health_)) return;
  // While this host was down, the metrics may have been restricted or a token may have been revoked.
  host_.replicator().after_initial_sync([this, request, exchange, settings = settings_] {
    if (settings == settings_) serve_metrics(request, exchange);
  });
}

void Service::serve_metrics(const io::HttpRequest& request, const io::HttpExchange& exchange) {
  if (resmgr::flag_of(settings_, "token")) {
    const auto check = check_bearer(services_, request);
    if (const auto wait = std::chrono::ceil<std::chrono::seconds>(check.retry_after).count(); !check.token && wait > 0)
      return exchange.answer(word_response(429, "throttled", {{"retry-after", std::to_string(wait)}}));
    if (!check.token) return exchange.answer(word_response(401, "unauthorized", {{"www-authenticate", "Bearer"}}));
  }
  answer_scrape(exchange, collector_);
}

}  // namespace relevo::cli::hostd::metrics
