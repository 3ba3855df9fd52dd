// One rtnetlink request and its answer. Only for the files of this folder; nothing is kept between requests.
#pragma once

#include <linux/filter.h>
#include <linux/rtnetlink.h>

#include <array>
#include <functional>
#include <span>
#include <string_view>
#include <utility>

#include "common/base/address.hpp"
#include "common/base/result.hpp"

namespace relevo::net {

/// The words of an errno.
[[nodiscard]] std::string errno_text(int error);

/// Returns the data that follows the header of a message or of an attribute.
[[nodiscard]] std::span<const char> payload_of(const nlmsghdr* message);
[[nodiscard]] std::span<const char> payload_of(const nlattr* attribute);

/// Returns the structure at the start of a message's payload, such as `rtmsg`.
template <class T>
[[nodiscard]] const T* family_header(const nlmsghdr* message) {
  return reinterpret_cast<const T*>(payload_of(message).data());
}

/// Calls `each` for every complete message in `bytes`, which must be aligned to four bytes.
void for_each_message(std::span<const char> bytes, const std::function<void(const nlmsghdr*)>& each);
/// Calls `each` for every complete attribute in `bytes`. `type` has no flag bits.
void for_each_attribute(std::span<const char> bytes,
                        const std::function<void(std::size_t type, const nlattr* attribute)>& each);

/// A request under construction: header, family message, attributes.
class Request {
 public:
  static constexpr std::size_t capacity = 4096;  ///< bytes
  Request(std::uint16_t type, std::uint16_t flags);
  template <class T>
  T* extra() {
    return reinterpret_cast<T*>(append(sizeof(T)));
  }
  /// Appends an attribute, and returns its copy of the data.
  std::span<char> put(std::uint16_t type, const void* data, std::size_t size);
  void put_u32(std::uint16_t type, std::uint32_t value) { put(type, &value, sizeof value); }
  void put_text(std::uint16_t type, const std::string& value) { put(type, value.c_str(), value.size() + 1); }
  void put_ip(std::uint16_t type, const Address& ip);
  [[nodiscard]] nlmsghdr* header() { return reinterpret_cast<nlmsghdr*>(buffer_.data()); }

 private:
  char* append(std::size_t size);
  alignas(8) std::array<char, capacity> buffer_{};
};

/// The attributes of one message by type; a type that is absent or out of range is null.
class Attributes {
 public:
  Attributes(const nlmsghdr* message, std::size_t header_size);
  [[nodiscard]] const nlattr* operator[](std::size_t type) const {
    return type < found_.size() ? found_[type] : nullptr;
  }
  [[nodiscard]] std::optional<std::uint32_t> u32(std::size_t type) const;
  [[nodiscard]] std::string text(std::size_t type) const;
  [[nodiscard]] std::optional<Address> ip(std::size_t type) const;

 private:
  std::array<const nlattr*, 80> found_{};
};

/// An open route socket.
class Netlink {
 public:
  /// Errors: as the kernel gives them.
  static Result<Netlink> open();
  Netlink(Netlink&& other) noexcept : socket_(std::exchange(other.socket_, -1)), sequence_(other.sequence_) {}
  Netlink& operator=(Netlink&&) = delete;
  ~Netlink();
  /// Sends and waits for the kernel's verdict. The errno of a refusal is kept in last_errno().
  Status change(Request& request);
  /// Sends and calls `each` for every message of the answer, single or dump. A dump that was interrupted by a change is
  /// asked for again: `each` sees a whole one, or none.
  Status query(Request& request, const std::function<void(const nlmsghdr*)>& each);
  [[nodiscard]] int last_errno() const { return last_errno_; }

 private:
  explicit Netlink(int socket) : socket_(socket) {}
  int socket_;
  unsigned sequence_ = 0;
  int last_errno_ = 0;
};

/// Returns a non-blocking socket for the notifications of `groups` that pass `filter`, or -1. The caller owns it.
[[nodiscard]] int open_events(std::uint32_t groups, std::span<sock_filter> filter);

[[nodiscard]] std::uint8_t family_of(const Address& ip);  ///< AF_INET or AF_INET6
[[nodiscard]] std::size_t ip_size(const Address& ip);     ///< 4 or 16

}  // namespace relevo::net
