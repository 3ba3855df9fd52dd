// The interface between relevo-hostd and its web UI, which consists of the sessions, the HTTP API and the static files.
// The implementation is in cli/hostd/page.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include <nlohmann/json.hpp>

#include "cli/hostd/attempts.hpp"
#include "cli/hostd/book.hpp"
#include "cli/hostd/people.hpp"
#include "common/io/http.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd {

/// The services of the daemon that the web UI and the pcsd-compatible API depend on.
struct SiteSurroundings {
  io::Loop& loop;
  io::Root root;                      ///< locates the resource manager's socket and the configuration files
  std::string host;                   ///< this host's name
  People& people;                     ///< checks accounts and passwords
  Attempts& attempts;                 ///< the login rate limiter, shared by all interfaces
  std::function<const Book&()> book;  ///< returns the current shared data
  /// Sets an entry of the shared data, on disk and on the other hosts.
  std::function<void(const std::string& name, nlohmann::json value)> write;
  /// Reads the recent part of the local event history (`resmgr/journal`). It can contain passwords of fence devices.
  std::function<void(std::function<void(std::string text)> done)> history;
  /// Executes an administrative request with Host::carry_out(), as a local command would. The caller must check
  /// permissions. `done` receives the status and the answer.
  std::function<void(const std::string& user, const std::string& what, const nlohmann::json& words,
                     std::function<void(unsigned status, nlohmann::json answer)> done)>
      carry_out;
};

/// The HTTP handler of the web UI.
class Site {
 public:
  explicit Site(SiteSurroundings surroundings);
  ~Site();
  Site(const Site&) = delete;
  Site& operator=(const Site&) = delete;

  void handle(io::HttpRequest request, const io::HttpExchange& exchange);
  /// Returns the size limits for request bodies, and the error responses for requests that the HTTP server rejects.
  [[nodiscard]] io::HttpLimits limits() const;

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace relevo::cli::hostd
