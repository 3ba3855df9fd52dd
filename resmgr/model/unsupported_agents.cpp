// The agents and parameters that depend on DLM, SBD or Pacemaker Remote, with the message for each.
#include "resmgr/model/unsupported_agents.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>

#include "common/message/codes/model.hpp"
#include "resmgr/model/agent_class.hpp"

namespace relevo::model {
namespace {

bool is_listed(std::string_view name, std::initializer_list<std::string_view> names) {
  return std::ranges::find(names, name) != names.end();
}

}  // namespace

UserMessage why_agent_is_unsupported(std::string_view klass, std::string_view provider, std::string_view type) {
  if (is_fence_class(klass)) return {};
  if (agent_class(klass).follows_ocf_api) {
    if (provider == "pacemaker" && type == "remote") return msg::model::needs_pacemaker_remote();
    // Distributions ship these agents under different providers.
    return is_listed(type, {"controld", "lvmlockd", "clvm", "clvmd", "cmirrord", "o2cb"}) ? msg::model::needs_dlm(type)
                                                                                          : UserMessage();
  }
  constexpr std::string_view suffix = ".service";
  if (type.ends_with(suffix)) type.remove_suffix(suffix.size());
  if (type == "sbd") return msg::model::needs_sbd(msg::model::sbd_service());
  if (type == "dlm") return msg::model::dlm_unsupported();
  return is_listed(type, {"clvmd", "cmirrord", "lvm2-cmirrord"}) ? msg::model::needs_dlm(type) : UserMessage();
}

UserMessage why_parameter_is_unsupported(std::string_view type, std::string_view name, std::string_view value) {
  const bool is_cluster_file_system = type == "Filesystem" && name == "fstype" && is_listed(value, {"gfs2", "ocfs2"});
  const bool is_shared_volume_group =
      type == "LVM-activate" && name == "vg_access_mode" && is_listed(value, {"lvmlockd", "clvmd"});
  return is_cluster_file_system || is_shared_volume_group ? msg::model::needs_dlm(fmt::format("{}={}", name, value))
                                                          : UserMessage();
}

}  // namespace relevo::model
