// Splitting and joining of long messages. One byte in front of each piece: bit 0 = first, bit 1 = last, bit 2 =
// optional. The first release drops a piece with any other bit than the first two.
#include "resmgr/controller/sync/packets.hpp"

#include <algorithm>

namespace relevo::controller {
namespace {
constexpr std::uint8_t first_bit = 1;
constexpr std::uint8_t last_bit = 2;
constexpr std::uint8_t optional_bit = 4;
constexpr std::uint8_t known_bits = first_bit | last_bit | optional_bit;
constexpr std::size_t max_message = 256U << 20;
}  // namespace

std::vector<Bytes> to_pieces(Bytes message, bool optional, std::size_t limit) {
  const std::uint8_t kind = optional ? optional_bit : 0;
  std::vector<Bytes> pieces;
  std::size_t at = 0;
  do {
    const std::size_t size = std::min(limit, message.size() - at);
    Bytes piece;
    piece.reserve(size + 1);
    const bool last = at + size == message.size();
    piece.push_back(static_cast<std::uint8_t>(kind | (at == 0 ? first_bit : 0) | (last ? last_bit : 0)));
    const auto begin = message.begin() + static_cast<std::ptrdiff_t>(at);
    piece.insert(piece.end(), begin, begin + static_cast<std::ptrdiff_t>(size));
    pieces.push_back(std::move(piece));
    at += size;
  } while (at < message.size());
  return pieces;
}

bool is_optional(BytesView piece) { return !piece.empty() && (piece[0] & optional_bit) != 0; }

std::optional<Bytes> Assembler::take(const groups::Member& from, BytesView piece) {
  if (piece.empty() || piece[0] > known_bits) return std::nullopt;
  const bool first = (piece[0] & first_bit) != 0;
  const bool last = (piece[0] & last_bit) != 0;
  const auto body = piece.subspan(1);
  if (first && last) return Bytes(body.begin(), body.end());
  if (first) begun_[from].clear();
  const auto found = begun_.find(from);
  if (found == begun_.end() || found->second.size() + body.size() > max_message) return std::nullopt;
  found->second.insert(found->second.end(), body.begin(), body.end());
  if (!last) return std::nullopt;
  auto whole = std::move(found->second);
  begun_.erase(found);
  return whole;
}

}  // namespace relevo::controller
