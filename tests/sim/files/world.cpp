// Each edit writes a unique content. The checks track, without the rules, which edits each disk and each revision has
// taken into account. An installation may replace only those.
#include "tests/sim/files/world.hpp"

#include <algorithm>
#include <array>
#include <deque>
#include <set>

#include "cli/plans/files/revision.hpp"
#include "common/base/rng.hpp"
#include "resmgr/model/digest.hpp"

namespace relevo::sim_files {
namespace {

namespace files = cli::files;
using file_sync::NodeState;
using Contents = std::set<std::string>;

constexpr std::size_t node_count = 3;

struct Node {
  std::string name;
  files::Snapshot disk{{{"/etc/app"}}, {{"/etc/app", {files::Entry::Kind::directory, 0755, "root", "root"}}}};
  files::Revision revision = files::Revision();
  Contents known{};  ///< the edits that the disk has, or that a person has knowingly replaced
  bool is_up = true;
  std::uint64_t side = 0;
  std::deque<std::function<void()>> steps{};  ///< the rest of the running command

  [[nodiscard]] files::Summary summary() const { return summarize(revision, disk); }
};

class World {
 public:
  World(std::uint64_t seed, std::string bug, bool is_traced)
      : rng_(seed), bug_(std::move(bug)), is_traced_(is_traced) {}

  Verdict run() {
    edit_all();
    sync(nodes_[0], true);
    finish_commands();
    for (auto count = rng_.between(20, 120); count > 0; --count) random_event();
    for (auto& node : nodes_) std::tie(node.is_up, node.side) = std::tuple(true, 0);
    settle();
    const auto states = published_states();
    verdict_.has_ended_in_conflict = std::ranges::count(states, NodeState::conflict) != 0;
    const auto is_same = [&](const Node& one) { return one.revision.header.id == nodes_[0].revision.header.id; };
    require(verdict_.has_ended_in_conflict || std::ranges::all_of(nodes_, is_same),
            "the revisions differ without a conflict");
    for (std::size_t i = 0; i < node_count; ++i)
      require(states[i] != NodeState::current || nodes_.at(i).disk == nodes_.at(i).revision.files,
              "a current node has other files");
    // The command that the status names must work on any node.
    sync(random_node(), true);
    settle();
    for (const auto state : published_states())
      require(state == NodeState::current, "--overwrite has left a difference");
    for (const auto& node : nodes_) require(node.disk == nodes_[0].disk, "the files differ in the end");
    return verdict_;
  }

 private:
  void require(bool holds, const std::string& violation) {
    if (!holds && verdict_.violation.empty()) verdict_.violation = violation;
  }

  void trace(const Node& node, const std::string& event) const {
    if (is_traced_) fmt::print("{}: {}\n", node.name, event);
  }

  Node& random_node() { return nodes_.at(rng_.below(node_count)); }
  std::string random_path() { return fmt::format("/etc/app/{}", rng_.below(3)); }
  static bool can_reach(const Node& from, const Node& to) { return &from != &to && to.is_up && from.side == to.side; }

  void random_event() {
    auto& node = random_node();
    const auto roll = rng_.below(100);
    if (roll < 4) {
      for (auto& one : nodes_) one.side = rng_.below(2);
      trace(node, fmt::format("the sides are {} {} {}", nodes_[0].side, nodes_[1].side, nodes_[2].side));
    } else if (roll < 10) {
      for (auto& one : nodes_) one.side = 0;
      trace(node, "the network is whole");
    } else if (roll < 13 || !node.is_up) {
      node.is_up = !node.is_up;
      node.steps.clear();
      trace(node, node.is_up ? "returns" : "crashes");
    } else if (roll < 19) {
      write(node, random_path(), rng_.chance(1, 5) ? "" : fmt::format("edit {}", ++edits_));
    } else if (roll < 21) {
      edit_all();
    } else if (!node.steps.empty()) {
      take_step(node);
    } else if (roll < 24) {
      trace(node, "discards its edits");
      if (!node.revision.header.id.empty()) node.disk = node.revision.files;
    } else if (roll < 45) {
      sync(node, roll < 28);
    } else {
      catch_up(node);
    }
  }

  /// An empty content deletes the file.
  void write(Node& node, const std::string& path, const std::string& content) {
    trace(node, fmt::format("writes '{}' to {}", content, path));
    node.disk.tree[path] = {files::Entry::Kind::file, 0644, "root", "root", content};
    if (content.empty()) node.disk.tree.erase(path);
    node.known.insert(content);
  }

  /// A package upgrade reaches the nodes that are running.
  void edit_all() {
    const auto path = random_path(), content = fmt::format("upgrade {}", ++edits_);
    for (auto& node : nodes_)
      if (node.is_up) write(node, path, content);
  }

  static void take_step(Node& node) {
    const auto step = std::move(node.steps.front());
    node.steps.pop_front();
    step();
  }

  void finish_commands() {
    for (auto& node : nodes_)
      while (!node.steps.empty()) take_step(node);
  }

  void settle() {
    finish_commands();
    for (std::size_t round = 0; round < 2 * node_count; ++round) {
      catch_up(nodes_.at(round % node_count));
      finish_commands();
    }
  }

