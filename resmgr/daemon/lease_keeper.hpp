// Runs lease::Keeper in the event loop of the resource manager.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "common/io/alarm.hpp"
#include "common/io/loop.hpp"
#include "common/io/readable.hpp"
#include "resmgr/lease/host/kernel_node.hpp"
#include "resmgr/lease/keeper.hpp"

namespace relevo::resmgr {

/// Gives the keeper its deadlines and the kernel's reports, and passes on its findings.
class LeaseKeeper {
 public:
  /// The handlers of lease::Findings. They are called from the loop, and never from within a call of the keeper.
  struct Handlers {
    std::function<void(const std::string& resource, const UserMessage& reason)> on_lost{};
    std::function<void(const std::string& resource)> on_stranded{};
    std::function<void(const Note&)> on_note{};
  };

  /// `record_dir` is AgentRunner::state_folder().
  LeaseKeeper(io::Loop& loop, const std::string& record_dir, lease::KeeperOptions options,
              lease::GuardProcess* guard = nullptr);

  /// Calls the keeper with `keeper->function()`, and performs what follows from it.
  class Call {
   public:
    explicit Call(LeaseKeeper& owner) : owner_(owner) {}
    ~Call() { owner_.perform(); }
    Call(const Call&) = delete;
    Call& operator=(const Call&) = delete;
    lease::Keeper* operator->() const { return &owner_.keeper_; }

   private:
    LeaseKeeper& owner_;
  };
  Call operator->() { return Call(*this); }
  /// Returns the keeper for the LeaseBackup, whose thread must not touch the loop.
  lease::Keeper& core() { return keeper_; }

  Handlers handlers;

 private:
  void wait_for_removals();
  void perform();

  std::optional<io::Readable> removals_;
  lease::KernelNode node_;
  lease::Keeper keeper_;
  io::Alarm alarm_;
  io::Timer delivery_;
  std::optional<Instant> deadline_;
  lease::Findings waiting_;
};

}  // namespace relevo::resmgr
