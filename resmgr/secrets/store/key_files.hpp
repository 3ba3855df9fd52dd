// Reads and writes the keys that encrypt secret parameters. Each key is a file that only root can read.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "common/io/root.hpp"
#include "resmgr/secrets/cipher.hpp"

namespace relevo::secrets {

/// Returns the directory of the key files.
[[nodiscard]] std::string key_directory(const io::Root& root);
/// Returns the keys of this node. Damaged files are skipped. Errors: permission, and those of the disk.
Result<Keys> load_keys(const io::Root& root);
/// Durably writes each key whose file is missing or damaged. Deletes nothing.
Status save_keys(const io::Root& root, const Keys& keys);
/// Creates and saves a key that is newer than all keys of this node. Returns all keys.
Result<Keys> add_key(const io::Root& root);
/// Like load_keys(), but creates the first key if there is none.
Result<Keys> load_or_create_keys(const io::Root& root);

/// Calls substitute() with the keys of this node. Reads no file unless a parameter is secret.
[[nodiscard]] Substitution substitute_from_files(const io::Root& root, std::string_view resource,
                                                 std::map<std::string, std::string>& parameters);

}  // namespace relevo::secrets
