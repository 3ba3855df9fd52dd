// Makes states out of what the resource manager tells. It may take long in a large cluster, so it works on a helper
// thread of the loop, one call at a time.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "cli/hostd/page/forecast.hpp"
#include "common/io/root.hpp"
#include "resmgr/client/client.hpp"
#include "resmgr/journal/journal.hpp"

namespace relevo::cli::hostd::page {

/// A text that the loop and its helper thread both hold.
using SharedText = std::shared_ptr<const std::string>;

/// An event of the resource manager, read.
struct Sight {
  resmgr::Snapshot snapshot;
  cib::Document document;
};
Result<Sight> read_sight(const std::string& event);

/// How long a node is dead, on average, before the others know: by the configuration of this host's links.
[[nodiscard]] Duration notice_time(const io::Root& root);

class Painter {
 public:
  Painter(io::Root root, std::string host) : root_(std::move(root)), host_(std::move(host)) {}

  /// `event`: null while the cluster does not run here. `journal`: null while nobody has read it.
  [[nodiscard]] nlohmann::json paint(const SharedText& event, const SharedText& journal, WallTime now);
  /// Looks ahead from what was painted last; while the cluster is at work that would be of no use for long. True when
  /// it gives another picture.
  [[nodiscard]] bool foresee(WallTime now);
  /// So was the cluster in what was painted last.
  [[nodiscard]] bool is_idle() const { return !sight_ || sight_->snapshot.idle; }

 private:
  /// Looked for each time: a cluster is set up, and ended, while nothing runs.
  [[nodiscard]] bool has_cluster() const;
  /// As the membership daemon's configuration has it; resources need none.
  const std::string& cluster_name();

  io::Root root_;
  std::string host_, cluster_name_;
  SharedText journal_;
  std::vector<journal::Entry> past_;
  std::unique_ptr<Sight> sight_;
  std::vector<Successor> successors_;
};

}  // namespace relevo::cli::hostd::page
