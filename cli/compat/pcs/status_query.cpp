// Finds a resource in the cluster status, and answers the queries about its type, parents, members and nodes.
#include "cli/compat/pcs/status_query.hpp"

#include <algorithm>
#include <optional>
#include <set>

#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/status_query_state.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pcs_cluster.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/status/cluster_view.hpp"

namespace relevo::cli::pcs {
namespace {

using Words = std::vector<std::string>;

/// The resource that a query is about.
struct QueriedResource {
  std::string id;
  ResourceTrees trees{};
  ResourceTrees parents{};  ///< those of the first tree, with the outermost first
};

struct QueryAnswer {
  std::optional<bool> is_true{};  ///< empty for a `get-` query
  Words lines{};
};

const std::string& tree_id(const status::ResourceTree& tree) {
  return tree.instance != nullptr ? tree.instance->id : tree.collection->id;
}

/// Returns the ID without an instance number.
std::string configured_id(const status::ResourceTree& tree) { return model::primitive_id_string(tree_id(tree)); }

/// Returns whether a bundle generates this resource, such as its container. Queries do not show such resources.
bool is_bundle_helper(const status::ResourceTree& tree) {
  using enum scheduler::BundlePart;
  return tree.instance != nullptr && tree.instance->part != none && tree.instance->part != content;
}

void find_instances(const std::vector<status::ResourceTree>& trees, const ResourceTrees& parents,
                    QueriedResource& resource) {
  for (const auto& tree : trees) {
    if (is_bundle_helper(tree)) continue;
    if (tree_id(tree) == resource.id || configured_id(tree) == resource.id) {
      if (resource.trees.empty()) resource.parents = parents;
      resource.trees.push_back(&tree);
    }
    auto path = parents;
    path.push_back(&tree);
    find_instances(tree.members, path, resource);
  }
}

const status::ResourceTree* parent_of_kind(const QueriedResource& resource, const std::string& kind) {
  for (const auto* parent : resource.parents)
    if (tree_kind(*parent) == kind) return parent;
  return nullptr;
}

tl::unexpected<Error> wrong_type(const std::string& query, const QueriedResource& resource) {
  return fail(ErrorKind::invalid,
              msg::pcs_cluster::query_wrong_type(query, resource.id, tree_kind(*resource.trees.front())));
}

Words type_words(const status::ResourceTree& tree) {
  Words type{tree_kind(tree)};
  if ((type[0] == "clone" || type[0] == "bundle") && tree.collection->unique) type.emplace_back("unique");
  if (type[0] == "clone" && tree.collection->promotable) type.emplace_back("promotable");
  return type;
}

Result<QueryAnswer> query_type(const QueriedResource& resource, const Words& wanted) {
  static const std::set<std::string> types{"primitive",
                                           "group",
                                           "bundle",
                                           "bundle unique",
                                           "clone",
                                           "clone unique",
                                           "clone promotable",
                                           "clone unique promotable",
                                           "clone promotable unique"};
  if (!types.contains(join(wanted, " "))) return usage_error("status query is-type");
  const auto type = type_words(*resource.trees.front());
  return QueryAnswer{
      std::ranges::all_of(wanted, [&type](const auto& word) { return std::ranges::count(type, word) != 0; })};
}

Result<QueryAnswer> query_state(const QueriedResource& resource, const Words& arguments) {
  const auto query = parse_state_query(arguments);
  if (!query) return pass(query.error());
  const auto& tree = *resource.trees.front();
  const auto outermost = tree_kind(resource.parents.empty() ? tree : *resource.parents.front());
  const bool has_members =
      tree_kind(tree) == "group" || (!tree.members.empty() && tree_kind(tree.members.front()) == "group");
  if (!query->members.empty() && !has_members) return wrong_type("members", resource);
  if (!query->instances.empty() && outermost != "clone" && outermost != "bundle")
    return wrong_type("instances", resource);
  return QueryAnswer{is_in_state(resource.trees, *query)};
}

Result<QueryAnswer> query_parent(const QueriedResource& resource, const std::string& query, const Words& arguments) {
  if (arguments.size() > 1) return usage_error("status query " + query);
  const auto kind = tree_kind(*resource.trees.front()), parent_kind = query.substr(query.rfind('-') + 1);
  if (kind != "primitive" && (kind != "group" || parent_kind != "clone")) return wrong_type(query, resource);
  const auto* parent = parent_of_kind(resource, parent_kind);
  if (parent == nullptr) return QueryAnswer{false};
  const auto id = configured_id(*parent);
  return QueryAnswer{arguments.empty() || arguments[0] == id, {id}};
}

void collect_active_nodes(const ResourceTrees& trees, std::set<std::string>& nodes) {
  for (const auto* tree : trees) {
    if (tree->instance != nullptr) nodes.insert(tree->instance->nodes.begin(), tree->instance->nodes.end());
    if (tree_kind(*tree) != "bundle") {
      collect_active_nodes(tree_members(*tree), nodes);
      continue;
    }
    for (const auto& replica : status::replicas_of(*tree))
      if (replica.container != nullptr) nodes.insert(replica.container->nodes.begin(), replica.container->nodes.end());
  }
}

Words member_ids(const status::ResourceTree& tree) {
  Words ids;
  for (const auto* member : tree_members(tree))
    if (!is_bundle_helper(*member)) ids.push_back(configured_id(*member));
  return edit::without_duplicates(ids);
}

Result<Words> query_values(const QueriedResource& resource, const std::string& query) {
  const auto& tree = *resource.trees.front();
  if (query == "get-type") return Words{join(type_words(tree), " ")};
  if (query == "get-members" && tree.instance != nullptr) return wrong_type(query, resource);
  if (query == "get-members") return member_ids(tree);
  if (query == "get-nodes") {
    std::set<std::string> nodes;
    collect_active_nodes(resource.trees, nodes);
    return Words(nodes.begin(), nodes.end());
  }
  if (query != "get-index-in-group") return usage_error("status query");
  const auto* group = parent_of_kind(resource, "group");
  if (group == nullptr) return fail(ErrorKind::invalid, msg::pcs_cluster::query_not_in_group(resource.id));
  return Words{std::to_string(&tree - group->members.data())};
}

Result<QueryAnswer> answer_query(const QueriedResource& resource, const std::string& query, const Words& arguments) {
  if (query == "exists" && arguments.empty()) return QueryAnswer{!resource.trees.empty()};
  if (resource.trees.empty()) return fail(ErrorKind::not_found, msg::pcs_cluster::query_unknown_resource(resource.id));
  if (query == "is-type") return query_type(resource, arguments);
  if (query == "is-state") return query_state(resource, arguments);
  if (query == "is-in-group" || query == "is-in-clone" || query == "is-in-bundle")
    return query_parent(resource, query, arguments);
  if (!arguments.empty()) return usage_error("status query");
  const auto* instance = resource.trees.front()->instance;
  if (query == "is-stonith")
    return QueryAnswer{instance != nullptr && model::class_of_agent(instance->agent).is_fence_agent};
  auto values = query_values(resource, query);
  if (!values) return pass(values.error());
  return QueryAnswer{.lines = std::move(*values)};
}

}  // namespace

Result<bool> status_query(Arguments arguments) {
  arguments.take();
  if (arguments.take() != "resource" || arguments.words.size() < 2) return usage_error("status query");
  QueriedResource resource{arguments.take()};
  const auto query = arguments.take();
  const auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const auto cluster = status::build(session->document(), session->snapshot(), io::local_now());
  if (!cluster) return pass(cluster.error());
  const auto trees = status::resource_trees(*cluster);
  find_instances(trees, {}, resource);
  auto answer = answer_query(resource, query, arguments.words);
  if (!answer) return pass(answer.error());
  if (answer->is_true) answer->lines.insert(answer->lines.begin(), *answer->is_true ? "True" : "False");
  if (!arguments.has("--quiet")) fmt::print("{}\n", join(answer->lines, "\n"));
  return answer->is_true.value_or(true);
}

}  // namespace relevo::cli::pcs
