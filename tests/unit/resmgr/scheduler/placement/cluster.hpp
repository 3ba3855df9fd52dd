// A builder of small CIBs for the placement tests. It returns the scheduler's results as short strings.
#pragma once

#include <fmt/format.h>

#include <map>
#include <string>
#include <vector>

#include "common/base/text.hpp"
#include "resmgr/scheduler/placement/placement.hpp"

namespace relevo::scheduler::test {

class Cluster {
 public:
  explicit Cluster(int nodes = 3) : nodes_(nodes) {
    option("stonith-enabled", "false");
    option("no-quorum-policy", "ignore");
  }

  Cluster& option(const std::string& name, const std::string& value) {
    options_[name] = value;
    return *this;
  }
  Cluster& defaults(const std::string& name, const std::string& value) {
    defaults_ += nvpair("default", name, value);
    return *this;
  }
  Cluster& add(const std::string& element) {
    resources_ += element;
    return *this;
  }
  /// Adds a primitive. `meta` has the form "name=value name=value".
  Cluster& primitive(const std::string& id, const std::string& meta = "") { return add(primitive_text(id, meta)); }
  Cluster& group(const std::string& id, const std::vector<std::string>& members, const std::string& meta = "") {
    std::string text;
    for (const auto& m : members) text += primitive_text(m, "");
    return add("<group id='" + id + "'>" + metas(id, meta) + text + "</group>");
  }
  Cluster& clone(const std::string& id, const std::string& content, const std::string& meta = "") {
    return add("<clone id='" + id + "'>" + metas(id, meta) + content + "</clone>");
  }
  /// Adds a location constraint. `text` has the resource, the node and the score, as in "A n1 100".
  Cluster& prefers(const std::string& text, const std::string& more = "") {
    const auto w = words(text);
    constraints_ +=
        fmt::format("<rsc_location id='l{}' rsc='{}' node='{}' score='{}' {}/>", ++ids_, w[0], w[1], w[2], more);
    return *this;
  }
  /// Adds a colocation constraint. "B A INFINITY" places B with A.
  Cluster& with(const std::string& text, const std::string& more = "") {
    const auto w = words(text);
    constraints_ +=
        fmt::format("<rsc_colocation id='c{}' rsc='{}' with-rsc='{}' score='{}' {}/>", ++ids_, w[0], w[1], w[2], more);
    return *this;
  }
  /// Makes the resource depend on a ticket that is not granted.
  Cluster& needs(const std::string& id, const std::string& loss_policy) {
    constraints_ += fmt::format("<rsc_ticket id='t{}' rsc='{}' ticket='T' loss-policy='{}'/>", ++ids_, id, loss_policy);
    return *this;
  }
  Cluster& attribute(int node, const std::string& name, const std::string& value) {
    attributes_[node] += nvpair(fmt::format("a{}", node), name, value);
    return *this;
  }
  /// Adds an operation to a node's history. `text` has the resource, the operation and the exit code: "A start 0".
  /// "monitor" is a recurring monitor, and "probe" is a one-time monitor.
  Cluster& past(int node, const std::string& text, std::int64_t when = 1'000'000, const std::string& more = "") {
    const auto w = words(text);
    const int interval = w[1] == "monitor" ? 10'000 : 0;
    histories_[node][w[0]] += fmt::format(
        "<lrm_rsc_op id='{0}_{1}_{2}' operation='{7}' call-id='{3}' rc-code='{4}' op-status='0' interval='{2}' "
        "transition-key='1:1:0:x' last-rc-change='{5}' {6}/>",
        w[0], w[1], interval, ++calls_, w[2], when, more, w[1] == "probe" ? "monitor" : w[1]);
    return *this;
  }
  /// Marks the node as failed: it is offline but still expected to be a member.
  Cluster& lost(int node) {
    lost_ = node;
    return *this;
  }
  Cluster& runs(int node, const std::string& id) { return past(node, id + " start 0"); }

