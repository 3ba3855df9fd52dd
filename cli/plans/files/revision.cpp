// Implements the rules R1 to R4 of revision.hpp.
#include "cli/plans/files/revision.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "common/base/text.hpp"
#include "common/message/codes/file_sync.hpp"

namespace relevo::cli::files {
namespace {

/// A node that has missed more revisions reports a conflict, which loses nothing.
constexpr std::size_t max_ancestors = 1000;

/// An ID becomes a part of a file name and of a node attribute.
bool is_id(const std::string& text) {
  return !text.empty() && text.size() <= 32 && text.find_first_not_of("0123456789abcdef") == std::string::npos;
}

/// Returns the revisions from which no other one descends, with the newest first.
std::vector<Header> latest_of(const std::vector<Header>& all) {
  std::vector<Header> latest;
  for (const auto& one : all) {
    const auto is_later = [&](const Header& other) { return other.id != one.id && other.includes(one); };
    if (!one.id.empty() && std::ranges::none_of(all, is_later) && std::ranges::count(latest, one.id, &Header::id) == 0)
      latest.push_back(one);
  }
  std::ranges::sort(latest, std::greater(), [](const Header& one) { return std::tie(one.number, one.id); });
  return latest;
}

/// Takes the ancestors of the parents in turn, so that the limit cuts off the oldest of each.
Strings ancestors_of(const std::vector<Header>& parents) {
  Strings ancestors;
  std::set<std::string> seen;
  const auto add = [&](const std::string& id) {
    if (ancestors.size() < max_ancestors && seen.insert(id).second) ancestors.push_back(id);
  };
  std::size_t longest = 0;
  for (const auto& parent : parents) {
    add(parent.id);
    longest = std::max(longest, parent.ancestors.size());
  }
  for (std::size_t age = 0; age < longest; ++age)
    for (const auto& parent : parents)
      if (age < parent.ancestors.size()) add(parent.ancestors[age]);
  return ancestors;
}

}  // namespace

Revision Revision::within(const Scope& scope) const {
  Revision part{header, files.within(scope)};
  if (part.files.tree.size() != files.tree.size()) part.header.digest = digest_of(part.files.tree);
  return part;
}

Status check_revision(const Revision& revision) {
  const auto& header = revision.header;
  if (!is_id(header.id) || header.ancestors.size() > max_ancestors || !std::ranges::all_of(header.ancestors, is_id) ||
      header.digest != digest_of(revision.files.tree))
    return fail(ErrorKind::invalid, msg::file_sync::revision_damaged());
  return check_structure(revision.files);
}

Summary summarize(const Revision& own, const Snapshot& disk) {
  Summary summary{own.header, digest_of(disk.tree), {}, !own.files.scope.contains(disk.scope)};
  for (const auto& path : differing_paths(own.files, disk)) {
    // A new directory has nothing to lose. An installation also keeps one that has files of this node alone.
    const bool is_new_directory = !own.files.tree.contains(path) && disk.tree.at(path).kind == Entry::Kind::directory;
    if (!is_new_directory) summary.edits[path] = digest_of(disk.tree, path);
  }
  return summary;
}

Revision make_revision(const std::vector<Header>& parents, Snapshot files, bool is_deployed, const IdFunction& id_of) {
  const auto latest = latest_of(parents);
  Revision revision{{}, std::move(files)};
  auto& header = revision.header;
  header.number = latest.empty() ? 1 : latest.front().number + 1;
  header.ancestors = ancestors_of(latest);
  header.is_deployed = is_deployed;
  header.digest = digest_of(revision.files.tree);
  std::set<std::string> keyless;
  for (const auto& parent : latest) keyless.insert(parent.keyless.begin(), parent.keyless.end());
  header.keyless.assign(keyless.begin(), keyless.end());
  header.id = id_of(fmt::format("{} {}", join(header.ancestors, "."), header.digest));
  return revision;
}

std::vector<Header> parents_of_sync(const Summary& own, const Summaries& others, bool overwrites) {
  std::vector parents{own.header};
  if (overwrites)
    for (const auto& [node, other] : others) parents.push_back(other.header);
  return parents;
}

Strings conflicting_edits(const Summary& own, const Revision& offered) {
  Strings paths;
  for (const auto& [path, digest] : own.edits)
    if (offered.files.scope.covers(path) && digest != digest_of(offered.files.tree, path)) paths.push_back(path);
  return paths;
}

Verdict judge_offer(const Summary& own, const Revision& offered, const std::string& overwritten) {
  // R2. A higher number would not do: it can come from the other side of a partition, and lack this node's changes.
  if (!offered.header.includes(own.header))
    return own.header.includes(offered.header) ? Verdict::has_newer : Verdict::diverged;
  // R3. The digest ties --overwrite to the edits that its user could know about.
  return overwritten == own.digest || conflicting_edits(own, offered).empty() ? Verdict::install : Verdict::edited;
}

CatchUp plan_catch_up(const Summary& own, const Summaries& others, bool has_all, const std::string& rejected) {
  // A sync reloads one node at a time, and a catch-up would reload another one at the same time.
  if (std::ranges::any_of(others, [](const auto& other) { return other.second.is_syncing; })) return {};
  const auto headers = parents_of_sync(own, others, true);
  const auto has_same_files = [&](const auto& other) { return other.second.digest == own.digest; };
  const auto is_complete = [&](const Summary& one) {
    return !one.header.id.empty() && one.edits.empty() && !one.has_new_paths &&
           std::ranges::all_of(headers, [&](const Header& other) { return one.header.includes(other); });
  };
  // R4. With fewer nodes, an edit that no sync has tested would later reach the absent ones.
  if (has_all && !others.empty() && std::ranges::all_of(others, has_same_files) && !is_complete(own) &&
      std::ranges::none_of(others, [&](const auto& other) { return is_complete(other.second); }))
    return {.parents = headers};

  const Summaries::value_type* best = nullptr;
  // Of two revisions that conflict, a standby needs the one that the clients are using.
  const auto is_better = [&](const Summary& one, const Summary& other) {
    return one.header.includes(other.header) || (!other.header.includes(one.header) && one.runs_service);
  };
  for (const auto& candidate : others) {
    const auto& header = candidate.second.header;
    const bool is_wider = own.has_new_paths && !candidate.second.has_new_paths;
    if (header.id.empty() || header.id == rejected || !header.includes(own.header)) continue;
    if ((header.id != own.header.id || is_wider) && (best == nullptr || is_better(candidate.second, best->second)))
      best = &candidate;
  }
  return {.source = best == nullptr ? "" : best->first};
}

}  // namespace relevo::cli::files
