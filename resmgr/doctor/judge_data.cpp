// The check `takeover.data`. Local data can be intended, so its findings are notes.
#include "common/base/text.hpp"
#include "common/message/codes/local_data.hpp"
#include "resmgr/doctor/areas.hpp"
#include "resmgr/takeover/local_data.hpp"

namespace relevo::doctor {

void judge_data(const Hosts& hosts, const scheduler::ClusterState& cluster, Findings& out) {
  auto found = takeover::published_data(cluster);
  std::vector<std::string> not_searched;
  for (const auto& host : hosts) {
    const auto& data = host.second.data;
    if (!data) {
      not_searched.push_back(host.first);
      continue;
    }
    // The facts are newer than the published results.
    std::erase_if(found, [&](const takeover::DataPath& one) { return one.node == host.first; });
    found.insert(data->begin(), data->end());
  }
  const auto services = takeover::local_data(cluster, found);
  for (const auto& one : services)
    out.push_back(
        {"takeover.data", Grade::pass, "", one.by_resource.begin()->first, one.finding(), one.remedy(), true});
  if (services.empty() && !not_searched.empty())
    out.push_back({"takeover.data", Grade::pass, "", "", msg::local_data::not_searched(join(not_searched, ", ")), {}});
}

}  // namespace relevo::doctor
