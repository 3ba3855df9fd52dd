// Converts the state of this host to the JSON formats of pcsd.
#include "cli/hostd/pcsd/responses.hpp"

#include "cli/hostd/api/responses.hpp"

namespace relevo::cli::hostd::pcsd {
namespace {

using nlohmann::json;

/// Reports the membership daemon as `corosync` and the resource manager as `pacemaker`. pcs refuses to create a cluster
/// from hosts with different versions, so the version `relevo X.Y.Z` prevents a mix with Pacemaker hosts.
json services_of(const NodeState& node) {
  const auto service = [](bool is_installed, bool is_enabled, bool is_running) {
    return json{{"installed", is_installed},
                {"enabled", is_enabled},
                {"running", is_running},
                {"version", is_installed ? json("relevo " RELEVO_VERSION) : json()}};
  };
  const bool is_enabled = node.enabled, is_running = node.running;
  json out{{"corosync", service(true, is_enabled, is_running)},
           {"pacemaker", service(true, is_enabled, is_running)},
           {"pcsd", service(true, true, true)}};
  for (const auto* other : {"pacemaker_remote", "sbd", "qdevice", "booth"}) out[other] = service(false, false, false);
  return out;
}

}  // namespace

io::HttpResponse text_response(std::string body, unsigned status) {
  return {status, api::common_headers("text/plain; charset=utf-8"), std::move(body)};
}

io::HttpResponse error_text_response(const UserMessage& message, unsigned status) {
  return text_response(message.text(), status);
}

io::HttpResponse json_response(const json& value, unsigned status) { return api::json_response(value, status); }

io::HttpResponse unauthorized_response() { return json_response({{"notauthorized", "true"}}, 401); }

json check_host_body(const NodeState& node) {
  return {{"services", services_of(node)}, {"cluster_configuration_exists", node.configured}};
}

json host_status(const NodeState& node) {
  return {{"node", {{"corosync", node.running}, {"services", services_of(node)}}}};
}

json node_flags(const status::NodeLine* node) {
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

}  // namespace relevo::cli::hostd::pcsd
