// The agents and parameters that depend on obsolete daemons, SBD or Pacemaker Remote, with the message for each.
#include "resmgr/model/unsupported_agents.hpp"

#include "common/message/codes/model.hpp"
#include "resmgr/model/agent_class.hpp"

namespace relevo::model {

UserMessage why_agent_is_unsupported(std::string_view klass, std::string_view provider, std::string_view type) {
  if (is_fence_class(klass)) return {};
  if (agent_class(klass).follows_ocf_api) {
    if (provider == "pacemaker" && type == "remote") return msg::model::needs_pacemaker_remote();
    // Distributions ship these agents under different providers.
    if (type == "o2cb") return msg::model::needs_ocfs2_controld();
    return type == "clvm" || type == "clvmd" ? msg::model::needs_clvmd(type) : UserMessage();
  }
  constexpr std::string_view suffix = ".service";
  if (type.ends_with(suffix)) type.remove_suffix(suffix.size());
  if (type == "sbd") return msg::model::needs_sbd(msg::model::sbd_service());
  return type == "clvmd" ? msg::model::needs_clvmd("clvmd.service") : UserMessage();
}

UserMessage why_parameter_is_unsupported(std::string_view type, std::string_view name, std::string_view value) {
  const bool uses_clvmd = type == "LVM-activate" && name == "vg_access_mode" && value == "clvmd";
  return uses_clvmd ? msg::model::needs_clvmd("vg_access_mode=clvmd") : UserMessage();
}

}  // namespace relevo::model
