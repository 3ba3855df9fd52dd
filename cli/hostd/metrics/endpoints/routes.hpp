// The paths of the metrics port, which relevo-hostd and relevo-metrics both serve.
#pragma once

#include <string>
#include <string_view>

#include "cli/hostd/metrics/endpoints/collector.hpp"
#include "cli/hostd/metrics/endpoints/health_checker.hpp"
#include "common/io/http.hpp"

namespace relevo::cli::hostd::metrics {

/// Returns a response whose body is one word.
[[nodiscard]] io::HttpResponse word_response(unsigned status, std::string_view word, io::HttpHeaders headers = {});
/// Answers a health check, an unknown path or a wrong method. Returns false for a scrape, which the caller answers.
/// A `remark` becomes the second line in the answer to a health check.
[[nodiscard]] bool answer_unless_scrape(const io::HttpRequest& request, const io::HttpExchange& exchange,
                                        HealthChecker& checker, const std::string& remark = {});
/// Answers with newly collected metrics, followed by `further_metrics`.
void answer_scrape(const io::HttpExchange& exchange, Collector& collector, const std::string& further_metrics = {});

}  // namespace relevo::cli::hostd::metrics
