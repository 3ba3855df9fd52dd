// Converts virtual_routes and static_routes to ocf:heartbeat:Route resources.
// That agent is part of the resource-agents package.
#include "cli/import/keepalived/routes.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "cli/import/keepalived/import_change.hpp"
#include "common/message/codes/keepalived.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/edit/vip/quorum_settings.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::cli::keepalived {
namespace {

using edit::vip::element;
using edit::vip::id_of;

/// Agent parameters, keyed by resource ID and then by node.
using Routes = std::map<std::string, std::map<std::string, edit::Pairs>>;

edit::Pairs parameters_of(const Route& route) {
  edit::Pairs pairs = {{"destination", route.destination}};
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

/// The destination, table and family parameters, which together identify a route.
using RouteKey = std::tuple<std::string, std::string, std::string>;
/// Agent parameters, keyed by route and then by node.
using RoutesByKey = std::map<RouteKey, std::map<std::string, edit::Pairs>>;

RouteKey route_key(const Route& route) {
  return {route.destination, route.table, edit::value_or(parameters_of(route), "family")};
}

/// Assigns a unique resource ID to each route. A route that is among the `existing` primitives keeps its ID, so that
/// it is not restarted. A new ID consists of the prefix, the destination, the table and, if necessary, a number.
Routes with_route_ids(RoutesByKey routes, const std::string& prefix, const std::vector<pugi::xml_node>& existing) {
  Routes out;
  for (const auto& primitive : existing) {
    const auto found = routes.find(RouteKey{cib::ResourceView(primitive).parameter("destination"),
                                            cib::ResourceView(primitive).parameter("table"),
                                            cib::ResourceView(primitive).parameter("family")});
    if (found == routes.end() || !id_of(primitive).starts_with(prefix)) continue;
    out[id_of(primitive)] = std::move(found->second);
    routes.erase(found);
  }
  for (auto& [key, by_node] : routes) {
    const auto base = sanitize_id(fmt::format("{}{}{}", prefix, std::get<0>(key), std::get<1>(key)));
    auto id = base;
    for (int number = 2; out.contains(id); ++number) id = fmt::format("{}-{}", base, number);
    out[id] = std::move(by_node);
  }
  return out;
}

/// Adds a warning for each route that a later route in the list replaces.
void warn_of_replaced_routes(const std::vector<Route>& routes, Findings& findings) {
  std::map<RouteKey, const Route*> last;
  for (const auto& route : routes) last[route_key(route)] = &route;
  for (const auto& route : routes)
    if (const auto& kept = *last.at(route_key(route)); parameters_of(kept) != parameters_of(route))
      findings.add(Finding::Kind::warning, route.at,
                   msg::keepalived::route_replaced(describe(route), to_string(kept.at)));
}

/// Creates or updates the Route primitive `id` in a group or clone.
void set_route(edit::Draft& draft, pugi::xml_node parent, const std::string& id,
               const std::map<std::string, edit::Pairs>& by_node, const edit::Pairs& meta) {
  auto primitive = element(parent, "primitive", id);
  edit::vip::set_primitive(primitive, "heartbeat", "Route");
  edit::vip::set_parameters(draft, primitive, by_node);
  edit::update_block(draft, primitive, "meta_attributes", meta);
  edit::vip::set_quorum_need(draft, primitive, edit::vip::QuorumNeed::never);
}

}  // namespace

std::vector<std::string> add_routes(edit::Draft& draft, pugi::xml_node group, const ImportPlan& plan,
                                    const Service& service) {
  RoutesByKey routes;
  for (std::size_t i = 0; i < service.candidates.size(); ++i)
    for (const auto* instance : service.instances[i])
      for (const auto& route : instance->routes) {
        auto& by_node = routes[route_key(route)];
        // A route that only some files contain applies to all candidates, as an address does. A node's own
        // definition takes precedence.
        for (const auto& other : service.candidates)
          by_node.try_emplace(node_of(plan, other.node_name), parameters_of(route));
        by_node[node_of(plan, service.candidates[i].node_name)] = parameters_of(route);
      }
  std::vector<pugi::xml_node> existing;
  for (const auto& member : group.children("primitive")) existing.push_back(member);
  std::vector<std::string> ids;
  for (const auto& [id, by_node] : with_route_ids(std::move(routes), sanitize_id(service.name) + "-to-", existing)) {
    set_route(draft, group, id, by_node,
              {{"failure-timeout", "10s"},
               {"multiple-active", vip_score::multiple_active_policy},
               {"resource-stickiness", "0"}});
    ids.push_back(id);
  }
  return ids;
}

void set_static_routes(edit::Draft& draft, const ImportPlan& plan) {
  RoutesByKey wanted;
  for (const auto& server : plan.node_files)
    for (const auto& route : server.configuration.routes)
      wanted[route_key(route)][node_of(plan, server.name)] = parameters_of(route);
  auto resources = draft.section("resources");
  std::vector<pugi::xml_node> existing;
  for (const auto& clone : resources.children("clone")) existing.push_back(clone.child("primitive"));
  const auto routes = with_route_ids(std::move(wanted), vip_score::static_route_prefix, existing);
  std::vector<std::string> obsolete;
  for (const auto& clone : resources.children("clone"))
    if (const auto id = id_of(clone);
        id.starts_with(vip_score::static_route_prefix) && !routes.contains(id_of(clone.child("primitive"))))
      obsolete.push_back(id);
  for (const auto& id : obsolete) {
    edit::vip::remove_by_id(resources, id);
    edit::vip::restrict_clone_to_nodes(draft, id, {});
  }
  for (const auto& [id, by_node] : routes) {
    set_route(draft, element(resources, "clone", edit::vip::clone_of(id)), id, by_node, {{"failure-timeout", "10s"}});
    edit::vip::restrict_clone_to_nodes(draft, edit::vip::clone_of(id), by_node);
  }
}

Findings route_conflicts(const ImportPlan& plan) {
  Findings findings;
  for (const auto& server : plan.node_files) warn_of_replaced_routes(server.configuration.routes, findings);
  for (const auto& service : plan.services)
    for (const auto& instances : service.instances) {
      std::vector<Route> routes;
      for (const auto* instance : instances)
        routes.insert(routes.end(), instance->routes.begin(), instance->routes.end());
      warn_of_replaced_routes(routes, findings);
    }
  return findings;
}

UserMessage describe(const Route& route) {
  const auto words = route.destination + (route.gateway.empty() ? "" : " via " + route.gateway);
  return route.interface.empty() ? verbatim(words) : msg::keepalived::route_on_interface(words, route.interface);
}

}  // namespace relevo::cli::keepalived
