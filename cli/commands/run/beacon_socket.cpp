// A packet has the UDP header, a magic number, a keyed BLAKE2b hash of both addresses and the text, and the text.
#include "cli/commands/run/beacon_socket.hpp"

#include <linux/filter.h>
#include <netinet/in.h>
#include <sodium.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "common/base/bytes.hpp"
#include "common/message/codes/run.hpp"

namespace relevo::cli::run {
namespace {

constexpr std::uint32_t beacon_magic = 0x52564c42;
constexpr std::size_t udp_header_size = 8, signature_offset = 12, text_offset = 44, max_packet_size = 512;

/// A socket address without a port.
struct SocketAddress {
  SocketAddress() = default;
  explicit SocketAddress(const Address& ip) {
    ipv4.sin_family = AF_INET;
    ipv6.sin6_family = AF_INET6;
    std::memcpy(&ipv4.sin_addr, ip.bytes.data(), sizeof ipv4.sin_addr);
    std::memcpy(&ipv6.sin6_addr, ip.bytes.data(), sizeof ipv6.sin6_addr);
    is_ipv4 = ip.family == Address::Family::v4;
  }
  [[nodiscard]] sockaddr* data() {
    return is_ipv4 ? reinterpret_cast<sockaddr*>(&ipv4) : reinterpret_cast<sockaddr*>(&ipv6);
  }
  [[nodiscard]] socklen_t size() const { return is_ipv4 ? sizeof ipv4 : sizeof ipv6; }
  [[nodiscard]] Address ip() const {
    Address result{is_ipv4 ? Address::Family::v4 : Address::Family::v6};
    if (is_ipv4)
      std::memcpy(result.bytes.data(), &ipv4.sin_addr, sizeof ipv4.sin_addr);
    else
      std::memcpy(result.bytes.data(), &ipv6.sin6_addr, sizeof ipv6.sin6_addr);
    return result;
  }

  sockaddr_in ipv4{};
  sockaddr_in6 ipv6{};
  bool is_ipv4 = true;
};

/// An IPv4 socket also delivers the IP header.
bool attach_beacon_filter(int socket, bool is_ipv4, std::uint16_t port) {
  std::array<sock_filter, 7> code{
      {is_ipv4 ? sock_filter{BPF_LDX | BPF_B | BPF_MSH, 0, 0, 0} : sock_filter{BPF_LDX | BPF_IMM, 0, 0, 0},
       {BPF_LD | BPF_H | BPF_IND, 0, 0, 2},
       {BPF_JMP | BPF_JEQ | BPF_K, 0, 3, port},
       {BPF_LD | BPF_W | BPF_IND, 0, 0, udp_header_size},
       {BPF_JMP | BPF_JEQ | BPF_K, 0, 1, beacon_magic},
       {BPF_RET | BPF_K, 0, 0, max_packet_size},
       {BPF_RET | BPF_K, 0, 0, 0}}};
  const sock_fprog program{code.size(), code.data()};
  return ::setsockopt(socket, SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program) == 0;
}

void append_number(Bytes& out, std::size_t value, unsigned size) {
  while (size-- > 0) out.push_back(static_cast<std::uint8_t>(value >> (8 * size)));
}

}  // namespace

Result<BeaconSocket> BeaconSocket::open(const run_file::File& file, const std::string& self, const std::string& key) {
  BeaconSocket result;
  for (const auto& [name, addresses] : file.nodes)
    result.hosts_[name] = parse_ip(addresses.front()).value_or(Address{});
  result.own_ = result.hosts_[self];
  result.port_ = file.port;
  // The prefix keeps this key apart from those that the membership daemon derives from the same file.
  auto secret = "beacon key " + key;
  crypto_generichash(result.key_.data(), result.key_.size(), as_bytes(secret).data(), secret.size(), nullptr, 0);
  sodium_memzero(secret.data(), secret.size());
  SocketAddress own(result.own_);
  result.socket_.reset(::socket(own.data()->sa_family, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, IPPROTO_UDP));
  const int socket = result.socket_.get(), checksum_offset = 6;
  // The checksum of UDP is optional only with IPv4.
  if (socket < 0 || !attach_beacon_filter(socket, own.is_ipv4, file.port) ||
      ::bind(socket, own.data(), own.size()) != 0 ||
      (!own.is_ipv4 &&
       ::setsockopt(socket, IPPROTO_IPV6, IPV6_CHECKSUM, &checksum_offset, sizeof checksum_offset) != 0))
    return fail(msg::run::socket_failed(io::errno_text(errno)));
  return result;
}

BeaconSocket::Digest BeaconSocket::signature(const Address& from, const Address& to, std::string_view text) const {
  const auto signed_text = fmt::format("{} {} {}", ip_text(from), ip_text(to), text);
  Digest digest{};
  crypto_generichash(digest.data(), digest.size(), as_bytes(signed_text).data(), signed_text.size(), key_.data(),
                     key_.size());
  return digest;
}

void BeaconSocket::send(const std::string& host, const run_file::Beacon& beacon) const {
  const auto& ip = hosts_.at(host);
  const auto text = run_file::encode(beacon);
  Bytes packet;
  for (const std::size_t field : {std::size_t{port_}, std::size_t{port_}, text_offset + text.size(), std::size_t{0}})
    append_number(packet, field, 2);
  append_number(packet, beacon_magic, 4);
  std::ranges::copy(signature(own_, ip, text), std::back_inserter(packet));
  packet.insert(packet.end(), text.begin(), text.end());
  // A beacon that cannot be sent is like one that is lost.
  SocketAddress destination(ip);
  ::sendto(socket_.get(), packet.data(), packet.size(), 0, destination.data(), destination.size());
}

std::vector<std::pair<std::string, run_file::Beacon>> BeaconSocket::read() const {
  // A flood of packets must not keep the caller here.
  constexpr int max_packets = 1024;
  std::vector<std::pair<std::string, run_file::Beacon>> beacons;
  for (int count = 0; count < max_packets; ++count) {
    std::array<std::uint8_t, max_packet_size> buffer{};
    SocketAddress source(own_);
    auto source_size = source.size();
    const auto size = ::recvfrom(socket_.get(), buffer.data(), buffer.size(), 0, source.data(), &source_size);
    if (size < 0) break;
    const std::size_t start = source.is_ipv4 ? 4 * (buffer[0] & 0xfU) : 0;
    const auto packet = BytesView(buffer).first(static_cast<std::size_t>(size));
    const auto host = std::ranges::find(hosts_, source.ip(), [](const auto& entry) { return entry.second; });
    if (packet.size() <= start + text_offset || host == hosts_.end()) continue;
    const auto text = as_text(packet.subspan(start + text_offset));
    const auto expected = signature(host->second, own_, text);
    if (sodium_memcmp(&packet[start + signature_offset], expected.data(), expected.size()) != 0) continue;
    if (auto beacon = run_file::decode_beacon(text)) beacons.emplace_back(host->first, std::move(*beacon));
  }
  return beacons;
}

}  // namespace relevo::cli::run
