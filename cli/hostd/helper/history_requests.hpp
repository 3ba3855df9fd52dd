// The helper's requests for the event history. The helper reads the history for the web UI and for other nodes,
// and merges the events that other nodes recorded while this one was offline.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "cli/hostd/core/reply.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"
#include "resmgr/events/log/file/indexed_file.hpp"

namespace relevo::cli::hostd {

/// Serves the requests for the history file of this host.
class HistoryRequests {
 public:
  HistoryRequests(io::Loop& loop, io::Root root);

  /// Handles a history request. Returns false if `operation` is not one of these:
  ///
  /// - `history` {before, limit}: returns the newest lines. With `before`, also returns enough lines before that time.
  /// - `known-past` {since}: returns a digest of each hour from that time on, the cluster name and the node names.
  /// - `seen` {cluster, since, hours}: returns the local lines of the hours whose digests differ from `hours`. The
  ///   reply has `more` if the size limit was reached.
  /// - `learn-past` {texts}: merges lines from other hosts. The reply has `new` if the history changed.
  bool serve(const std::string& operation, const nlohmann::json& args, const Responder& responder);

 private:
  void send_summary(const nlohmann::json& args, const Responder& responder);
  void send_delta(const nlohmann::json& args, const Responder& responder);
  void merge(std::vector<std::string> texts, const Responder& responder);

  io::Loop& loop_;
  io::Root root_;
  /// Only worker threads use it, because the first call reads the whole file.
  std::shared_ptr<events::IndexedFile> file_;
};

}  // namespace relevo::cli::hostd
