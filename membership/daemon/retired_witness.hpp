// Sends the last requests to a store that is no longer the witness.
#pragma once

#include <optional>

#include "common/io/loop.hpp"
#include "common/io/root.hpp"
#include "common/witness/client/store_client.hpp"
#include "membership/witness/closing.hpp"

namespace relevo::membership {

/// Closes the log in that store. A witness is often replaced during its outage, so failed requests are repeated for a
/// day. The credentials stay in memory for that long, because the commands delete the files.
class RetiredWitness {
 public:
  RetiredWitness(io::Loop& loop, const io::Root& root, config::WitnessConfig config, witness::Closing closing);

  /// The object must exist until this is true, or until the loop has stopped.
  [[nodiscard]] bool has_ended() const { return !client_; }

 private:
  void on_answer(const witness::Answer& answer);
  void end(Level level, const UserMessage& result);

  io::Loop& loop_;
  witness::Store store_;
  witness::Closing closing_;
  Instant gives_up_at_;
  std::optional<witness::StoreClient> client_;
  io::Timer timer_;
  bool has_warned_ = false;
};

}  // namespace relevo::membership
