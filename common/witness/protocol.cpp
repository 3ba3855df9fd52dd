// The format of the packets.
#include "common/witness/protocol.hpp"

#include <algorithm>

#include "common/config/witness_stores.hpp"
#include "common/message/codec.hpp"

namespace relevo::witness {
namespace {

bool is_object_name(const std::string& name) {
  return name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-/") == std::string::npos &&
         std::ranges::count(name, '/') == 1 && name.front() != '/' && name.back() != '/';
}

void write_learned(Writer& out, const Learned& learned) {
  out.boolean(learned.names_missing_objects);
  out.u32(static_cast<std::uint32_t>(learned.addresses.size()));
  for (const auto& [host, addresses] : learned.addresses) {
    out.text(host);
    out.u32(static_cast<std::uint32_t>(addresses.size()));
    for (const auto& address : addresses) out.text(address);
  }
}

/// The packets and files of release 0.4.0 end before these fields.
Learned read_learned(Reader& in) {
  constexpr std::size_t length_size = 4;
  Learned learned;
  if (in.left() == 0) return learned;
  learned.names_missing_objects = in.boolean();
  for (auto hosts = in.count(in.u32(), length_size); hosts > 0; --hosts) {
    auto& addresses = learned.addresses[in.text()];
    for (auto count = in.count(in.u32(), length_size); count > 0; --count) addresses.push_back(in.text());
  }
  return learned;
}

}  // namespace

Bytes encode(const Job& job) {
  const auto& [store, request, learned] = job;
  Writer out;
  out.u64(request.id);
  out.u8(static_cast<std::uint8_t>(request.kind));
  const std::string type(config::store_type(store.config).name);
  for (const auto* text : {&request.name, &request.body, &type, &store.config.location, &store.config.region})
    out.text(*text);
  out.boolean(store.files.has_value());
  if (store.files) {
    out.text(store.files->credentials);
    out.text(store.files->ca);
  }
  out.boolean(store.is_candidate);
  out.boolean(store.new_connection);
  write_learned(out, learned);
  return out.take();
}

Bytes encode(const JobResult& result) {
  const auto& answer = result.answer;
  Writer out;
  out.u64(answer.id);
  out.u8(static_cast<std::uint8_t>(answer.kind));
  out.text(answer.body);
  out.text(answer.error.text());
  out.text(encode_message(answer.error));
  write_learned(out, result.learned);
  return out.take();
}

Bytes encode(const KnownStore& store) {
  Writer out;
  out.text(store.location);
  out.text(store.id);
  write_learned(out, store.learned);
  return out.take();
}

std::optional<Job> decode_job(BytesView bytes) {
  Reader in(bytes);
  Job job;
  job.request = {in.u64(), static_cast<Request::Kind>(in.u8()), in.text(), in.text(longest_object)};
  const auto* type = config::find_store_type(in.text());
  if (type == nullptr) return std::nullopt;
  job.store.config = {type->id, in.text(), in.text()};
  if (in.boolean()) job.store.files = StoreFiles{in.text(), in.text()};
  job.store.is_candidate = in.boolean();
  job.store.new_connection = in.boolean();
  job.learned = read_learned(in);
  if (!in.ok() || job.request.kind > Request::Kind::remove || !is_object_name(job.request.name)) return std::nullopt;
  return job;
}

std::optional<JobResult> decode_result(BytesView bytes) {
  Reader in(bytes);
  Answer answer{in.u64(), static_cast<Answer::Kind>(in.u8()), in.text(longest_object)};
  const auto text = in.text();
  const auto message = in.text();
  if (answer.kind == Answer::Kind::failed) answer.error = decode_message(message, text);
  const JobResult result{answer, read_learned(in)};
  return in.ok() && answer.kind <= Answer::Kind::failed ? std::optional(result) : std::nullopt;
}

std::optional<KnownStore> decode_known_store(BytesView bytes) {
  Reader in(bytes);
  const KnownStore store{in.text(), in.text(), read_learned(in)};
  return in.ok() ? std::optional(store) : std::nullopt;
}

}  // namespace relevo::witness
