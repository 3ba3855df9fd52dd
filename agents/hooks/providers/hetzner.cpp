// Moves a floating IP or an alias IP of Hetzner Cloud.
#include <algorithm>

#include "agents/hooks/providers/api.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/provider_hook.hpp"

namespace relevo::hooks {
namespace {

constexpr Collection hetzner_servers{"v1", "server", 50};
constexpr Collection floating_ips{"v1", "floating_ip", 50};
constexpr Collection networks{"v1", "network", 50};
/// How often `assign` reads the state again after a conflict, before it leaves the retry to its caller.
constexpr int attempt_limit = 4;

/// Only primary addresses count, so a virtual IP on this host never matches. A public address is unique.
int hetzner_score(const JsonValue& server, const Call& call) {
  if (is_local(server["public_net"]["ipv4"]["ip"], call) || is_local(server["public_net"]["ipv6"]["ip"], call))
    return 2;
  return std::ranges::any_of(server["private_net"].items(), [&](const auto& net) { return is_local(net["ip"], call); })
             ? 1
             : 0;
}

/// Returns the entry of `private_net` for a network.
std::optional<JsonValue> attachment(const JsonValue& server, std::uint64_t network) {
  for (const auto& net : server["private_net"].items())
    if (network != 0 && net["network"].number() == network) return net;
  return std::nullopt;
}

class Hetzner {
 public:
  Hetzner(const Call& call, Cache& cache, HookIo& io) : call_(call), cache_(cache), io_(io) {}

  Result<std::string> run() {
    if (auto found = read_state(); !found) return pass(found.error());
    if (call_.verb == Verb::owner) return owner_text(owner(), cache_);
    if (call_.verb == Verb::check) {
      if (auto checked = check(); !checked) return pass(checked.error());
      return "local=yes";
    }
    if (auto assigned = floating_ ? assign_floating_ip() : assign_alias(); !assigned) return pass(assigned.error());
    return "";
  }

 private:
  /// Finds the kind of the address and its owner. For `owner` with a valid cache, this takes one request.
  Status read_state() {
    if (cache_.floating_ip != 0) {
      if (auto read = read_floating_ip(); !read && read.error().kind != ErrorKind::not_found) return read;
      if (floating_ && cache_.server != 0 && call_.verb == Verb::owner) return {};
    }
    if (auto read = read_servers(); !read) return read;
    if (floating_) return {};
    if (attachment(servers_->own, cache_.alias_network)) {
      const bool needs_all = cache_.many_servers && call_.verb == Verb::owner && owner() == 0;
      return needs_all ? read_all_servers() : refuse_primary_address();
    }
    return discover_address();
  }

  Status read_servers() {
    auto servers = identify(io_, hetzner_servers, hetzner_score, call_, cache_);
    if (!servers) return pass(servers.error());
    servers_ = std::move(*servers);
    return {};
  }

  Status read_all_servers() {
    cache_.many_servers = false;
    return read_servers();
  }

  Status read_floating_ip() {
    const auto floating = read_one(io_, floating_ips, cache_.floating_ip);
    if (!floating) return pass(floating.error());
    if (!covers((*floating)["ip"], call_.address)) return unknown_address();
    return use_floating_ip(*floating);
  }

  Status use_floating_ip(const JsonValue& floating) {
    if (floating["server"].number() == 0 && !floating["server"].is_null()) return invalid_reply("floating_ip.server");
    floating_ = floating;
    return {};
  }

  Status discover_address() {
    cache_.floating_ip = cache_.alias_network = 0;
    if (cache_.many_servers && servers_->all.size() == 1)
      if (auto read = read_all_servers(); !read) return read;
    if (auto movable = refuse_primary_address(); !movable) return movable;
    for (const auto& net : servers_->own["private_net"].items()) {
      if (!alias_holder(net["network"].number())) continue;
      cache_.alias_network = net["network"].number();
      return {};
    }
    const auto listing = read_all(io_, floating_ips);
    if (!listing) return pass(listing.error());
    for (const auto& floating : listing->items) {
      if (floating["ip"].text().empty()) return invalid_reply("floating_ip.ip");
      if (!covers(floating["ip"], call_.address)) continue;
      cache_.floating_ip = floating["id"].number();
      return use_floating_ip(floating);
    }
    return select_alias_network();
  }

  /// Finds the network for an alias that no server has yet.
  Status select_alias_network() {
    // The networks of a server do not overlap, so only the nearest can contain the address. None is larger than a /8.
    std::uint64_t nearest = 0;
    int longest = 7;
    for (const auto& net : servers_->own["private_net"].items()) {
      const int length = common_prefix(parse_ip(net["ip"].text()).value_or(Address{}), call_.address);
      if (length <= longest) continue;
      longest = length;
      nearest = net["network"].number();
    }
    if (nearest == 0) return unknown_address();
    // If the API does not show the range, it judges the address at the assignment.
    const auto network = read_one(io_, networks, nearest);
    if (!network && network.error().kind != ErrorKind::not_found) return pass(network.error());
    if (network && !covers((*network)["ip_range"], call_.address)) return unknown_address();
    cache_.alias_network = nearest;
    return {};
  }

