// The names of the other providers in DMI.
#include "common/config/other_clouds.hpp"

namespace relevo::config {

const Cloud* detect_other_cloud(const std::function<std::string(std::string_view file)>& read_dmi) {
  struct Signature {
    std::string_view title, file, prefix;
    Cloud cloud{"", title, "hook:PATH"};
  };
  static constexpr Signature signatures[] = {{"Akamai Cloud", "sys_vendor", "Akamai"},
                                             {"Akamai Cloud", "sys_vendor", "Linode"},
                                             {"Alibaba Cloud", "product_name", "Alibaba Cloud ECS"},
                                             {"CloudSigma", "product_name", "CloudSigma"},
                                             {"Exoscale", "product_name", "Exoscale"},
                                             {"Huawei Cloud", "chassis_asset_tag", "HUAWEICLOUD"},
                                             {"IBM Cloud", "chassis_asset_tag", "ibmcloud"},
                                             {"Open Telekom Cloud", "chassis_asset_tag", "OpenTelekomCloud"},
                                             {"Oracle Cloud", "chassis_asset_tag", "OracleCloud.com"},
                                             {"Outscale", "sys_vendor", "3DS Outscale"},
                                             {"Tencent Cloud", "sys_vendor", "Tencent Cloud"},
                                             {"UpCloud", "sys_vendor", "UpCloud"},
                                             {"Vultr", "sys_vendor", "Vultr"}};
  for (const auto& one : signatures)
    if (read_dmi(one.file).starts_with(one.prefix)) return &one.cloud;
  return nullptr;
}

}  // namespace relevo::config
