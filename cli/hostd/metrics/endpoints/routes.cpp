// Maps a request to a health check or a scrape, and the result to a response.
#include "cli/hostd/metrics/endpoints/routes.hpp"

#include "common/io/http/head.hpp"

namespace relevo::cli::hostd::metrics {
namespace {

io::HttpResponse health_response(model::Health health, const std::string& remark = {}) {
  const unsigned status = health == model::Health::ok ? 200 : health == model::Health::unknown ? 404 : 503;
  return word_response(status, fmt::format("{}{}{}", model::health_word(health), remark.empty() ? "" : "\n", remark));
}

}  // namespace

io::HttpResponse word_response(unsigned status, std::string_view word, io::HttpHeaders headers) {
  headers.insert(headers.end(), {{"content-type", "text/plain"}, {"cache-control", "no-store"}});
  return {status, std::move(headers), fmt::format("{}\n", word)};
}

bool answer_unless_scrape(const io::HttpRequest& request, const io::HttpExchange& exchange, HealthChecker& checker,
                          const std::string& remark) {
  constexpr std::string_view health_prefix = "/health/";
  const auto path = io::path_of_target(request.target);
  const bool is_health = path.starts_with(health_prefix);
  // OPTIONS is the default method of HAProxy's checks.
  const bool is_allowed =
      request.method == "GET" || request.method == "HEAD" || (is_health && request.method == "OPTIONS");
  if (!is_health && path != "/metrics")
    exchange.answer(health_response(model::Health::unknown));
  else if (!is_allowed)
    exchange.answer(word_response(405, "unsupported", {{"allow", is_health ? "GET, HEAD, OPTIONS" : "GET, HEAD"}}));
  else if (is_health)
    checker.check(path.substr(health_prefix.size()),
                  [exchange, remark](model::Health health) { exchange.answer(health_response(health, remark)); });
  else
    return false;
  return true;
}

void answer_scrape(const io::HttpExchange& exchange, Collector& collector, const std::string& further_metrics) {
  collector.scrape([exchange, further_metrics](const std::string& text) {
    if (exchange.is_disconnected()) return;
    exchange.answer({200, {{"content-type", "text/plain; version=0.0.4; charset=utf-8"}}, text + further_metrics});
  });
}

}  // namespace relevo::cli::hostd::metrics
