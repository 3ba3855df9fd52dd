// Encoding and decoding of the group's messages; the type's number is the first byte. Nothing here judges what a
// message says.
#include "resmgr/controller/replica/messages.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/base/bytes.hpp"
#include "common/message/codec.hpp"
#include "common/message/codes/controller.hpp"
#include "resmgr/controller/replica/digest.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/model/text_validation.hpp"

namespace relevo::controller {
namespace {

constexpr std::size_t max_text = 64U << 20;
constexpr std::size_t max_name = model::max_name_bytes;
/// A reason with a longer encoding is sent only as text. Every release accepts a meta attribute of this size.
constexpr std::size_t max_encoded_reason = 64U << 10;
/// The meta attribute in which an OpResult carries its encoded exit reason.
constexpr const char* encoded_reason_attribute = "#encoded-exit-reason";

/// Returns the encoded reason, or an empty string if only its text is to be sent.
std::string encoded_reason(const UserMessage& reason) {
  if (reason.code().empty()) return {};
  auto encoded = encode_message(reason);
  return encoded.size() <= max_encoded_reason ? encoded : std::string();
}

void put(Writer& out, const cib::Version& v) {
  out.u64(v.admin_epoch);
  out.u64(v.epoch);
  out.u64(v.num_updates);
}
cib::Version get_version(Reader& in) {
  cib::Version v;
  v.admin_epoch = in.u64();
  v.epoch = in.u64();
  v.num_updates = in.u64();
  return v;
}

void put(Writer& out, const std::vector<groups::Member>& members) {
  out.u32(static_cast<std::uint32_t>(members.size()));
  for (const auto& m : members) {
    out.u32(m.node.value);
    out.u32(m.client);
  }
}
std::vector<groups::Member> get_members(Reader& in) {
  std::vector<groups::Member> members(in.count(in.u32(), 8));
  for (auto& m : members) {
    m.node = NodeId(in.u32());
    m.client = in.u32();
  }
  return members;
}

void put(Writer& out, const Hello& m) {
  out.text(m.name);
  out.u64(m.instance);
  out.u64(m.lineage);
  put(out, m.version);
  out.boolean(m.shutting_down);
  out.u32(static_cast<std::uint32_t>(m.history.size()));
  for (const auto& result : m.history) out.bytes(executor::encode(result));
}
Result<Message> get_hello(Reader& in) {
  Hello m;
  m.name = in.text(max_name);
  m.instance = in.u64();
  m.lineage = in.u64();
  m.version = get_version(in);
  m.shutting_down = in.boolean();
  const auto count = in.count(in.u32(), 4);
  for (std::size_t i = 0; i < count && in.ok(); ++i) {
    auto result = executor::decode_result(in.bytes());
    if (!result) return pass(result.error());
    m.history.push_back(std::move(*result));
  }
  return m;
}

void put(Writer& out, const model::Fence& m) {
  out.text(m.target);
  out.text(m.action);
  out.u8(static_cast<std::uint8_t>(m.state));
  out.text(m.client);
  out.text(m.origin);
  out.text(m.delegate);
  out.i64(m.at.seconds);
  out.text(m.reason);
}
model::Fence get_fence(Reader& in) {
  model::Fence m;
  m.target = in.text(max_name);
  m.action = in.text(max_name);
  m.state = static_cast<model::FenceState>(std::min<std::uint8_t>(in.u8(), 2));
  m.client = in.text(max_name);
  m.origin = in.text(max_name);
  m.delegate = in.text(max_name);
  m.at.seconds = in.i64();
  m.reason = in.text(max_text);
  return m;
}

void put(Writer& out, const Fences& m) {
  out.u32(static_cast<std::uint32_t>(m.entries().size()));
  for (const auto& entry : m.entries()) {
    out.u64(entry.number);
    put(out, entry.record);
    out.i64(entry.timeout.count());
    out.i64(entry.delay.count());
    out.boolean(entry.returned);
    out.boolean(entry.departure_pending);
  }
}
Fences get_fences(Reader& in) {
  std::vector<FenceEntry> entries(in.count(in.u32(), 55));
  for (auto& entry : entries) {
    entry.number = in.u64();
    entry.record = get_fence(in);
    entry.timeout = std::chrono::milliseconds(in.i64());
    entry.delay = std::chrono::milliseconds(in.i64());
    entry.returned = in.boolean();
    entry.departure_pending = in.boolean();
  }
  return Fences(std::move(entries));
}

void put(Writer& out, const Incarnation& m) {
  out.text(m.boot);
  out.u64(m.instance);
}
Incarnation get_incarnation(Reader& in) {
  Incarnation m;
  m.boot = in.text(max_name);
  m.instance = in.u64();
  return m;
}

void put_fence_progress(Writer& out, const Image& m) {
  out.u64(m.fences.last_cancelled());
  for (const auto& entry : m.fences.entries()) {
    out.boolean(entry.planned);
    out.boolean(entry.dispatched);
    put(out, entry.fenced_incarnation);
  }
  out.u32(static_cast<std::uint32_t>(m.incarnations.size()));
  for (const auto& [node, incarnation] : m.incarnations) {
    out.u32(node.value);
    put(out, incarnation);
  }
}
void get_fence_progress(Reader& in, Image& m) {
  const auto last_cancelled = in.u64();
  auto entries = m.fences.entries();
  for (auto& entry : entries) {
    entry.planned = in.boolean();
    entry.dispatched = in.boolean();
    entry.fenced_incarnation = get_incarnation(in);
  }
  m.fences = Fences(std::move(entries), last_cancelled);
  const auto count = in.count(in.u32(), 16);
  for (std::size_t i = 0; i < count && in.ok(); ++i) {
    const NodeId node(in.u32());
    m.incarnations[node] = get_incarnation(in);
  }
}

/// This part of an image is left out if no flag is set.
void put_overlapping_fences(Writer& out, const Image& m) {
  if (std::ranges::none_of(m.fences.entries(), &FenceEntry::overlaps_migration)) return;
  for (const auto& entry : m.fences.entries()) out.boolean(entry.overlaps_migration);
}
void get_overlapping_fences(Reader& in, Image& m) {
  auto entries = m.fences.entries();
  for (auto& entry : entries) entry.overlaps_migration = in.boolean();
  m.fences = Fences(std::move(entries), m.fences.last_cancelled());
}

void put(Writer& out, const Image& m) {
  out.text(m.cib);
  out.u64(m.lineage);
  out.boolean(m.established);
  put(out, m.seniority);
  out.u32(static_cast<std::uint32_t>(m.names.size()));
  for (const auto& name : m.names) {
    out.u32(name.id.value);
    out.text(name.name);
  }
  out.u32(static_cast<std::uint32_t>(m.commands.size()));
  for (const auto& [node, last] : m.commands) {
    out.u32(node.value);
    out.u64(last.instance);
    out.u64(last.id);
  }
  out.u32(static_cast<std::uint32_t>(m.orphaned.size()));
  for (const auto node : m.orphaned) out.u32(node.value);
  for (const auto& [node, last] : m.commands) {
    out.u32(static_cast<std::uint32_t>(last.refused.size()));
    for (const auto id : last.refused) out.u64(id);
  }
  put(out, m.fences);
  put_fence_progress(out, m);
  put_overlapping_fences(out, m);
}
Result<Message> get_image(Reader& in) {
  Image m;
  m.cib = in.text(max_text);
  m.lineage = in.u64();
  m.established = in.boolean();
  m.seniority = get_members(in);
  const auto names = in.count(in.u32(), 8);
  for (std::size_t i = 0; i < names && in.ok(); ++i) {
    const NodeId id(in.u32());
    m.names.push_back({id, in.text(max_name)});
  }
  const auto commands = in.count(in.u32(), 20);
  for (std::size_t i = 0; i < commands; ++i) {
    const NodeId id(in.u32());
    auto& last = m.commands[id];
    last.instance = in.u64();
    last.id = in.u64();
  }
  m.orphaned.resize(in.count(in.u32(), 4));
  for (auto& node : m.orphaned) node = NodeId(in.u32());
  for (auto& [node, last] : m.commands) {
    last.refused.resize(in.count(in.u32(), 8));
    for (auto& id : last.refused) id = in.u64();
  }
  m.fences = get_fences(in);
  get_fence_progress(in, m);
  if (in.left() > 0) get_overlapping_fences(in, m);
  return m;
}

void put(Writer& out, const GiveUp& m) {
  put(out, m.members);
  put(out, m.mute);
}
Result<Message> get_give_up(Reader& in) {
  GiveUp m;
  m.members = get_members(in);
  m.mute = get_members(in);
  return m;
}

void put(Writer& out, const FenceRequest& m) {
  out.text(m.order.node);
  out.text(m.order.action);
  out.i64(m.order.timeout.count());
  out.i64(m.order.delay.count());
  out.i64(m.order.tolerance.count());
  out.boolean(m.order.confirm);
  out.text(m.order.client);
  out.text(m.origin);
  out.i64(m.at.seconds);
  out.text(m.reason);
}
FenceRequest get_fence_request(Reader& in) {
  FenceRequest m;
  m.order.node = in.text(max_name);
  m.order.action = in.text(max_name);
  m.order.timeout = std::chrono::milliseconds(in.i64());
  m.order.delay = std::chrono::milliseconds(in.i64());
  m.order.tolerance = std::chrono::milliseconds(in.i64());
  m.order.confirm = in.boolean();
  m.order.client = in.text(max_name);
  m.origin = in.text(max_name);
  m.at.seconds = in.i64();
  m.reason = in.text(max_text);
  return m;
}

void put(Writer& out, const Command& m) {
  out.u64(m.instance);
  out.u64(m.id);
  out.u8(static_cast<std::uint8_t>(m.what.index()));
  if (const auto* change = std::get_if<cib::Change>(&m.what)) {
    out.bytes(cib::encode(*change));
  } else if (const auto* cleanup = std::get_if<CleanupRequest>(&m.what)) {
    out.text(cleanup->resource);
    out.text(cleanup->node);
    out.boolean(cleanup->refresh);
  } else if (const auto* attribute = std::get_if<AttributeRequest>(&m.what)) {
    out.text(attribute->node);
    out.text(attribute->name);
    out.boolean(attribute->value.has_value());
    out.text(attribute->value.value_or(""));
    if (attribute->delay.count() > 0) out.u32(static_cast<std::uint32_t>(attribute->delay.count()));
  } else if (const auto* fence = std::get_if<FenceRequest>(&m.what)) {
    put(out, *fence);
    if (fence->order.since_ring != 0) out.u64(fence->order.since_ring);
  } else {
    out.text(std::get<FenceCleanupRequest>(m.what).node);
  }
}
Result<Message> get_command(Reader& in) {
  Command m;
  m.instance = in.u64();
  m.id = in.u64();
  const auto kind = in.u8();
  if (kind == 0) {
    auto change = cib::decode_change(in.bytes(max_text));
    if (!change) return pass(change.error());
    m.what = std::move(*change);
  } else if (kind == 1) {
    CleanupRequest cleanup;
    cleanup.resource = in.text(max_name);
    cleanup.node = in.text(max_name);
    cleanup.refresh = in.boolean();
    m.what = std::move(cleanup);
  } else if (kind == 2) {
    AttributeRequest attribute;
    attribute.node = in.text(max_name);
    attribute.name = in.text(max_name);
    const bool present = in.boolean();
    auto value = in.text(max_text);
    if (present) attribute.value = std::move(value);
    if (in.left() >= 4) attribute.delay = std::chrono::milliseconds(in.u32());
    m.what = std::move(attribute);
  } else if (kind == 3) {
    auto fence = get_fence_request(in);
    if (in.left() >= sizeof fence.order.since_ring) fence.order.since_ring = in.u64();
    m.what = std::move(fence);
  } else if (kind == 4) {
    m.what = FenceCleanupRequest{in.text(max_name)};
  } else {
    return fail(ErrorKind::invalid, msg::controller::unknown_command_kind(kind));
  }
  return m;
}

void put(Writer& out, const OnDisk& m) {
  put(out, m.version);
  out.text(m.digest);
}
Result<Message> get_on_disk(Reader& in) {
  OnDisk m;
  m.version = get_version(in);
  m.digest = in.text(max_name);
  return m;
}

void put(Writer& out, const OpRequest& m) {
  out.text(m.node);
  out.i64(m.at.seconds);
  out.bytes(executor::encode(m.operation));
}
Result<Message> get_op_request(Reader& in) {
  OpRequest m;
  m.node = in.text(max_name);
  m.at.seconds = in.i64();
  auto operation = executor::decode_operation(in.bytes());
  if (!operation) return pass(operation.error());
  m.operation = std::move(*operation);
  return m;
}

void put(Writer& out, const OpResult& m) {
  out.text(m.node);
  auto encoded = encoded_reason(m.result.exit_reason);
  if (encoded.empty()) return out.bytes(executor::encode(m.result));
  auto result = m.result;
  result.operation.meta[encoded_reason_attribute] = std::move(encoded);
  out.bytes(executor::encode(result));
}
Result<Message> get_op_result(Reader& in) {
  OpResult m;
  m.node = in.text(max_name);
  auto result = executor::decode_result(in.bytes());
  if (!result) return pass(result.error());
  m.result = std::move(*result);
  if (const auto encoded = m.result.operation.meta.extract(encoded_reason_attribute))
    m.result.exit_reason = executor::decode_exit_reason(encoded.mapped(), m.result.exit_reason.text());
  return m;
}

void put(Writer& out, const NodeShutdown& m) {
  out.u32(m.node.value);
  out.i64(m.at.seconds);
}
Result<Message> get_shutdown(Reader& in) {
  const NodeId node(in.u32());
  return NodeShutdown{node, WallTime{in.i64()}};
}
void put(Writer& out, const Idle& m) { out.u64(m.position); }
Result<Message> get_idle(Reader& in) { return Idle{in.u64()}; }
void put(Writer& out, const NodeLost& m) { out.u32(m.node.value); }
Result<Message> get_node_lost(Reader& in) { return NodeLost{NodeId(in.u32())}; }
void put(Writer&, const Resync&) {}
Result<Message> get_resync(Reader&) { return Resync{}; }

void put(Writer& out, const Details& m) {
  out.u8(m.level);
  out.boolean(m.established);
  out.boolean(m.has_copy);
  out.boolean(m.proven);
  out.text(m.trail.text());
  out.boolean(m.attributes.has_value());
  const auto attributes = m.attributes.value_or(std::vector<AttributeValue>{});
  out.u32(static_cast<std::uint32_t>(attributes.size()));
  for (const auto& attribute : attributes) {
    out.text(attribute.name);
    out.text(attribute.value);
  }
  out.text(m.boot);
  out.boolean(m.has_resources);
  out.boolean(m.has_called_device);
  out.boolean(m.has_unknown_resources);
  put_unfencing_calls(out, m.unfencing_calls);
  put_verdicts(out, m.device_verdicts);
}
Result<Message> get_details(Reader& in) {
  Details m;
  m.level = in.u8();
  m.established = in.boolean();
  if (m.level < oldest_level) return m;
  m.has_copy = in.boolean();
  m.proven = in.boolean();
  auto trail = ConfigAncestry::parse(in.text(max_name));
  if (!trail) return pass(trail.error());
  m.trail = std::move(*trail);
  const bool known = in.boolean();
  std::vector<AttributeValue> attributes(in.count(in.u32(), 8));
  for (auto& attribute : attributes) {
    attribute.name = in.text(max_name);
    attribute.value = in.text(max_text);
  }
  if (known) m.attributes = std::move(attributes);
  m.boot = in.text(max_name);
  m.has_resources = in.boolean();
  m.has_called_device = in.boolean();
  m.has_unknown_resources = in.boolean();
  m.unfencing_calls = get_unfencing_calls(in);
  m.device_verdicts = get_verdicts(in);
  return m;
}

void put(Writer& out, const Proceed& m) {
  out.u32(m.ring.rep.value);
  out.u64(m.ring.seq);
}
Result<Message> get_proceed(Reader& in) {
  const NodeId rep(in.u32());
  return Proceed{{rep, in.u64()}};
}

void put(Writer& out, const Checksum& m) {
  out.u64(m.position);
  out.text(m.digest);
}
Result<Message> get_checksum(Reader& in) {
  const auto position = in.u64();
  return Checksum{position, in.text(max_name)};
}

void put(Writer& out, const FencePlanned& m) { put(out, m.request); }
Result<Message> get_fence_planned(Reader& in) { return FencePlanned{get_fence_request(in)}; }

/// The values of the optional byte that follows the time in Fenced.
constexpr std::uint8_t fenced_by_device = 0, fenced_cancelled = 1, fenced_by_itself = 2;

void put(Writer& out, const Fenced& m) {
  out.u64(m.number);
  out.boolean(m.success);
  out.text(m.delegate);
  out.text(m.devices);
  out.text(m.reason.text());
  out.i64(m.at.seconds);
  // Every release that knows this message ignores what follows, so a queued one is harmless after a membership change.
  const auto encoded = encoded_reason(m.reason);
  const auto kind = m.cancelled ? fenced_cancelled : m.self_fenced ? fenced_by_itself : fenced_by_device;
  if (kind != fenced_by_device || !encoded.empty()) out.u8(kind);
  if (!encoded.empty()) out.text(encoded);
}
Result<Message> get_fenced(Reader& in) {
  Fenced m;
  m.number = in.u64();
  m.success = in.boolean();
  m.delegate = in.text(max_name);
  m.devices = in.text(max_text);
  const auto reason = in.text(max_text);
  m.at.seconds = in.i64();
  const auto kind = in.left() > 0 ? in.u8() : fenced_by_device;
  m.cancelled = kind == fenced_cancelled;
  m.self_fenced = kind == fenced_by_itself;
  // A copy reads the encoded reason, so that a missing or malformed one does not invalidate the outcome.
  auto rest = in;
  m.reason = executor::decode_exit_reason(rest.text(max_encoded_reason), reason);
  return m;
}

void put(Writer& out, const PoweredOff& m) {
  out.u32(m.node.value);
  out.u32(m.ring.rep.value);
  out.u64(m.ring.seq);
  out.text(m.origin);
  out.text(m.delegate);
  out.text(m.devices);
  out.i64(m.at.seconds);
}
Result<Message> get_powered_off(Reader& in) {
  PoweredOff m;
  m.node = NodeId(in.u32());
  m.ring.rep = NodeId(in.u32());
  m.ring.seq = in.u64();
  m.origin = in.text(max_name);
  m.delegate = in.text(max_name);
  m.devices = in.text(max_text);
  m.at.seconds = in.i64();
  return m;
}

void put(Writer& out, const SecretKeys& m) {
  out.u32(static_cast<std::uint32_t>(m.keys.size()));
  for (const auto& key : m.keys) out.text(key);
}
Result<Message> get_secret_keys(Reader& in) {
  SecretKeys m;
  const auto count = in.count(in.u32(), 4);
  for (std::size_t i = 0; i < count && in.ok(); ++i) m.keys.insert(in.text(max_name));
  return m;
}

void put(Writer& out, const NodeQuery& m) {
  out.u32(m.target.value);
  out.u64(m.number);
}
Result<Message> get_node_query(Reader& in) {
  const NodeId target(in.u32());
  return NodeQuery{target, in.u64()};
}

void put(Writer& out, const NodeAnswer& m) {
  out.u32(m.sender_of_query.node.value);
  out.u32(m.sender_of_query.client);
  out.u64(m.number);
}
Result<Message> get_node_answer(Reader& in) {
  NodeAnswer m;
  m.sender_of_query.node = NodeId(in.u32());
  m.sender_of_query.client = in.u32();
  m.number = in.u64();
  return m;
}

void put(Writer&, const RefuseOlderMembers&) {}
Result<Message> get_refusal(Reader&) { return RefuseOlderMembers{}; }

void put(Writer& out, const DeviceVerdicts& m) { put_verdicts(out, m.verdicts); }
Result<Message> get_device_verdicts(Reader& in) { return DeviceVerdicts{get_verdicts(in)}; }

/// The number of a type is for ever. `optional`: see is_optional().
struct Type {
  std::uint8_t number;
  bool optional;
  Result<Message> (*get)(Reader&);
};
// In the order of the variant.
constexpr std::array<Type, 22> types{{{0, false, get_hello},
                                      {1, false, get_image},
                                      {2, false, get_give_up},
                                      {3, false, get_command},
                                      {4, false, get_on_disk},
                                      {5, false, get_op_request},
                                      {6, false, get_op_result},
                                      {7, false, get_shutdown},
                                      {8, false, get_idle},
                                      {9, false, get_node_lost},
                                      {10, false, get_resync},
                                      {11, true, get_details},
                                      {12, true, get_proceed},
                                      {13, true, get_checksum},
                                      {14, true, get_fence_planned},
                                      {15, true, get_fenced},
                                      {16, true, get_powered_off},
                                      {17, true, get_secret_keys},
                                      {18, true, get_node_query},
                                      {19, true, get_node_answer},
                                      {20, false, get_refusal},
                                      {21, true, get_device_verdicts}}};
static_assert(types.size() == std::variant_size_v<Message>);

constexpr std::uint64_t upper_half = 0xffff'ffff'0000'0000ULL;

}  // namespace

void put_unfencing_calls(Writer& out, const std::vector<AgedUnfencingCall>& calls) {
  out.u32(static_cast<std::uint32_t>(calls.size()));
  for (const auto& [call, age] : calls) {
    for (const auto* text : {&call.runner, &call.target, &call.device, &call.key}) out.text(*text);
    // 32 bits hold 49 days, and keep the receiver's sums of times from overflowing.
    for (const auto time : {call.timeout, age.value_or(std::chrono::milliseconds::zero())})
      out.u32(static_cast<std::uint32_t>(std::clamp<std::int64_t>(time.count(), 0, UINT32_MAX)));
    out.boolean(age.has_value());
  }
}

std::vector<AgedUnfencingCall> get_unfencing_calls(Reader& in) {
  std::vector<AgedUnfencingCall> calls(in.count(in.u32(), 25));
  for (auto& [call, age] : calls) {
    for (auto* text : {&call.runner, &call.target, &call.device, &call.key}) *text = in.text(max_text);
    call.timeout = std::chrono::milliseconds(in.u32());
    age = std::chrono::milliseconds(in.u32());
    if (!in.boolean()) age.reset();
  }
  return calls;
}

std::uint64_t mark_instance(std::uint64_t random) {
  const auto upper = random & upper_half;
  return upper | (fingerprint(fmt::format("{:x}", upper)) & ~upper_half);
}

bool sends_details(std::uint64_t instance) { return instance == mark_instance(instance); }

Bytes encode(const Message& message) {
  Writer out;
  out.u8(types[message.index()].number);
  std::visit([&out](const auto& m) { put(out, m); }, message);
  return out.take();
}

Result<Message> decode(BytesView bytes) {
  Reader in(bytes);
  const auto number = in.u8();
  const auto type = std::find_if(types.begin(), types.end(), [&](const Type& t) { return t.number == number; });
  if (!in.ok() || type == types.end())
    return fail(ErrorKind::unsupported, msg::controller::unknown_message_type(number));
  auto message = type->get(in);
  if (message && !in.ok()) return fail(ErrorKind::invalid, msg::controller::truncated_message(number));
  return message;
}

bool is_optional(const Message& message) { return types[message.index()].optional; }

}  // namespace relevo::controller
