// Adds and removes the configuration of remote nodes and guest nodes.
// Relevo cannot run such nodes. They can be added only to a CIB file, which may be meant for Pacemaker.
#pragma once

#include <string>

#include "resmgr/edit/create.hpp"

namespace relevo::edit {

/// Adds an error if a remote node or guest node already has this name or address.
void check_remote_node_is_unique(const EditContext& context, const std::string& name, const std::string& address,
                                 EditResult& change);
/// Creates the connection resource of a remote node. The ID of `connection` is the node name.
[[nodiscard]] EditResult add_remote_node(const EditContext& context, NewResource connection, const std::string& address,
                                         const MetadataLoader& load_metadata);
/// Makes a primitive a guest node. `options` are remote-addr, remote-port and remote-connect-timeout.
[[nodiscard]] EditResult add_guest_node(const EditContext& context, const std::string& name,
                                        const std::string& resource, Pairs options);
/// Deletes the connection resource of the remote node with this name or address.
[[nodiscard]] EditResult remove_remote_node(const EditContext& context, const std::string& identifier);
/// Turns the guest node with this name, address or resource ID back into an ordinary resource.
[[nodiscard]] EditResult remove_guest_node(const EditContext& context, const std::string& identifier);

}  // namespace relevo::edit
