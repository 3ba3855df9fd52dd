// The checks of the area `hosts`.
#include <algorithm>

#include "common/message/codes/doctor.hpp"
#include "resmgr/doctor/areas.hpp"

namespace relevo::doctor {

void judge_hosts(const Hosts& hosts, Findings& out) {
  namespace text = msg::doctor;
  constexpr std::int64_t max_clock_offset_ms = 1000;
  constexpr std::uint64_t low_disk_mib = 512, full_disk_mib = 32;
  for (const auto& [name, host] : hosts) {
    const auto add = [&](const char* id, Grade grade, const UserMessage& evidence, const UserMessage& remedy) {
      out.push_back({id, grade, name, "", evidence, remedy});
    };
    if (!host.config_error.empty())
      add("hosts.daemons", Grade::fail, host.config_error, text::fix_config());
    else if (!host.daemon_error.empty())
      add("hosts.daemons", Grade::fail, host.daemon_error, text::fix_daemon());
    else if (host.is_configured && !host.is_running)
      add("hosts.daemons", Grade::warn, text::cluster_stopped(), text::fix_stopped());

    // One reference host keeps the number of findings linear.
    const auto& [first_name, first] = *hosts.begin();
    if (const auto peer = first.peers.find(name); peer != first.peers.end()) {
      const auto offset = peer->second.clock_offset_ms;
      if (offset > max_clock_offset_ms || offset < -max_clock_offset_ms)
        add("hosts.clock", Grade::warn, text::clock_differs(first_name, offset), text::fix_clock());
      else if (!peer->second.error.empty())
        add("hosts.clock", Grade::warn, peer->second.error, text::fix_unreachable());
    }
    if (host.version != first.version)
      add("hosts.version", Grade::warn, text::version_differs(host.version, first_name, first.version),
          text::fix_version());

    for (const auto& [directory, bytes] : host.free_bytes)
      if (const auto mib = bytes >> 20; mib < low_disk_mib)
        add("hosts.disk", mib < full_disk_mib ? Grade::fail : Grade::warn, text::disk_low(directory, mib),
            text::fix_disk());
    if (host.is_configured && !host.starts_at_boot)
      add("hosts.boot", Grade::warn, text::not_enabled(), text::fix_boot());
    if (host.longest_stall_ms > host.link_timeout_ms / 2)
      add("hosts.stalls", Grade::warn, text::stalled(host.longest_stall_ms, host.link_timeout_ms), text::fix_stalls());
    if (!host.denials)
      add("hosts.selinux", Grade::warn, text::not_checked_on(name), text::fix_version());
    else if (host.denials->is_unreadable)
      add("hosts.selinux", Grade::warn, text::denials_unreadable(), text::fix_denials());
    else if (host.denials->count != 0)
      add("hosts.selinux", Grade::warn, text::denials_found(host.denials->count, host.denials->last),
          text::fix_denials());
  }
}

void accept_manual_start(const scheduler::ClusterState& cluster, Findings& findings) {
  // A former primary that rejoins with its old data fails to stop, and is fenced after every boot.
  const auto database = std::ranges::find_if(cluster.resources, [](const scheduler::Resource& resource) {
    return resource.has_roles() && (resource.type == "pgsqlms" || resource.type == "pgsql");
  });
  if (database == cluster.resources.end()) return;
  for (auto& one : findings) {
    if (!one.evidence.is(msg::doctor::not_enabled)) continue;
    one.grade = Grade::pass;
    one.is_note = true;
    one.remedy = msg::doctor::keep_manual_start(std::string(database->id));
  }
}

}  // namespace relevo::doctor
