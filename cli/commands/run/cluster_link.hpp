// Reads the state of the running daemons for run_file::Agreement, and makes the changes that it has decided.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "cli/plans/run/agreement.hpp"
#include "cli/session/session.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::cli::run {

/// The connection of `relevo run` to the daemons of its node.
class ClusterLink {
 public:
  explicit ClusterLink(io::Root root) : root_(std::move(root)) {}

  /// Returns what the state directory says while the daemons are stopped.
  [[nodiscard]] run_file::View read_stored();
  /// Asks the daemons.
  [[nodiscard]] run_file::View read_running();
  /// Returns the IDs of the resources that the last view has found on other members.
  [[nodiscard]] const std::set<std::string>& on_members() const { return on_members_; }

  /// The functions below need a view in which the daemons are running.
  /// Sets the transient attributes of this node that differ. An empty value removes one.
  Status publish(const std::vector<std::pair<const char*, std::string>>& attributes);
  /// Performs a Decision::Action that changes the cluster.
  Status perform(const run_file::Decision& decision);

 private:
  using Clock = std::chrono::steady_clock;

  void read_layout(run_file::View& view);
  void read_agreed(const cib::Document& document);
  [[nodiscard]] bool refresh_session();
  void read_cib(run_file::View& view);
  [[nodiscard]] bool is_removed(const std::string& node) const;
  Status write_file(const run_file::File& file);
  Status write_layout(const run_file::Layout& layout);
  Status clean_up();
  Status commit(const std::function<void(edit::Draft&)>& change);

  io::Root root_;
  std::optional<session::Session> session_;

  // Each of these is derived again only when its source has changed.
  std::string layout_text_, agreed_text_;
  std::optional<run_file::Layout> layout_;
  bool is_provisional_ = false;
  run_file::VersionPtr agreed_;
  std::string cib_text_;
  std::map<std::string, std::string> holders_;  ///< the node of each resource that runs on another one
  bool has_all_addresses_ = true, lacks_rules_ = false;

  std::set<std::string> on_members_;
  std::optional<Clock::time_point> rules_missing_since_;
};

}  // namespace relevo::cli::run
