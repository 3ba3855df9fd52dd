// The agents and parameters that depend on DLM, SBD, Pacemaker Remote or cibsecret, with the message for each.
#include "resmgr/model/unsupported_agents.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>

namespace relevo::model {
namespace {

bool is_listed(std::string_view name, std::initializer_list<std::string_view> names) {
  return std::ranges::find(names, name) != names.end();
}

std::string needs_dlm(std::string_view subject) {
  return fmt::format("{} needs the distributed lock manager (DLM), which works only with Corosync", subject);
}

std::string needs_sbd(std::string_view subject) {
  return fmt::format("{} needs the SBD daemon, which works only with Corosync and Pacemaker", subject);
}

}  // namespace

std::string why_agent_is_unsupported(std::string_view klass, std::string_view provider, std::string_view type) {
  if (klass == "stonith")
    return is_listed(type, {"fence_sbd", "fence_watchdog", "external/sbd"}) ? needs_sbd(type) : std::string();
  if (klass == "ocf") {
    if (provider == "pacemaker" && type == "remote")
      return "ocf:pacemaker:remote needs Pacemaker Remote, which Relevo does not support";
    // Distributions ship these agents under different providers.
    return is_listed(type, {"controld", "lvmlockd", "clvm", "clvmd", "cmirrord", "o2cb"}) ? needs_dlm(type)
                                                                                          : std::string();
  }
  constexpr std::string_view suffix = ".service";
  if (type.ends_with(suffix)) type.remove_suffix(suffix.size());
  if (type == "sbd") return needs_sbd("the service sbd");
  if (type == "dlm") return "the distributed lock manager (DLM) works only with Corosync";
  return is_listed(type, {"clvmd", "cmirrord", "lvm2-cmirrord"}) ? needs_dlm(type) : std::string();
}

std::string why_parameter_is_unsupported(std::string_view type, std::string_view name, std::string_view value) {
  if (is_cibsecret_placeholder(value))
    return fmt::format("the value of '{}' is stored by cibsecret (lrm://), which Relevo does not support", name);
  const bool is_cluster_file_system = type == "Filesystem" && name == "fstype" && is_listed(value, {"gfs2", "ocfs2"});
  const bool is_shared_volume_group =
      type == "LVM-activate" && name == "vg_access_mode" && is_listed(value, {"lvmlockd", "clvmd"});
  return is_cluster_file_system || is_shared_volume_group ? needs_dlm(fmt::format("{}={}", name, value))
                                                          : std::string();
}

bool is_cibsecret_placeholder(std::string_view value) { return value == "lrm://"; }

}  // namespace relevo::model
