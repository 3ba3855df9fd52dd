// Runs blocking jobs on threads, and stops waiting for them at a deadline.
#pragma once

#include <algorithm>
#include <atomic>
#include <chrono>
#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <thread>
#include <vector>

namespace relevo::cli::doctor {

using Clock = std::chrono::steady_clock;

/// A batch of jobs, which start at construction. No job starts after the deadline.
///
/// Warning: a job must own everything that it uses. The threads are detached, because a hung file system or daemon can
/// block one indefinitely.
template <class T>
class Parallel {
 public:
  using Jobs = std::vector<std::function<T()>>;

  Parallel(Jobs jobs, std::size_t threads, Clock::time_point deadline) : deadline_(deadline) {
    const auto queue = std::make_shared<Queue>();
    for (auto& job : jobs) results_.push_back(queue->tasks.emplace_back(std::move(job)).get_future());
    queue_ = queue;
    for (std::size_t i = 0; i < std::min(threads, jobs.size()); ++i)
      std::thread([queue, deadline] {
        for (auto at = queue->next++; at < queue->tasks.size() && Clock::now() < deadline; at = queue->next++)
          queue->tasks[at]();
      }).detach();
  }

  /// Waits for one job. Returns nothing if it has not ended by the deadline. Call it once for each job.
  std::optional<T> take(std::size_t index) {
    if (results_[index].wait_until(deadline_) != std::future_status::ready) return std::nullopt;
    return results_[index].get();
  }

 private:
  struct Queue {
    std::vector<std::packaged_task<T()>> tasks;
    std::atomic<std::size_t> next = 0;
  };
  Clock::time_point deadline_;
  std::shared_ptr<Queue> queue_;  ///< keeps the jobs that never start, whose futures would otherwise throw
  std::vector<std::future<T>> results_;
};

}  // namespace relevo::cli::doctor
