// Encodes the watchdog state and the control commands; see state.hpp.
#include "common/watchdog/state.hpp"

#include <algorithm>
#include <array>
#include <span>

#include "common/base/text.hpp"
#include "common/message/codes/watchdog.hpp"
#include "common/watchdog/fields.hpp"

namespace relevo::watchdog {
namespace {

constexpr std::array<std::string_view, 4> holdings_names{"nothing", "wanted", "active", "unmanaged"};
constexpr std::array<std::string_view, 4> action_names{"wait", "reset", "off", "crashdump"};

template <class Enum>
std::optional<Enum> parse_name(std::span<const std::string_view> names, std::string_view word) {
  const auto found = std::ranges::find(names, word);
  if (found == names.end()) return std::nullopt;
  return static_cast<Enum>(found - names.begin());
}

std::optional<std::uint32_t> parse_number(std::string_view word) {
  const auto number = parse_uint(word);
  if (!number || *number > UINT32_MAX) return std::nullopt;
  return static_cast<std::uint32_t>(*number);
}

}  // namespace

const NodeState* State::find(NodeId node) const {
  const auto found = std::ranges::find(nodes, node, &NodeState::node);
  return found == nodes.end() ? nullptr : &*found;
}

std::string hold_command(Holdings holdings) {
  return fmt::format("watchdog-hold {}", holdings_names[static_cast<std::size_t>(holdings)]);
}

std::string fence_command(const FenceRequest& request) {
  return fmt::format("watchdog-fence {} {} {} {}", request.target,
                     action_names[static_cast<std::size_t>(request.action)], to_ms(request.least_wait),
                     request.delayed);
}

std::string cancel_command(NodeId target) { return fmt::format("watchdog-cancel {}", target); }

std::optional<Command> parse_command(std::string_view text) {
  const auto parts = words(text);
  if (parts.size() < 2) return std::nullopt;
  if (parts.size() == 2 && parts[0] == "watchdog-hold") return parse_name<Holdings>(holdings_names, parts[1]);
  const auto target = parse_number(parts[1]);
  if (!target) return std::nullopt;
  if (parts.size() == 2 && parts[0] == "watchdog-cancel") return CancelFence{NodeId(*target)};
  if (parts.size() != 5 || parts[0] != "watchdog-fence") return std::nullopt;
  const auto action = parse_name<FenceAction>(action_names, parts[2]);
  const auto least_wait = parse_number(parts[3]);
  const auto delayed = parse_bool(parts[4]);
  if (!action || !least_wait || !delayed) return std::nullopt;
  return FenceRequest{NodeId(*target), *action, std::chrono::milliseconds(*least_wait), *delayed};
}

Bytes encode(const NodeState& state) {
  Writer out;
  out.u32(state.node.value);
  out.u8(static_cast<std::uint8_t>(state.mode));
  out.boolean(state.fence_wait.has_value());
  if (state.fence_wait) write_duration(out, *state.fence_wait);
  write_duration(out, state.timeout);
  out.text(state.driver);
  out.u8(static_cast<std::uint8_t>(state.grade));
  out.u8(state.disks);
  out.u8(state.usable_disks);
  write_duration(out, state.longest_gap);
  write_message(out, state.problem);
  return out.take();
}

Result<NodeState> decode_node_state(BytesView bytes) {
  Reader in(bytes);
  NodeState state;
  state.node = NodeId(in.u32());
  state.mode = read_enum(in, Mode::failed);
  if (in.boolean()) state.fence_wait = read_duration(in);
  state.timeout = read_seconds(in);
  state.driver = in.text();
  state.grade = read_enum(in, Grade::hardware);
  state.disks = in.u8();
  state.usable_disks = in.u8();
  state.longest_gap = read_duration(in);
  state.problem = read_message(in);
  if (!in.ok()) return fail(ErrorKind::invalid, msg::watchdog::malformed_state());
  return state;
}

Bytes encode(const State& state) {
  Writer out;
  out.boolean(state.enabled);
  out.boolean(state.paused_until.has_value());
  if (state.paused_until) out.i64(state.paused_until->seconds);
  out.u32(static_cast<std::uint32_t>(state.nodes.size()));
  for (const auto& node : state.nodes) out.bytes(encode(node));
  out.boolean(state.last_reset.has_value());
  if (state.last_reset) {
    out.i64(state.last_reset->time.seconds);
    write_message(out, state.last_reset->reason);
  }
  out.u32(state.recent_resets);
  return out.take();
}

Result<State> decode_state(BytesView bytes) {
  Reader in(bytes);
  State state;
  state.enabled = in.boolean();
  if (in.boolean()) state.paused_until = WallTime{in.i64()};
  for (auto left = in.count(in.u32(), 4); left > 0; --left) {
    auto node = decode_node_state(in.bytes());
    if (!node) return pass(node.error());
    state.nodes.push_back(std::move(*node));
  }
  if (in.boolean()) state.last_reset = SelfReset{WallTime{in.i64()}, read_message(in)};
  state.recent_resets = in.u32();
  if (!in.ok()) return fail(ErrorKind::invalid, msg::watchdog::malformed_state());
  return state;
}

}  // namespace relevo::watchdog
