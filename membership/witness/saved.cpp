// The changes and the file format of a node's state.
#include "membership/witness/saved.hpp"

namespace relevo::witness {
namespace {

constexpr std::string_view file_header = "relevo witness state 1\n";
constexpr std::size_t longest_chain = 8;

}  // namespace

std::optional<Record> Saved::stored() const { return chain.empty() ? std::nullopt : std::optional(chain.back()); }

void Saved::append(const Record& record) {
  if (stored() != record) chain.push_back(record);
  // Each reboot of a lone node adds a claim. The peer is stopped by one of the first records, so those must stay.
  if (chain.size() > longest_chain) chain.erase(chain.end() - 2);
}

void Saved::discard_log() {
  if (!chain.empty()) {
    discarded = {chain.back().at.log, oldest};
    discarded_end = chain.back().at.number + 3;
  }
  chain.clear();
  is_stale = false;
  oldest = 1;
}

Bytes encode(const Saved& saved) {
  Writer out;
  out.raw(as_bytes(file_header));
  out.u64(saved.device_id);
  out.u8(static_cast<std::uint8_t>(saved.chain.size()));
  for (const auto& record : saved.chain) write(out, record);
  out.boolean(saved.is_stale);
  out.boolean(saved.is_suspended);
  for (const auto number : {saved.oldest, saved.discarded.log, saved.discarded.number, saved.discarded_end,
                            saved.unblocks, saved.races_to_pass})
    out.u64(number);
  out.boolean(saved.had_forced_quorum);
  return out.take();
}

Bytes encode(const Hold& hold) {
  Writer out;
  out.bytes(encode(hold.saved));
  out.boolean(hold.is_settled);
  return out.take();
}

std::optional<Saved> decode_saved(BytesView bytes) {
  Reader in(bytes);
  if (as_text(in.raw(file_header.size())) != file_header) return std::nullopt;
  Saved saved{in.u64()};
  for (auto count = in.u8(); count > 0; --count) {
    const auto record = read_record(in);
    if (!record) return std::nullopt;
    saved.chain.push_back(*record);
  }
  saved.is_stale = in.boolean();
  saved.is_suspended = in.boolean();
  saved.oldest = in.u64();
  saved.discarded = {in.u64(), in.u64()};
  saved.discarded_end = in.u64();
  saved.unblocks = in.u64();
  saved.races_to_pass = in.u64();
  saved.had_forced_quorum = in.boolean();
  return in.ok() ? std::optional(saved) : std::nullopt;
}

std::optional<Hold> decode_hold(BytesView bytes) {
  Reader in(bytes);
  const auto saved = decode_saved(in.bytes());
  const bool is_settled = in.boolean();
  if (!in.ok() || !saved || saved->chain.empty()) return std::nullopt;
  return Hold{*saved, is_settled};
}

}  // namespace relevo::witness
