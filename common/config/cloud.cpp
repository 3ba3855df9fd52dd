// The table of providers, and their names in DMI.
#include "common/config/cloud.hpp"

#include <array>

#include "common/config/raw_values.hpp"

namespace relevo::config {

const Cloud* find_cloud(std::string_view name) {
  static constexpr std::array<Cloud, 7> clouds{{
      {"aws", "AWS", "aws", "board_asset_tag"},
      {"azure", "Azure", "probe:61000"},
      {"digitalocean", "DigitalOcean", "digitalocean --token-file FILE"},
      {"google", "Google Cloud", "probe:61000", "", std::chrono::seconds(20)},
      {"hetzner", "Hetzner Cloud", "hetzner --token-file FILE", "product_serial"},
      {"openstack", "OpenStack", "", "product_uuid"},
      {"scaleway", "Scaleway", "hook:PATH"},
  }};
  for (const auto& cloud : clouds)
    if (cloud.name == name) return &cloud;
  return nullptr;
}

const Cloud* detect_cloud(const std::function<std::string(std::string_view file)>& read_dmi) {
  const auto vendor = read_dmi("sys_vendor"), product = read_dmi("product_name");
  // The older instance types of AWS have the vendor Xen.
  if (vendor == "Amazon EC2" || read_dmi("bios_version").ends_with(".amazon")) return find_cloud("aws");
  if (vendor == "DigitalOcean") return find_cloud("digitalocean");
  if (vendor == "Hetzner") return find_cloud("hetzner");
  if (vendor == "Scaleway") return find_cloud("scaleway");
  if (product == "Google Compute Engine") return find_cloud("google");
  if (product == "OpenStack Nova" || product == "OpenStack Compute") return find_cloud("openstack");
  // Azure has the same vendor and product as any Hyper-V guest.
  return read_dmi("chassis_asset_tag") == "7783-7084-3265-9085-8269-3286-77" ? find_cloud("azure") : nullptr;
}

bool has_chosen_timers(const ClusterConfig& config, std::string_view text) {
  const bool is_cloud_default = number_of(config, "totem.token", 0) == to_ms(cloud_token) &&
                                text.find(cloud_token_comment) != std::string_view::npos;
  return (has_value(config, "totem.token") && !is_cloud_default) || has_value(config, "totem.profile") ||
         has_value(config, "totem.link_timeout");
}

Duration tolerated_pause(const TotemConfig& totem, bool has_fencing) {
  return has_fencing || totem.failure_grace.without_fencing ? totem.failure_grace.total : totem.link_timeout;
}

}  // namespace relevo::config