  [[nodiscard]] Status refuse_primary_address() const {
    const auto is_primary = [&](const JsonValue& entry) { return covers(entry["ip"], call_.address); };
    const auto is_private_primary = [&](const JsonValue& net) {
      return is_primary(net) && attachment(servers_->own, net["network"].number());
    };
    for (const auto& server : servers_->all)
      if (is_primary(server["public_net"]["ipv4"]) || is_primary(server["public_net"]["ipv6"]) ||
          std::ranges::any_of(server["private_net"].items(), is_private_primary))
        return fail(ErrorKind::invalid,
                    msg::provider_hook::primary_address(ip_text(call_.address), server["name"].text()));
    return {};
  }

  [[nodiscard]] std::optional<JsonValue> alias_holder(std::uint64_t network) const {
    for (const auto& server : servers_->all)
      if (const auto net = attachment(server, network))
        for (const auto& alias : (*net)["alias_ips"].items())
          if (covers(alias, call_.address)) return server;
    return std::nullopt;
  }

  [[nodiscard]] std::uint64_t owner() const {
    if (floating_) return (*floating_)["server"].number();
    const auto holder = alias_holder(cache_.alias_network);
    return holder ? (*holder)["id"].number() : 0;
  }

  Status check() {
    if (floating_) {
      const auto& own = servers_->own;
      const auto location = own["location"].is_object() ? own["location"] : own["datacenter"]["location"];
      auto same = check_region(call_.address, (*floating_)["home_location"]["network_zone"], location["network_zone"]);
      if (!same) return same;
    }
    return check_write_permission(io_, "/v1/floating_ips/0/actions/assign", R"({"server":0})");
  }

  Status assign_floating_ip() {
    const auto actions = fmt::format("/v1/floating_ips/{}/actions/", cache_.floating_ip);
    for (int attempt = 1; owner() != cache_.server; ++attempt) {
      const auto reply = request(io_, actions + "assign", fmt::format(R"({{"server":{}}})", cache_.server));
      if (reply) return check_action((*reply)["action"], call_.address);
      if (!has_code(reply.error(), "floating_ip_assigned") || attempt == attempt_limit) return pass(reply.error());
      if (auto read = read_floating_ip(); !read) return read;
      if (owner() == 0 || owner() == cache_.server) continue;
      if (auto done = run_action(actions + "unassign", "{}"); !done) return done;
    }
    return {};
  }

  /// A request replaces the whole alias list of a server. The lock is therefore held from the read until the action has
  /// finished. Another node can still overwrite the list. The caller's later `owner` calls detect that.
  Status assign_alias() {
    if (owner() == cache_.server) return {};
    if (!io_.lock()) return busy();
    for (int attempt = 0; attempt <= attempt_limit; ++attempt) {
      if (auto read = read_all_servers(); !read) return read;
      if (owner() == cache_.server) return {};
      const auto holder = alias_holder(cache_.alias_network);
      auto changed = holder ? change_aliases(*holder, {}) : change_aliases(servers_->own, {ip_text(call_.address)});
      if (changed && !holder) return {};
      if (changed) continue;
      // The old server may have been deleted or changed since the read.
      if (holder && is_permanent(changed.error()) && changed.error().kind != ErrorKind::permission)
        changed.error().kind = ErrorKind::exists;
      if (changed.error().kind != ErrorKind::exists || attempt == attempt_limit || !io_.pause()) return changed;
    }
    return busy();
  }

  /// Sets the aliases of a server to `aliases`, plus those that it has besides the address of the call.
  Status change_aliases(const JsonValue& server, std::vector<std::string> aliases) {
    const auto net = attachment(server, cache_.alias_network);
    if (!net || !(*net)["alias_ips"].is_array()) return invalid_reply("alias_ips");
    for (const auto& entry : (*net)["alias_ips"].items()) {
      const auto alias = parse_ip(entry.text());
      if (!alias) return invalid_reply("alias_ips");
      if (*alias != call_.address) aliases.push_back(ip_text(*alias));
    }
    for (auto& alias : aliases) alias = fmt::format("\"{}\"", alias);
    return run_action(fmt::format("/v1/servers/{}/actions/change_alias_ips", server["id"].number()),
                      fmt::format(R"({{"network":{},"alias_ips":[{}]}})", cache_.alias_network, join(aliases, ",")));
  }

  /// Submits an action, and waits until it has finished.
  Status run_action(const std::string& path, const std::string& body) {
    auto reply = request(io_, path, body);
    if (!reply) return pass(reply.error());
    const auto action = fmt::format("/v1/actions/{}", (*reply)["action"]["id"].number());
    while ((*reply)["action"]["status"].text() == "running") {
      if (!io_.pause()) return busy();
      reply = request(io_, action);
      if (!reply) return fail(reply.error().reason);  // The outcome is unknown, so the error is temporary.
    }
    return check_action((*reply)["action"], call_.address);
  }

  [[nodiscard]] Status busy() const {
    return fail(ErrorKind::try_again, msg::provider_hook::busy(ip_text(call_.address)));
  }

  [[nodiscard]] Status unknown_address() const {
    return fail(ErrorKind::not_found, msg::provider_hook::unknown_hetzner_address(ip_text(call_.address)));
  }

  const Call& call_;
  Cache& cache_;
  HookIo& io_;
  std::optional<Servers> servers_;
  std::optional<JsonValue> floating_;  ///< empty for an alias
};

}  // namespace

Result<std::string> run_hetzner(const Call& call, Cache& cache, HookIo& io) { return Hetzner(call, cache, io).run(); }

}  // namespace relevo::hooks
