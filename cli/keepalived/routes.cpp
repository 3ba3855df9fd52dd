// Converts virtual_routes and static_routes to ocf:heartbeat:Route resources.
// That agent is part of the resource-agents package.
#include "cli/keepalived/routes.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "cli/keepalived/takeover.hpp"
#include "cli/vip/elements.hpp"
#include "cli/vip/quorum_settings.hpp"
#include "common/base/worth.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::keepalived {
namespace {

using vip::element;
using vip::id_of;

/// Agent parameters, keyed by resource ID and then by node.
using Routes = std::map<std::string, std::map<std::string, verbs::Pairs>>;

verbs::Pairs parameters_of(const Route& route) {
  verbs::Pairs pairs = {{"destination", route.destination}};
  for (const auto& [name, value] : {std::pair{"device", route.interface},
                                    {"gateway", route.gateway},
                                    {"source", route.source},
                                    {"table", route.table}})
    if (!value.empty()) pairs.emplace_back(name, value);
  // The agent derives the address family from the destination, which is not possible for `default`.
  if (route.destination == "default")
    pairs.emplace_back("family", route.gateway.find(':') == std::string::npos ? "ip4" : "ip6");
  return pairs;
}

/// Creates or updates the Route primitive `id` in a group or clone.
void set_route(verbs::Draft& draft, pugi::xml_node parent, const std::string& id,
               const std::map<std::string, verbs::Pairs>& by_server, const verbs::Pairs& meta) {
  auto primitive = element(parent, "primitive", id);
  vip::set_primitive(primitive, "heartbeat", "Route");
  vip::set_parameters(draft, primitive, by_server);
  verbs::update_block(draft, primitive, "meta_attributes", meta);
  vip::set_quorum_need(draft, primitive, vip::QuorumNeed::never);
}

}  // namespace

void set_servers(verbs::Draft& draft, const std::string& clone, const std::map<std::string, verbs::Pairs>& by_server) {
  auto constraints = draft.section("constraints");
  std::set<std::string> wanted;
  for (const auto& [server, pairs] : by_server) {
    const auto id = fmt::format("{}-on-{}", clone, server);
    auto place = element(constraints, "rsc_location", id);
    for (const auto& [name, value] : {std::pair{"rsc", clone}, {"node", server}, {"score", std::string("0")}})
      xml::set_attribute(place, name, value);
    xml::set_attribute(place, "resource-discovery", "exclusive");
    wanted.insert(id);
  }
  std::vector<std::string> gone;
  for (const auto& one : constraints.children("rsc_location"))
    if (xml::attribute_or(one, "rsc") == clone && !wanted.contains(id_of(one))) gone.push_back(id_of(one));
  for (const auto& id : gone) vip::remove_by_id(constraints, id);
}

std::vector<std::string> add_routes(verbs::Draft& draft, pugi::xml_node group, const Plan& plan,
                                    const Service& service) {
  Routes routes;
  for (std::size_t i = 0; i < service.candidates.size(); ++i)
    for (const auto* instance : service.instances[i])
      for (const auto& route : instance->routes) {
        auto& by_server =
            routes[plain_name(fmt::format("{}-to-{}{}", plain_name(service.name), route.destination, route.table))];
        // A route that only some files contain applies to all candidates, as an address does. A node's own
        // definition takes precedence.
        for (const auto& other : service.candidates)
          by_server.try_emplace(node_of(plan, other.server), parameters_of(route));
        by_server[node_of(plan, service.candidates[i].server)] = parameters_of(route);
      }
  std::vector<std::string> ids;
  for (const auto& [id, by_server] : routes) {
    set_route(draft, group, id, by_server,
              {{"failure-timeout", "10s"}, {"multiple-active", worth::after_a_split}, {"resource-stickiness", "0"}});
    ids.push_back(id);
  }
  return ids;
}

void set_fixed_routes(verbs::Draft& draft, const Plan& plan) {
  Routes routes;
  for (const auto& server : plan.servers)
    for (const auto& route : server.configuration.routes)
      routes[plain_name(worth::fixed_route + route.destination + route.table)][node_of(plan, server.name)] =
          parameters_of(route);
  auto resources = draft.section("resources");
  std::vector<std::string> gone;
  for (const auto& clone : resources.children("clone"))
    if (const auto id = id_of(clone);
        id.starts_with(worth::fixed_route) && !routes.contains(id_of(clone.child("primitive"))))
      gone.push_back(id);
  for (const auto& id : gone) {
    vip::remove_by_id(resources, id);
    set_servers(draft, id, {});
  }
  for (const auto& [id, by_server] : routes) {
    set_route(draft, element(resources, "clone", vip::clone_of(id)), id, by_server, {{"failure-timeout", "10s"}});
    set_servers(draft, vip::clone_of(id), by_server);
  }
}

std::string route_text(const Route& route) {
  return route.destination + (route.gateway.empty() ? "" : " via " + route.gateway) +
         (route.interface.empty() ? "" : " on " + route.interface);
}

}  // namespace relevo::cli::keepalived
