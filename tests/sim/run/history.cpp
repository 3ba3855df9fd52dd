// A history sets up a cluster, makes random edits and faults, gives every host the last file, and checks the outcome.
#include <algorithm>

#include "tests/sim/run/world.hpp"

namespace relevo::sim::run {
namespace {

constexpr std::size_t max_hosts = 5;
/// The time in which a common file must take effect, if no earlier restart has failed.
constexpr Duration settling_limit = 30s;

class History {
 public:
  History(std::uint64_t seed, Bug bug, bool is_traced, std::map<std::string, unsigned>& counts)
      : rng_(seed), world_(1 + rng_.below(max_hosts), rng_, bug, is_traced), counts_(counts) {}

  std::string run() {
    file_.groups.push_back({{"192.0.2.1"}});
    for (const auto& host : world_.hosts)
      if (host.index == 0 || rng_.chance(1, 2)) add_node(host.index);
    publish();
    settle();
    if (rng_.chance(1, 4)) grow_without_gap();
    if (rng_.chance(1, 4)) return_with_earlier_file();
    for (auto steps = rng_.below(12); steps > 0 && world_.violation.empty(); --steps) {
      rng_.chance(1, 2) ? roll_out() : inject_fault();
      pause();
    }
    for (auto& host : world_.hosts) host.segment = host.zone = 0;
    settle();
    counts_["resets"] += world_.resets;
    counts_["yields"] += world_.yields;
    return world_.violation;
  }

 private:
  Host& any_host() { return world_.hosts[rng_.below(world_.hosts.size())]; }
  [[nodiscard]] bool is_listed(const Host& host) const { return !name_in(input_.version->layout, host.index).empty(); }
  void pause() { world_.run_for(std::chrono::milliseconds(rng_.below(rng_.chance(1, 2) ? 1000 : 12000))); }

  void note(const std::string& what) {
    world_.trace("-- " + what);
    ++counts_[what];
  }

  void add_node(std::size_t host) {
    if (!name_in(core::layout_of(file_), host).empty()) return;
    auto& addresses = file_.nodes[fmt::format("{}{}", prefix_, host)];
    for (std::size_t link = 0; link < links_; ++link) addresses.push_back(address_of(host, network_ + 2 * link));
  }

  /// Lists the same hosts again, after a change of the names or networks.
  void relist() {
    const auto before = core::layout_of(file_);
    file_.nodes.clear();
    for (const auto& host : world_.hosts)
      if (!name_in(before, host.index).empty()) add_node(host.index);
  }

  void publish() {
    input_.version = core::version_of(file_);
    earlier_.push_back(input_);
  }

  void edit() {
    const auto choice = rng_.below(12);
    if (choice < 2) {
      note("edit: other addresses");
      file_.groups.resize(1);
      if (rng_.chance(2, 3)) file_.groups.push_back({{fmt::format("192.0.2.{}", 2 + rng_.below(2))}});
    } else if (choice < 4) {
      note("edit: more nodes");
      for (auto count = 1 + rng_.below(4); count > 0; --count) add_node(any_host().index);
    } else if (choice < 6) {
      note("edit: fewer nodes");
      for (auto count = 1 + rng_.below(3); count > 0 && file_.nodes.size() > 1; --count)
        file_.nodes.erase(std::next(file_.nodes.begin(), static_cast<long>(rng_.below(file_.nodes.size()))));
    } else if (choice < 8) {
      note("edit: an earlier file");
      input_ = earlier_[rng_.below(earlier_.size())];
      file_ = input_.version->file;
      return relist();
    } else if (choice == 8) {
      note("edit: other names");
      prefix_ = prefix_ == 'a' ? 'b' : 'a';
      if (rng_.chance(1, 2)) return relist();
      const auto host = any_host().index;
      if (file_.nodes.erase(name_in(core::layout_of(file_), host)) != 0) add_node(host);
    } else if (choice == 9) {
      note("edit: other networks");
      rng_.chance(1, 2) ? network_ = 1 - network_ : links_ = 3 - links_;
      relist();
    } else if (choice == 10) {
      note("edit: another key");
      ++input_.key;
    } else {
      note("edit: another port or cluster name");
      if (rng_.chance(1, 2))
        ++file_.port;
      else
        file_.name += "x";
    }
  }

  /// Each host has its own metrics address, and loads the file by a signal or by a restart.
  void deliver(Host& host) {
    auto own = input_.version->file;
    if (rng_.chance(1, 4)) own.metrics = address_of(host.index, 0);
    host.input = {core::version_of(own), input_.key};
    if (host.process && rng_.chance(1, 2)) return world_.reload(host);
    world_.stop(host);
    world_.start(host);
  }

  void roll_out() {
    for (auto edits = 1 + rng_.below(2); edits > 0; --edits) edit();
    publish();
    for (auto& host : world_.hosts) {
      if (rng_.chance(1, 5) || !is_listed(host)) continue;
      deliver(host);
      if (rng_.chance(1, 3)) pause();
    }
  }

