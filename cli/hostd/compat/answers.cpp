// Converts the state of this host to the JSON formats of pcsd.
#include "cli/hostd/compat/answers.hpp"

#include "cli/hostd/page/answers.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd::compat {
namespace {

using nlohmann::json;
using resmgr::flag_of;

/// Reports the membership daemon as `corosync` and the resource manager as `pacemaker`. pcs refuses to create a cluster
/// from hosts with different versions, so the version `relevo X.Y.Z` prevents a mix with Pacemaker hosts.
json services_of(const json& node) {
  const auto service = [](bool is_installed, bool is_enabled, bool is_running) {
    return json{{"installed", is_installed},
                {"enabled", is_enabled},
                {"running", is_running},
                {"version", is_installed ? json("relevo " RELEVO_VERSION) : json()}};
  };
  const bool is_enabled = flag_of(node, "enabled"), is_running = flag_of(node, "running");
  json out{{"corosync", service(true, is_enabled, is_running)},
           {"pacemaker", service(true, is_enabled, is_running)},
           {"pcsd", service(true, true, true)}};
  for (const auto* other : {"pacemaker_remote", "sbd", "qdevice", "booth"}) out[other] = service(false, false, false);
  return out;
}

}  // namespace

io::HttpResponse text(std::string words, unsigned status) {
  return {status, page::common_headers("text/plain; charset=utf-8"), std::move(words)};
}

io::HttpResponse data(const json& value, unsigned status) { return page::data_answer(value, status); }

io::HttpResponse log_in_first() { return data({{"notauthorized", "true"}}, 401); }

json host_facts(const json& node) {
  return {{"services", services_of(node)}, {"cluster_configuration_exists", flag_of(node, "configured")}};
}

json host_status(const json& node) {
  return {{"node", {{"corosync", flag_of(node, "running")}, {"services", services_of(node)}}}};
}

json node_flags(const view::NodeLine* node) {
  if (node == nullptr) return {{"offline", true}};
  return {{"name", node->name},
          {"id", node->id},
          {"online", node->online},
          {"offline", !node->online},
          {"standby", node->standby},
          {"maintenance", node->maintenance},
          {"pending", node->pending},
          {"unclean", node->unclean},
          {"shutdown", node->shutdown},
          {"is_dc", node->is_dc},
          {"expected_up", node->expected_up}};
}

}  // namespace relevo::cli::hostd::compat
