// What the APIs of Hetzner and DigitalOcean have in common: errors, lists with pages, and servers.
#pragma once

#include "agents/hooks/providers/hook.hpp"
#include "agents/hooks/providers/json_value.hpp"

namespace relevo::hooks {

/// Sends a request, and returns the body of a successful reply.
/// The error `exists` means that the request conflicts with another assignment or with a running action.
Result<JsonValue> request(HookIo& io, const std::string& path, const std::string& body = {});
/// Returns whether request() failed with that error code of the provider.
[[nodiscard]] bool has_code(const Error& error, std::string_view code);
/// Returns the temporary error for a reply that lacks a field.
[[nodiscard]] tl::unexpected<Error> invalid_reply(std::string_view field);
/// Fails if an action has failed.
Status check_action(const JsonValue& action, const Address& address);
/// Fails if the token may not write. Neither API reports that, so this sends an assignment.
/// The request must name an address and a server that cannot exist.
Status check_write_permission(HookIo& io, const std::string& path, const std::string& body);

/// A kind of object. For the name `server`, the list is the field `servers` of `/VERSION/servers`.
struct Collection {
  const char* version;
  const char* name;
  int page_size;
  const char* filter = "";  ///< further query parameters of the list, each preceded by `&`
};

/// The objects of all pages. Each has an ID.
struct Listing {
  std::vector<JsonValue> items;
  int pages = 0;
};

/// Reads all objects.
Result<Listing> read_all(HookIo& io, const Collection& collection);
/// Reads one object.
Result<JsonValue> read_one(HookIo& io, const Collection& collection, std::uint64_t id);

/// Returns the number of leading bits that are equal, or -1 for different families.
[[nodiscard]] int common_prefix(const Address& a, const Address& b);
/// Returns whether `range`, which is an address with an optional prefix length, contains `address`.
[[nodiscard]] bool covers(const JsonValue& range, const Address& address);
/// Returns whether this host has an address in `range`.
[[nodiscard]] bool is_local(const JsonValue& range, const Call& call);

/// Rates how well the addresses of a server match those of this host. 0 means no match.
using MatchScore = int (*)(const JsonValue& server, const Call& call);

/// The server of this node, and all servers that were read to find it.
struct Servers {
  JsonValue own;
  std::vector<JsonValue> all;
};

/// Finds the server of this node, and updates the cache. With a valid cache, this takes one request.
/// `all` is complete unless `cache.many_servers` was set.
Result<Servers> identify(HookIo& io, const Collection& servers, MatchScore score, const Call& call, Cache& cache);
/// Returns `self`, `other`, or `none` for the owner 0.
[[nodiscard]] std::string owner_text(std::uint64_t owner, const Cache& cache);
/// Fails if both regions are known and differ.
Status check_region(const Address& address, const JsonValue& address_region, const JsonValue& server_region);

}  // namespace relevo::hooks