  [[nodiscard]] std::string text() const {
    std::string nodes, states;
    for (int n = 1; n <= nodes_; ++n) {
      nodes += fmt::format("<node id='{0}' uname='n{0}'/>", n);
      std::string lrm;
      if (const auto at = histories_.find(n); at != histories_.end())
        for (const auto& [id, entries] : at->second)
          lrm += fmt::format("<lrm_resource id='{}' class='ocf' provider='pacemaker' type='Dummy'>{}</lrm_resource>",
                             id, entries);
      const auto set = attributes_.contains(n) ? attributes_.at(n) : std::string();
      states += fmt::format(
          "<node_state id='{0}' uname='n{0}' in_ccm='{3}' crmd='{4}' join='member' expected='member'>"
          "<transient_attributes id='{0}'><instance_attributes "
          "id='t{0}'>{1}</instance_attributes></transient_attributes>"
          "<lrm id='{0}'><lrm_resources>{2}</lrm_resources></lrm></node_state>",
          n, set, lrm, n != lost_, n == lost_ ? "offline" : "online");
    }
    std::string options;
    for (const auto& [name, value] : options_) options += nvpair("o", name, value);
    return fmt::format(
        "<cib have-quorum='1' epoch='1' num_updates='1' admin_epoch='0' validate-with='pacemaker-3.7'><configuration>"
        "<crm_config><cluster_property_set id='o'>{}</cluster_property_set></crm_config><nodes>{}</nodes>"
        "<resources>{}</resources><constraints>{}</constraints>"
        "<rsc_defaults><meta_attributes "
        "id='d'>{}</meta_attributes></rsc_defaults></configuration><status>{}</status></cib>",
        options, nodes, resources_, constraints_, defaults_, states);
  }

  /// Returns the node of each instance in configuration order, as in "A=n1 B=n2 C=-". `*` marks a promoted instance.
  [[nodiscard]] std::string places(WallTime now = {1'000'100}) const {
    const auto document = cib::Document::parse(text());
    if (!document) return document.error().message;
    const auto facts = read_cluster_state(*document, now);
    const auto places = place_resources(facts);
    std::string result;
    for (const auto i : Range<InstanceIndex>{0, facts.instances.next().value}) {
      const auto& place = places.assignments[i];
      result += fmt::format("{}{}={}{}", result.empty() ? "" : " ", facts.instances[i].name,
                            place.assigned ? facts.nodes[*place.assigned].name : "-",
                            place.assigned_role == Role::promoted ? "*" : "");
    }
    return result;
  }
  /// Returns the resource's total score on each node, as in "0 100 -INFINITY".
  [[nodiscard]] std::string totals(const std::string& id) const {
    const auto document = cib::Document::parse(text());
    if (!document) return document.error().message;
    const auto facts = read_cluster_state(*document, {1'000'100});
    const auto places = place_resources(facts);
    std::string result;
    for (const auto n : Range<NodeIndex>{0, facts.nodes.next().value})
      result += (result.empty() ? "" : " ") + model::to_string(places.score_log.total(*find_resource(facts, id), 0, n));
    return result;
  }

  /// Returns the nodes on which the resource has failed and may be active, as in "n1 n2".
  [[nodiscard]] std::string failed(const std::string& id) const {
    const auto document = cib::Document::parse(text());
    if (!document) return document.error().message;
    const auto facts = read_cluster_state(*document, {1'000'100});
    std::string result;
    for (const auto r : facts.instances[facts.resources[*find_resource(facts, id)].instances[0]].active)
      if (const auto& record = facts.histories[r]; record.failed())
        result += (result.empty() ? "" : " ") + std::string(facts.nodes[record.node].name);
    return result;
  }

  /// Returns the nodes to be fenced, as in "n1 n2".
  [[nodiscard]] std::string fences() const {
    const auto document = cib::Document::parse(text());
    if (!document) return document.error().message;
    const auto facts = read_cluster_state(*document, {1'000'100});
    const auto places = place_resources(facts);
    std::string result;
    for (const auto n : Range<NodeIndex>{0, facts.nodes.next().value})
      if (places.nodes[n].fence) result += (result.empty() ? "" : " ") + std::string(facts.nodes[n].name);
    return result;
  }

  static std::string primitive_text(const std::string& id, const std::string& meta) {
    return fmt::format("<primitive id='{}' class='ocf' provider='pacemaker' type='Dummy'>{}</primitive>", id,
                       metas(id, meta));
  }

 private:
  static std::string nvpair(const std::string& owner, const std::string& name, const std::string& value) {
    std::string id = owner + "-" + name;
    for (auto& c : id)
      if (c == '#') c = '_';
    return fmt::format("<nvpair id='{}' name='{}' value='{}'/>", id, name, value);
  }
  static std::string metas(const std::string& id, const std::string& meta) {
    std::string pairs;
    for (const auto& word : words(meta))
      pairs += nvpair(id, word.substr(0, word.find('=')), word.substr(word.find('=') + 1));
    return pairs.empty() ? "" : "<meta_attributes id='" + id + "-meta'>" + pairs + "</meta_attributes>";
  }

  int nodes_, lost_ = 0, ids_ = 0, calls_ = 0;
  std::map<std::string, std::string> options_;
  std::map<int, std::string> attributes_;
  std::map<int, std::map<std::string, std::string>> histories_;
  std::string resources_, constraints_, defaults_;
};

}  // namespace relevo::scheduler::test
