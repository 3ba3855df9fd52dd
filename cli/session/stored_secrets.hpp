// Encrypts and reads the secret parameters of a cluster. These functions need root, because they read the key files.
#pragma once

#include <string>
#include <string_view>

#include "cli/session/session.hpp"
#include "common/io/root.hpp"
#include "resmgr/secrets/cipher.hpp"

namespace relevo::cli::session {

/// Returns the value in a file, without the byte order mark and the final line break that an editor may have added.
[[nodiscard]] std::string secret_from_file(std::string text);

/// Sends keys to all online nodes. Each node stores them before it acknowledges the next change of the configuration.
/// Errors: unsupported, for a CIB file or while a member runs an older release; permission.
Status share_secret_keys(Session& session, const secrets::Keys& keys);

/// Returns the keys of this node, after it has created the first one if necessary and has shared them.
/// Errors: those of share_secret_keys().
Result<secrets::Keys> prepare_secret_keys(Session& session, const io::Root& root);

/// Returns the decrypted value of a parameter. Errors: not_found, invalid (damaged), permission.
Result<std::string> read_secret(const io::Root& root, const cib::Document& document, std::string_view resource,
                                std::string_view parameter);

/// Returns the encrypted form of `value`, and makes sure that all nodes can decrypt it. Does not change the CIB.
/// If the session's CIB already has this value, returns the stored form, so that the resource is not restarted.
/// `primitive` may belong to any document. Errors: invalid, and those of share_secret_keys().
Result<std::string> encrypt_secret(Session& session, const io::Root& root, pugi::xml_node primitive,
                                   std::string_view parameter, std::string_view value);

}  // namespace relevo::cli::session
