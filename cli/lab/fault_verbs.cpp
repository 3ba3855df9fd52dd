// The verbs link-down, link-up, partition, one-way, loss, delay and heal: words to a list of faults, list applied.
#include <functional>

#include "cli/lab/faults.hpp"
#include "cli/lab/store.hpp"
#include "cli/lab/verb.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/lab.hpp"

namespace relevo::cli::lab {
namespace {

using Change = std::function<Status(const Lab&, Faults&, const std::vector<std::string>& words)>;

/// Loads, changes, applies; when the switch refuses, the old list is put back so that status stays true.
Status change_faults(const Lab& lab, const std::vector<std::string>& words, const Change& change) {
  auto lock = Lock::take(lab.name, std::chrono::seconds(30));
  if (!lock) return pass(lock.error());
  const auto old = load_faults(lab);
  auto faults = old.value_or(Faults{});
  if (auto changed = change(lab, faults, words); !changed) return changed;
  if (auto saved = save_faults(lab, faults); !saved) return saved;
  auto applied = apply_faults(lab);
  if (!applied) {
    static_cast<void>(save_faults(lab, old.value_or(Faults{})));
    static_cast<void>(apply_faults(lab));
  }
  return applied;
}

Command fault_command(const char* name, const char* summary, Usage usage, const Change& change) {
  return lab_command(name, summary, std::move(usage), [change](const Lab& lab, const std::vector<std::string>& words) {
    return change_faults(lab, words, change);
  });
}

/// The ports that NODE [LINK] means.
Result<std::vector<std::string>> ports_meant(const Lab& lab, const std::vector<std::string>& words) {
  const auto host = find_host(lab, words[0]);
  if (!host) return pass(host.error());
  std::vector<std::string> ports;
  for (std::uint32_t link = 0; link < lab.links; ++link) ports.push_back(port_of(*host, link));
  if (words.size() == 1) return ports;
  const auto number = parse_uint(words[1]);
  if (!number || *number >= lab.links) return fail(ErrorKind::invalid, msg::lab::invalid_link(words[1], lab.links - 1));
  return std::vector{ports[static_cast<std::size_t>(*number)]};
}

}  // namespace

CommandTable fault_commands() {
  return {fault_command("link-down", "Disconnect the network links of a host",
                        Usage("NODE [LINK]", 1, 2,
                              "Disconnect all network links of a host, or only LINK. Links are numbered from 0.\n\n"
                              "Example:\n"
                              "  relevo lab link-down nodo1"),
                        [](const Lab& lab, Faults& faults, const auto& words) -> Status {
                          const auto ports = ports_meant(lab, words);
                          if (!ports) return pass(ports.error());
                          faults.down.insert(ports->begin(), ports->end());
                          return {};
                        }),
          fault_command("link-up", "Reconnect the network links of a host",
                        Usage("NODE [LINK]", 1, 2,
                              "Reconnect all network links of a host, or only LINK. Links are numbered from 0.\n\n"
                              "Example:\n"
                              "  relevo lab link-up nodo1"),
                        [](const Lab& lab, Faults& faults, const auto& words) -> Status {
                          const auto ports = ports_meant(lab, words);
                          if (!ports) return pass(ports.error());
                          for (const auto& port : *ports) faults.down.erase(port);
                          return {};
                        }),
          fault_command("partition", "Block all traffic between groups of hosts",
                        Usage("GROUP:GROUP[:GROUP...]", 1, 1,
                              "Block all traffic between groups of hosts.\n"
                              "A GROUP is a comma-separated list of host names or node numbers.\n"
                              "Hosts that are not in any group can still reach every host.\n\n"
                              "Example:\n"
                              "  relevo lab partition 1:2,3"),
                        [](const Lab& lab, Faults& faults, const auto& words) -> Status {
                          const auto sides = parse_sides(lab, words[0]);
                          if (!sides) return pass(sides.error());
                          for (const auto& a : *sides)
                            for (const auto& b : *sides)
                              for (const auto& from : a)
                                for (const auto& to : b)
                                  if (&a != &b) faults.cuts.emplace(from.name, to.name);
                          return {};
                        }),
          fault_command("one-way", "Drop all packets from one group of hosts to another",
                        Usage("FROM:TO", 1, 1,
                              "Drop all packets from one group of hosts to another.\n"
                              "The opposite direction is not affected.\n"
                              "FROM and TO are comma-separated lists of host names or node numbers.\n\n"
                              "Example:\n"
                              "  relevo lab one-way 1:2"),
                        [](const Lab& lab, Faults& faults, const auto& words) -> Status {
                          const auto sides = parse_sides(lab, words[0]);
                          if (!sides) return pass(sides.error());
                          if (sides->size() != 2) return fail(ErrorKind::invalid, msg::lab::one_way_needs_two_sides());
                          for (const auto& from : sides->at(0))
                            for (const auto& to : sides->at(1)) faults.cuts.emplace(from.name, to.name);
                          return {};
                        }),
          fault_command("loss", "Drop a percentage of a host's packets",
                        Usage("NODE PERCENT", 2, 2,
                              "Drop a percentage of a host's packets in each direction.\n"
                              "Specify 0% to stop dropping packets.\n\n"
                              "Example:\n"
                              "  relevo lab loss nodo1 10%"),
                        [](const Lab& lab, Faults& faults, const auto& words) -> Status {
                          const auto host = find_host(lab, words[0]);
                          if (!host) return pass(host.error());
                          const auto share = parse_loss(words[1]);
                          if (!share) return pass(share.error());
                          faults.loss.erase(host->name);
                          if (*share > 0) faults.loss[host->name] = *share;
                          return {};
                        }),
          fault_command("delay", "Delay a host's packets",
                        Usage("NODE TIME", 2, 2,
                              "Delay a host's incoming and outgoing packets by TIME. The maximum is 10s.\n"
                              "This requires the sch_netem kernel module.\n\n"
                              "Example:\n"
                              "  relevo lab delay nodo1 5ms"),
                        [](const Lab& lab, Faults& faults, const auto& words) -> Status {
                          const auto host = find_host(lab, words[0]);
                          if (!host) return pass(host.error());
                          const auto time = parse_duration(words[1]);
                          if (!time || *time <= 0ms || *time > 10s)
                            return fail(ErrorKind::invalid, msg::lab::invalid_delay(words[1]));
                          faults.delay_us[host->name] = static_cast<std::uint32_t>(time->count() * 1000);
                          return {};
                        }),
          lab_command(
              "heal", "Remove all network faults",
              Usage("", 0, 0,
                    "Remove all simulated network faults: partitions, packet loss, delays and disconnected links.\n\n"
                    "Example:\n"
                    "  relevo lab heal"),
              [](const Lab& lab, const std::vector<std::string>&) -> Status {
                auto lock = Lock::take(lab.name, std::chrono::seconds(30));
                if (!lock) return pass(lock.error());
                return heal(lab);
              })};
}

}  // namespace relevo::cli::lab
