// Decides which virtual IPs this node must not run because a host outside its partition holds them. The rules are:
//
// 1. A node does not start an address while such a host answers probes for it. This rule is suspended for a few seconds
//    after the partition has held the address, because lease::Leftovers then delays the start for a killed holder.
// 2. A holder releases the address only if its file lists that host, and the host has answered for longer than a lease.
// 3. The holder with the higher node address releases it first. The other holder releases it only if the conflict
//    continues, which happens when it is missing from the first holder's file.
// 4. The conflict ends when the answers stop, or when another member holds the address. A remaining holder then
//    announces the address.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/plans/run/agreement.hpp"
#include "common/base/address.hpp"
#include "common/base/mac.hpp"
#include "common/base/note.hpp"
#include "common/base/time.hpp"

namespace relevo::cli::run_file {

/// A node that the file lists.
struct ListedHost {
  std::string name;
  std::vector<Address> addresses;
  bool is_self = false, is_member = false;
};

/// Returns the hosts of a file. The caller sets ListedHost::is_self.
[[nodiscard]] std::vector<ListedHost> listed_hosts(const Layout& layout, const View& view);

/// What a node knows about the addresses without asking the network.
struct Holdings {
  std::vector<Address> addresses;  ///< of the file and of the CIB
  std::set<Address> local;         ///< on an interface of this host
  std::set<Address> on_members;    ///< the cluster runs them on another member
  std::vector<ListedHost> hosts;
};

/// An ARP probe or a neighbor solicitation.
struct Probe {
  Address virtual_ip;  ///< selects the interface
  Address target;
  std::optional<Mac> receiver{};  ///< without it, all hosts get the probe
};

/// The result of a step.
struct Verdict {
  std::vector<Probe> probes;
  std::vector<Address> announcements;  ///< a rival has left, and clients may still send to it
  std::set<Address> taken;             ///< these must not run here, or start in the partition
  bool is_complete = true;             ///< every address has had time for a first answer
  std::vector<Note> notes;
  Instant deadline;  ///< of the next step
};

/// Watches the addresses of one node.
class Conflicts {
 public:
  /// Takes an answer or an announcement of another host. Returns whether a step should follow.
  bool on_answer(const Address& ip, const Mac& sender, Instant now);
  [[nodiscard]] Verdict step(const Holdings& holdings, Instant now);

 private:
  /// A host that answers for a virtual IP.
  struct Rival {
    Instant first, last;
    /// Probes are counted instead of time, so that a pause of this process does not look like silence.
    unsigned unanswered = 0;
    bool is_reported = false;
    Instant member_until{};
  };
  struct Watch {
    std::map<Mac, Rival> rivals;
    std::optional<Instant> first_probe, local_since, last_held;
    Instant last_probe;
    bool is_taken = false, has_yielded = false, is_on_member = false;
  };
  /// What a host has answered when it was asked for the addresses of the nodes.
  struct Identity {
    std::set<Address> asked, addresses;
    unsigned rounds = 0;
  };

  [[nodiscard]] const ListedHost* host_of(const Mac& mac, const Holdings& holdings) const;
  void judge(const Address& ip, Watch& watch, const Holdings& holdings, Instant now, Verdict& out);
  [[nodiscard]] bool is_urgent(const Watch& watch, const Holdings& holdings, Instant now) const;
  void probe_round(const Holdings& holdings, Instant now, Verdict& out);
  void identify_rivals(const Holdings& holdings, Verdict& out);

  std::map<Address, Watch> watches_;
  std::map<Mac, Identity> identities_;
  Instant next_round_;
};

}  // namespace relevo::cli::run_file
