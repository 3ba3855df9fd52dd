// `relevo demo`: creates a lab, powers off the active node, prints the downtime that a client measures, and removes
// the lab.
#include <unistd.h>

#include <cstdlib>

#include "cli/lab/interrupt.hpp"
#include "cli/lab/lab.hpp"
#include "cli/lab/lifecycle.hpp"
#include "cli/lab/machine.hpp"
#include "cli/lab/probe.hpp"
#include "cli/lab/start_cluster.hpp"
#include "cli/lab/status.hpp"
#include "cli/lab/store.hpp"
#include "cli/lab/verb.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "cli/support/self.hpp"
#include "common/io/program.hpp"
#include "common/message/codes/lab.hpp"

namespace relevo::cli::lab {
namespace {

class Demo {
 public:
  explicit Demo(Lab lab) : lab_(std::move(lab)), start_ns_(Probe::now_ns()) {}
  ~Demo() {
    probe_.reset();
    if (!up_) return;
    if (auto lock = Lock::take(lab_.name, std::chrono::seconds(10)); lock) {
      static_cast<void>(take_down(lab_.name));
      lock->remove();
      ::rmdir(base_folder().c_str());
    }
  }
  Demo(const Demo&) = delete;
  Demo& operator=(const Demo&) = delete;

  Status tell_the_story() {
    if (auto done = make_cluster(); !done) return done;
    if (auto done = power_failure(); !done) return done;
    if (auto done = power_returns(); !done) return done;
    if (auto done = maintenance("standby",
                                "Putting nodo1 in standby, as for maintenance. The virtual IP moves to another node");
        !done)
      return done;
    return maintenance("unstandby",
                       "Taking nodo1 out of standby. It is the preferred node, so the virtual IP fails back");
  }

  /// Prints the downtime of each step.
  void print_result() const {
    say("");
    for (const auto& [what, gap] : gaps_) say("Downtime after {}: {} ms", what, gap);
  }

 private:
  void tell(const std::string& line) const {
    const auto ms = (Probe::now_ns() - start_ns_) / 1'000'000;
    say("[{:2}.{:03} s] {}", ms / 1000, ms % 1000, line);
  }

  [[nodiscard]] Host host(const std::string& name) const { return find_host(lab_, name).value_or(Host{}); }

  Status on_nodo1(const std::vector<std::string>& args) const {
    auto done = relevo_on(lab_, host("nodo1"), args);
    if (!done) return pass(done.error());
    return {};
  }

  Status make_cluster() {
    tell("Creating three nodes and a client on this machine, each in its own namespaces.");
    auto made = bring_up(lab_, [this](const std::string& line) { tell("  " + line); });
    if (!made) return made;
    up_ = true;
    tell(fmt::format("The cluster manages the virtual IP {}. Setting nodo1 as its preferred node.", vip_address(lab_)));
    auto preferred = on_nodo1({"constraint", "location", "VIP", "prefers", "nodo1.example.com=INFINITY"});
    if (!preferred) return preferred;
    auto probe = Probe::start(lab_, host("client"), vip_address(lab_));
    if (!probe) return pass(probe.error());
    probe_ = std::move(*probe);
    const auto began = Probe::now_ns();
    if (auto answered = wait_for_answer([](const Host& who) { return who.name == "nodo1"; }, began); !answered)
      return pass(answered.error());
    tell("The client pings the virtual IP every 5 ms. The replies come from nodo1.");
    return settle();
  }

  Status power_failure() {
    tell("Simulating a power failure: disconnecting nodo1 and killing all its processes.");
    const auto at = Probe::now_ns();
    if (auto off = switch_off(lab_, host("nodo1")); !off) return off;
    const auto who = wait_for_answer([](const Host& h) { return h.name != "nodo1"; }, at);
    if (!who) return pass(who.error());
    return record("power-off", *who, at);
  }

  Status power_returns() {
    tell("Powering nodo1 on. It rejoins the cluster, and the virtual IP fails back to it.");
    const auto at = Probe::now_ns();
    if (auto on = switch_on(lab_, host("nodo1")); !on) return on;
    if (auto started = start_cluster_on(lab_, host("nodo1")); !started) return started;
    const auto who = wait_for_answer([](const Host& h) { return h.name == "nodo1"; }, at);
    if (!who) return pass(who.error());
    return record("power-on", *who, at);
  }