  /// Also adds what those nodes have taken into account to `known`.
  files::Summaries inspect(const Node& from, Contents& known) const {
    files::Summaries summaries;
    for (const auto& other : nodes_)
      if (can_reach(from, other)) {
        summaries[other.name] = other.summary();
        known.insert(other.known.begin(), other.known.end());
      }
    return summaries;
  }

  files::Revision record(Node& node, const std::vector<files::Header>& parents, const files::Snapshot& disk,
                         const Contents& known) {
    node.revision =
        make_revision(parents, disk, true, [](const auto& text) { return model::md5_hex(text).substr(0, 12); });
    known_[node.revision.header.id].insert(known.begin(), known.end());
    node.known.insert(known.begin(), known.end());
    trace(node, "records " + node.revision.header.id);
    return node.revision;
  }

  void offer_to_others(Node& node, const files::Revision& revision, const files::Summaries& overwritten) {
    for (auto& other : nodes_)
      node.steps.emplace_back([this, &node, &other, revision, overwritten] {
        if (!can_reach(node, other)) return;
        // The request waits for the lock of the other node.
        if (holds_lock_.contains(other.name) && !other.steps.empty()) take_step(other);
        const auto seen = overwritten.find(other.name);
        const bool is_blind = bug_ == "overwrite-is-blind" && !overwritten.empty();
        receive(other, revision,
                is_blind                    ? other.summary().digest
                : seen == overwritten.end() ? ""
                                            : seen->second.digest);
      });
  }

  void sync(Node& node, bool overwrites) {
    trace(node, overwrites ? "syncs with --overwrite" : "syncs");
    Contents seen;
    const auto others = inspect(node, seen);
    if (const auto source = plan_catch_up(node.summary(), others, false).source;
        !source.empty() && !node.revision.header.id.empty())
      fetch(node, source);
    auto known = node.known;
    if (overwrites) known.merge(seen);
    holds_lock_.insert(node.name);
    // The tests take seconds, in which the files of this node and everything on the others can change.
    node.steps.emplace_back([this, &node, overwrites, others, known, own = node.summary(), disk = node.disk] {
      holds_lock_.erase(node.name);
      const auto revision = record(node, parents_of_sync(own, others, overwrites), disk, known);
      offer_to_others(node, revision, overwrites ? others : files::Summaries());
    });
  }

  void catch_up(Node& node) {
    holds_lock_.erase(node.name);
    Contents seen;
    const auto others = inspect(node, seen);
    node.steps.emplace_back([this, &node, others, seen] {
      const bool has_all = others.size() == node_count - 1;
      const auto plan = plan_catch_up(node.summary(), others, has_all || bug_ == "absent-nodes-agree");
      if (!plan.source.empty()) return fetch(node, plan.source);
      if (plan.parents.empty()) return;
      require(has_all, "an edit has become a revision without a sync, although a node lacks it");
      auto known = seen;
      known.insert(node.known.begin(), node.known.end());
      offer_to_others(node, record(node, plan.parents, node.disk, known), {});
    });
  }

  void fetch(Node& node, const std::string& name) {
    const auto& source = *std::ranges::find(nodes_, name, &Node::name);
    if (can_reach(node, source)) receive(node, source.revision, "");
  }

  void receive(Node& node, const files::Revision& revision, const std::string& overwritten) {
    auto own = node.summary();
    if (bug_ == "edits-are-ignored") own.edits.clear();
    if (bug_ == "highest-number-wins" && revision.header.number > own.header.number) own.header = {};
    if (judge_offer(own, revision, overwritten) != files::Verdict::install)
      return trace(node, "refuses " + revision.header.id);
    trace(node, "installs " + revision.header.id);
    ++verdict_.installations;
    const auto& known = known_[revision.header.id];
    for (const auto& path : differing_paths(node.disk, revision.files))
      if (const auto replaced = node.disk.tree.find(path); replaced != node.disk.tree.end())
        require(known.contains(replaced->second.content),
                fmt::format("{} has lost '{}'", node.name, replaced->second.content));
    node.revision = revision;
    node.disk = revision.files;
    node.known.insert(known.begin(), known.end());
  }

  [[nodiscard]] std::vector<NodeState> published_states() const {
    std::vector<file_sync::NodeRevision> all;
    for (const auto& node : nodes_) {
      const auto summary = node.summary();
      const auto text = file_sync::encode_reports({{"app", {summary.header, 0, !summary.edits.empty()}}});
      all.push_back({node.name, true, all.empty(), file_sync::decode_reports(text).at("app"), NodeState::current});
    }
    judge_nodes(all, "app");
    std::vector<NodeState> states;
    std::ranges::transform(all, std::back_inserter(states), &file_sync::NodeRevision::state);
    return states;
  }

  Rng rng_;
  std::string bug_;
  bool is_traced_;
  std::array<Node, node_count> nodes_{Node{"n1"}, Node{"n2"}, Node{"n3"}};
  std::map<std::string, Contents> known_;  ///< by revision
  std::set<std::string> holds_lock_;       ///< the nodes whose next step records the revision of a sync
  int edits_ = 0;
  Verdict verdict_;
};

}  // namespace

Verdict run_history(std::uint64_t seed, const std::string& bug, bool is_traced) {
  return World(seed, bug, is_traced).run();
}

}  // namespace relevo::sim_files
