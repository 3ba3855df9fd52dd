// The interface between relevo-hostd and its web UI, which consists of the sessions, the HTTP API and the static files.
// The implementation is in cli/hostd/api.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "cli/hostd/daemon/accounts.hpp"
#include "cli/hostd/daemon/login_limiter.hpp"
#include "cli/hostd/daemon/shared_store.hpp"
#include "cli/hostd/protocol/operations.hpp"
#include "common/io/http.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd {

/// The services of the daemon that the web UI and the pcsd-compatible API depend on.
struct DaemonServices {
  io::Loop& loop;
  io::Root root;                ///< locates the resource manager's socket and the configuration files
  std::string host;             ///< this host's name
  Accounts& accounts;           ///< checks accounts and passwords
  LoginLimiter& login_limiter;  ///< the login rate limiter, shared by all interfaces
  std::function<const SharedStore&()> shared_store;  ///< returns the current shared data
  /// Sets an entry of the shared data, on disk and on the other hosts.
  std::function<void(const std::string& name, nlohmann::json value)> write;
  /// Reads the recent part of the local event history (`resmgr/events/log`). It can contain passwords of fence devices.
  std::function<void(std::function<void(std::string text)> done)> history;
  /// Executes an administrative request with Host::execute(), as a local command would. The caller must check
  /// permissions. `done` receives the status and the answer.
  std::function<void(const std::string& user, const std::string& operation, const nlohmann::json& args,
                     std::function<void(unsigned status, nlohmann::json answer)> done)>
      execute;
  std::string host_key{};  ///< the public host key, which is unique even if two hosts have the same name
  /// Exchanges the shared data with all other hosts. Calls `done` when each of them has replied or has timed out.
  std::function<void(std::function<void()> done)> synchronize{};

  /// Performs an operation through execute().
  template <class Op>
  void request(const std::string& user, const Op& operation, const typename Op::Request& arguments,
               OnReply<Op> done) const {
    execute(user, operation.local_name, operation.arguments(arguments),
            [end = responder_for<Op>(std::move(done)).end](unsigned status, nlohmann::json answer) {
              end({status, std::move(answer)});
            });
  }
};

/// The HTTP handler of the web UI.
class WebUi {
 public:
  explicit WebUi(DaemonServices services);
  ~WebUi();
  WebUi(const WebUi&) = delete;
  WebUi& operator=(const WebUi&) = delete;

  void handle(io::HttpRequest request, const io::HttpExchange& exchange);
  /// Returns the size limits for request bodies, and the error responses for requests that the HTTP server rejects.
  [[nodiscard]] io::HttpLimits limits() const;

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace relevo::cli::hostd
