// The options of `relevo vip add` that say how traffic reaches the address, and their checks on the nodes.
#pragma once

#include <map>
#include <string>

#include "cli/session/session.hpp"
#include "cli/support/commands.hpp"
#include "resmgr/edit/vip/new_address.hpp"
#include "resmgr/model/via.hpp"

namespace relevo::cli::vip {

/// How traffic reaches a new address.
struct Routing {
  model::Via via;
  edit::NewResource resource;                     ///< configure_routing() completes it
  std::map<std::string, std::string> parameters;  ///< of IPaddr2, with the token in plain text
};

/// Returns why the options contradict each other, or an empty message.
[[nodiscard]] UserMessage usage_problem(const Arguments& args, const edit::vip::AddressArgument& address);
/// Reads the options and the token file. It refuses a plain address in a cloud where ARP does not work.
Result<Routing> read_routing(const Arguments& args, const edit::vip::AddressArgument& address);
/// Checks the method on every node, and completes the parameters from the results. It changes nothing.
/// `session` is null on a host without a cluster. With `force`, offline nodes cause only a warning.
Status check_routing(Routing& routing, session::Session* session, bool force);
/// Gives the resource its parameters. The token is stored encrypted, except for a preview, which omits its value.
Status configure_routing(const Routing& routing, session::Session& session, bool is_preview,
                         edit::NewResource& resource);

/// Warns if the provider routes the address to a different server. `node` is the name of the local node.
void warn_about_other_owner(const Routing& routing, const std::string& node);

}  // namespace relevo::cli::vip
