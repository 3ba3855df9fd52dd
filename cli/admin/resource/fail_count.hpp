// Shows and clears the fail count of a resource on one node, for crm_failcount and `crm resource failcount`.
// The functions print their output and errors in the format of crm_failcount, and return its exit code.
#pragma once

#include <optional>
#include <string>

namespace relevo::cli::resource_admin {

/// Selects a resource and a node.
struct FailCountRequest {
  std::string resource{};
  std::optional<std::string> node{};  ///< the default is the local node
  std::string root{};                 ///< the value of --root
};

/// The options of show_fail_count().
struct FailCountQuery {
  std::string operation{};     ///< count only the failures of this operation; empty means all operations
  std::string interval = "0";  ///< the interval of `operation`, as a duration such as `10s`
  bool quiet = false;          ///< print only the number
};

/// Prints the sum of the selected fail counts.
int show_fail_count(const FailCountRequest& request, const FailCountQuery& query = {});
/// Clears the failures of the resource on the node. Needs a running cluster.
int clear_fail_count(const FailCountRequest& request);

}  // namespace relevo::cli::resource_admin
