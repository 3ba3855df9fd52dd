// A greedy comparison of lines. Its cost is linear, and it need not find the shortest difference.
#include "resmgr/client/differences.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <unordered_map>

#include "common/io/unix_socket.hpp"
#include "common/message/codes/client.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::resmgr {
namespace {

/// Returns the line that starts at `offset`, including its line feed.
std::string_view line_at(std::string_view text, std::size_t offset) {
  return text.substr(offset, std::min(text.find('\n', offset), text.size() - 1) + 1 - offset);
}

/// Returns the text for which an element of `cib_changes` stands, or nothing if the element is invalid.
std::optional<std::string_view> text_of_part(const nlohmann::json& part, std::string_view previous) {
  if (part.is_string()) return part.get_ref<const std::string&>();
  if (!part.is_array() || part.size() != 2 || !part[0].is_number_unsigned() || !part[1].is_number_unsigned())
    return std::nullopt;
  const auto offset = part[0].get<std::size_t>(), length = part[1].get<std::size_t>();
  if (offset > previous.size() || length > previous.size() - offset) return std::nullopt;
  return previous.substr(offset, length);
}

}  // namespace

nlohmann::json cib_changes(std::string_view before, std::string_view after) {
  std::unordered_map<std::string_view, std::size_t> offsets;
  for (std::size_t at = 0; at < before.size();) at += offsets.try_emplace(line_at(before, at), at).first->first.size();
  auto parts = nlohmann::json::array();
  for (std::size_t at = 0; at < after.size();) {
    const auto line = line_at(after, at);
    auto length = line.size();
    if (const auto known = offsets.find(line); known != offsets.end()) {
      while (at + length < after.size()) {
        const auto next = line_at(after, at + length);
        if (!before.substr(known->second + length).starts_with(next)) break;
        length += next.size();
      }
      parts.push_back({known->second, length});
    } else if (!parts.empty() && parts.back().is_string()) {
      parts.back().get_ref<std::string&>() += line;
    } else {
      parts.push_back(line);
    }
    at += length;
  }
  return parts;
}

Result<Snapshot> snapshot_from_event(const nlohmann::json& event, std::string_view previous_cib) {
  auto snapshot = snapshot_from(event);
  const auto changes = event.find("cib_changes");
  if (changes == event.end()) return snapshot;
  if (!changes->is_array()) return fail(ErrorKind::invalid, msg::client::update_invalid());
  snapshot.cib.clear();
  for (const auto& part : *changes) {
    const auto text = text_of_part(part, previous_cib);
    if (!text || snapshot.cib.size() + text->size() > io::max_frame)
      return fail(ErrorKind::invalid, msg::client::update_invalid());
    snapshot.cib += *text;
  }
  return snapshot;
}

}  // namespace relevo::resmgr
