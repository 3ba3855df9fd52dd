// Sends the last requests to a store that is no longer the witness.
#pragma once

#include <list>
#include <optional>
#include <string>

#include "common/io/loop.hpp"
#include "common/io/root.hpp"
#include "common/witness/client/store_client.hpp"
#include "membership/witness/closing.hpp"

namespace relevo::membership {

/// Closes the log in that store. A witness is often replaced during its outage, so failed requests are repeated until
/// one process has tried for a day. Until then, a file in the state directory lets the next process resume. It includes
/// the credentials, because the commands delete the installed ones.
class RetiredWitness {
 public:
  RetiredWitness(io::Loop& loop, const io::Root& root, witness::Store store, witness::Closing closing);

  /// Resumes the closings that an earlier process has not finished. It blocks, so it is called only at the start.
  static void resume_all(io::Loop& loop, const io::Root& root, std::list<RetiredWitness>& retired);

  /// The object must exist until this is true, or until the loop has stopped.
  [[nodiscard]] bool has_ended() const { return !client_; }

 private:
  void on_answer(const witness::Answer& answer);
  void end(Level level, const UserMessage& result);

  io::Loop& loop_;
  std::string path_;
  witness::Store store_;
  witness::Closing closing_;
  Instant gives_up_at_;
  std::optional<witness::StoreClient> client_;
  io::Timer timer_;
  bool has_warned_ = false;
};

}  // namespace relevo::membership
