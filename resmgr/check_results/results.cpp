// A tracker publishes its results as node attributes. The check of a service is a resource with a history, and a
// gateway check sets the attribute of ocf:pacemaker:ping.
#include "resmgr/check_results/results.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "common/base/text.hpp"
#include "common/health/check.hpp"
#include "common/message/codes/failing_check.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/model/check_answers.hpp"
#include "resmgr/model/check_secrets.hpp"
#include "resmgr/model/secret.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/model/vip_score.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/takeover/dependencies.hpp"

namespace relevo::check_results {
namespace {

using scheduler::ClusterState;
using scheduler::NodeIndex;
using scheduler::ResourceIndex;
using scheduler::value_of;
using Parameters = std::vector<scheduler::Attribute>;

std::string text_without_secrets(const health::Check& check, const std::string& default_address) {
  return model::without_embedded_secrets(std::string_view(
      model::without_check_secrets(health::check_parameter, health::check_text(check, default_address))));
}

std::string answer_without_secrets(std::string_view answer) {
  if (answer.empty()) return msg::failing_check::answer_unknown().text();
  return model::without_embedded_secrets(std::string_view(model::without_url_queries(answer)));
}

/// Returns the value of the word `NAME=VALUE` in a parameter of a tracker.
std::string option_in(std::string_view parameter, const std::string& name) {
  for (const auto& word : words(parameter))
    if (word.starts_with(name + "=")) return word.substr(name.size() + 1);
  return {};
}

/// What one tracker is configured to do on one node, and what it has published there.
class TrackerOnNode {
 public:
  TrackerOnNode(const ClusterState& cluster, ResourceIndex tracker, NodeIndex node, bool is_running)
      : is_imported_(cluster.resources[tracker].id == vip_score::import_tracker),
        parameters_(scheduler::parameters(cluster, *cluster.resources[tracker].instances.begin(), node)) {
    for (const auto& [name, value] : parameters_)
      if (name.starts_with("check-")) positions_.emplace(name.substr(name.find('-') + 1), positions_.size());
    const std::string id(cluster.resources[tracker].id);
    const auto& attributes = cluster.nodes[node].attributes;
    const auto answers = value_of(attributes, std::string(model::check_answers_prefix) + id);
    // The attributes remain after a stop of the tracker, and until the next process has its first results.
    has_results_ = is_running && answers != model::check_answers_pending;
    if (answers)
      answers_ = model::read_check_answers(*answers);
    else
      reasons_ = vip_score::read_reasons(value_of(attributes, vip_score::reasons_of(id)).value_or(""));
  }

  [[nodiscard]] const Parameters& parameters() const { return parameters_; }
  [[nodiscard]] bool has_results() const { return has_results_; }

  /// Returns whether an entry of `checks=` with this weight reports a failure. For a check with `reverse`, a failure
  /// is the normal state. A tracked file with a weight has a value instead of a result.
  [[nodiscard]] bool is_health_check(const std::string& name, std::string_view weight) const {
    const bool is_tracked_file = std::ranges::count(words(parameter("check-" + name)), "number") != 0;
    return !weight.ends_with('r') && (!is_tracked_file || weight.empty() || weight == "0");
  }

  [[nodiscard]] std::string display_name(const std::string& name) const {
    if (is_imported_) return name;
    const auto typed = health::parse_check(parameter(health::typed_check_prefix + name), health::loopback_address);
    return text_without_secrets(typed ? *typed : health::check_from_script(parameter(health::script_prefix + name)),
                                health::loopback_address);
  }

  /// Returns the answer of a failing check. It is empty for a tracker of release 0.4.0, which publishes only reasons.
  [[nodiscard]] std::optional<std::string> failure_of(const std::string& instance, const std::string& name) const {
    if (answers_.contains(name)) return answers_.at(name);
    if (const auto position = positions_.find(name); position != positions_.end())
      if (const auto key = model::check_number_key(position->second); answers_.contains(key)) return answers_.at(key);
    if (const auto reasons = reasons_.find(instance); reasons != reasons_.end())
      for (const auto& effect : reasons->second.effects)
        if (effect.check == name && effect.failed_since != 0) return "";
    return std::nullopt;
  }

 private:
  [[nodiscard]] std::string parameter(const std::string& name) const {
    return std::string(value_of(parameters_, name).value_or(""));
  }

  bool is_imported_, has_results_ = false;
  Parameters parameters_;
  std::map<std::string, std::size_t> positions_;  ///< of the checks, in the order of their names
  model::CheckAnswers answers_;
  vip_score::AllReasons reasons_;
};

class ResultReader {
 public:
  explicit ResultReader(const ClusterState& cluster) : cluster_(cluster) {}

