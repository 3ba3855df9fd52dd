// The stored promises; see promise_store.hpp.
#include "membership/watchdog/promise_store.hpp"

#include <utility>

namespace relevo::watchdog {

namespace {

Promise find(const Promises& promises, NodeId node) {
  const auto found = promises.find(node);
  return found == promises.end() ? Promise{} : found->second;
}

}  // namespace

Promise PromiseStore::of(NodeId node) const { return find(current_, node); }

bool PromiseStore::is_stored(NodeId node) const {
  const auto promise = of(node);
  return !uncertain_.contains(node) && find(stored_, node) == promise;
}

void PromiseStore::set(NodeId node, const Promise& promise) {
  if (promise.covers())
    current_[node] = promise;
  else
    current_.erase(node);
}

void PromiseStore::keep_only(const std::map<NodeId, std::uint32_t>& nodes) {
  std::erase_if(current_, [&](const auto& entry) { return !nodes.contains(entry.first); });
}

void PromiseStore::on_stored(const Stored& result, Instant now, Output& out) {
  if (!writing_) return;
  if (result.error.empty()) {
    stored_ = std::move(*writing_);
    uncertain_.clear();
  } else {
    if (error_.empty()) out.notes.push_back({Level::error, result.error});
    retry_at_ = now + 1s;
  }
  error_ = result.error;
  writing_.reset();
}

void PromiseStore::advance(Instant now, Output& out, Deadline& next) {
  next.add(retry_at_);
  if (writing_ || now < retry_at_ || (current_ == stored_ && uncertain_.empty())) return;
  for (const auto* promises : {&current_, &stored_})
    for (const auto& [node, promise] : *promises)
      if (!is_stored(node)) uncertain_.insert(node);
  out.store = writing_ = current_;
}

}  // namespace relevo::watchdog
