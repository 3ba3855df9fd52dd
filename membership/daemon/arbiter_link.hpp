// The daemon's connection with the arbiter: one TLS stream that the core asks for, feeds and ends. Decides nothing.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/config/cluster_config.hpp"
#include "common/io/tls.hpp"
#include "membership/daemon/neighbor_resolver.hpp"
#include "membership/stack/stack.hpp"

namespace relevo::membership {

class ArbiterLink {
 public:
  /// `step` steps the core and performs its output; it is called on turns of the loop of its own.
  ArbiterLink(io::Loop& loop, NeighborResolver& neighbors, std::string token_path, std::function<void(const stack::Input&)> step);
  ~ArbiterLink();

  /// The device section that is in force. When there is one, its token is read and the core told, on a later turn.
  void configure(const config::DeviceConfig& device);
  void perform(const std::vector<stack::ArbiterAction>& actions);
  /// Why there is no connection, as far as the link knows: its token, or the way there. Empty once it is connected.
  [[nodiscard]] const UserMessage& trouble() const { return trouble_; }
  [[nodiscard]] bool has_token() const { return token_.has_value(); }

 private:
  void connect();
  void disconnect();
  void lose(const UserMessage& why);
  void resolve_while_silent();
  /// After `wait`, and again and again until it can be read; until then the one that was read last must do.
  void give_token(Duration wait);
  void on_token_read(const Result<arbiter::Token>& token, bool is_first_attempt);

  io::Loop& loop_;
  NeighborResolver& neighbors_;
  std::string token_path_;
  std::function<void(const stack::Input&)> step_;
  config::DeviceConfig device_;
  std::optional<arbiter::Token> token_;
  std::string told_;  ///< what the core was told last: another is another client
  UserMessage trouble_;
  std::shared_ptr<io::TlsConnection> connection_;
  io::Timer retry_;
  Address address_;            ///< of the arbiter, at the last connection
  std::optional<Instant> unanswered_since_;  ///< the first action since the arbiter was last heard
  bool is_resolving_ = false;  ///< resolve_timer_ is running
  io::Timer resolve_timer_;
};

}  // namespace relevo::membership
