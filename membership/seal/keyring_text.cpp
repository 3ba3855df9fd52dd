// The keyring's file: a header line, then `key ID STATE CREATED SECRET` for each key. Strict: what is not understood
// is refused with its line, because a half-understood key file would cut a node off.
#include <sodium.h>

#include <chrono>

#include "common/base/assert.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/keys.hpp"
#include "membership/seal/keyring.hpp"

namespace relevo::seal {

namespace {

constexpr std::string_view header_word = "relevo-keyring";
constexpr std::string_view header_line = "relevo-keyring 1";
constexpr int base64_variant = sodium_base64_VARIANT_ORIGINAL;

/// The bytes of a base64 word of at most `limit` bytes; empty when it is none.
Secret from_base64(std::string_view text, std::size_t limit) {
  Secret room(limit);
  std::size_t size = 0;
  if (sodium_base642bin(room.data(), limit, text.data(), text.size(), nullptr, &size, nullptr, base64_variant) != 0) return {};
  return Secret::copy_of(room.view().first(size));
}

void append_base64(std::string& out, BytesView bytes) {
  const auto before = out.size();
  const auto room = sodium_base64_encoded_len(bytes.size(), base64_variant);
  out.resize(before + room);
  sodium_bin2base64(out.data() + before, room, bytes.data(), bytes.size(), base64_variant);
  out.pop_back();  // the closing zero
}

/// For an error's text: the word, unless it is long enough to be a secret in the wrong place.
UserMessage shown(std::string_view word) {
  constexpr std::size_t longest = 24;  // a secret has 44 letters
  return word.size() <= longest ? verbatim(fmt::format("'{}'", word)) : msg::keys::hidden_word(word.size());
}

std::optional<KeyState> parse_state(std::string_view word) {
  for (const auto state : {KeyState::accept, KeyState::active, KeyState::retire})
    if (word == name(state)) return state;
  return std::nullopt;
}

/// The parts of a line between single blanks, without copies: one of them is a secret.
std::vector<std::string_view> parts_of(std::string_view line) {
  std::vector<std::string_view> parts;
  for (std::size_t at = 0; parts.size() < 8;) {
    const auto end = line.find(' ', at);
    parts.push_back(line.substr(at, end - at));
    if (end == std::string_view::npos) break;
    at = end + 1;
  }
  return parts;
}

Result<KeyEntry> parse_key(std::string_view line) {
  const auto parts = parts_of(line);
  if (parts.size() != 5 || parts[0] != "key") return fail(ErrorKind::invalid, msg::keys::line_malformed());
  const auto id = parse_uint(parts[1]);
  if (!id || *id < 1 || *id > 255) return fail(ErrorKind::invalid, msg::keys::invalid_id(shown(parts[1])));
  const auto state = parse_state(parts[2]);
  if (!state) return fail(ErrorKind::invalid, msg::keys::invalid_state(shown(parts[2])));
  const auto created = parse_time(parts[3]);
  if (!created) return fail(ErrorKind::invalid, msg::keys::invalid_time(shown(parts[3])));
  auto secret = from_base64(parts[4], condensed_key_size);
  Fingerprint fingerprint{};
  if (*state == KeyState::retire && secret.size() == fingerprint.size()) {
    std::copy_n(secret.data(), fingerprint.size(), fingerprint.begin());
    return KeyEntry{static_cast<std::uint8_t>(*id), *state, *created, fingerprint, {}};
  }
  if (secret.size() != ring_key_size && secret.size() != condensed_key_size)
    return fail(ErrorKind::invalid, msg::keys::invalid_secret(*id, ring_key_size));
  if (std::all_of(secret.view().begin(), secret.view().end(), [&](std::uint8_t b) { return b == secret.data()[0]; }))
    return fail(ErrorKind::invalid, msg::keys::secret_insecure(*id));
  return make_entry(static_cast<std::uint8_t>(*id), *state, *created, std::move(secret));
}

/// What must hold between the entries, checked as each one comes.
Status check_against(const Keyring& ring, const KeyEntry& entry) {
  if (ring.entries.size() >= max_keys) return fail(ErrorKind::invalid, msg::keys::too_many_entries(max_keys));
  if (ring.find(entry.fingerprint) != nullptr) return fail(ErrorKind::invalid, msg::keys::duplicate_key(entry.id));
  if (entry.state == KeyState::active && ring.active() != nullptr)
    return fail(ErrorKind::invalid, msg::keys::two_active_keys(ring.active()->id, entry.id));
  return {};
}

Result<Keyring> parse_ring(std::string_view text, std::string_view file) {
  Keyring ring;
  const auto wrong = [&](std::size_t line, const UserMessage& what) {
    return fail(ErrorKind::invalid, msg::keys::keyring_line_invalid(file, line, what));
  };
  std::size_t number = 0;
  while (!text.empty()) {
    const auto end = text.find('\n');
    if (end == std::string_view::npos) return wrong(number + 1, msg::keys::line_truncated());
    const auto line = text.substr(0, end);
    text.remove_prefix(end + 1);
    if (++number == 1) {
      if (line != header_line) return wrong(1, msg::keys::header_invalid(header_line));
      continue;
    }
    if (line.empty() || line[0] == '#') continue;
    auto entry = parse_key(line);
    if (!entry) return wrong(number, entry.error().reason);
    if (auto good = check_against(ring, *entry); !good) return wrong(number, good.error().reason);
    ring.entries.push_back(std::move(*entry));
  }
  if (ring.active() == nullptr) return fail(ErrorKind::invalid, msg::keys::keyring_without_active_key(file));
  ring.sort();
  return ring;
}

}  // namespace

Result<Keyring> read_key_file(BytesView content, std::string_view file) {
  if (as_text(content).starts_with(header_word)) {
    if (content.size() > max_key_file)
      return fail(ErrorKind::invalid, msg::keys::keyring_too_long(file, content.size(), max_key_file));
    return parse_ring(as_text(content), file);
  }
  auto raw = read_authkey(content, file);
  if (!raw) return pass(raw.error());
  return Keyring(*raw);
}

Secret keyring_text(const Keyring& ring) {
  std::string out;
  out.reserve(2 * max_key_file);  // never moved, so that no copy of a secret is left behind
  out += fmt::format(
      "{}\n# Cluster keys. Keep this file secret (mode 0400) and identical on all nodes.\n# key ID STATE CREATED "
      "SECRET\n",
      header_line);
  for (const auto& e : ring.entries) {
    RELEVO_ASSERT(e.id != 0, "a key in the keyring has no ID");
    out += fmt::format("key {} {} {} ", e.id, name(e.state), time_text(e.created));
    append_base64(out, e.state == KeyState::retire ? BytesView(e.fingerprint) : e.secret.view());
    out += '\n';
  }
  auto text = Secret::copy_of(as_bytes(out));
  wipe(out);
  return text;
}

std::string time_text(std::int64_t seconds) {
  if (seconds == 0) return "-";
  const std::chrono::sys_seconds at{std::chrono::seconds(seconds)};
  const auto day = std::chrono::floor<std::chrono::days>(at);
  const std::chrono::year_month_day date(day);
  const std::chrono::hh_mm_ss clock(at - day);
  return fmt::format("{:04}-{:02}-{:02}T{:02}:{:02}:{:02}Z", static_cast<int>(date.year()), static_cast<unsigned>(date.month()),
                     static_cast<unsigned>(date.day()), clock.hours().count(), clock.minutes().count(), clock.seconds().count());
}

std::optional<std::int64_t> parse_time(std::string_view text) {
  if (text == "-") return 0;
  constexpr std::string_view shape = "0000-00-00T00:00:00Z";
  if (text.size() != shape.size()) return std::nullopt;
  for (std::size_t i = 0; i < shape.size(); ++i) {
    const bool digit = text[i] >= '0' && text[i] <= '9';
    if (shape[i] == '0' ? !digit : text[i] != shape[i]) return std::nullopt;
  }
  const auto number = [&](std::size_t at, std::size_t size) {
    int value = 0;
    for (std::size_t i = at; i < at + size; ++i) value = value * 10 + (text[i] - '0');
    return value;
  };
  const std::chrono::year_month_day date{std::chrono::year(number(0, 4)), std::chrono::month(static_cast<unsigned>(number(5, 2))),
                                         std::chrono::day(static_cast<unsigned>(number(8, 2)))};
  if (!date.ok() || number(11, 2) > 23 || number(14, 2) > 59 || number(17, 2) > 59) return std::nullopt;
  const auto days = std::chrono::sys_days(date).time_since_epoch();
  const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(days).count() + number(11, 2) * 3600 + number(14, 2) * 60 + number(17, 2);
  return seconds > 0 ? std::optional<std::int64_t>(seconds) : std::nullopt;
}

}  // namespace relevo::seal
