// The burst of announcements after a start: the first at once, the rest by a process of its own.
#pragma once

#include "agents/address/actions.hpp"

namespace relevo::agents::ipaddr2 {

/// Leaves the later announcements to a detached process, so that the agent can exit.
class ProcessAnnouncer final : public Announcer {
 public:
  Status begin(const Settings& s, const net::Link& link, long count) override;
  void cancel(const Settings& s) override;
};

/// Makes a forked process independent of the agent's caller. It closes the descriptors from `first_closed` on.
void detach_process(unsigned first_closed = 3);

}  // namespace relevo::agents::ipaddr2
