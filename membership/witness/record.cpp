// An object has one line of text: `relevo-witness 1 LOG NUMBER KIND NODE NONCE`.
#include "membership/witness/record.hpp"

#include <fmt/format.h>

#include <array>
#include <string>

#include "common/base/text.hpp"

namespace relevo::witness {
namespace {

constexpr std::array<std::string_view, 3> kind_names{"open", "claim", "forced"};

std::string object_name(Position position) { return fmt::format("{:016x}/{:010}", position.log, position.number); }

std::string object_text(const Record& record) {
  return fmt::format("relevo-witness 1 {:016x} {} {} {} {}\n", record.at.log, record.at.number,
                     kind_names.at(static_cast<std::size_t>(record.kind)), record.author.value, record.nonce);
}

}  // namespace

Request create_request(const Record& record) {
  return {.kind = Request::Kind::create, .name = object_name(record.at), .body = object_text(record)};
}

Request read_request(Position position) { return {.kind = Request::Kind::read, .name = object_name(position)}; }

Request remove_request(Position position) { return {.kind = Request::Kind::remove, .name = object_name(position)}; }

std::optional<Record> record_in(const Answer& answer, Position position) {
  const auto fields = words(answer.body);
  if (answer.kind != Answer::Kind::done || fields.size() != 7) return std::nullopt;
  const NodeId author(static_cast<std::uint32_t>(parse_uint(fields[5]).value_or(0)));
  // Only the exact text counts, so a truncated object or a copy from another position is unreadable.
  for (const auto kind : {Record::Kind::open, Record::Kind::claim, Record::Kind::forced}) {
    const Record record{position, kind, author, parse_uint(fields[6]).value_or(0)};
    if (object_text(record) == answer.body) return record;
  }
  return std::nullopt;
}

void write(Writer& out, const std::optional<Record>& record) {
  out.boolean(record.has_value());
  if (!record) return;
  out.u64(record->at.log);
  out.u64(record->at.number);
  out.u8(static_cast<std::uint8_t>(record->kind));
  out.u32(record->author.value);
  out.u64(record->nonce);
}

std::optional<Record> read_record(Reader& in) {
  if (!in.boolean()) return std::nullopt;
  const Record record{{in.u64(), in.u64()}, static_cast<Record::Kind>(in.u8()), NodeId(in.u32()), in.u64()};
  return in.ok() && record.kind <= Record::Kind::forced ? std::optional(record) : std::nullopt;
}

}  // namespace relevo::witness
