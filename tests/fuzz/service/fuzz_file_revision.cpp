// Fuzz target: a revision that passes its checks has only plain paths in its scope, and survives its encoding. Any text
// gives reports that can be judged and published again.
#include <cstdint>
#include <cstdlib>

#include "cli/plans/files/revision.hpp"
#include "common/message/parse_json.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo;
  using namespace relevo::cli;
  const std::string text(data, data + size);
  const auto revision = hostd::decode<files::Revision>(parse_json(text));
  (void)files::check_revision(revision);
  if (files::check_structure(revision.files)) {
    for (const auto& [path, entry] : revision.files.tree)
      if (!file_sync::is_within(path, revision.files.scope.paths) || (path + "/").find("/../") != std::string::npos)
        std::abort();
    if (hostd::decode<files::Revision>(hostd::encode(revision)).files != revision.files) std::abort();
    (void)files::judge_offer(files::summarize(revision, {revision.files.scope}), revision.within({{"/etc/app"}}));
  }
  const auto reports = file_sync::decode_reports(text);
  if (file_sync::decode_reports(file_sync::encode_reports(reports)) != reports) std::abort();
  std::vector<file_sync::NodeRevision> nodes;
  for (const auto& [name, report] : reports)
    if (nodes.size() < 32) nodes.push_back({name, true, false, report, file_sync::NodeState::current});
  file_sync::judge_nodes(nodes, "app");
  (void)file_sync::check_path(text);
  return 0;
}
