// Questions to relevo-membershipd, one after the other, each with a time limit: what every tool of the membership layer
// begins with. It prints nothing.
#pragma once

#include <functional>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/io/loop.hpp"
#include "membership/client/client.hpp"

namespace relevo::cli {

/// After a reload of the operator's own file: what to do with the file when the cluster looked at it and refused it, else nothing.
[[nodiscard]] UserMessage refused_file_hint(const Error& error);

/// One connection to the daemon of the cluster whose files are below a root.
class RingDaemon {
 public:
  /// `root` as the option --root gave it; empty = RELEVO_ROOT, else the machine's own.
  /// Errors: not_connected (nobody listens), permission, timeout: nothing was asked yet.
  static Result<std::unique_ptr<RingDaemon>> connect(const std::string& root, Duration limit = std::chrono::seconds(10));

  /// A report as JSON. Errors: not_connected, timeout, invalid (not one of ours), what the daemon says. So below.
  Result<nlohmann::json> report(const std::string& what);
  /// A command. Its text is what the daemon says to it, often nothing.
  Result<std::string> command(const std::string& what);
  Result<std::vector<membership::GroupInfo>> groups();
  /// What the daemon says of itself and of the node list.
  Result<membership::Welcome> welcome();
  /// Waits until quorum or ring are other than at the last call, at most so long (true: they are), or until a signal
  /// that ends programs (then the error `session.interrupted`).
  Result<bool> wait_for_change(Duration limit);

 private:
  explicit RingDaemon(Duration limit) : limit_(limit) {}
  template <class T, class Send>
  Result<T> answer_to(Send send, MessageCode<1> timeout_message);
  Status run_until(const bool& done, Duration limit, MessageCode<1> timeout_message);

  Duration limit_;
  io::Loop loop_;
  UserMessage lost_;
  bool is_welcome_ = false, is_lost_ = false, changed_ = false, interrupted_ = false, watching_signals_ = false;
  std::unique_ptr<membership::Client> client_;
};

}  // namespace relevo::cli
