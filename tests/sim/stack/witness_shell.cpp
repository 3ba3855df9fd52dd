// What a daemon does for its witness client: the two files, and the requests to the store.
#include "tests/sim/stack/world.hpp"

namespace relevo::sim {

WitnessStore& World::store_of(const config::WitnessConfig& config) {
  const auto after = [this](Duration delay, std::function<void()> task) { at(now_ + delay, std::move(task)); };
  return stores_.try_emplace(config.id, now_, after, Rng(options_.seed).fork(stores_.size())).first->second;
}

void World::restore_stores(Duration age) {
  for (auto& [id, store] : stores_) store.restore(age);
}

void World::delete_hold(std::uint32_t node) {
  hosts_.at(node).witness_files.hold.reset();
  for (auto& [id, store] : stores_) store.votes().on_release(NodeId{node});
}

void World::lose_disk(std::uint32_t node) {
  hosts_.at(node).stored = 0;
  hosts_.at(node).witness_files.saved.reset();
  delete_hold(node);
}

void World::perform_witness(std::uint32_t node, const witness::Output& output) {
  auto& host = hosts_.at(node);
  const auto& config = host.stack->witness_store();
  auto* store = config ? &store_of(*config) : nullptr;
  if (output.hold && !*output.hold) delete_hold(node);
  if (output.save) {
    // The daemon's worker thread writes in order.
    host.saved_at = std::max(host.saved_at, now_ + std::min<Duration>(host.write_time, 3s)) + 1ms * rng_.between(1, 8);
    at(host.saved_at, [this, &host, node, store, boot = host.boot, saved = *output.save] {
      if (host.stack == nullptr || host.boot != boot) return;
      if (!host.disk_full) host.witness_files.saved = saved;
      if (!host.disk_full && store != nullptr) store->votes().on_saved(NodeId{node}, saved);
      const stack::WitnessSaved done{saved.device_id,
                                     host.disk_full ? verbatim("no space left on device") : UserMessage()};
      in_this_start(node, 0ms, [this, node, done] { input(node, done); });
    });
  }
  if (store == nullptr) return;
  if (output.hold && *output.hold) {
    host.witness_files.hold = *output.hold;
    const auto verdict = store->votes().on_hold(**output.hold);
    if (observer_ != nullptr) observer_->on_hold(node, verdict);
  }
  for (const auto& request : output.requests)
    store->send(host.store_path, request, [this, node, request, sender = host.boot](const witness::Answer& answer) {
      if (trace) tell("n{} {}", node, describe(request, answer));
      if (boot(node) == sender) in_this_start(node, 0ms, [this, node, answer] { input(node, answer); });
    });
}

}  // namespace relevo::sim
