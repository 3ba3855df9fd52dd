// Tests the state of primitive instances, and combines the results for groups, clones and bundles.
#include "cli/compat/pcs/status_query_state.hpp"

#include <algorithm>
#include <map>
#include <optional>

#include "cli/compat/pcs/manual.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cluster_config.hpp"

namespace relevo::cli::pcs {
namespace {

Status check_query_word(const std::string& value, const std::string& name, const char* choices) {
  if (std::ranges::count(words(choices), value) != 0) return {};
  return fail(ErrorKind::invalid, msg::cluster_config::invalid_value(value, name, join(words(choices), ", ")));
}

/// Evaluates the states that a group, clone or bundle has itself. Returns nothing for any other state.
std::optional<bool> common_state(const status::ResourceCommon& resource, const std::string& state) {
  if (state == "enabled" || state == "disabled") return resource.disabled == (state == "disabled");
  if (state == "managed" || state == "unmanaged") return resource.managed == (state == "managed");
  if (state == "maintenance") return resource.maintenance;
  return std::nullopt;
}

bool instance_is_in_state(const status::ResourceLine& instance, const StateQuery& query) {
  if (!query.node.empty() && std::ranges::count(instance.nodes, query.node) == 0) return false;
  if (const auto common = common_state(instance, query.state)) return *common;
  const std::map<std::string, bool> flags{
      {"active", !instance.nodes.empty()},
      {"blocked", instance.blocked},
      {"failed", instance.failed},
      {"failure_ignored", instance.failure_ignored},
      {"orphaned", instance.orphaned},
      {"monitoring", instance.monitor_pending},
      {"pending", instance.monitor_pending || !instance.pending.empty()},
      {"locked_to", query.locked_to.empty() ? !instance.locked_to.empty() : instance.locked_to == query.locked_to}};
  if (const auto flag = flags.find(query.state); flag != flags.end()) return flag->second;
  return to_lower(instance.role_or_pending()) == query.state;
}

bool tree_is_in_state(const status::ResourceTree& tree, const StateQuery& query);

bool trees_are_in_state(const ResourceTrees& trees, const std::string& quantifier, const StateQuery& query) {
  const auto count =
      std::ranges::count_if(trees, [&query](const auto* tree) { return tree_is_in_state(*tree, query); });
  if (quantifier == "none") return count == 0;
  return count > 0 && (quantifier != "all" || count == std::ssize(trees));
}

bool tree_is_in_state(const status::ResourceTree& tree, const StateQuery& query) {
  if (tree.instance != nullptr) return instance_is_in_state(*tree.instance, query);
  const bool is_group = tree_kind(tree) == "group";
  if (query.node.empty() && query.members.empty() && (is_group || query.instances.empty()))
    if (const auto own = common_state(*tree.collection, query.state)) return *own;
  if (!is_group) return trees_are_in_state(tree_members(tree), query.instances, query);
  return trees_are_in_state(tree_members(tree), query.members.empty() ? "all" : query.members, query);
}

}  // namespace

Result<StateQuery> parse_state_query(const std::vector<std::string>& arguments) {
  if (arguments.empty()) return usage_error("status query is-state");
  StateQuery query;
  query.state = to_lower(arguments[0]);
  const std::map<std::string, std::string*> fields{
      {"on-node", &query.node}, {"members", &query.members}, {"instances", &query.instances}};
  std::size_t next = 1;
  if (query.state == "locked_to" && arguments.size() > 1 && !fields.contains(arguments[1]))
    query.locked_to = arguments[next++];
  for (; next < arguments.size(); next += 2) {
    const auto field = fields.find(arguments[next]);
    if (field == fields.end() || !field->second->empty() || next + 1 == arguments.size() || arguments[next + 1].empty())
      return usage_error("status query is-state");
    *field->second = arguments[next + 1];
  }
  auto valid = check_query_word(
      query.state, "is-state",
      "active blocked demoting disabled enabled failed failure_ignored locked_to maintenance managed migrating "
      "monitoring orphaned pending promoted promoting started starting stopped stopping unmanaged unpromoted");
  for (const auto* name : {"members", "instances"})
    if (valid && !fields.at(name)->empty()) valid = check_query_word(*fields.at(name), name, "all any none");
  if (!valid) return pass(valid.error());
  return query;
}

bool is_in_state(const ResourceTrees& resource, const StateQuery& query) {
  const auto kind = tree_kind(*resource.front());
  if (kind == "clone" || kind == "bundle") return tree_is_in_state(*resource.front(), query);
  return trees_are_in_state(resource, query.instances, query);
}

std::string tree_kind(const status::ResourceTree& tree) {
  return tree.instance != nullptr ? "primitive" : tree.collection->kind;
}

ResourceTrees tree_members(const status::ResourceTree& tree) {
  const auto replicas = tree_kind(tree) == "bundle" ? status::replicas_of(tree) : std::vector<status::Replica>();
  ResourceTrees members;
  for (const auto& member : tree.members) {
    const auto is_main_part = [&member](const status::Replica& replica) {
      return member.instance == (replica.content != nullptr ? replica.content : replica.container);
    };
    if (replicas.empty() || std::ranges::any_of(replicas, is_main_part)) members.push_back(&member);
  }
  return members;
}

}  // namespace relevo::cli::pcs
