// See netlink.hpp.
#include "common/net/netlink.hpp"

#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <vector>

#include "common/base/assert.hpp"
#include "common/message/codes/net.hpp"

namespace relevo::net {

std::string errno_text(int error) {
  const char* words = ::strerrordesc_np(error);
  return words != nullptr ? words : "error " + std::to_string(error);
}

std::uint8_t family_of(const Address& ip) { return ip.family == Address::Family::v6 ? AF_INET6 : AF_INET; }
std::size_t ip_size(const Address& ip) { return ip.family == Address::Family::v6 ? 16 : 4; }

namespace {

/// Messages and attributes start at multiples of four bytes. Source: netlink(7).
constexpr std::size_t aligned(std::size_t size) { return (size + 3) / 4 * 4; }

std::span<const char> after(std::span<const char> bytes, std::size_t size) {
  return bytes.subspan(std::min(aligned(size), bytes.size()));
}

}  // namespace

std::span<const char> payload_of(const nlmsghdr* message) {
  return after({reinterpret_cast<const char*>(message), message->nlmsg_len}, sizeof(nlmsghdr));
}

std::span<const char> payload_of(const nlattr* attribute) {
  return after({reinterpret_cast<const char*>(attribute), attribute->nla_len}, sizeof(nlattr));
}

void for_each_message(std::span<const char> bytes, const std::function<void(const nlmsghdr*)>& each) {
  while (bytes.size() >= sizeof(nlmsghdr)) {
    const auto* message = reinterpret_cast<const nlmsghdr*>(bytes.data());
    if (message->nlmsg_len < sizeof(nlmsghdr) || message->nlmsg_len > bytes.size()) return;
    each(message);
    bytes = after(bytes, message->nlmsg_len);
  }
}

void for_each_attribute(std::span<const char> bytes,
                        const std::function<void(std::size_t type, const nlattr* attribute)>& each) {
  while (bytes.size() >= sizeof(nlattr)) {
    const auto* attribute = reinterpret_cast<const nlattr*>(bytes.data());
    if (attribute->nla_len < sizeof(nlattr) || attribute->nla_len > bytes.size()) return;
    each(static_cast<std::size_t>(attribute->nla_type & NLA_TYPE_MASK), attribute);
    bytes = after(bytes, attribute->nla_len);
  }
}

Request::Request(std::uint16_t type, std::uint16_t flags) {
  *header() = {sizeof(nlmsghdr), type, static_cast<std::uint16_t>(NLM_F_REQUEST | flags), 0, 0};
}

char* Request::append(std::size_t size) {
  const std::size_t start = header()->nlmsg_len;
  RELEVO_ASSERT(start + aligned(size) <= capacity);
  header()->nlmsg_len = static_cast<std::uint32_t>(start + aligned(size));
  return buffer_.data() + start;
}

std::span<char> Request::put(std::uint16_t type, const void* data, std::size_t size) {
  *extra<nlattr>() = {static_cast<std::uint16_t>(sizeof(nlattr) + size), type};
  auto* copy = append(size);
  std::memcpy(copy, data, size);
  return {copy, size};
}

void Request::put_ip(std::uint16_t type, const Address& ip) { put(type, ip.bytes.data(), ip_size(ip)); }

namespace {

/// What the kernel answered to one request: whole messages, in order.
struct Answer {
  std::vector<std::vector<char>> parts;
  bool ended = false;
  bool interrupted = false;  // addresses or interfaces changed between two parts: something may be missing or double
  int error = 0;

  /// Reads one datagram; what belongs to an earlier request is passed over.
  void take(std::vector<char> part, unsigned sequence) {
    bool is_stale = false;
    for_each_message(part, [&](const nlmsghdr* message) {
      is_stale = is_stale || message->nlmsg_seq != sequence;
      if (is_stale || ended) return;
      if ((message->nlmsg_flags & NLM_F_DUMP_INTR) != 0) interrupted = true;
      ended = message->nlmsg_type == NLMSG_DONE || message->nlmsg_type == NLMSG_ERROR;
      // Both begin with a negative errno, or 0.
      if (ended && payload_of(message).size() >= sizeof(int)) error = -*family_header<int>(message);
    });
    if (!is_stale) parts.push_back(std::move(part));
  }

  void hand_over(const std::function<void(const nlmsghdr*)>& each) const {
    for (const auto& part : parts) {
      for_each_message(part, [&](const nlmsghdr* message) {
        if (message->nlmsg_type >= NLMSG_MIN_TYPE) each(message);
      });
    }
  }
};

/// A listing is interrupted when something changes during the some ten microseconds that it takes.
constexpr int most_listings = 200;

}  // namespace

Attributes::Attributes(const nlmsghdr* message, std::size_t header_size) {
  for_each_attribute(after(payload_of(message), header_size), [this](std::size_t type, const nlattr* attribute) {
    if (type < found_.size()) found_[type] = attribute;
  });
}

std::optional<std::uint32_t> Attributes::u32(std::size_t type) const {
  const auto* attribute = (*this)[type];
  if (attribute == nullptr || payload_of(attribute).size() != 4) return std::nullopt;
  return *reinterpret_cast<const std::uint32_t*>(payload_of(attribute).data());
}

std::string Attributes::text(std::size_t type) const {
  const auto* attribute = (*this)[type];
  if (attribute == nullptr) return {};
  const auto* words = payload_of(attribute).data();
  return {words, ::strnlen(words, payload_of(attribute).size())};
}

std::optional<Address> Attributes::ip(std::size_t type) const {
  const auto* attribute = (*this)[type];
  if (attribute == nullptr) return std::nullopt;
  const std::size_t size = payload_of(attribute).size();
  if (size != 4 && size != 16) return std::nullopt;
  Address ip;
  ip.family = size == 4 ? Address::Family::v4 : Address::Family::v6;
  std::memcpy(ip.bytes.data(), payload_of(attribute).data(), size);
  return ip;
}

Result<Netlink> Netlink::open() {
  const int socket = ::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE);
  if (socket < 0) return fail(msg::net::netlink_open_failed(errno_text(errno)));
  return Netlink(socket);
}

Netlink::~Netlink() {
  if (socket_ >= 0) ::close(socket_);
}

int open_events(std::uint32_t groups, std::span<sock_filter> filter) {
  const sock_fprog program{static_cast<unsigned short>(filter.size()), filter.data()};
  sockaddr_nl address{};
  address.nl_family = AF_NETLINK;
  address.nl_groups = groups;
  const int socket = ::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_ROUTE);
  if (socket < 0 || (::setsockopt(socket, SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program) == 0 &&
                     ::bind(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0))
    return socket;
  ::close(socket);
  return -1;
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
    if (::send(socket_, header, header->nlmsg_len, 0) < 0) return failed(errno);
    while (!answer.ended) {
      std::array<char, 32768> part;  // as much as the kernel puts into one part
      const auto n = ::recv(socket_, part.data(), part.size(), MSG_TRUNC);
      if (n < 0 && errno == EINTR) continue;
      if (n < 0) return failed(errno);
      if (static_cast<std::size_t>(n) > part.size()) return failed(ENOSPC);
      answer.take({part.begin(), part.begin() + n}, sequence_);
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