  CheckResults read() {
    for (const auto index : cluster_.resources.indexes()) {
      const auto& resource = cluster_.resources[index];
      if (resource.orphan || resource.instances.empty() || resource.options.target_role == scheduler::Role::stopped)
        continue;
      if (resource.provider == "relevo" && resource.type == "healthcheck") read_service_check(index);
      if (resource.provider == "pacemaker" && resource.type == "ping") read_gateway_check(index);
      if (resource.type == "tracker" &&
          (resource.id == vip_score::import_tracker || resource.id == vip_score::vip_check_tracker))
        read_tracker(index);
    }
    return std::move(results_);
  }

 private:
  [[nodiscard]] std::string name_of(NodeIndex node) const { return std::string(cluster_.nodes[node].name); }

  bool may_run_on(ResourceIndex primitive, NodeIndex node) {
    // Most clusters without a health check should not pay for the dependencies.
    if (!dependencies_) dependencies_.emplace(cluster_);
    return dependencies_->may_run_on(primitive, node);
  }

  /// Returns the nodes that could run the primitive now, apart from its failures.
  std::vector<NodeIndex> available_nodes(ResourceIndex primitive) {
    std::vector<NodeIndex> nodes;
    for (const auto index : cluster_.nodes.indexes())
      if (const auto& node = cluster_.nodes[index];
          node.online && !node.standby && !node.shutdown && may_run_on(primitive, index))
        nodes.push_back(index);
    return nodes;
  }

  [[nodiscard]] const scheduler::ResourceHistory* history_of(ResourceIndex primitive, NodeIndex node) const {
    for (const auto index : cluster_.resources[primitive].histories)
      if (cluster_.histories[index].node == node) return &cluster_.histories[index];
    return nullptr;
  }

  [[nodiscard]] bool is_running(ResourceIndex primitive, NodeIndex node) const {
    const auto* history = history_of(primitive, node);
    return history != nullptr && history->role == scheduler::Role::started && !history->failed() &&
           history->pending != scheduler::AgentTask::start && history->pending != scheduler::AgentTask::stop;
  }

  [[nodiscard]] std::string service_of(ResourceIndex primitive) const {
    return cib::ResourceView(cluster_.resources[primitive].element).own_meta(model::service_attribute);
  }

  /// Returns the exit reason of the failure that keeps the check from the node.
  [[nodiscard]] std::optional<std::string> failure_on(ResourceIndex primitive, NodeIndex node) const {
    const bool has_failed = std::ranges::any_of(cluster_.fail_counts, [&](const scheduler::FailCount& one) {
      return one.resource == primitive && one.node == node && !one.expired && one.count > scheduler::Score(0);
    });
    if (!has_failed) return std::nullopt;
    std::string reason;
    if (const auto* history = history_of(primitive, node))
      for (const auto index : history->entries)
        if (const auto text = cluster_.entries[index].text("exit-reason"); !text.empty()) reason = text;
    return reason;
  }

  void read_service_check(ResourceIndex index) {
    const auto& resource = cluster_.resources[index];
    const cib::ResourceView view(resource.element);
    const auto check = health::check_from_parameters([&](const char* name) { return view.parameter(name); });
    if (!check) return;
    const std::string id(resource.id), service = service_of(index);
    CheckResult result{id, service.empty() ? id : service, text_without_secrets(*check, check->address), true};
    for (const auto node : available_nodes(index)) {
      ++result.node_count;
      if (is_running(index, node))
        result.passes.insert(name_of(node));
      else if (const auto reason = failure_on(index, node))
        result.failures[name_of(node)] = answer_without_secrets(*reason);
    }
    for (const auto node : available_nodes(index)) {
      const auto kept =
          model::read_check_answers(value_of(cluster_.nodes[node].attributes, kept_answers_attribute).value_or(""));
      if (const auto found = kept.find(result.kept_answer_key()); found != kept.end() && result.passes.empty())
        result.failures.emplace(name_of(node), answer_without_secrets(found->second));
    }
    results_.push_back(std::move(result));
  }

  void read_gateway_check(ResourceIndex index) {
    const auto& resource = cluster_.resources[index];
    const cib::ResourceView view(resource.element);
    const auto gateway = view.parameter("host_list");
    CheckResult result{std::string(resource.id), service_of(index), "gateway " + gateway};
    if (result.subject.empty()) return;
    for (const auto node : available_nodes(index)) {
      ++result.node_count;
      const auto score = value_of(cluster_.nodes[node].attributes, view.parameter("name"));
      if (!score || !is_running(index, node)) continue;
      if (score == "0")
        result.failures[name_of(node)] = msg::failing_check::no_ping_reply(gateway).text();
      else
        result.passes.insert(name_of(node));
    }
    results_.push_back(std::move(result));
  }

