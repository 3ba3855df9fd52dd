// Tests the links with ICMP echo. The state of the UDP ports comes from the membership daemon, or from test packets.
#include "cli/diagnosis/doctor/network.hpp"

#include <net/if.h>
#include <sys/ioctl.h>

#include <nlohmann/json.hpp>

#include "cli/diagnosis/doctor/parallel.hpp"
#include "cli/support/process.hpp"
#include "cli/support/resolve.hpp"
#include "cli/support/run_directory.hpp"
#include "common/io/echo.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/general.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::doctor {
namespace {

using namespace relevo::doctor;

io::Fd bound_socket(const Address& local, int type) {
  const auto name = io::to_sockaddr(local);
  io::Fd socket(::socket(name.get()->sa_family, type | SOCK_NONBLOCK | SOCK_CLOEXEC, IPPROTO_UDP));
  return socket.valid() && ::bind(socket.get(), name.get(), name.length) == 0 ? std::move(socket) : io::Fd();
}

/// The test of one link.
///
/// Test packets are received on a raw socket, which sees what the firewall lets in. Binding the link's port instead
/// would make a concurrent start of the cluster fail.
class LinkTest {
 public:
  LinkTest(LinkFacts& facts, const net::InterfaceAddress& own, bool tests_udp)
      : facts_(facts),
        family_(own.ip.family),
        echo_(io::EchoSocket::open(own.ip)),
        sender_(bound_socket(own.ip, SOCK_DGRAM)),
        receiver_(tests_udp ? bound_socket(own.ip, SOCK_RAW) : io::Fd()),
        payload_(fmt::format("relevo doctor {}", facts.port)) {
    facts.is_dynamic = own.valid_lft != net::forever;
    ifreq request{};
    if (::if_indextoname(static_cast<unsigned>(own.interface), request.ifr_name) == nullptr) return;
    facts.interface = request.ifr_name;
    if (::ioctl(sender_.get(), SIOCGIFMTU, &request) == 0) facts.mtu = static_cast<std::uint32_t>(request.ifr_mtu);
  }

  void add_peer(const std::string& name, const std::string& address, bool is_stopped) {
    auto& path = facts_.paths[name];
    if (echo_) path.icmp = Probe::failed;
    // A running daemon would count test packets as unauthenticated ones.
    if (receiver_.valid() && is_stopped) path.udp = Probe::failed;
    for (const auto& text : resolve_name(address))
      if (const auto ip = parse_ip(text, facts_.port); ip && ip->family == family_) {
        peers_.push_back({*ip, &path});
        break;
      }
  }

  void send() {
    for (const auto& [address, path] : peers_) {
      if (path->icmp == Probe::failed) echo_->ask(address);
      if (const auto to = io::to_sockaddr(address); path->udp != Probe::untested)
        ::sendto(sender_.get(), payload_.data(), payload_.size(), 0, to.get(), to.length);
    }
  }

  void receive() {
    if (echo_)
      for (const auto& from : echo_->answers()) mark_passed(from, &PathFacts::icmp);
    constexpr int max_packets = 10'000;  // other traffic must not keep this loop running
    for (int i = 0; receiver_.valid() && i < max_packets; ++i) {
      std::array<char, 128> packet{};
      io::SocketAddress from{{}, sizeof(sockaddr_storage)};
      const auto size = ::recvfrom(receiver_.get(), packet.data(), packet.size(), 0, from.get(), &from.length);
      if (size < 0) return;
      if (std::string_view(packet.data(), static_cast<std::size_t>(size)).ends_with(payload_))
        mark_passed(io::from_sockaddr(from.get()), &PathFacts::udp);
    }
  }

  /// The wait for UDP is longer, because the peer may begin its own test later.
  [[nodiscard]] bool is_waiting(Clock::duration elapsed) const {
    return std::ranges::any_of(peers_, [&](const Peer& peer) {
      return (peer.path->icmp == Probe::failed && elapsed < 2s) || (peer.path->udp == Probe::failed && elapsed < 7s);
    });
  }

