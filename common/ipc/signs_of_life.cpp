// Encodes and decodes the command `watch-nodes` and the frame `sign_of_life`.
#include "common/ipc/signs_of_life.hpp"

#include <algorithm>
#include <cstdint>

#include "common/base/text.hpp"

namespace relevo::ipc {
namespace {
constexpr std::string_view watch_nodes_keyword = "watch-nodes";
}  // namespace

std::string watch_nodes_command(const std::set<NodeId>& nodes) {
  std::string command(watch_nodes_keyword);
  for (const auto node : nodes) command += fmt::format(" {}", node.value);
  return command;
}

std::optional<std::set<NodeId>> parse_watch_nodes_command(std::string_view text) {
  const auto parts = words(text);
  if (parts.empty() || parts[0] != watch_nodes_keyword) return std::nullopt;
  std::set<NodeId> nodes;
  for (std::size_t i = 1; i < parts.size(); ++i) {
    const auto id = parse_uint(parts[i]);
    if (!id || *id > UINT32_MAX) return std::nullopt;
    nodes.emplace(static_cast<std::uint32_t>(*id));
  }
  return nodes;
}

Bytes encode_sign_of_life(const SignOfLife& sign, Instant now) {
  Writer out;
  out.u32(sign.node.value);
  out.u8(static_cast<std::uint8_t>(sign.source));
  for (const auto time : {(now - sign.age).time_since_epoch(), sign.unbroken, sign.period})
    out.u64(static_cast<std::uint64_t>(std::max(time, Duration{}).count()));
  return out.take();
}

std::optional<SignOfLife> decode_sign_of_life(BytesView bytes, Instant now) {
  Reader in(bytes);
  const auto duration = [&] { return Duration(static_cast<std::int64_t>(in.u64() & INT64_MAX)); };
  SignOfLife sign;
  sign.node = NodeId(in.u32());
  sign.source = static_cast<SignOfLife::Source>(in.u8());
  sign.age = std::max(now - Instant(duration()), Duration{});
  sign.unbroken = duration();
  sign.period = duration();
  if (!in.ok() || sign.source > SignOfLife::Source::probe) return std::nullopt;
  return sign;
}

}  // namespace relevo::ipc
