// Gathers the facts of this host, and publishes the results of its takeover checks. These functions need root.
#pragma once

#include "cli/diagnosis/doctor/hosts.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/client/client.hpp"

namespace relevo::cli::doctor {

/// The CIB of the local resource manager or, if that does not answer, the stored one.
struct LocalCib {
  std::optional<cib::Document> document;
  std::string node;      ///< this node's name; empty for the stored CIB
  bool is_idle = false;  ///< the partition has quorum and no pending actions or fences
  bool is_fencing = false;
  resmgr::Snapshot snapshot;  ///< without the text of the CIB; empty for the stored CIB
  UserMessage error;          ///< why the resource manager did not answer, or why the CIB cannot be used
};
[[nodiscard]] LocalCib read_local_cib(const io::Root& root);

/// Collects the facts for the selected checks. It kills agents that still run after about 20 seconds.
[[nodiscard]] relevo::doctor::HostFacts gather_facts(const io::Root& root, const HostList& hosts,
                                                     const Selection& selection);

/// Runs the takeover checks one at a time, and publishes the results. Unless `all` is set, it skips the resources that
/// have passed. Errors: try_again, unless the cluster is idle.
Status run_periodic_checks(const io::Root& root, bool all);
/// Updates and publishes the evidence of starts. Errors: try_again, unless the cluster is idle.
Status refresh_starts(const io::Root& root);

}  // namespace relevo::cli::doctor
