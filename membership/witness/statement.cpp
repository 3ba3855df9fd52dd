// The wire format of a statement.
#include "membership/witness/statement.hpp"

namespace relevo::witness {

Bytes encode(const Statement& statement) {
  const auto& progress = statement.progress;
  Writer out;
  out.u64(progress.cycle);
  out.u8(static_cast<std::uint8_t>(progress.phase));
  write(out, progress.stored);
  for (const auto number :
       {progress.oldest, progress.log_seed, progress.nonce, progress.unblocks, progress.found_unblocks})
    out.u64(number);
  write(out, progress.found);
  for (const bool flag : {progress.has_created, statement.holds, statement.is_stale, statement.is_ready,
                          statement.is_leaving, statement.is_in_sync})
    out.boolean(flag);
  out.u32(statement.active_resources);
  out.text(statement.trouble);
  return out.take();
}

std::optional<Statement> decode_statement(BytesView bytes) {
  Reader in(bytes);
  const Statement statement{.progress = {.cycle = in.u64(),
                                         .phase = static_cast<Phase>(in.u8()),
                                         .stored = read_record(in),
                                         .oldest = in.u64(),
                                         .log_seed = in.u64(),
                                         .nonce = in.u64(),
                                         .unblocks = in.u64(),
                                         .found_unblocks = in.u64(),
                                         .found = read_record(in),
                                         .has_created = in.boolean()},
                            .holds = in.boolean(),
                            .is_stale = in.boolean(),
                            .is_ready = in.boolean(),
                            .is_leaving = in.boolean(),
                            .is_in_sync = in.boolean(),
                            .active_resources = in.u32(),
                            .trouble = in.text()};
  return in.ok() && statement.progress.phase <= Phase::done ? std::optional(statement) : std::nullopt;
}

}  // namespace relevo::witness
