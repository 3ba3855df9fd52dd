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

}  // namespace

Bytes encode(const Job& job) {
  const auto& [store, request] = job;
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
  return out.take();
}

Bytes encode(const Answer& answer) {
  Writer out;
  out.u64(answer.id);
  out.u8(static_cast<std::uint8_t>(answer.kind));
  out.text(answer.body);
  out.text(answer.error.text());
  out.text(encode_message(answer.error));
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
  if (!in.ok() || job.request.kind > Request::Kind::remove || !is_object_name(job.request.name)) return std::nullopt;
  return job;
}

std::optional<Answer> decode_answer(BytesView bytes) {
  Reader in(bytes);
  Answer answer{in.u64(), static_cast<Answer::Kind>(in.u8()), in.text(longest_object)};
  const auto text = in.text();
  if (answer.kind == Answer::Kind::failed) answer.error = decode_message(in.text(), text);
  return in.ok() && answer.kind <= Answer::Kind::failed ? std::optional(answer) : std::nullopt;
}

}  // namespace relevo::witness
