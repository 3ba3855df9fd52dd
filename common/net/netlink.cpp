// See netlink.hpp.
#include "common/net/netlink.hpp"

#include <sys/socket.h>

#include <cerrno>
#include <cstring>
#include <vector>

#include "common/message/codes/net.hpp"

namespace relevo::net {

std::string errno_text(int error) {
  const char* words = ::strerrordesc_np(error);
  return words != nullptr ? words : "error " + std::to_string(error);
}

std::uint8_t family_of(const Address& ip) { return ip.family == Address::Family::v6 ? AF_INET6 : AF_INET; }
std::size_t ip_size(const Address& ip) { return ip.family == Address::Family::v6 ? 16 : 4; }

Request::Request(std::uint16_t type, std::uint16_t flags) : header_(mnl_nlmsg_put_header(buffer_.data())) {
  header_->nlmsg_type = type;
  header_->nlmsg_flags = static_cast<std::uint16_t>(NLM_F_REQUEST | flags);
}

void Request::put_ip(std::uint16_t type, const Address& ip) { put(type, ip.bytes.data(), ip_size(ip)); }

namespace {

struct Found {
  std::array<const nlattr*, 80>* table;
};

int remember(const nlattr* attribute, void* data) {
  auto& table = *static_cast<Found*>(data)->table;
  const auto type = mnl_attr_get_type(attribute);
  if (type < table.size()) table[type] = attribute;
  return MNL_CB_OK;
}

/// What the kernel answered to one request: whole messages, in order.
struct Answer {
  std::vector<std::vector<char>> parts;
  bool ended = false;
  bool interrupted = false;  // addresses or interfaces changed between two parts: something may be missing or double
  int error = 0;

  /// Reads one datagram; what belongs to an earlier request is passed over.
  void take(std::vector<char> part, unsigned sequence, unsigned port) {
    int left = static_cast<int>(part.size());
    for (auto* m = first(part); mnl_nlmsg_ok(m, left) && !ended; m = mnl_nlmsg_next(m, &left)) {
      if (!mnl_nlmsg_seq_ok(m, sequence) || !mnl_nlmsg_portid_ok(m, port)) return;
      if ((m->nlmsg_flags & NLM_F_DUMP_INTR) != 0) interrupted = true;
      if (m->nlmsg_type == NLMSG_DONE || m->nlmsg_type == NLMSG_ERROR) {
        ended = true;
        // Both begin with a negative errno, or 0.
        if (mnl_nlmsg_get_payload_len(m) >= sizeof(int)) error = -*static_cast<const int*>(mnl_nlmsg_get_payload(m));
      }
    }
    parts.push_back(std::move(part));
  }

  static const nlmsghdr* first(const std::vector<char>& part) {
    return reinterpret_cast<const nlmsghdr*>(part.data());  // vectors are aligned for anything
  }

  void hand_over(const std::function<void(const nlmsghdr*)>& each) const {
    for (const auto& part : parts) {
      int left = static_cast<int>(part.size());
      for (auto* m = first(part); mnl_nlmsg_ok(m, left); m = mnl_nlmsg_next(m, &left)) {
        if (m->nlmsg_type >= NLMSG_MIN_TYPE) each(m);
      }
    }
  }
};

/// A listing is interrupted when something changes during the some ten microseconds that it takes.
constexpr int most_listings = 200;

}  // namespace

Attributes::Attributes(const nlmsghdr* message, std::size_t header_size) {
  Found found{&found_};
  mnl_attr_parse(message, static_cast<unsigned>(header_size), remember, &found);
}

std::optional<std::uint32_t> Attributes::u32(std::size_t type) const {
  const auto* attribute = (*this)[type];
  if (attribute == nullptr || mnl_attr_get_payload_len(attribute) != 4) return std::nullopt;
  return mnl_attr_get_u32(attribute);
}

std::string Attributes::text(std::size_t type) const {
  const auto* attribute = (*this)[type];
  if (attribute == nullptr) return {};
  const auto* words = static_cast<const char*>(mnl_attr_get_payload(attribute));
  return {words, ::strnlen(words, mnl_attr_get_payload_len(attribute))};
}

std::optional<Address> Attributes::ip(std::size_t type) const {
  const auto* attribute = (*this)[type];
  if (attribute == nullptr) return std::nullopt;
  const std::size_t size = mnl_attr_get_payload_len(attribute);
  if (size != 4 && size != 16) return std::nullopt;
  Address ip;
  ip.family = size == 4 ? Address::Family::v4 : Address::Family::v6;
  std::memcpy(ip.bytes.data(), mnl_attr_get_payload(attribute), size);
  return ip;
}

Result<Netlink> Netlink::open() {
  auto* socket = mnl_socket_open2(NETLINK_ROUTE, SOCK_CLOEXEC);
  if (socket == nullptr) return fail(msg::net::netlink_open_failed(errno_text(errno)));
  Netlink netlink(socket);
  if (mnl_socket_bind(socket, 0, MNL_SOCKET_AUTOPID) < 0) return fail(msg::net::netlink_open_failed(errno_text(errno)));
  return netlink;
}

Status Netlink::change(Request& request) {
  request.header()->nlmsg_flags |= NLM_F_ACK;
  return query(request, [](const nlmsghdr*) {});
}

Status Netlink::query(Request& request, const std::function<void(const nlmsghdr*)>& each) {
  auto* header = request.header();
  // A dump ends with DONE, a change with its acknowledgement; a single answer has neither unless it is asked for.
  if ((header->nlmsg_flags & NLM_F_DUMP) != NLM_F_DUMP) header->nlmsg_flags |= NLM_F_ACK;
  last_errno_ = 0;
  const auto failed = [this](int error) {
    last_errno_ = error;
    return fail(verbatim(errno_text(error)));
  };
  for (int listing = 0; listing < most_listings; ++listing) {
    Answer answer;
    header->nlmsg_seq = ++sequence_;
    if (mnl_socket_sendto(socket_.get(), header, header->nlmsg_len) < 0) return failed(errno);
    while (!answer.ended) {
      std::vector<char> part(32768);  // as much as the kernel puts into one part
      const auto n = mnl_socket_recvfrom(socket_.get(), part.data(), part.size());
      if (n < 0 && errno == EINTR) continue;
      if (n < 0) return failed(errno);
      part.resize(static_cast<std::size_t>(n));
      answer.take(std::move(part), sequence_, mnl_socket_get_portid(socket_.get()));
    }
    if (answer.error != 0) return failed(answer.error);
    if (answer.interrupted) continue;
    answer.hand_over(each);
    return {};
  }
  last_errno_ = EINTR;
  return fail(msg::net::netlink_dump_interrupted());
}

}  // namespace relevo::net
