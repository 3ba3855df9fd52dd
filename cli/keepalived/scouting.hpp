// What the servers themselves say before an import changes anything: whether keepalived runs there, and which checks
// and scripts work. Asked by a resource that lives for some seconds; see docs/internals/agents.md, "The tracker".
#pragma once

#include <chrono>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/access/session.hpp"
#include "cli/keepalived/plan.hpp"
#include "cli/verbs/pairs.hpp"

namespace relevo::cli::keepalived {

/// Between two looks at what the servers do.
constexpr std::chrono::milliseconds a_moment{100};

/// Takes away what servers have published under a name.
void withdraw(access::Session& session, const std::string& name);

/// One server's answer.
struct Report {
  bool runs_keepalived = false;
  bool starts_keepalived = false;               ///< at the next boot
  std::set<std::string> holds;                  ///< the instances whose addresses it has
  std::map<std::string, std::string> troubles;  ///< `check:chk_http` -> `missing`; `nic:eth1` -> `eth0.`
};
/// By node: those that are there.
using Reports = std::map<std::string, Report>;

/// `check:chk_http=missing nic:eth1=eth0. at-boot`, without the first word.
[[nodiscard]] Report read_report(const std::string& text);

/// Makes of the plan what is right for these servers: interfaces that they have, and checks that fail everywhere asleep
/// until they are well for the first time. What there is to say goes to the plan's findings and to `news`.
[[nodiscard]] Plan fitted(Plan plan, const Reports& reports, std::vector<Finding>& news);
/// What enable_script_security forbids, in words; empty: nothing.
[[nodiscard]] std::string forbidden_program(const Plan& plan, const Reports& reports);
/// A check or script has no program or no user.
[[nodiscard]] bool has_broken_program(const Report& report);

class Scouts {
 public:
  Scouts(access::Session& session, const Plan& plan);
  /// Takes back what it made, whatever has happened.
  ~Scouts();
  Scouts(const Scouts&) = delete;
  Scouts& operator=(const Scouts&) = delete;

  /// Errors: timeout, with the server that says nothing; also ended by Ctrl-C.
  Result<Reports> look();
  /// On all servers, last where the addresses are.
  Status end_keepalived();
  /// Starts keepalived on these nodes as it ran before end_keepalived(), and returns new reports.
  Result<Reports> restart_keepalived(const std::vector<std::string>& nodes);

 private:
  Status send_out(bool ends);
  [[nodiscard]] std::vector<std::string> servers_there() const;

  access::Session& session_;
  std::string word_;  ///< with which the answers to this question begin
  std::map<std::string, verbs::Pairs> by_server_;
  void (*interrupted_before_)(int) = nullptr;
};

}  // namespace relevo::cli::keepalived
