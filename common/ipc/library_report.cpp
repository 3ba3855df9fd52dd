// Encodes and decodes the report for Corosync's libraries.
#include "common/ipc/library_report.hpp"

#include <algorithm>

#include "common/ipc/membership.hpp"
#include "common/message/codes/membership.hpp"

namespace relevo::ipc {
namespace {

void write_count(Writer& out, std::size_t count) { out.u32(static_cast<std::uint32_t>(count)); }

void write_address(Writer& out, const Address& address) {
  out.boolean(address.family == Address::Family::v6);
  out.raw(address.bytes);
  out.u16(address.port);
  out.u32(address.scope);
}

Address read_address(Reader& in) {
  Address address;
  address.family = in.boolean() ? Address::Family::v6 : Address::Family::v4;
  std::ranges::copy(in.raw(address.bytes.size()), address.bytes.begin());
  address.port = in.u16();
  address.scope = in.u32();
  return address;
}

/// Calls `read_one` for each element of a list. An element has at least four bytes.
void read_list(Reader& in, const auto& read_one) {
  for (auto left = in.count(in.u32(), 4); left > 0 && in.ok(); --left) read_one();
}

}  // namespace

Bytes encode(const LibraryReport& report) {
  Writer out;
  write_count(out, report.addresses.size());
  for (const auto& [node, addresses] : report.addresses) {
    out.u32(node.value);
    write_count(out, addresses.size());
    for (const auto& address : addresses) write_address(out, address);
  }
  write_count(out, report.arrivals.size());
  for (const auto& arrival : report.arrivals) {
    out.u64(arrival.ring);
    out.i64(arrival.age.count());
    write_count(out, arrival.nodes.size());
    for (const auto node : arrival.nodes) out.u32(node.value);
    out.boolean(arrival.follows_departure);
  }
  write_count(out, report.processes.size());
  for (const auto& process : report.processes) {
    out.text(process.group);
    out.u32(process.node.value);
    out.u32(process.pid);
  }
  write_count(out, report.incarnations.size());
  for (const auto& [node, incarnation] : report.incarnations) {
    out.u32(node.value);
    out.u64(incarnation);
  }
  write_count(out, report.members.size());
  for (const auto node : report.members) out.u32(node.value);
  out.i64(report.grace.count());
  return out.take();
}

Result<LibraryReport> decode_library_report(BytesView bytes) {
  Reader in(bytes);
  LibraryReport report;
  read_list(in, [&] {
    auto& addresses = report.addresses[NodeId(in.u32())];
    read_list(in, [&] { addresses.push_back(read_address(in)); });
  });
  read_list(in, [&] {
    auto& arrival = report.arrivals.emplace_back();
    arrival.ring = in.u64();
    arrival.age = Duration(in.i64());
    read_list(in, [&] { arrival.nodes.emplace_back(in.u32()); });
    arrival.follows_departure = in.boolean();
  });
  read_list(in, [&] { report.processes.push_back({in.text(max_group_name), NodeId(in.u32()), in.u32()}); });
  read_list(in, [&] { report.incarnations.insert({NodeId(in.u32()), in.u64()}); });
  read_list(in, [&] { report.members.emplace_back(in.u32()); });
  report.grace = Duration(in.i64());
  if (!in.ok()) return fail(ErrorKind::invalid, msg::membership::frame_malformed(library_report));
  return report;
}

}  // namespace relevo::ipc
