// The name of a key file is the key's ID. Writers therefore never conflict, and a reader can detect damage.
#include "resmgr/secrets/store/key_files.hpp"

#include <sodium.h>

#include <filesystem>

#include "common/io/file.hpp"
#include "common/message/codes/secret.hpp"

namespace relevo::secrets {
namespace {

constexpr std::size_t max_key_file_bytes = 128;

Status make_key_directory(const io::Root& root) {
  if (auto made = io::make_directories(root.state_dir()); !made) return made;
  if (auto made = io::make_directories(key_directory(root), 0700); !made) return made;
  return io::make_durable(root.state_dir());
}

}  // namespace

std::string key_directory(const io::Root& root) { return root.state_dir() + "/secret-keys"; }

Result<Keys> load_keys(const io::Root& root) {
  Keys keys;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(key_directory(root), error), end; !error && entry != end;
       entry.increment(error))
    if (auto key = io::read_file(entry->path(), max_key_file_bytes);
        key && is_key(*key) && key_id(*key) == entry->path().filename())
      keys.insert(std::move(*key));
  if (error == std::errc::permission_denied) return fail(ErrorKind::permission, msg::secret::needs_root());
  if (error && error != std::errc::no_such_file_or_directory)
    return fail(msg::secret::keys_unreadable(key_directory(root), error.message()));
  return keys;
}

Status save_keys(const io::Root& root, const Keys& keys) {
  for (const auto& key : keys) {
    const auto path = fmt::format("{}/{}", key_directory(root), key_id(key));
    if (io::read_file(path, max_key_file_bytes).value_or("") == key) continue;
    if (auto made = make_key_directory(root); !made) return made;
    if (auto written = io::write_file_durably(path, key, 0600); !written) return written;
  }
  return {};
}

Result<Keys> add_key(const io::Root& root) {
  auto keys = load_keys(root);
  if (!keys) return keys;
  KeyMaterial random{};
  ::randombytes_buf(random.data(), random.size());
  keys->insert(make_key(*keys, random));
  if (auto saved = save_keys(root, *keys); !saved) return pass(saved.error());
  return keys;
}

Result<Keys> load_or_create_keys(const io::Root& root) {
  auto keys = load_keys(root);
  return keys && keys->empty() ? add_key(root) : std::move(keys);
}

Substitution substitute_from_files(const io::Root& root, std::string_view resource,
                                   std::map<std::string, std::string>& parameters) {
  if (!has_secrets(parameters)) return {};
  const auto keys = load_keys(root);
  auto result = substitute(keys.value_or(Keys{}), resource, parameters);
  if (!keys) result.status = pass(keys.error());
  return result;
}

}  // namespace relevo::secrets
