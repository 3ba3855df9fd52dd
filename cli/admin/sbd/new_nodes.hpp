// Configures watchdog fencing for the nodes of a new cluster, and for a node that joins an existing cluster.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::sbd_admin {

/// The value of `--fencing`. The default is `auto`.
enum class FencingChoice { automatic, none, watchdog, softdog };
Result<FencingChoice> parse_fencing_choice(const std::string& value);

/// Calls `create` with the final text of cluster.conf, and prints how the new cluster is fenced.
///
/// `automatic` enables watchdog fencing if there are at least three votes and every node has a free watchdog. An
/// explicit choice that is not possible is an error, and `create` is then not called.
/// With watchdog fencing, `watchdog_text` replaces `text`. It can have longer timers.
Status create_with_fencing(const io::Root& root, const std::string& text, const std::string& watchdog_text,
                           FencingChoice choice, const std::function<Status(const std::string& text)>& create);

/// A node that is about to join.
struct JoiningNode {
  std::string name;
  std::string config_text;         ///< cluster.conf with the new node
  std::vector<std::string> words;  ///< its `watchdog=` and `device=` arguments
  bool probes = true;              ///< its watchdog may be started briefly
};

/// Gives the node the SBD settings of this node, and then calls `add`. It first checks the node's watchdog and disks.
Status add_with_fencing(const io::Root& root, const JoiningNode& node, const std::function<Status()>& add);

/// Waits until all members have started watchdog fencing. It does nothing unless this node runs such a cluster.
Status verify_started(const io::Root& root);

}  // namespace relevo::cli::sbd_admin
