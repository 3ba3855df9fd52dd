// Applies the table of cloud providers to this host.
#include "cli/admin/cluster/cloud.hpp"

#include <fmt/format.h>

#include "cli/support/dmi.hpp"
#include "common/config/edit/section_options.hpp"
#include "common/message/codes/cloud.hpp"

namespace relevo::cli::cluster_admin {

std::string with_cloud_timers(const io::Root& root, const std::string& text, bool has_fencing) {
  const auto* cloud = local_cloud(root);
  const auto parsed = config::parse_cluster_config(text, "");
  if (cloud == nullptr || !parsed || config::has_chosen_timers(*parsed, text)) return text;
  const auto token = to_ms(has_fencing ? cloud->fencing_token : config::cloud_token);
  const auto changed = config::set_options(text, "totem", {{"token", std::to_string(token)}});
  return changed ? fmt::format("{}\n{}", config::cloud_token_comment, *changed) : text;
}

void print_cloud_timers(const io::Root& root, const std::string& text) {
  const auto* cloud = local_cloud(root);
  const auto parsed = config::parse_cluster_config(text, "");
  if (cloud == nullptr || !parsed || !text.starts_with(config::cloud_token_comment)) return;
  const auto wait = std::chrono::round<std::chrono::seconds>(config::tolerated_pause(parsed->totem, false));
  // Standard output may be JSON.
  fmt::print(stderr, "{}\n", msg::cloud::timers_set(cloud->title, parsed->raw.at("totem.token"), wait.count()));
}

}  // namespace relevo::cli::cluster_admin
