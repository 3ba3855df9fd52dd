// The journal starts with the digest of the main file. Each record is a resource ID and its encoded operation, which is
// empty if the resource is no longer active.
#include "resmgr/daemon/actives_journal.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

#include "common/io/file.hpp"
#include "resmgr/controller/replica/digest.hpp"

namespace relevo::resmgr {
namespace {
/// A shorter list is rewritten at each change.
constexpr std::size_t shortest_journaled_list = 16;
}  // namespace

std::string actives_journal_path(const std::string& path) { return path + ".changes"; }

Status ActivesJournal::save(const std::string& node, const controller::ActiveChanges& changes) {
  for (const auto& [resource, operation] : changes) {
    const auto position = std::ranges::lower_bound(resources_, resource);
    if (operation && operations_.insert_or_assign(resource, *operation).second) resources_.insert(position, resource);
    if (!operation && operations_.erase(resource) > 0) resources_.erase(position);
  }
  needs_merge_ = true;
  const bool may_append =
      std::exchange(node_, node) == node && !base_digest_.empty() && operations_.size() >= shortest_journaled_list;
  return may_append && append(changes) ? Status() : merge();
}

bool ActivesJournal::append(const controller::ActiveChanges& changes) {
  Writer out;
  if (!journal_.valid()) {
    // Parameters may contain passwords.
    journal_.reset(::open(actives_journal_path(path_).c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
    out.text(base_digest_);
  }
  for (const auto& [resource, operation] : changes) {
    out.text(resource);
    out.bytes(operation ? executor::encode(*operation) : Bytes());
  }
  const auto record = out.view();
  return std::cmp_equal(::write(journal_.get(), record.data(), record.size()), record.size());
}

Status ActivesJournal::merge() {
  if (!needs_merge_) return {};
  Actives all{node_, {}};
  all.operations.reserve(operations_.size());
  for (const auto& [resource, operation] : operations_) all.operations.push_back(operation);
  // The journal may end in a partial record, so nothing is appended until a merge has succeeded.
  base_digest_.clear();
  journal_.reset();
  const auto content = encode(all);
  if (auto saved = replace_private_file(path_, as_text(content)); !saved) return saved;
  ::unlink(actives_journal_path(path_).c_str());
  base_digest_ = controller::text_digest(as_text(content));
  needs_merge_ = false;
  return {};
}

Status ActivesJournal::sync() const {
  if (journal_.valid())
    if (auto synced = io::make_durable(actives_journal_path(path_)); !synced) return synced;
  return io::make_durable(path_);
}

void ActivesJournal::remove_files() {
  base_digest_.clear();
  journal_.reset();
  // The journal goes last, because the main file without it would be an outdated list.
  ::unlink(path_.c_str());
  ::unlink(actives_journal_path(path_).c_str());
}

void replay_actives_journal(BytesView journal, std::string_view base, Actives& actives) {
  Reader in(journal);
  if (in.text() != controller::text_digest(base)) return;
  while (!in.done()) {
    const auto resource = in.text();
    const auto encoded = in.bytes();
    auto operation = executor::decode_operation(encoded);
    if (!in.ok() || (!operation && !encoded.empty())) return;
    std::erase_if(actives.operations, [&](const auto& known) { return known.resource == resource; });
    if (operation) actives.operations.push_back(std::move(*operation));
  }
}

}  // namespace relevo::resmgr
