// Checking a raw key file's content and the facts about the file. Deriving keys is keys.cpp.
#include "membership/seal/authkey.hpp"

#include <algorithm>

#include "common/message/codes/keys.hpp"

namespace relevo::seal {

Result<AuthKey> read_authkey(BytesView content, std::string_view file) {
  if (content.size() < min_key_file)
    return fail(ErrorKind::invalid, msg::keys::key_too_short(file, content.size(), min_key_file));
  if (content.size() > max_key_file)
    return fail(ErrorKind::invalid, msg::keys::key_too_long(file, content.size(), max_key_file));
  if (std::all_of(content.begin(), content.end(), [&](std::uint8_t b) { return b == content[0]; }))
    return fail(ErrorKind::invalid, msg::keys::key_insecure(file));
  return AuthKey{Secret::copy_of(content)};
}

Status check_key_file(const KeyFileFacts& facts, std::string_view file) {
  if (!facts.regular) return fail(ErrorKind::permission, msg::keys::file_not_regular(file));
  if ((facts.mode & 077U) != 0)
    return fail(ErrorKind::permission,
                msg::keys::file_readable_by_others(file, fmt::format("{:04o}", facts.mode & 07777U)));
  if (facts.owner != 0 && facts.owner != facts.process_user)
    return fail(ErrorKind::permission, msg::keys::file_wrong_owner(file, facts.owner));
  if (facts.names > 1) return fail(ErrorKind::permission, msg::keys::file_hard_linked(file, facts.names));
  if (facts.size < min_key_file || facts.size > max_key_file)
    return fail(ErrorKind::invalid, msg::keys::file_wrong_size(file, facts.size, min_key_file, max_key_file));
  return {};
}

}  // namespace relevo::seal
