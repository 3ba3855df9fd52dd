// The requests of `relevo service sync` to other nodes, and their answers. Both are signed by root.
#pragma once

#include "cli/admin/files/local_files.hpp"
#include "cli/diagnosis/trial/trial.hpp"

namespace relevo::cli::files {

/// The values of Request::action. The first two change nothing.
namespace action {
inline constexpr const char *inspect = "inspect", *fetch = "fetch", *trial = "trial", *install = "install",
                            *withdraw = "withdraw";
}

/// A request to one node.
struct Request {
  std::string action{}, service{};
  std::optional<Scope> planned{};  ///< see LocalFiles::open()
  Revision revision = Revision();  ///< a trial needs only its files, and `withdraw` only its ID
  std::string overwritten{};       ///< see judge_offer()
  std::vector<Entry> owners{};     ///< for `inspect`: entries whose owners the node must know
  RELEVO_WIRE(action, service, planned, revision, overwritten, owners)
};

/// The answer of one node. Each action fills in its own members.
struct Answer {
  Summary summary{};
  UserMessage unknown_owner{};
  Strings schedulers{};  ///< see other_certbot_schedulers()
  Revision revision{};
  trial::NodeReport trial{};
  Receipt receipt{};
  RELEVO_WIRE(summary, unknown_owner, schedulers, revision, trial, receipt)
};
/// The answers by node.
using Answers = std::map<std::string, Result<Answer>>;

/// Sends a request to the nodes in parallel. Errors: unsupported, for a node of an earlier release.
[[nodiscard]] Answers ask_nodes(const Strings& nodes, const Request& request);
/// Returns whether the cluster is known to have lost the node.
[[nodiscard]] bool has_left(const std::string& node);
/// Sends a request to one node, and stops waiting if that node leaves the cluster.
Result<Answer> ask_node(const std::string& node, const Request& request);
/// Returns the summaries of the nodes that have answered.
[[nodiscard]] Summaries summaries_of(const Answers& answers);
/// Returns one entry for each pair of a user and a group in the tree.
[[nodiscard]] std::vector<Entry> owners_in(const Tree& tree);

/// Performs a request on this node.
Result<Answer> perform(const Request& request);

}  // namespace relevo::cli::files