 private:
  struct Peer {
    Address address;
    PathFacts* path;
  };
  void mark_passed(const Address& from, Probe PathFacts::* probe) {
    for (const auto& [address, path] : peers_)
      if (address.bytes == from.bytes) path->*probe = Probe::passed;
  }

  LinkFacts& facts_;
  Address::Family family_;
  Result<io::EchoSocket> echo_;
  io::Fd sender_, receiver_;
  std::string payload_;
  std::vector<Peer> peers_;
};

/// Returns the nodes that any link reaches. Without relevo-hostd, nothing is known about the others.
std::map<std::string, PeerFacts> connected_peers(const nlohmann::json& membership) {
  std::map<std::string, PeerFacts> peers;
  if (!membership.is_object()) return peers;
  for (const auto& peer : membership.value("peers", nlohmann::json()))
    for (const auto& link : peer.value("links", nlohmann::json()))
      if (resmgr::flag_of(link, "up")) peers[resmgr::text_of(peer, "name")].is_running = true;
  return peers;
}

void add_link_states(const nlohmann::json& membership, bool probes_mtu, HostFacts& facts) {
  for (const auto& peer : membership.value("peers", nlohmann::json())) {
    const auto name = resmgr::text_of(peer, "name");
    for (const auto& link : peer.value("links", nlohmann::json())) {
      const auto number = resmgr::number_of(link, "link");
      if (number >= facts.links.size() || !facts.peers.contains(name)) continue;
      const bool is_up = resmgr::flag_of(link, "up");
      auto& path = facts.links[number].paths[name];
      path.udp = is_up ? Probe::passed : facts.peers.at(name).is_running ? Probe::failed : Probe::untested;
      if (is_up && probes_mtu) path.max_payload = static_cast<std::uint32_t>(resmgr::number_of(link, "mtu"));
    }
  }
}

}  // namespace

std::map<std::string, PeerFacts> measure_peers(const io::Root& root, const HostList& hosts) {
  std::map<std::string, PeerFacts> peers;
  if (is_run_directory(root)) return peers;
  Parallel<PeerFacts>::Jobs jobs;
  for (const auto& [name, addresses] : hosts.addresses) {
    if (name == hosts.local) continue;
    peers[name].error = msg::general::context(name, msg::doctor::no_answer());
    jobs.emplace_back([root, name] { return measure_peer(root, name); });
  }
  Parallel<PeerFacts> requests(std::move(jobs), peers.size(), Clock::now() + 6s);
  for (std::size_t next = 0; auto& [name, peer] : peers) peer = requests.take(next++).value_or(peer);
  return peers;
}

void gather_network(const io::Root& root, const HostList& hosts, const nlohmann::json& membership, HostFacts& facts) {
  const auto& own = hosts.addresses.at(hosts.local);
  facts.links.resize(own.size());
  std::map<std::size_t, LinkTest> tests;
  for (std::size_t number = 0; number < own.size(); ++number) {
    if (own[number].empty()) continue;  // a gap in the link numbers
    auto& link = facts.links[number];
    link.address = own[number];
    link.port = hosts.config ? config::port_of_link(*hosts.config, number) : config::TotemConfig{}.port;
    if (const auto address = find_own_address(link.address))
      tests.try_emplace(number, link, *address, !facts.is_running);
  }
  facts.peers = is_run_directory(root) ? connected_peers(membership) : measure_peers(root, hosts);
  for (auto& [number, test] : tests)
    for (const auto& [name, peer] : facts.peers)
      if (const auto known = hosts.addresses.find(name);
          known != hosts.addresses.end() && number < known->second.size())
        test.add_peer(name, known->second[number], peer.error.empty() && !peer.is_running);

  const auto began = Clock::now();
  for (bool is_waiting = true; is_waiting;) {
    is_waiting = false;
    // Sending comes last. A peer whose packet has arrived is listening, so it gets one more packet from this host.
    for (auto& [number, test] : tests) {
      test.receive();
      test.send();
      is_waiting |= test.is_waiting(Clock::now() - began);
    }
    if (is_waiting) pause_for(50ms);
  }
  if (membership.is_object()) add_link_states(membership, hosts.config && hosts.config->totem.mtu == 0, facts);
}

}  // namespace relevo::cli::doctor
