// Prints the node states, placements and scores that the scheduler computes for CIB files. The output is tab-separated,
// with one item per line, for manual or automated comparison. `--repeat N` with N > 1 prints the mean run time instead.
#include <chrono>
#include <cstdio>
#include <ctime>
#include <fstream>
#include <sstream>
#include <string>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/rules/date.hpp"
#include "resmgr/scheduler/placement/placement.hpp"

namespace {

using namespace relevo;
using namespace relevo::scheduler;

std::string_view word(Role role) {
  constexpr std::string_view words[] = {"Unknown", "Stopped", "Started", "Unpromoted", "Promoted"};
  return words[static_cast<std::size_t>(role)];
}

std::string describe(const ClusterState& facts, const ResourceHistory& record) {
  std::string text = fmt::format("{}={}", facts.nodes[record.node].name, word(record.role));
  if (record.pending != AgentTask::none) text += ",pending" + std::to_string(static_cast<int>(record.pending));
  if (record.failure) text += record.failed() ? ",failed" : ",ignored";
  if (record.failure && record.response == OnFail::block) text += ",block";
  if (record.banned_here) text += ",nothere";
  if (record.banned_everywhere) text += ",nowhere";
  return text;
}

void show(const ClusterState& facts, const PlacementResult& places) {
  for (const auto& node : facts.nodes)
    fmt::print("node\t{}\t{}\t{}{}{}{}{}{}{}\n", node.name, static_cast<int>(node.kind), node.online ? "online " : "",
               node.pending ? "pending " : "", node.unclean ? "unclean " : "", node.standby ? "standby " : "",
               node.standby_by_failure ? "on-fail " : "", node.maintenance ? "maintenance " : "",
               node.shutdown ? "shutdown " : "");
  for (const auto i : Range<InstanceIndex>{0, facts.instances.next().value}) {
    const auto& instance = facts.instances[i];
    const auto& place = places.assignments[i];
    const auto& resource = facts.resources[instance.resource];
    const auto top = top_of(facts, instance.resource);
    std::string active;
    for (const auto r : instance.active) active += (active.empty() ? "" : " ") + describe(facts, facts.histories[r]);
    fmt::print("now\t{}\t{}\t{}\t{}\t{}\t{}\t{}\t{}\t{}\t{}\t{}\t{}\t{}\n", instance.name, resource.id, instance.number,
               facts.resources[top].id, static_cast<int>(facts.resources[top].kind),
               resource.clone.unique ? "unique" : "", static_cast<int>(resource.part), resource.orphan ? "orphan" : "",
               active, place.assigned ? facts.nodes[*place.assigned].name : "", word(place.assigned_role),
               static_cast<int>(place.outcome), static_cast<int>(place.blocker));
    for (const auto n : Range<NodeIndex>{0, facts.nodes.next().value})
      fmt::print("score\t{}\t{}\t{}\n", instance.name, facts.nodes[n].name,
                 model::to_string(places.score_log.total(instance.resource, instance.number, n)));
  }
  for (const auto& c : places.score_log.all())
    fmt::print("because\t{}\t{}\t{}\t{}\t{}\t{}\n", facts.resources[c.resource].id, facts.nodes[c.node].name,
               static_cast<int>(c.kind), static_cast<int>(c.because), model::to_string(c.score),
               c.other ? facts.resources[*c.other].id : "");
  for (const auto& note : facts.notes) fmt::print("note\t{}\n", note.message);
}

int show_file(const char* path, int repeat) {
  std::ifstream file(path);
  std::stringstream text;
  text << file.rdbuf();
  auto document = cib::Document::parse(text.str());
  if (!document) {
    fmt::print("error\t{}\n", document.error().message);
    return 1;
  }
  WallTime now{std::time(nullptr)};
  if (const auto date = parse_int(xml::attribute_or(document->root(), "execution-date"))) now.seconds = *date;
  const auto begin = std::chrono::steady_clock::now();
  for (int i = 1; i < repeat; ++i) (void)place_resources(read_cluster_state(*document, now));
  const auto facts = read_cluster_state(*document, now);
  const auto places = place_resources(facts);
  const auto end = std::chrono::steady_clock::now();
  if (repeat > 1) {
    fmt::print("{} us\n", std::chrono::duration_cast<std::chrono::microseconds>(end - begin).count() / repeat);
    return 0;
  }
  show(facts, places);
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  int repeat = 1, result = 0;
  for (int i = 1; i < argc; ++i) {
    if (std::string_view(argv[i]) == "--repeat" && i + 1 < argc)
      repeat = std::stoi(argv[++i]);
    else
      result |= show_file(argv[i], repeat);
  }
  return result;
}
