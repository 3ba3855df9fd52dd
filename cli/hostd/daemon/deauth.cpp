// Removes hosts from the shared data, and replaces the secrets that they know.
#include "cli/hostd/daemon/deauth.hpp"

#include <string>
#include <vector>

#include "cli/hostd/core/identity.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

/// Returns whether `name` is the system's host name, in its short or fully qualified form. An entry that has this
/// host's key under any other name is a mistake, which `pcs host deauth` may remove.
bool is_system_name(const std::string& name, const std::string& system_name) {
  return name == system_name || system_name.starts_with(name + ".") || name.starts_with(system_name + ".");
}

}  // namespace

void deauthenticate_hosts(SharedData& shared_data, WebCertificate& certificate, const HostNames& request,
                          const Responder& responder) {
  auto names = request.hosts;
  std::vector<std::string> unknown;
  for (const auto& name : names)
    if (shared_data.store().get("host/" + name).is_null()) unknown.push_back("'" + name + "'");
  if (!unknown.empty()) return responder.end(error_reply(404, msg::hostd::hosts_not_found(join(unknown, ", "))));
  if (names.empty()) names = shared_data.store().names("host/");
  for (const auto& name : names)
    if (text_of(shared_data.store().get("host/" + name), "key") != shared_data.own_key() ||
        !is_system_name(name, shared_data.system_name()))
      shared_data.write("host/" + name, nullptr);
  // A removed host knows the session key and the certificate's private key. Replace both, so that it can neither create
  // sessions nor impersonate the web UI.
  shared_data.write("session/key", new_secret());
  if (certificate.is_custom()) {
    responder.warn(msg::hostd::removed_host_has_certificate_key());
    return responder.end({});
  }
  certificate.create(
      [responder](const Status& made) { responder.end(made ? Reply{} : error_reply(503, made.error().reason)); });
}

}  // namespace relevo::cli::hostd
