// Serves metrics and health checks as the shared data says, and implements `relevo metrics` on all hosts.
//
// The entry `metrics` of the shared data is null, or {"listen": [ADDRESS, ...], "tls": BOOL, "token": BOOL}.
#pragma once

#include <map>
#include <memory>
#include <string>

#include <nlohmann/json.hpp>

#include "cli/hostd/daemon/host.hpp"
#include "cli/hostd/daemon/web_ui.hpp"
#include "cli/hostd/metrics/collector.hpp"
#include "cli/hostd/metrics/health_checker.hpp"
#include "cli/hostd/metrics/listener.hpp"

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
  static Result<std::string> first_usable_address(const nlohmann::json& settings,
                                                  const std::function<Status(Address)>& use);
  void handle(const io::HttpRequest& request, const io::HttpExchange& exchange);
  void serve_metrics(const io::HttpRequest& request, const io::HttpExchange& exchange);

  // ---- the commands (administration.cpp)
  /// Handles `metrics-set` and `metrics-status` from a local command. Returns false for other operations.
  bool execute(const std::string& operation, const nlohmann::json& args, const Responder& responder);
  /// Handles `metrics-check` and `metrics-state` from a trusted host. Returns false for other operations.
  bool serve_host(const std::string& operation, const nlohmann::json& args, const Responder& responder);
  /// Checks whether this host could listen with these settings.
  Status check_settings(const nlohmann::json& settings);
  void store_settings(const nlohmann::json& settings, const Responder& responder);
  void report_status(const Responder& responder);
  void ask_all_hosts(const std::string& operation, const nlohmann::json& args,
                     std::function<void(std::map<std::string, Reply>)> done);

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
