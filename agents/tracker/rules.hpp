// The configuration of the tracker on one node: its health checks, the virtual IPs whose priority they change, and the
// notifications. It is parsed from the agent's parameters.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace relevo::agents::tracker {

/// The largest weight. A tracked file that subtracts this many points forbids the address on the node.
constexpr std::int64_t max_weight = 254;

/// A health check. The parameter `relevo_check-NAME` holds its text, or `script-NAME` holds a command.
/// `check-NAME` holds the options, such as
/// `interval=2 timeout=2 fall=1 rise=1 init-fail sleeps user=root`.
struct Check {
  std::string name, script;
  std::string agent_check;       ///< the text of a check that ocf:relevo:healthcheck runs in place of `script`
  bool has_secret_name = false;  ///< the name may have been derived from a secret, if `relevo vip` has chosen it
  std::string user;              ///< empty: the same default as for a Script
  Duration interval = std::chrono::seconds(1);  ///< from the start of one run to the start of the next
  Duration timeout{0};                          ///< defaults to the interval
  std::uint32_t fall = 1, rise = 1;             ///< consecutive failures or successes that change the state
  bool init_fail = false;                       ///< `init-fail`: the state is "failed" when the cluster starts
  bool ignores_initial_failures = false;        ///< failures count only after the check has passed once
  bool requires_file = false;  ///< the check requires a file, which may be missing briefly while it is replaced
  bool is_tracked_file =
      false;  ///< `number`: `script` is the path of a tracked file, whose number multiplies the weight
  /// The initial content of the tracked file, from `init-NAME`, such as `0 overwrite`. The tracker creates the file if
  /// it is missing. With `overwrite`, it also resets the file each time the cluster starts.
  std::string initial_value;
  bool overwrites_file = false;
};

/// The effect of a check on one instance. With weight 0, a failure forbids the address on the node.
struct CheckWeight {
  std::string check;
  std::int64_t weight = 0;
  bool reverse = false;  ///< negates the weight; with weight 0, a passing check forbids the address
};

/// A notify script.
struct Script {
  std::string command;
  std::string user;  ///< empty: `keepalived_script` if that user exists, else root
};

/// A name under which events are reported, with its notify scripts. An instance has one listener. A sync group has one
/// for each member and one for the group.
struct NotifyTarget {
  std::string name;
  bool is_group = false;
  std::map<std::string, Script> scripts{};  ///< by event: `master`, `backup`, `fault`, `stop`, `any`
};

/// A virtual IP, or a set of them that move together. It corresponds to a VRRP instance or a sync group.
///
/// - `instance-NAME`: options, such as `priority=150 checks=a:-20,b:0,c:+30r nopreempt checks-decide addresses=IP`.
///   Each check has a weight, and the suffix `r` means `reverse`.
/// - `members-NAME`: the members of a sync group, such as `A B`.
/// - `notify-NAME-master`, `-backup`, `-fault`, `-stop`, `-any`: the notify scripts of the instance or of a member.
/// - `user-NAME-master` and so on: the user that runs the script.
/// - `mail-NAME`: `yes` enables mail.
struct Instance {
  std::string name;
  std::vector<std::string> addresses{};
  std::vector<NotifyTarget> notify_targets{};  ///< the members come before the group
  std::int64_t priority = 100;
  std::vector<CheckWeight> check_weights;
  bool nopreempt = false;      ///< `nopreempt`: no failback while the active node is healthy
  Duration preempt_delay{0};   ///< `delay=30`: the wait before this node takes the address from another node
  bool checks_decide = false;  ///< `checks-decide`: any failed check causes a failover, whatever the priorities
  bool sends_mail = false;
};

/// A notify FIFO. `pipe-N` holds its path. `reader-N` holds an optional program, which is started with that path.
struct NotifyFifo {
  std::string path, reader;
};

/// The parameter `mail`, such as `to=a@x,b@x from=c@x server=127.0.0.1 port=25 helo=NAME about=NAME`.
/// `subject_prefix` is the prefix of the subject.
struct Mail {
  std::vector<std::string> to;
  std::string from, server = "127.0.0.1", port = "25", helo, subject_prefix;
};

/// The complete configuration.
struct Rules {
  std::map<std::string, Check> checks;
  std::vector<Instance> instances;
  std::map<std::string, NotifyFifo> fifos;
  Mail mail;
};

/// Parses the agent's parameters, which are given by name. Fails with `invalid` and names the faulty parameter.
Result<Rules> read_rules(const std::map<std::string, std::string>& parameters);

}  // namespace relevo::agents::tracker
