// The three operations that the witness needs from a store, whether it is a bucket or a directory.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "common/message/message.hpp"

namespace relevo::witness {

/// No object of a witness is longer. A read returns only this many bytes of a longer one.
inline constexpr std::size_t longest_object = 4096;

/// One operation on one object.
struct Request {
  enum class Kind : std::uint8_t {
    create,  ///< unless the object exists
    read,
    remove,
  };
  std::uint64_t id = 0;  ///< comes back in the answer
  Kind kind = Kind::read;
  std::string name{};  ///< `FOLDER/OBJECT` below the location. Both parts consist of `a-z`, `0-9` and `-`
  std::string body{};  ///< for `create`
  bool operator==(const Request&) const = default;
};

/// The end of a Request.
struct Answer {
  enum class Kind : std::uint8_t {
    done,     ///< created durably, read, or absent after a `remove`
    exists,   ///< the store has refused a `create`
    missing,  ///< after a `read`: the store works, and does not have the object
    failed,   ///< the request may have taken effect, or may yet do so
  };
  std::uint64_t id = 0;
  Kind kind = Kind::failed;
  std::string body{};   ///< after a `read`
  UserMessage error{};  ///< the cause of `failed`. It contains no credential
  bool operator==(const Answer&) const = default;
};

}  // namespace relevo::witness
