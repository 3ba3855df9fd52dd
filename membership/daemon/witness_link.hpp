// The daemon's side of the witness: the state files, and the connection to `relevo-witness`.
#pragma once

#include <functional>
#include <list>
#include <optional>
#include <string>

#include "common/io/loop.hpp"
#include "common/io/root.hpp"
#include "common/witness/client/store_client.hpp"
#include "membership/daemon/retired_witness.hpp"
#include "membership/stack/stack.hpp"

namespace relevo::membership {

/// Performs the output of the witness client. It never waits for the store or for the state directory.
class WitnessLink {
 public:
  /// `step` passes an input to the stack. It is called on a later turn of the loop.
  WitnessLink(io::Loop& loop, const io::Root& root, std::function<void(const stack::Input&)> step);

  /// Reads what an earlier process has left. It blocks, so it is called only at the start.
  [[nodiscard]] stack::WitnessFiles load();
  /// Errors: a hold that has ended cannot be deleted, so the peer must not learn of its end.
  Status perform(const witness::Output& output, const std::optional<config::WitnessConfig>& store);
  /// Begins to close the log in a store that is no longer the witness.
  void close(const config::WitnessConfig& store, const witness::Closing& closing);
  /// Lets the hold expire, unless the daemon is started again at once.
  void on_stop();

 private:
  Status write_hold(Duration lifetime);
  void save(const witness::Saved& saved);
  void save_known_store();

  io::Loop& loop_;
  io::Root root_;
  std::string state_path_, hold_path_, known_store_path_;
  std::function<void(const stack::Input&)> step_;
  std::optional<witness::Hold> hold_;
  witness::KnownStore known_store_;  ///< what was last read from its file, or written to it
  bool is_saving_known_store_ = false;
  witness::StoreClient client_;
  std::list<RetiredWitness> retired_;
};

}  // namespace relevo::membership
