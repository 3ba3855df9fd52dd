// The decisions of the Hetzner and DigitalOcean hooks. All I/O goes through HookIo.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/address.hpp"
#include "common/base/result.hpp"

namespace relevo::hooks {

/// The first argument of a hook.
enum class Verb { check, assign, owner };

/// One call of a hook.
struct Call {
  Verb verb = Verb::check;
  Address address;
  std::string node;
  std::vector<Address> local_addresses;
};

/// What earlier calls for the same address have found. An ID of 0 is unknown.
struct Cache {
  std::uint64_t server = 0;
  std::uint64_t floating_ip = 0;
  std::uint64_t alias_network = 0;
  bool many_servers = false;  ///< The list of servers has several pages.
};

/// Reads the result of cache_text(). Other text gives an empty cache.
[[nodiscard]] Cache parse_cache(std::string_view text);
/// Returns the content of the cache file.
[[nodiscard]] std::string cache_text(const Cache& cache);

/// An HTTP reply.
struct RawReply {
  int status = 0;
  std::string body;
};

/// The I/O that a hook needs. Every function fails after the time limit of the hook.
class HookIo {
 public:
  virtual ~HookIo() = default;
  /// Sends a POST request, or a GET request if `body` is empty.
  virtual Result<RawReply> send(const std::string& path, const std::string& body) = 0;
  /// Waits before a request is repeated.
  virtual bool pause() = 0;
  /// Waits for the lock of this node, and holds it until the hook exits.
  virtual bool lock() = 0;
};

/// Performs a call, and returns the line for standard output.
using Provider = Result<std::string> (*)(const Call&, Cache&, HookIo&);
/// Handles a floating IP or an alias IP.
Result<std::string> run_hetzner(const Call& call, Cache& cache, HookIo& io);
/// Handles a reserved IP.
Result<std::string> run_digitalocean(const Call& call, Cache& cache, HookIo& io);

/// Returns whether a retry cannot succeed. A permanent error fails the resource, so an unclear error is temporary.
[[nodiscard]] bool is_permanent(const Error& error);
/// Returns the reason as one short line without the token.
[[nodiscard]] std::string printable_reason(const Error& error, std::string_view token);

}  // namespace relevo::hooks
