// The subcommands that `relevo secret` and `cibsecret` share.
#pragma once

#include <string>

#include "common/base/result.hpp"

namespace relevo::cli::secret {

/// The arguments of a subcommand.
struct Request {
  std::string root, resource, parameter, value;
  bool value_only = false;  ///< -C: the parameter itself is neither checked nor changed
  bool force = false;       ///< an unknown parameter causes only a warning
};

/// Stores the value and sets the parameter to the placeholder, in one change.
Status set_secret(const Request& request);
/// Prints the value.
Status print_secret(const Request& request);
/// Succeeds if this node can decrypt the value.
Status verify_secret(const Request& request);
/// Encrypts the plain-text value of a parameter.
Status stash_secret(const Request& request);
/// Makes a secret parameter an ordinary one.
Status unstash_secret(const Request& request);
/// Removes the value and the parameter.
Status delete_secret(const Request& request);
/// Prints the resource, the name and the state of each secret.
Status list_secrets(const Request& request);
/// Sends this node's keys to all online nodes, and waits until they have stored all keys.
Status sync_keys(const Request& request);
/// Creates the key that encrypts new values.
Status rotate_key(const Request& request);

}  // namespace relevo::cli::secret
