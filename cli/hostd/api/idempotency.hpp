// Executes a request with an Idempotency-Key at most once, even if the client repeats it on another host.
// docs/internals/hostd.md gives the argument.
#pragma once

#include <functional>
#include <list>
#include <memory>
#include <string>

#include "cli/hostd/api/response_channel.hpp"
#include "cli/hostd/daemon/web_ui.hpp"

namespace relevo::cli::hostd::api {

/// Records the keys and the responses of recent requests in the shared data.
class IdempotentRequests {
 public:
  /// Executes a request, and responds through the given channel.
  using Execute = std::function<void(const ResponseChannel&)>;

  explicit IdempotentRequests(const DaemonServices& services) : services_(services) {}

  /// Calls `execute`, unless `owner` has used the key of the request before. In that case, sends the first response.
  void run(const std::string& owner, const io::HttpRequest& request, const ResponseChannel& channel, Execute execute);

 private:
  struct Attempt {
    std::string key;          ///< the digest of the owner and the header
    std::string fingerprint;  ///< the digest of the method, the target and the body
    Instant deadline;         ///< when to stop waiting for the result of an earlier request
    ResponseChannel channel;
    Execute execute;
  };
  using SharedAttempt = std::shared_ptr<const Attempt>;

  /// Replays a recorded response, waits for a pending one, or claims an unused key.
  void resolve(const SharedAttempt& attempt);
  void claim(const SharedAttempt& attempt);
  void execute_if_unique(const SharedAttempt& attempt);
  /// Returns an unexpired record of the key, or null. A record with a response takes precedence.
  [[nodiscard]] nlohmann::json find(const std::string& key, bool includes_own) const;
  /// Returns the unexpired records of this host.
  [[nodiscard]] nlohmann::json own_records() const;
  /// Sets a record of this host. Null removes it.
  void store(const std::string& key, nlohmann::json record);
  void call_after(Duration delay, std::function<void()> callback);

  const DaemonServices& services_;
  std::list<io::Timer> timers_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);  ///< lets pending callbacks detect destruction
};

}  // namespace relevo::cli::hostd::api
