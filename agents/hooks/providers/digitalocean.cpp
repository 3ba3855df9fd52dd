// Moves a reserved IP of DigitalOcean.
#include "agents/hooks/providers/api.hpp"
#include "common/message/codes/provider_hook.hpp"

namespace relevo::hooks {
namespace {

constexpr Collection droplets{"v2", "droplet", 200};
/// The default list omits these Droplets.
constexpr Collection gpu_droplets{"v2", "droplet", 200, "&type=gpus"};

/// A Droplet also lists its reserved IP, as a further public address. That address counts least, because another host
/// can have it too. A private address is unique only within its VPC.
int droplet_score(const JsonValue& droplet, const Call& call) {
  int score = 0;
  int public_weight = 4;
  for (const auto& entry : droplet["networks"]["v4"].items()) {
    if (covers(entry["ip_address"], call.address)) continue;
    const int weight = entry["type"].text() == "private" ? 2 : std::exchange(public_weight, 1);
    if (is_local(entry["ip_address"], call)) score |= weight;
  }
  return score;
}

std::string droplet_assignment(std::uint64_t droplet) {
  return fmt::format(R"({{"type":"assign","droplet_id":{}}})", droplet);
}

}  // namespace

Result<std::string> run_digitalocean(const Call& call, Cache& cache, HookIo& io) {
  const auto address = ip_text(call.address);
  if (call.address.family != Address::Family::v4)
    return fail(ErrorKind::unsupported, msg::provider_hook::reserved_ipv6(address));
  const auto path = "/v2/reserved_ips/" + address;
  const auto reply = request(io, path);
  if (!reply && reply.error().kind == ErrorKind::not_found)
    return fail(ErrorKind::not_found, msg::provider_hook::unknown_reserved_ip(address));
  if (!reply) return pass(reply.error());
  const auto reserved = (*reply)["reserved_ip"];
  const auto owner = reserved["droplet"]["id"].number();
  if (owner == 0 && !reserved["droplet"].is_null()) return invalid_reply("reserved_ip.droplet");
  if (call.verb == Verb::owner && cache.server != 0) return owner_text(owner, cache);

  auto servers = identify(io, droplets, droplet_score, call, cache);
  if (!servers && servers.error().reason.is(msg::provider_hook::server_not_found))
    servers = identify(io, gpu_droplets, droplet_score, call, cache);
  if (!servers) return pass(servers.error());
  if (call.verb == Verb::owner) return owner_text(owner, cache);
  if (auto same = check_region(call.address, reserved["region"]["slug"], servers->own["region"]["slug"]); !same)
    return pass(same.error());
  if (call.verb == Verb::check) {
    if (auto allowed = check_write_permission(io, "/v2/reserved_ips/0.0.0.0/actions", droplet_assignment(0)); !allowed)
      return pass(allowed.error());
    return "local=no";
  }

  if (owner == cache.server) return "";
  if (reserved["locked"].is_true()) return fail(ErrorKind::try_again, msg::provider_hook::busy(address));
  const auto submitted = request(io, path + "/actions", droplet_assignment(cache.server));
  if (!submitted) return pass(submitted.error());
  if (auto accepted = check_action((*submitted)["action"], call.address); !accepted) return pass(accepted.error());
  return "";
}

}  // namespace relevo::hooks
