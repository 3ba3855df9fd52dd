// "If nodo1 fails now": who would take over what, planned on paper for each node that runs something. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "cli/hostd/page/moves.hpp"
#include "common/base/local_time.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::hostd::page {

struct Successor {
  std::string resource;  ///< as histories call it: copies of a clone share it
  std::string node;      ///< that fails
  std::string to;        ///< where it runs then; empty: nowhere
  bool operator==(const Successor&) const = default;
};

/// For resources that run once, and for promoted copies.
[[nodiscard]] std::vector<Successor> forecast(const cib::Document& document, LocalTime now);

/// Where resources are about to go, or to start, by the plan that the cluster carries out now.
[[nodiscard]] std::map<std::string, std::string> moves_ahead(const cib::Document& document, LocalTime now);

/// How long resources are missing when they move, by their last move of that kind, else by what their last operations
/// took that worked, on any node.
class Outages {
 public:
  /// `notice`: see moves_in().
  Outages(const cib::Document& document, const std::vector<Move>& moves, Duration notice);
  /// 0: nobody knows yet. With `is_failure` also the time until everybody has noticed.
  [[nodiscard]] std::int64_t ms(const std::string& resource, bool is_failure) const;

 private:
  struct Last {
    std::int64_t at = -1, ms = 0;
  };
  struct Known {
    Last start, stop;
    std::int64_t move_ms = 0, failover_ms = 0;
  };
  std::map<std::string, Known> known_;
  std::int64_t wait_ms_;  ///< from the death of a node until its resources may start elsewhere
};

}  // namespace relevo::cli::hostd::page
