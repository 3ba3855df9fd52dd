// Sends requests to the store of a witness, through a `relevo-witness` process that serves only this client.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <utility>

#include "common/io/loop.hpp"
#include "common/io/readable.hpp"
#include "common/io/root.hpp"
#include "common/io/worker.hpp"
#include "common/witness/protocol.hpp"

namespace relevo::witness {

/// The process starts with the first request, and exits with this object. It is replaced if it dies or hangs.
class StoreClient {
 public:
  StoreClient(io::Loop& loop, io::Root root, std::function<void(const Answer&)> on_answer);

  /// Never blocks. Each call gets one answer on a later turn of the loop, within 8 s. IDs may repeat.
  void send(const Store& store, const Request& request);

  /// Returns what the answers have shown about the store of the last request. Each later job carries it.
  [[nodiscard]] const KnownStore& known_store() const { return known_; }
  /// Adopts what an earlier client has learned.
  void restore(KnownStore known) { known_ = std::move(known); }

 private:
  struct Pending {
    std::uint64_t id;  ///< the caller's
    Bytes unsent;
    io::Timer timer;
  };
  [[nodiscard]] std::string socket_path() const { return root_.run_dir() + "/witness.sock"; }
  void connect();
  void flush();
  void receive();
  void learn(const JobResult& result);
  void disconnect(const UserMessage& why);
  void finish(std::uint64_t number, Answer answer);

  io::Loop& loop_;
  io::Root root_;
  std::function<void(const Answer&)> on_answer_;
  std::unique_ptr<io::Readable> socket_;
  std::map<std::uint64_t, Pending> pending_;
  std::uint64_t last_number_ = 0;
  KnownStore known_;
  std::uint64_t last_for_other_store_ = 0;  ///< the results up to this number are about another store
  Instant last_answer_{};
  bool has_own_process_ = false;  ///< the socket of systemd was not available
  io::Timer retry_;
  io::Worker starter_;  ///< starting a program reads the disk
};

}  // namespace relevo::witness
