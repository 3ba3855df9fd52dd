// Classifies the replies of a provider, reads its lists, and finds the server of this node.
#include "agents/hooks/providers/api.hpp"

#include <algorithm>
#include <bit>

#include "common/base/text.hpp"
#include "common/message/codes/provider_hook.hpp"

namespace relevo::hooks {
namespace {

constexpr int page_limit = 200;

ErrorKind classify(int status, std::string_view code) {
  const auto is = [&](auto... codes) { return ((code == codes) || ...); };
  if (status < 400 || status >= 500) return ErrorKind::try_again;
  // The code comes first, because Hetzner sends `maintenance` with the status 403.
  if (is("rate_limit_exceeded", "maintenance", "timeout", "unavailable", "resource_unavailable"))
    return ErrorKind::try_again;
  // DigitalOcean reports a pending action as `unprocessable_entity`.
  if (is("locked", "conflict", "floating_ip_assigned", "ip_not_available", "unprocessable_entity"))
    return ErrorKind::exists;
  if (status == 401 || is("unauthorized", "forbidden", "token_readonly")) return ErrorKind::permission;
  // A reply without a code comes from a proxy or a load balancer, and says nothing about the request.
  if (code.empty() || status == 408 || status == 409 || status == 423 || status == 429) return ErrorKind::try_again;
  if (status == 403) return ErrorKind::permission;
  return status == 404 ? ErrorKind::not_found : ErrorKind::invalid;
}

std::string short_name(std::string_view name) { return to_lower(name.substr(0, name.find('.'))); }

}  // namespace

Result<JsonValue> request(HookIo& io, const std::string& path, const std::string& body) {
  const auto reply = io.send(path, body);
  if (!reply) return pass(reply.error());
  JsonValue document(reply->body);
  if (reply->status / 100 == 2) return document;

  // Hetzner sends {"error": {"code", "message"}}, and DigitalOcean sends {"id", "message"}.
  const auto nested = document["error"];
  const auto code = (nested.is_object() ? nested["code"] : document["id"]).text();
  const auto message = (nested.is_object() ? nested : document)["message"].text();
  const auto cause = code.empty() ? msg::provider_hook::http_status(reply->status)
                                  : msg::provider_hook::api_error(reply->status, code, message);
  const auto name = (body.empty() ? "GET " : "POST ") + path.substr(0, path.find('?'));
  const auto kind = classify(reply->status, to_lower(code));
  if (kind == ErrorKind::permission) return fail(kind, msg::provider_hook::denied(name, cause));
  if (kind == ErrorKind::try_again || kind == ErrorKind::exists)
    return fail(kind, msg::provider_hook::unavailable(name, cause));
  return fail(kind, msg::provider_hook::refused(name, cause));
}

bool has_code(const Error& error, std::string_view code) {
  return error.reason.argument("cause").argument("code") == verbatim(code);
}

tl::unexpected<Error> invalid_reply(std::string_view field) { return fail(msg::provider_hook::invalid_reply(field)); }

Status check_action(const JsonValue& action, const Address& address) {
  if (!action.is_object()) return invalid_reply("action");
  const auto status = action["status"].text();
  if (status != "error" && status != "errored") return {};
  const auto message = action["error"]["message"].text();
  return fail(msg::provider_hook::action_failed(ip_text(address), message.empty() ? status : message));
}

Status check_write_permission(HookIo& io, const std::string& path, const std::string& body) {
  const auto reply = request(io, path, body);
  if (reply || reply.error().kind != ErrorKind::permission) return {};
  return fail(ErrorKind::permission, msg::provider_hook::read_only(reply.error().reason.argument("cause")));
}

Result<Listing> read_all(HookIo& io, const Collection& collection) {
  const auto field = fmt::format("{}s", collection.name);
  Listing listing;
  while (++listing.pages <= page_limit) {
    // The URL of the next page is never taken from a reply, because the token would go to that URL.
    const auto reply = request(io, fmt::format("/{}/{}?page={}&per_page={}{}", collection.version, field, listing.pages,
                                               collection.page_size, collection.filter));
    if (!reply) return pass(reply.error());
    const auto& page = *reply;
    if (!page[field].is_array()) return invalid_reply(field);
    const auto items = page[field].items();
    if (std::ranges::any_of(items, [](const auto& item) { return item["id"].number() == 0; }))
      return invalid_reply("id");
    // A server that ignores the page number would use up the rate limit.
    if (listing.pages > 1 && !items.empty() && items[0]["id"].number() == listing.items[0]["id"].number()) break;
    listing.items.insert(listing.items.end(), items.begin(), items.end());
    if (page["meta"]["pagination"]["next_page"].number() == 0 && page["links"]["pages"]["next"].text().empty())
      return listing;
    if (items.empty()) break;
  }
  return invalid_reply("next_page");
}

Result<JsonValue> read_one(HookIo& io, const Collection& collection, std::uint64_t id) {
  const auto reply = request(io, fmt::format("/{}/{}s/{}", collection.version, collection.name, id));
  if (!reply) return pass(reply.error());
  auto object = (*reply)[collection.name];
  if (!object.is_object()) return invalid_reply(collection.name);
  return object;
}

int common_prefix(const Address& a, const Address& b) {
  if (a.family != b.family) return -1;
  int bits = 0;
  for (std::size_t i = 0; i < a.bytes.size(); ++i) {
    bits += std::countl_zero(static_cast<std::uint8_t>(a.bytes[i] ^ b.bytes[i]));
    if (a.bytes[i] != b.bytes[i]) break;
  }
  return bits;
}

bool covers(const JsonValue& range, const Address& address) {
  const auto text = range.text();
  const auto slash = text.find('/');
  const auto base = parse_ip(text.substr(0, slash));
  const auto length = slash == std::string::npos ? 128 : parse_int(text.substr(slash + 1)).value_or(0);
  return base && length > 0 && common_prefix(*base, address) >= length;
}

bool is_local(const JsonValue& range, const Call& call) {
  return std::ranges::any_of(call.local_addresses, [&](const Address& local) { return covers(range, local); });
}

Result<Servers> identify(HookIo& io, const Collection& servers, MatchScore score, const Call& call, Cache& cache) {
  if (cache.many_servers) {
    const auto own = read_one(io, servers, cache.server);
    if (own && score(*own, call) > 0) return Servers{*own, {*own}};
    if (!own && own.error().kind != ErrorKind::not_found) return pass(own.error());
  }
  const auto listing = read_all(io, servers);
  if (!listing) return pass(listing.error());
  cache.server = 0;
  cache.many_servers = false;

  // Two private networks can use the same addresses. The name decides only between equal matches.
  const auto rank = [&](const JsonValue& server) {
    return std::pair(score(server, call),
                     !call.node.empty() && short_name(server["name"].text()) == short_name(call.node));
  };
  const auto best = std::ranges::max_element(listing->items, {}, rank);
  if (best == listing->items.end() || score(*best, call) == 0)
    return fail(ErrorKind::not_found, msg::provider_hook::server_not_found());
  const auto id = (*best)["id"].number();
  for (const auto& server : listing->items)
    if (server["id"].number() != id && rank(server) == rank(*best))
      return fail(ErrorKind::invalid, msg::provider_hook::server_ambiguous(call.node));
  cache.server = id;
  cache.many_servers = listing->pages > 1;
  return Servers{*best, listing->items};
}

std::string owner_text(std::uint64_t owner, const Cache& cache) {
  if (owner == 0) return "none";
  return owner == cache.server ? "self" : "other";
}

Status check_region(const Address& address, const JsonValue& address_region, const JsonValue& server_region) {
  const auto needed = address_region.text();
  const auto actual = server_region.text();
  if (needed.empty() || actual.empty() || needed == actual) return {};
  return fail(ErrorKind::invalid, msg::provider_hook::other_region(ip_text(address), needed, actual));
}

}  // namespace relevo::hooks