  void inject_fault() {
    auto& host = any_host();
    const auto choice = rng_.below(8);
    if (choice == 0) {
      note("fault: a split");
      for (auto& one : world_.hosts) one.segment = static_cast<int>(rng_.below(2));
    } else if (choice == 1) {
      note("fault: a firewall");
      for (auto& one : world_.hosts) one.zone = static_cast<int>(rng_.below(2));
    } else if (choice == 2) {
      for (auto& one : world_.hosts) one.segment = one.zone = 0;
    } else if (choice == 3) {
      note("fault: a power loss");
      world_.stop(host);
      host.has_power = false;
    } else {
      world_.kill(host);
      saved_disks_.push_back(host.disk);
      note(choice == 4 ? "fault: lost state" : choice == 5 ? "fault: restored state" : "fault: a kill");
      if (choice == 4) host.disk = {};
      if (choice == 5) host.disk = saved_disks_[rng_.below(saved_disks_.size())];
      host.has_power = true;
      if (rng_.chance(1, 2)) pause();
      world_.start(host);
    }
  }

  /// New nodes join a healthy cluster in one edit.
  void grow_without_gap() {
    const auto stops = world_.stops;
    note("growth without a gap");
    for (const auto& host : world_.hosts) add_node(host.index);
    publish();
    for (auto& host : world_.hosts) {
      host.input = input_;
      host.process ? world_.reload(host) : world_.start(host);
      pause();
    }
    settle();
    if (world_.stops != stops) world_.fail("the address has stopped while the cluster grew");
  }

  /// One of two nodes misses a change, restarts, and is then left alone.
  void return_with_earlier_file() {
    std::vector<Host*> pair;
    for (auto& host : world_.hosts)
      if (is_listed(host)) pair.push_back(&host);
    if (pair.size() != 2) return;
    note("return with an earlier file");
    if (rng_.chance(1, 2)) {
      note("the earlier file was never in effect");
      auto edited = file_;
      edited.groups.push_back({{"192.0.2.8"}});
      pair[1]->input.version = core::version_of(edited);
      world_.reload(*pair[1]);
      world_.run_for(2s);
    }
    world_.stop(*pair[1]);
    file_.groups.push_back({{"192.0.2.9"}});
    publish();
    pair[0]->input = input_;
    world_.reload(*pair[0]);
    world_.run_for(10s);
    pair[1]->zone = 1;
    world_.start(*pair[1]);
    pause();
    pair[1]->zone = 0;
    const auto has_change = [&] { return pair[1]->disk.agreed->shared_digest == input_.version->shared_digest; };
    for (const auto end = world_.now + 10s; world_.now < end && !has_change();) world_.run_for(100ms);
    // The other node can fail before this one has looked at the new configuration.
    if (rng_.chance(1, 2)) world_.run_for(10s);
    rng_.chance(1, 2) ? world_.stop(*pair[0]) : world_.kill(*pair[0]);
    world_.run_for(10s);
    if (world_.holders(virtual_ips(input_.version).back()).empty()) world_.fail("a failover has undone a change");
  }

  [[nodiscard]] std::string obstacle() const {
    for (const auto& host : world_.hosts) {
      if (!is_listed(host)) continue;
      const auto& process = *host.process;
      if (process.decision.standing != model::RunStanding() || process.partition.size() != file_.nodes.size() ||
          host.disk.layout != input_.version->layout ||
          host.disk.agreed->shared_digest != input_.version->shared_digest)
        return fmt::format("the last file is not in effect on h{}: {}", host.index,
                           model::encode(process.decision.standing));
    }
    for (const auto& ip : virtual_ips(input_.version)) {
      const auto holders = world_.holders(ip);
      // Two hosts that do not list each other only warn.
      const bool are_strangers = holders.size() > 1 && std::ranges::all_of(holders, [&](const Host* one) {
                                   return one->process && std::ranges::none_of(holders, [&](const Host* other) {
                                            return one != other && World::lists(*one, *other);
                                          });
                                 });
      if (holders.size() != 1 && !are_strangers) return fmt::format("{} has {} holders", ip_text(ip), holders.size());
    }
    return "";
  }

  /// Removed hosts may go on running with their old file.
  void settle() {
    world_.trace("-- the faults end");
    for (auto& host : world_.hosts) {
      host.has_power = true;
      const bool has_file = host.input.version && host.input.key == input_.key &&
                            host.input.version->shared_digest == input_.version->shared_digest;
      const bool runs_file = has_file && host.process && host.process->input.version == host.input.version;
      if (is_listed(host) && !runs_file) deliver(host);
      if (!is_listed(host) && rng_.chance(1, 2)) world_.stop(host);
    }
    // The outcome must last, and not only be passed through.
    const auto start = world_.now;
    auto good_since = start;
    for (std::string reason; world_.now < good_since + 8s && world_.violation.empty();) {
      world_.run_for(500ms);
      if (reason = obstacle(); !reason.empty()) good_since = world_.now;
      if (good_since > start + settling_limit) world_.fail(reason);
    }
    auto& longest = counts_["longest wait for the last file, in ms"];
    longest = std::max(longest, static_cast<unsigned>(to_ms(good_since - start)));
  }

  Rng rng_;
  World world_;
  std::map<std::string, unsigned>& counts_;
  core::File file_;
  Input input_;
  std::vector<Input> earlier_;
  std::vector<Disk> saved_disks_;
  char prefix_ = 'a';
  std::size_t network_ = 0, links_ = 1;
};

}  // namespace

std::string run_history(std::uint64_t seed, Bug bug, bool is_traced, std::map<std::string, unsigned>& counts) {
  return History(seed, bug, is_traced, counts).run();
}

}  // namespace relevo::sim::run
