// Lines found by their keys and written anew; see edit.hpp.
#include "membership/reload/edit.hpp"

#include <optional>
#include <vector>

#include "common/base/text.hpp"
#include "common/message/codes/membership.hpp"

namespace relevo::reload {
namespace {

using Lines = std::vector<std::string>;

bool opens_section(std::string_view line, std::string_view name) {
  const auto text = trim(line);
  return !text.empty() && text.back() == '{' && trim(text.substr(0, text.size() - 1)) == name;
}

bool has_key(std::string_view line, std::string_view key) {
  const auto colon = line.find(':');
  return colon != std::string_view::npos && trim(line.substr(0, colon)) == key;
}

std::string_view indent_of(std::string_view line) { return line.substr(0, line.find_first_not_of(" \t")); }

void insert_after(Lines& lines, std::size_t place, std::string line) {
  lines.insert(lines.begin() + static_cast<std::ptrdiff_t>(place) + 1, std::move(line));
}

/// Of one node section: where its id stands, if that is the one, and its votes.
struct NodeLines {
  std::optional<std::size_t> id, votes;
};

/// `at` is the line that opens the section, and then the one that closes it.
NodeLines read_node(const Lines& lines, std::size_t& at, NodeId wanted) {
  NodeLines out;
  for (++at; at < lines.size() && trim(lines[at]) != "}"; ++at) {
    const std::string_view line = lines[at];
    if (has_key(line, "nodeid") && parse_uint(trim(line.substr(line.find(':') + 1))) == wanted.value) out.id = at;
    if (has_key(line, "quorum_votes")) out.votes = at;
  }
  return out;
}

}  // namespace

std::string with_version(std::string_view text, std::uint64_t version) {
  const auto line_of = [version](std::string_view indent) { return fmt::format("{}config_version: {}", indent, version); };
  auto lines = split(text, '\n');
  std::optional<std::size_t> totem;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (!totem && opens_section(lines[i], "totem")) totem = i;
    if (!has_key(lines[i], "config_version")) continue;
    lines[i] = line_of(indent_of(lines[i]));
    return join(lines, "\n");
  }
  if (totem) insert_after(lines, *totem, line_of("    "));
  return join(lines, "\n");
}

Result<std::string> with_votes(std::string_view text, NodeId node, std::uint32_t votes) {
  auto lines = split(text, '\n');
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (!opens_section(lines[i], "node")) continue;
    const auto found = read_node(lines, i, node);
    if (!found.id) continue;
    auto line = fmt::format("{}quorum_votes: {}", indent_of(lines[*found.id]), votes);
    if (found.votes) lines[*found.votes] = std::move(line);
    else insert_after(lines, *found.id, std::move(line));
    return join(lines, "\n");
  }
  return fail(ErrorKind::not_found, msg::membership::node_not_listed(node));
}

}  // namespace relevo::reload