  Status maintenance(const std::string& verb, const std::string& story) {
    tell(story + ".");
    const auto at = Probe::now_ns();
    if (auto done = on_nodo1({"node", verb, "nodo1.example.com"}); !done) return done;
    const bool home = verb == "unstandby";
    const auto who = wait_for_answer([&](const Host& h) { return (h.name == "nodo1") == home; }, at);
    if (!who) return pass(who.error());
    return record(verb, *who, at);
  }

  /// Some more echoes, so that a silence that began late is seen too; then the longest one is the gap.
  Status record(const std::string& what, const Host& who, std::int64_t at) {
    if (auto settled = settle(); !settled) return settled;
    const auto gap = longest_silence(probe_->echoes(), at);
    if (!gap) return fail(msg::lab::demo_no_reply(what));
    const auto ms = std::chrono::ceil<std::chrono::milliseconds>(*gap).count();
    gaps_.emplace_back(what, ms);
    tell(fmt::format("  {} now holds the virtual IP. The client received no reply for {} ms.", who.name, ms));
    const auto holders = vip_holders(lab_);
    if (holders != std::vector{who.name}) return fail(msg::lab::demo_wrong_vip_count(holders.size()));
    return {};
  }

  Status settle() const {
    wait_until([] { return interrupted(); }, std::chrono::milliseconds(500));
    if (interrupted()) return fail(msg::lab::interrupted());
    return {};
  }

  /// Waits until a host that fits answers the client, and gives it.
  Result<Host> wait_for_answer(const std::function<bool(const Host&)>& fits, std::int64_t after) const {
    Host found;
    const auto answered = [&] {
      const auto echoes = probe_->echoes();
      if (echoes.empty() || echoes.back().at_ns <= after) return interrupted();
      for (const auto& candidate : hosts_of(lab_))
        if (candidate.octet == echoes.back().octet && fits(candidate)) found = candidate;
      return interrupted() || !found.name.empty();
    };
    if (!wait_until(answered, std::chrono::seconds(20)))
      return fail(ErrorKind::timeout, msg::lab::demo_failover_timed_out(vip_address(lab_)));
    if (interrupted()) return fail(msg::lab::interrupted());
    return found;
  }

  Lab lab_;
  std::int64_t start_ns_;
  bool up_ = false;
  std::unique_ptr<Probe> probe_;
  std::vector<std::pair<std::string, std::int64_t>> gaps_;
};

Lab demo_lab() {
  Lab lab;
  lab.name = fmt::format("demo-{}", ::getpid());
  lab.vip = "172.31.0.100/16";
  lab.owner = identify(::getpid()).value_or(ProcessId{});
  return lab;
}

/// Without root, but where user namespaces are allowed: the whole demonstration in one, which ends with it.
/// Comes back only when that cannot be.
void run_again_in_user_namespace() {
  const auto tool = find_tool("unshare");
  if (!tool || ::getenv("RELEVO_DEMO_INSIDE") != nullptr) return;
  ::setenv("RELEVO_DEMO_INSIDE", "1", 1);
  (void)io::exec_program({.path = *tool,
                          .name = "unshare",
                          .arguments = {"-Urmnpf", "--mount-proc", "--kill-child", "sh", "-c",
                                        "mount -t tmpfs tmpfs /run && exec \"$0\" demo", self_path()}});
}

int run_demo(const Arguments& /*args*/) {
  if (!check_rights()) run_again_in_user_namespace();
  defer_interrupts();
  Status told;
  {
    Demo demo(demo_lab());
    told = demo.tell_the_story();
    if (told) demo.print_result();
  }
  if (interrupted()) return print_error(Error(msg::lab::demo_interrupted()));
  if (!told) return print_error(told.error(), msg::lab::demo_removed());
  print_line("The demo lab was removed.");
  return exit_ok;
}

}  // namespace

Command demo_command() {
  return Command("demo", "Demonstrate a failover in a temporary three-node lab", run_demo,
                 Usage("", 0, 0,
                       "Create a temporary three-node lab, power off the active node, and print the downtime.\n"
                       "The demo also shows failback and standby. It removes the lab when it finishes.\n\n"
                       "Example:\n"
                       "  relevo demo"));
}

}  // namespace relevo::cli::lab
