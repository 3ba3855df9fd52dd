// The helper's requests for the event history. The helper reads the history for the web UI and for other nodes,
// and merges the events that other nodes recorded while this one was offline.
#pragma once

#include <memory>

#include "cli/hostd/protocol/handlers.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"
#include "resmgr/events/log/file/indexed_file.hpp"

namespace relevo::cli::hostd {

/// Serves the requests for the history file of this host.
class HistoryRequests {
 public:
  HistoryRequests(io::Loop& loop, io::Root root);

  void add_handlers(Handlers& handlers);

 private:
  void send_summary(const HistorySummary& request, const Respond<HistorySummary>& respond);
  /// Answers with the local lines of the hours whose digests differ from those of the other host.
  void send_delta(const HistorySummary& summary, const Respond<HistoryDelta>& respond);
  void merge(const HistoryTexts& fetched, const Respond<HistoryMerge>& respond);

  io::Loop& loop_;
  io::Root root_;
  /// Only worker threads use it, because the first call reads the whole file.
  std::shared_ptr<events::IndexedFile> file_;
};

}  // namespace relevo::cli::hostd
