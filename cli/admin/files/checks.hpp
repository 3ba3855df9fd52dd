// Tests the files on this node before any other node gets them.
#pragma once

#include "cli/admin/files/requests.hpp"

namespace relevo::cli::files {

/// The options of `relevo service sync`. The first three also apply to the first copy.
struct SyncOptions {
  bool is_preview = false;
  bool is_forced = false;     ///< continue after a failed trial, and with a certificate that has no key
  bool quotes_output = true;  ///< an error may have the output of a test, which can quote a file
  bool reverts = false;       ///< discard the local edits or, without any, deploy the previous revision
  bool overwrites = false;    ///< replace the edits and the separate revisions of other nodes
  bool asks = true;           ///< ask at a terminal before the restart that untested files need
};

/// Refuses to copy files from a node whose files the clients are not using, and during a cluster update.
Status check_place(const LocalCluster& cluster, const service::Service& service);

/// Runs the configuration tests of the units on this node, and checks the keys of their certificates. `document` has
/// the service. Updates Header::keyless. Returns whether each unit has a test.
Result<bool> test_files(const cib::Document& document, const service::Service& service, Revision& revision,
                        const SyncOptions& options);
/// Runs a trial on the first of the standbys that can run one. Returns whether the units have started there.
/// `request` has the service and the files.
Result<bool> try_on_standby(const service::Service& service, const Summaries& others, Request request,
                            const SyncOptions& options);

/// Refuses a declared path that has data of a service. `data` has the paths that Relevo has found.
Status check_no_data(const Scope& scope, const Strings& data);
/// Refuses the change if a node has an earlier release, or lacks an owner of the files.
Status check_answers(const Answers& answers);
/// Returns the warnings about other schedulers of certbot, and about files that have gained this node's name or
/// address.
[[nodiscard]] std::vector<UserMessage> file_warnings(const LocalCluster& cluster, const service::Service& service,
                                                     const LocalState& local, const Answers& answers);

}  // namespace relevo::cli::files
