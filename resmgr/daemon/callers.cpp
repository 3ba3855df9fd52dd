// Maps the user ID of a connection to a name, to groups and to a policy.
#include "resmgr/daemon/callers.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>

#include "common/message/codes/acl.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/client/accounts.hpp"

namespace relevo::resmgr {
namespace {

/// Like root, these accounts may act for other users. relevo-hostd acts for the users who have logged in to it.
constexpr std::array<const char*, 2> service_accounts{"hacluster", "relevo-hostd"};
constexpr auto lookup_lifetime = std::chrono::seconds(2), lookup_timeout = std::chrono::seconds(3);

Result<Caller> refuse_caller(const UserMessage& reason) { return fail(ErrorKind::permission, reason); }

}  // namespace

Callers::Callers()
    : trusted_{{0, "root"}},
      names_(look_up_name, lookup_lifetime, lookup_timeout),
      groups_(look_up_groups, lookup_lifetime, lookup_timeout) {
  for (const auto* name : service_accounts)
    if (const auto uid = look_up_uid(name)) trusted_.emplace(*uid, name);
  // The user of the daemon owns the CIB file and runs the agents.
  if (const auto uid = ::geteuid(); uid != 0) trusted_.emplace(uid, look_up_name(uid).value_or(std::to_string(uid)));
}

bool Callers::is_exempt(const Sender& sender) const {
  const auto found = trusted_.find(sender.uid);
  return found != trusted_.end() &&
         (sender.as_user.empty() || sender.as_user == found->second || cib::acl::is_exempt(sender.as_user));
}

std::optional<Result<Caller>> Callers::identify(const cib::Document& document, const Sender& sender, bool needs_name) {
  const bool applies_acls = !is_exempt(sender) && cib::bool_option(document, "enable-acl");
  if (!applies_acls && !needs_name) return Caller{};
  Caller caller;
  if (is_trusted(sender.uid)) {
    caller = {trusted_.at(sender.uid), true};
  } else {
    const auto* name = names_.find(sender.uid);
    if (name == nullptr) return std::nullopt;
    caller.name = name->value_or(std::to_string(sender.uid));
    if (!*name && applies_acls) return refuse_caller(msg::acl::lookup_failed(caller.name));
    // A package can add a service account after the daemon has started.
    if (std::find(service_accounts.begin(), service_accounts.end(), caller.name) != service_accounts.end()) {
      trusted_.emplace(sender.uid, caller.name);
      return identify(document, sender, needs_name);
    }
  }
  if (!sender.as_user.empty() && caller.may_delegate) caller.name = sender.as_user;
  if (!applies_acls) return caller;
  if (!sender.as_user.empty() && sender.as_user != caller.name)
    return refuse_caller(msg::acl::cannot_act_for(caller.name, sender.as_user));
  cib::acl::User user{caller.name};
  if (document.section("acls").child("acl_group")) {
    const auto* groups = groups_.find(user.name);
    if (groups == nullptr) return std::nullopt;
    if (!*groups) return refuse_caller(msg::acl::lookup_failed(user.name));
    user.groups = **groups;
  }
  caller.policy = cib::acl::Policy::for_user(document, user);
  return caller;
}

}  // namespace relevo::resmgr
