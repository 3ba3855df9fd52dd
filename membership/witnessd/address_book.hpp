// The addresses of the store and of its proxy. A name server can fail together with the peer, so a claim needs none.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/io/fd.hpp"

namespace relevo::witness {

/// Numeric IPv4 and IPv6 addresses.
using Addresses = std::vector<std::string>;

/// Asks the resolver of the system. It blocks for as long as that does.
[[nodiscard]] Result<Addresses> look_up(const std::string& host);

/// Keeps the addresses of each host in the order in which to try them. Any number of threads may use it at once.
class AddressBook {
 public:
  using Deadline = std::chrono::steady_clock::time_point;
  /// It runs on a thread of its own, which can outlive the book.
  using Lookup = std::function<Result<Addresses>(const std::string& host)>;

  /// A connected, non-blocking TCP socket.
  struct Connected {
    io::Fd socket;
    std::string address;
  };

  explicit AddressBook(Lookup lookup = look_up);

  /// Adopts the addresses that an earlier process has found, unless this one has some.
  void restore(const std::string& host, const Addresses& addresses);
  /// Returns the current addresses, and starts no lookup.
  [[nodiscard]] Addresses known(const std::string& host) const;
  /// Starts a lookup in the background, and waits for it only if no address is known. A failed one changes nothing.
  [[nodiscard]] Result<Addresses> resolve(const std::string& host, Deadline deadline);
  /// Connects to the addresses in parallel, including those that the lookup finds meanwhile. Returns the first
  /// connection and closes the others, before anything is sent.
  [[nodiscard]] Result<Connected> connect(const std::string& host, std::uint16_t port, Deadline deadline);

  /// Moves the address to the end of the order. If its server hangs or fails, a repeated request thus goes elsewhere.
  void on_request(const std::string& host, const std::string& address);
  /// Moves the address to the front, because its server has given a useful reply.
  void on_success(const std::string& host, const std::string& address);

 private:
  struct State;
  std::shared_ptr<State> state_;  ///< shared with the threads of the lookups
};

}  // namespace relevo::witness
