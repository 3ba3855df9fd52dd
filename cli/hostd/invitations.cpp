// Join tokens, and the exchange between the inviting host and the joining host.
#include "cli/hostd/invitations.hpp"

#include "cli/hostd/host.hpp"
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

constexpr Duration join_limit = 15s;

/// Returns the map key for a secret. It is a digest, so that the duration of a lookup reveals nothing about any secret.
std::string place_of(const std::string& secret) { return keyed_digest("relevo invitation", secret); }

}  // namespace

std::string Invitation::line() const { return fmt::format("{},{},{},{},{}", name, address, port, key, secret); }

Result<Invitation> Invitation::read(const std::string& line) {
  const auto parts = split(trim(line), ',');
  const auto port = parts.size() == 5 ? parse_uint(parts[2]) : std::nullopt;
  if (!port || *port == 0 || *port > 65535 || parts[0].empty() || parts[1].empty() || parts[3].empty() ||
      parts[4].empty())
    return fail(ErrorKind::invalid, "that is no invitation: paste the whole line that 'relevo host invite' prints");
  return Invitation{parts[0], parts[1], static_cast<std::uint16_t>(*port), parts[3], parts[4]};
}

std::string Invitations::add(const std::string& address, Instant now) {
  auto secret = new_secret();
  std::erase_if(open_, [&](const auto& one) { return now >= one.second.until; });
  open_[place_of(secret)] = {address, now + good_for};
  return secret;
}

std::optional<std::string> Invitations::take(const std::string& secret, Instant now) {
  const auto found = open_.find(place_of(secret));
  if (found == open_.end()) return std::nullopt;
  const auto invitation = found->second;
  open_.erase(found);
  return now < invitation.until ? std::optional(invitation.address) : std::nullopt;
}

void Host::invite(const nlohmann::json& words, const Talk& talk) {
  auto address = text_of(words, "address", text_of(book_.get("host/" + own_name()), "address"));
  if (address.empty()) address = settings_.name;
  if (!is_host_name(address)) return talk.end(refuse(400, no_host_name(address)));
  const auto secret = invitations_.add(address, loop_.now());
  const Invitation made{own_name(), address, own_port(), identity_.key(), secret};
  talk.end({200, {{"line", made.line()}}});
}

/// Runs on the joining host. Verifies the inviting host against the key in the token, and sends it the secret.
void Host::accept(const nlohmann::json& words, const Talk& talk) {
  const auto invitation = Invitation::read(text_of(words, "line"));
  if (!invitation) return talk.end(refuse(400, invitation.error().message));
  const auto& from = *invitation;
  if (from.key == identity_.key())
    return talk.end(refuse(400, "that invitation is this host's own: use it on another"));
  // Hosts that were cloned from one image have the same name. This host would overwrite the inviting host's entry.
  if (from.name == own_name())
    return talk.end(refuse(400, fmt::format("both hosts are called {}: give this one another name ('hostnamectl "
                                            "set-hostname NAME'), restart relevo-hostd, and type the line again",
                                            from.name)));
  peers_.ask({from.name, from.address, from.port, from.key}, "invited",
             {{"secret", from.secret}, {"name", own_name()}, {"port", own_port()}}, join_limit,
             {{}, [this, from, talk](const Reply& reply) {
                if (!reply.is_good()) return talk.end(reply);
                take_book(text_of(reply.answer, "text"));
                if (name_of(from.key).empty())
                  write("host/" + from.name, {{"key", from.key}, {"address", from.address}, {"port", from.port}});
                talk.end({200, {{"name", from.name}}});
              }});
}

/// Runs on the inviting host. Consumes the token, trusts the joining host, and returns the shared data.
void Host::welcome(const Peers::Other& from, const nlohmann::json& words, const Talk& talk) {
  const auto address = invitations_.take(text_of(words, "secret"), loop_.now());
  const auto them = text_of(words, "name");
  if (!them.empty() && !is_host_name(them)) return talk.end(refuse(400, no_host_name(them)));
  if (!address || them.empty())
    return talk.end(refuse(401, "that invitation was used, or is older than 10 minutes: ask for a new one"));
  if (name_of(identity_.key()).empty())
    write("host/" + settings_.name, {{"key", identity_.key()}, {"address", *address}, {"port", own_port()}});
  if (name_of(from.key).empty())
    write("host/" + them,
          {{"key", from.key}, {"address", from.address}, {"port", resmgr::number_of(words, "port", usual_port)}});
  talk.end({200, {{"text", book_.text()}}});
}

}  // namespace relevo::cli::hostd
