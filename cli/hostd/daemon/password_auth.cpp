// Sends and checks the requests of `pcs host auth`.
#include "cli/hostd/daemon/password_auth.hpp"

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "cli/hostd/core/identity.hpp"
#include "cli/hostd/daemon/host_client.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

constexpr Duration host_key_timeout = 5s;

}  // namespace

void PasswordAuth::fetch_host_keys(const HostLogin& login, const Respond<ByHost<FoundKey>>& respond) {
  for (const auto& [name, host] : login.hosts)
    if (!is_host_name(name)) return respond.fail(400, msg::hostd::invalid_host_name(name));
  const auto keys = std::make_shared<ByHost<std::string>>();
  const auto connect = [&](const std::string& name, std::function<void(Reply)> end) {
    auto to = shared_data_.destination_for(name, login.hosts.at(name));
    to.key.clear();
    peers_.send(to, "", {}, host_key_timeout, {{}, std::move(end)},
                [keys, name](const std::string& key) { (*keys)[name] = key; });
  };
  request_all(names_in(login.hosts), connect, [this, keys, respond](const ByHost<Reply>& replies) {
    ByHost<FoundKey> found;
    for (const auto& [name, reply] : replies) {
      const auto& key = (*keys)[name];
      const auto known = text_of(shared_data_.store().get("host/" + name), "key");
      const auto* state = key == shared_data_.own_key() ? "self"
                          : known.empty()               ? "new"
                          : known == key                ? "known"
                                                        : "changed";
      found[name] = reply.ok() ? FoundKey{key, fingerprint(key), state} : FoundKey{.error = reply.reason()};
      if (!known.empty()) found[name].stored = fingerprint(known);
    }
    respond(found);
  });
}

void PasswordAuth::authenticate_hosts(const HostLogin& login, const Respond<ByHost<HostResult<Nothing>>>& respond) {
  std::string local_name;
  for (const auto& [name, host] : login.hosts)
    if (host.key == shared_data_.own_key()) local_name = name;
  const auto own_name = local_name.empty() ? shared_data_.own_name() : local_name;
  const auto own_address = text_of(shared_data_.store().get("host/" + own_name), "address");
  const auto log_in = [&](const std::string& name, std::function<void(Reply)> end) {
    const auto to = shared_data_.destination_for(name, login.hosts.at(name));
    const TrustRequest request{login.user,  login.password,         name, to.address, own_name,
                               own_address, shared_data_.own_port()};
    if (name == local_name) return handle_request(request, {{{}, std::move(end), {}, {shared_data_.own_key()}}});
    peers_.request(to, ops.log_in_with_password, request, std::move(end));
  };
  request_all(names_in(login.hosts), log_in, [this, hosts = login.hosts, respond](const ByHost<Reply>& replies) {
    ByHost<HostResult<Nothing>> results;
    for (const auto& [name, reply] : replies) {
      results[name] = {reply.status, reply.reason()};
      if (reply.ok()) shared_data_.merge(decode<Text>(reply.body).text);
    }
    for (const auto& [name, reply] : replies) {
      const auto to = shared_data_.destination_for(name, hosts.at(name));
      const auto entry = encode(HostAddress{to.address, to.key, to.port});
      if (reply.ok() && shared_data_.store().get("host/" + name) != entry) shared_data_.write("host/" + name, entry);
    }
    replicator_.sync_with_all();
    respond(results);
  });
}

void PasswordAuth::handle_request(const TrustRequest& request, const Respond<Text>& respond) {
  const bool is_local = respond.sender.key == shared_data_.own_key();
  const auto wait = is_local ? Duration{} : login_limiter_.begin(request.user, respond.sender.address, loop_.now());
  if (wait > Duration{}) return respond.fail(429, msg::hostd::login_rate_limited(to_ms(wait) / 1000 + 1));
  accounts_.log_in(request.user, request.password, respond.sender.address, [=, this](const Result<Role>& role) {
    const auto& from = respond.sender;
    if (!is_local) login_limiter_.record_result(request.user, from.address, role.has_value(), loop_.now());
    if (!role) return respond.fail(role.error().kind == ErrorKind::permission ? 401 : 503, role.error().reason);
    if (*role != Role::admin) return respond.fail(403, msg::hostd::admin_role_required());
    for (const auto& name : {request.you, request.name})
      if (!name.empty() && !is_host_name(name)) return respond.fail(400, msg::hostd::invalid_host_name(name));
    if (!request.you.empty())
      shared_data_.write("host/" + request.you,
                         encode(HostAddress{request.address, shared_data_.own_key(), shared_data_.own_port()}));
    // Include the address, because in a merge this entry can replace the one that the other hosts have for that host.
    if (!request.name.empty() && shared_data_.name_of(from.key).empty())
      shared_data_.write("host/" + request.name, encode(HostAddress{request.own_address, from.key, request.port}));
    respond({shared_data_.store().text()});
  });
}

}  // namespace relevo::cli::hostd
