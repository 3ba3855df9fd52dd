// Serves metrics and health checks as the shared data says, and implements `relevo metrics` on all hosts.
//
// The entry `metrics` of the shared data is null, or has the MetricsSettings.
#pragma once

#include <memory>
#include <string>

#include <nlohmann/json.hpp>

#include "cli/hostd/daemon/host.hpp"
#include "cli/hostd/daemon/web_ui.hpp"
#include "cli/hostd/metrics/endpoints/collector.hpp"
#include "cli/hostd/metrics/endpoints/health_checker.hpp"
#include "cli/hostd/metrics/endpoints/listener.hpp"

namespace relevo::cli::hostd::metrics {

/// Registers itself with the Host. The event loop must stop before this object is destroyed.
class Service {
 public:
  Service(DaemonServices services, Host& host);
  Service(const Service&) = delete;
  Service& operator=(const Service&) = delete;

 private:
  // ---- the port (service.cpp)
  /// Opens, reopens or closes the port to match the shared data.
  void apply_settings();
  /// Calls `use` for the configured addresses until it succeeds, and returns that address.
  static Result<std::string> first_usable_address(const MetricsSettings& settings,
                                                  const std::function<Status(Address)>& use);
  void handle(const io::HttpRequest& request, const io::HttpExchange& exchange);
  void serve_metrics(const io::HttpRequest& request, const io::HttpExchange& exchange);

  // ---- the commands (administration.cpp)
  void add_handlers();
  void change_settings(const MetricsChange& change, const Respond<MetricsStatus>& respond);
  /// Checks whether this host could listen with these settings.
  void check_settings(const MetricsSettings& settings, const Respond<>& respond);
  void store_settings(const nlohmann::json& settings, const Respond<MetricsStatus>& respond);
  void report_status(const Respond<MetricsStatus>& respond);
  [[nodiscard]] Strings all_hosts();

  static constexpr const char* settings_entry = "metrics";
  DaemonServices services_;
  Host& host_;
  Collector collector_;
  HealthChecker health_;
  io::Timer retry_timer_;
  nlohmann::json settings_;  ///< the settings that were applied last
  std::unique_ptr<Listener> listener_;
  std::string address_;  ///< the address of `listener_`, as the administrator wrote it
  UserMessage problem_;  ///< why the port could not be opened
};

}  // namespace relevo::cli::hostd::metrics