  /// Returns the resources whose location rules use a node attribute as their score, by that attribute.
  [[nodiscard]] std::map<std::string_view, std::string_view> scored_resources() const {
    std::map<std::string_view, std::string_view> resources;
    for (const auto& location : cluster_.configuration.child("constraints").children("rsc_location"))
      for (const auto& rule : location.children("rule"))
        resources.emplace(xml::attribute_or(rule, "score-attribute"), xml::attribute_or(location, "rsc"));
    return resources;
  }

  /// Returns whether the constraints allow the addresses on the node. A node without a score may be banned by the
  /// failed check itself, so it counts.
  bool may_hold(ResourceIndex resource, const std::string& score_attribute, NodeIndex node) {
    const auto primitives = scheduler::primitives_of(cluster_, resource);
    return !value_of(cluster_.nodes[node].attributes, score_attribute) ||
           (!primitives.empty() && may_run_on(primitives.front(), node));
  }

  void read_tracker(ResourceIndex index) {
    constexpr std::string_view prefix = "instance-";
    const auto scored = scored_resources();
    std::map<std::pair<std::string, std::string>, CheckResult> found;  // by resource and name
    std::map<std::string, std::size_t> node_counts;
    for (const auto node : available_nodes(index)) {
      const TrackerOnNode tracker(cluster_, index, node, is_running(index, node));
      for (const auto& [parameter, options] : tracker.parameters()) {
        if (!parameter.starts_with(prefix)) continue;
        const std::string instance(parameter.substr(prefix.size())), attribute = vip_score::attribute_of(instance);
        const std::string id(scored.contains(attribute) ? scored.at(attribute) : instance);
        const auto resource = scheduler::find_resource(cluster_, id);
        if (!resource || !may_hold(*resource, attribute, node)) continue;
        ++node_counts[id];
        for (const auto& entry : split(option_in(options, "checks"), ',')) {
          const auto name = entry.substr(0, entry.find(':'));
          if (name.empty() || !tracker.is_health_check(name, entry.substr(std::min(name.size() + 1, entry.size()))))
            continue;
          auto& result = found[{id, name}];
          if (const auto addresses = option_in(options, "addresses"); result.resource.empty())
            result = {id, addresses.empty() ? id : join(split(addresses, ','), ", "), tracker.display_name(name)};
          if (!tracker.has_results()) continue;
          if (const auto answer = tracker.failure_of(instance, name))
            result.failures[name_of(node)] = answer_without_secrets(*answer);
          else
            result.passes.insert(name_of(node));
        }
      }
    }
    for (auto& [key, result] : found) {
      result.node_count = node_counts[result.resource];
      results_.push_back(std::move(result));
    }
  }

  const ClusterState& cluster_;
  std::optional<takeover::Dependencies> dependencies_;
  CheckResults results_;
};

/// Joins the first items, and counts the others.
std::string first_items(std::vector<std::string> items, std::string_view separator) {
  constexpr std::size_t max_items = 3;
  if (items.size() <= max_items) return join(items, separator);
  const auto others = items.size() - max_items;
  items.resize(max_items);
  return fmt::format("{} and {} more", join(items, separator), others);
}

}  // namespace

std::string CheckResult::last_answer() const {
  std::vector<std::string> by_node;
  std::set<std::string> answers;
  for (const auto& [node, answer] : failures)
    if (answers.insert(answer).second) by_node.push_back(fmt::format("{} on {}", answer, node));
  return answers.size() == 1 ? *answers.begin() : first_items(std::move(by_node), "; ");
}

std::string CheckResult::kept_answer_key() const {
  auto key = resource + " " + check;
  std::erase_if(key, [](unsigned char c) { return c < ' ' || c == '=' || c == '|'; });
  return key;
}

CheckResults read_results(const ClusterState& cluster) { return ResultReader(cluster).read(); }

UserMessage ResultGroup::warning() const {
  return msg::failing_check::everywhere(first->check, subjects, first->last_answer());
}

std::vector<ResultGroup> group_results(const std::vector<const CheckResult*>& results) {
  std::map<std::pair<std::string, std::string>, std::vector<const CheckResult*>> alike;
  for (const auto* result : results) alike[{result->check, result->last_answer()}].push_back(result);
  std::vector<ResultGroup> groups;
  for (const auto& [key, members] : alike) {
    std::vector<std::string> subjects;
    for (const auto* member : members)
      if (subjects.empty() || subjects.back() != member->subject) subjects.push_back(member->subject);
    groups.push_back({members.front(), first_items(std::move(subjects), ", ")});
  }
  return groups;
}

std::vector<ResultGroup> failing_everywhere(const CheckResults& results) {
  std::vector<const CheckResult*> failing;
  for (const auto& result : results)
    if (result.fails_everywhere()) failing.push_back(&result);
  return group_results(failing);
}

}  // namespace relevo::check_results
