// Hands lookups to worker threads, and delivers their results one at a time.
#include "resmgr/daemon/agent_loader.hpp"

#include <utility>

namespace relevo::resmgr {

void AgentLoader::load(const std::string& name, std::function<AgentFile()> find, Done done) {
  auto& lookup = lookups_[name];
  lookup.waiting.push_back(std::move(done));
  if (lookup.worker) return;
  lookup.worker = std::move(idle_worker_);
  if (!lookup.worker) lookup.worker = std::make_unique<io::Worker>(loop_.context(), io::Worker::AtEnd::leave);
  const auto file = std::make_shared<AgentFile>();
  lookup.worker->add(
      [file, find = std::move(find)] {
        *file = find();
        if (file->executable) preload_program(file->path);
      },
      [this, name, file] { on_loaded(name, *file); });
}

void AgentLoader::on_loaded(const std::string& name, const AgentFile& file) {
  auto lookup = std::move(lookups_.extract(name).mapped());
  if (!idle_worker_) idle_worker_ = std::move(lookup.worker);
  for (auto& done : lookup.waiting) ready_.emplace_back([file, done = std::move(done)] { done(file); });
  deliver_next();
}

void AgentLoader::deliver_next() {
  if (ready_.empty()) return;
  const auto deliver = std::move(ready_.front());
  ready_.pop_front();
  // Each result leads to a spawn. Hundreds of them in one turn of the loop would delay the renewal of leases.
  if (!ready_.empty()) next_turn_.after(Duration{}, [this] { deliver_next(); });
  deliver();
}

}  // namespace relevo::resmgr
