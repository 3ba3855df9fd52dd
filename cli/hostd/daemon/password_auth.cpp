// Sends and checks the requests of `pcs host auth`.
#include "cli/hostd/daemon/password_auth.hpp"

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "cli/hostd/core/identity.hpp"
#include "cli/hostd/daemon/host_client.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

constexpr Duration host_key_timeout = 5s, host_auth_timeout = 15s;

}  // namespace

void PasswordAuth::fetch_host_keys(const nlohmann::json& args, const Responder& responder) {
  std::vector<std::string> names;
  const auto hosts = object_of(args, "hosts");
  for (const auto& [name, entry] : hosts.items()) {
    if (!is_host_name(name)) return responder.end(error_reply(400, invalid_host_name_message(name)));
    names.push_back(name);
  }
  const auto keys = std::make_shared<std::map<std::string, std::string>>();
  request_all(
      names,
      [&](const std::string& name, std::function<void(Reply)> end) {
        auto to = shared_data_.destination_for(name, hosts[name]);
        to.key.clear();
        peers_.request(to, "", {}, host_key_timeout, {{}, std::move(end)},
                       [keys, name](const std::string& key) { (*keys)[name] = key; });
      },
      [this, keys, responder](const std::map<std::string, Reply>& replies) {
        auto out = nlohmann::json::object();
        for (const auto& [name, reply] : replies) {
          const auto& key = (*keys)[name];
          const auto known = text_of(shared_data_.store().get("host/" + name), "key");
          const auto* state = key == shared_data_.own_key() ? "self"
                              : known.empty()               ? "new"
                              : known == key                ? "known"
                                                            : "changed";
          out[name] = reply.ok() ? nlohmann::json{{"key", key}, {"fingerprint", fingerprint(key)}, {"state", state}}
                                 : with_message(nlohmann::json::object(), "error", reply.reason());
          if (!known.empty()) out[name]["stored"] = fingerprint(known);
        }
        responder.end({200, std::move(out)});
      });
}

void PasswordAuth::authenticate_hosts(const nlohmann::json& args, const Responder& responder) {
  const auto hosts = object_of(args, "hosts");
  const auto user = text_of(args, "user"), password = text_of(args, "password");
  std::vector<std::string> names;
  std::string local_name;
  for (const auto& [name, entry] : hosts.items()) {
    names.push_back(name);
    if (text_of(entry, "key") == shared_data_.own_key()) local_name = name;
  }
  const auto own_address = text_of(
      shared_data_.store().get("host/" + (local_name.empty() ? shared_data_.own_name() : local_name)), "address");
  request_all(
      names,
      [&](const std::string& name, std::function<void(Reply)> end) {
        const auto to = shared_data_.destination_for(name, hosts[name]);
        const nlohmann::json request = {{"user", user},
                                        {"password", password},
                                        {"you", name},
                                        {"address", to.address},
                                        {"name", local_name.empty() ? shared_data_.own_name() : local_name},
                                        {"own_address", own_address},
                                        {"port", shared_data_.own_port()}};
        if (name == local_name) return handle_request({shared_data_.own_key(), ""}, request, {{}, std::move(end)});
        peers_.request(to, "trust", request, host_auth_timeout, {{}, std::move(end)});
      },
      [this, hosts, responder](const std::map<std::string, Reply>& replies) {
        auto out = nlohmann::json::object();
        for (const auto& [name, reply] : replies) {
          out[name] = with_message({{"status", reply.status}}, "message", reply.reason());
          if (reply.ok()) shared_data_.merge(text_of(reply.body, "text"));
        }
        for (const auto& [name, reply] : replies) {
          const auto to = shared_data_.destination_for(name, hosts[name]);
          const nlohmann::json entry = {{"key", to.key}, {"address", to.address}, {"port", to.port}};
          if (reply.ok() && shared_data_.store().get("host/" + name) != entry)
            shared_data_.write("host/" + name, entry);
        }
        replicator_.sync_with_all();
        responder.end({200, std::move(out)});
      });
}

void PasswordAuth::handle_request(const Peers::Peer& from, const nlohmann::json& args, const Responder& responder) {
  const auto user = text_of(args, "user");
  const bool is_local = from.key == shared_data_.own_key();
  const auto wait = is_local ? Duration{} : login_limiter_.begin(user, from.address, loop_.now());
  if (wait > Duration{}) return responder.end(error_reply(429, msg::hostd::login_rate_limited(to_ms(wait) / 1000 + 1)));
  const auto password = text_of(args, "password");
  accounts_.log_in(user, password, from.address,
                   [this, user, from, is_local, args, responder](const Result<Role>& role) {
                     if (!is_local) login_limiter_.record_result(user, from.address, role.has_value(), loop_.now());
                     if (!role)
                       return responder.end(
                           error_reply(role.error().kind == ErrorKind::permission ? 401 : 503, role.error().reason));
                     if (*role != Role::admin)
                       return responder.end(error_reply(403, msg::hostd::admin_role_required()));
                     const auto local_name = text_of(args, "you"), peer_name = text_of(args, "name");
                     for (const auto& name : {local_name, peer_name})
                       if (!name.empty() && !is_host_name(name))
                         return responder.end(error_reply(400, invalid_host_name_message(name)));
                     if (!local_name.empty())
                       shared_data_.write("host/" + local_name, {{"key", shared_data_.own_key()},
                                                                 {"address", text_of(args, "address")},
                                                                 {"port", shared_data_.own_port()}});
                     // Include the address, because in a merge this entry can replace the one that the other hosts have
                     // for that host.
                     if (!peer_name.empty() && shared_data_.name_of(from.key).empty())
                       shared_data_.write("host/" + peer_name, {{"key", from.key},
                                                                {"address", text_of(args, "own_address")},
                                                                {"port", destination_of(peer_name, args).port}});
                     responder.end({200, {{"text", shared_data_.store().text()}}});
                   });
}

}  // namespace relevo::cli::hostd
