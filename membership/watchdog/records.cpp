// A file is a checksum and the length-prefixed fields. A later release may append fields.
#include "membership/watchdog/records.hpp"

#include "common/watchdog/fields.hpp"
#include "membership/watchdog/checksum.hpp"
#include "membership/watchdog/messages.hpp"

namespace relevo::watchdog {

namespace {

Bytes with_checksum(const Writer& fields) {
  Writer out;
  out.u64(checksum(fields.view()));
  out.bytes(fields.view());
  return out.take();
}

/// Returns an empty reader, whose first read fails, if the checksum is wrong.
Reader checked_fields(BytesView bytes) {
  Reader in(bytes);
  const auto sum = in.u64();
  const auto fields = in.bytes();
  return Reader(sum == checksum(fields) ? fields : BytesView{});
}

}  // namespace

Bytes encode(const Promises& promises) {
  Writer out;
  out.u64(promises.size());
  for (const auto& [node, promise] : promises) {
    out.u32(node.value);
    write_promise(out, promise);
  }
  return with_checksum(out);
}

std::optional<Promises> decode_promises(BytesView bytes) {
  auto in = checked_fields(bytes);
  Promises promises;
  for (auto left = in.count(in.u64(), 4); left > 0; --left) {
    const NodeId node(in.u32());
    promises[node] = read_promise(in);
  }
  if (!in.ok()) return std::nullopt;
  return promises;
}

Bytes encode(const ArmedRecord& record) {
  const auto& [arming, granted, driver, grade] = record.armed;
  Writer out;
  out.text(record.boot_id);
  out.text(arming.device);
  out.u64(arming.disks.size());
  for (const auto& disk : arming.disks) out.text(disk);
  out.text(arming.slot_name);
  for (const auto timer : {arming.timers.heartbeat, arming.timers.link_timeout, arming.timers.grace})
    write_duration(out, timer);
  for (const auto timeout : {arming.wanted, granted.timeout, granted.shorter}) write_duration(out, timeout);
  out.text(driver);
  out.u8(static_cast<std::uint8_t>(grade));
  return with_checksum(out);
}

std::optional<ArmedRecord> decode_armed_record(BytesView bytes) {
  auto in = checked_fields(bytes);
  ArmedRecord record;
  auto& [arming, granted, driver, grade] = record.armed;
  record.boot_id = in.text();
  arming.device = in.text();
  for (auto left = in.count(in.u64(), 4); left > 0; --left) arming.disks.push_back(in.text());
  arming.slot_name = in.text();
  arming.timers = {read_duration(in), read_duration(in), read_duration(in)};
  arming.wanted = read_seconds(in);
  granted = {read_seconds(in), read_seconds(in)};
  driver = in.text();
  grade = read_enum(in, Grade::hardware);
  if (!in.ok() || granted.timeout == 0s) return std::nullopt;
  return record;
}

Bytes encode(const LastFeed& feed) {
  Writer out;
  for (const auto time : {feed.earliest_expiry, feed.latest_expiry, feed.proof})
    out.i64(time.time_since_epoch().count());
  return with_checksum(out);
}

std::optional<LastFeed> decode_last_feed(BytesView bytes) {
  auto in = checked_fields(bytes);
  LastFeed feed;
  for (auto* time : {&feed.earliest_expiry, &feed.latest_expiry, &feed.proof}) *time = Instant(Duration(in.i64()));
  if (!in.ok()) return std::nullopt;
  return feed;
}

Bytes encode(const std::vector<ResetRecord>& records) {
  Writer out;
  out.u64(records.size());
  for (const auto& record : records) {
    out.text(record.boot_id);
    out.i64(record.reset.time.seconds);
    write_message(out, record.reset.reason);
    out.text(record.next_boot_id);
  }
  return with_checksum(out);
}

std::optional<std::vector<ResetRecord>> decode_reset_records(BytesView bytes) {
  auto in = checked_fields(bytes);
  std::vector<ResetRecord> records(in.count(in.u64(), 16));
  for (auto& record : records) record = {in.text(), {WallTime{in.i64()}, read_message(in)}, in.text()};
  if (!in.ok()) return std::nullopt;
  return records;
}

}  // namespace relevo::watchdog
