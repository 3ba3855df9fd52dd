// Compares trees by their values. Digests exist so that two nodes can compare trees without sending them.
#include "cli/plans/files/tree.hpp"

#include <fnmatch.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <cctype>

#include "cli/hostd/protocol/base64.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/file_sync.hpp"
#include "resmgr/file_sync/declaration.hpp"
#include "resmgr/takeover/local_data.hpp"

namespace relevo::cli::files {
namespace {

struct WireEntry {
  std::string kind{};
  std::uint32_t mode = 0;
  std::string user{}, group{}, content{};
  RELEVO_WIRE(kind, mode, user, group, content)
};

std::string hash_of(std::string_view text) {
  std::array<std::uint8_t, crypto_hash_sha256_BYTES> digest{};
  ::crypto_hash_sha256(digest.data(), reinterpret_cast<const unsigned char*>(text.data()), text.size());
  return to_hex(digest.data(), digest.size());
}

bool is_never_copied(const std::string& path) {
  // certbot before 2.3 adds a file to `keys` and `csr` at each attempt, even a failed one, and never reads them.
  static const Strings certbot_archives{"/etc/letsencrypt/keys", "/etc/letsencrypt/csr"};
  const auto is_transient = [](const std::string& name) {
    return name == ".certbot.lock" || name.starts_with(staging_prefix) || name.starts_with("zz-relevo") ||
           name.ends_with(".dpkg-new") || name.ends_with(".dpkg-tmp") || ::fnmatch(".*.sw[a-p]", name.c_str(), 0) == 0;
  };
  return file_sync::is_within(path, certbot_archives) || std::ranges::any_of(split(path, '/'), is_transient);
}

void add_once(Strings& list, const std::string& item) {
  if (std::ranges::count(list, item) == 0) list.push_back(item);
}

bool is_valid(const Entry& entry) {
  constexpr std::size_t max_name = 64, max_link = 4095;
  const auto is_name = [](const std::string& name) {
    return !name.empty() && name.size() <= max_name && takeover::printable_path(name) == name;
  };
  if (entry.mode > 07777 || !is_name(entry.user) || !is_name(entry.group)) return false;
  if (entry.kind == Entry::Kind::link)
    return !entry.content.empty() && entry.content.size() <= max_link && entry.content.find('\0') == std::string::npos;
  return entry.kind == Entry::Kind::file || (entry.kind == Entry::Kind::directory && entry.content.empty());
}

bool has_word(const std::string& text, const std::string& word) {
  const auto continues_word = [&](std::size_t at) {
    return at < text.size() && (std::isalnum(static_cast<unsigned char>(text[at])) != 0 || text[at] == '-');
  };
  for (auto at = text.find(word); !word.empty() && at != std::string::npos; at = text.find(word, at + 1))
    if ((at == 0 || !continues_word(at - 1)) && !continues_word(at + word.size())) return true;
  return false;
}

}  // namespace

nlohmann::json to_wire(const Entry& entry) {
  return hostd::encode(WireEntry{std::string(1, static_cast<char>(entry.kind)), entry.mode, entry.user, entry.group,
                                 hostd::to_base64(entry.content)});
}

void from_wire(const nlohmann::json& in, Entry& entry) {
  const auto wire = hostd::decode<WireEntry>(in);
  entry = {static_cast<Entry::Kind>(wire.kind.size() == 1 ? wire.kind[0] : '?'), wire.mode, wire.user, wire.group,
           hostd::from_base64(wire.content)};
}

bool Scope::covers(const std::string& path) const {
  return file_sync::is_within(path, paths) && !is_never_copied(path) &&
         !takeover::matches_local_files(path, local_files);
}

Scope Scope::shared_with(const Scope& other) const {
  Scope shared{{}, local_files};
  for (const auto& path : paths)
    if (file_sync::is_within(path, other.paths)) add_once(shared.paths, path);
  for (const auto& path : other.paths)
    if (file_sync::is_within(path, paths)) add_once(shared.paths, path);
  for (const auto& pattern : other.local_files) add_once(shared.local_files, pattern);
  return shared;
}

bool Scope::contains(const Scope& other) const {
  return std::ranges::all_of(other.paths, [&](const auto& path) { return file_sync::is_within(path, paths); }) &&
         std::ranges::all_of(local_files, [&](const auto& one) { return std::ranges::count(other.local_files, one); });
}

Snapshot Snapshot::within(const Scope& other) const {
  Snapshot part{scope.shared_with(other)};
  for (const auto& [path, entry] : tree)
    if (part.scope.covers(path)) part.tree.emplace(path, entry);
  return part;
}

std::string digest_of(const Tree& tree, const std::string& path) {
  const auto found = tree.find(path);
  if (found == tree.end()) return {};
  const auto& entry = found->second;
  return hash_of(fmt::format("{}\n{:o}\n{}\n{}\n", static_cast<char>(entry.kind), entry.mode, entry.user, entry.group) +
                 entry.content);
}

std::string digest_of(const Tree& tree) {
  std::string lines;
  for (const auto& [path, entry] : tree) lines += fmt::format("{} {}\n", digest_of(tree, path), path);
  return hash_of(lines);
}

Strings differing_paths(const Snapshot& a, const Snapshot& b) {
  Strings paths;
  for (const auto& [path, entry] : a.tree)
    if (const auto other = b.tree.find(path); other == b.tree.end() || other->second != entry) paths.push_back(path);
  for (const auto& [path, entry] : b.tree)
    if (!a.tree.contains(path)) paths.push_back(path);
  std::erase_if(paths, [&](const auto& path) { return !a.scope.covers(path) || !b.scope.covers(path); });
  std::ranges::sort(paths);
  return paths;
}

Status check_structure(const Snapshot& snapshot) {
  if (snapshot.tree.size() > max_entries)
    return fail(ErrorKind::invalid, msg::file_sync::too_many_entries(max_entries));
  std::size_t size = 0;
  for (const auto& [path, entry] : snapshot.tree) {
    const auto parent = snapshot.tree.find(path.substr(0, path.rfind('/')));
    // An entry below a link would be written through that link.
    const bool has_place = std::ranges::count(snapshot.scope.paths, path) != 0 ||
                           (parent != snapshot.tree.end() && parent->second.kind == Entry::Kind::directory);
    if (!file_sync::is_plain_path(path) || !snapshot.scope.covers(path) || !has_place || !is_valid(entry))
      return fail(ErrorKind::invalid, msg::file_sync::entry_invalid(takeover::printable_path(path)));
    size += entry.content.size();
    if (size > max_size) return fail(ErrorKind::invalid, msg::file_sync::too_large(max_size >> 20U, path));
  }
  return {};
}

Status check_source(const Snapshot& snapshot) {
  for (const auto& path : snapshot.scope.paths) {
    const auto top = snapshot.tree.find(path);
    if (top == snapshot.tree.end()) return fail(ErrorKind::not_found, msg::file_sync::source_missing(path));
    const auto child = snapshot.tree.lower_bound(path + "/");
    const bool has_child = child != snapshot.tree.end() && child->first.starts_with(path + "/");
    if (top->second.content.empty() && !has_child) return fail(ErrorKind::invalid, msg::file_sync::source_empty(path));
  }
  for (const auto& [path, entry] : snapshot.tree)
    for (const auto* owner : {&entry.user, &entry.group})
      if (owner->starts_with('#'))
        return fail(ErrorKind::invalid, msg::file_sync::owner_unnamed(path, owner->substr(1)));
  return check_structure(snapshot);
}

Strings files_that_gained(const Strings& names, const Tree& before, const Tree& after) {
  const auto has_name = [&](const Tree& tree, const std::string& path) {
    return tree.contains(path) &&
           std::ranges::any_of(names, [&](const auto& name) { return has_word(tree.at(path).content, name); });
  };
  Strings paths;
  for (const auto& [path, entry] : after)
    if (has_name(after, path) && !has_name(before, path)) paths.push_back(path);
  return paths;
}

}  // namespace relevo::cli::files
