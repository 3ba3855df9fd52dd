// The IDs and values that earlier releases returned in `said` are part of /relevo/v1. These tests pin them.
#include <algorithm>
#include <catch2/catch.hpp>
#include <map>
#include <set>

#include "cli/hostd/api/legacy_message_ids.hpp"
#include "cli/hostd/api/said.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/catalogue.hpp"

namespace relevo::cli::hostd::api {
namespace {

/// Returns the sets of value names of each ID of a release, except for retired IDs. `-` is the empty set.
std::map<std::string, std::set<std::string>> pinned_ids(std::string_view release) {
  std::map<std::string, std::set<std::string>> ids;
  for (const auto& line :
       split(io::read_file(fmt::format("{}/message_ids_{}.txt", MESSAGE_IDS_DIR, release)).value(), '\n'))
    if (const auto fields = words(line); !fields.empty() && fields[0] != "#" && fields[0] != "retired")
      ids[fields[0]].insert(fields.begin() + 1, fields.end());
  REQUIRE(ids.size() > 400);
  return ids;
}

/// Returns a message of the catalogue. Each argument that is not given has its own name as its text.
UserMessage message_with_code(std::string_view code, const std::map<std::string_view, UserMessage>& given = {}) {
  std::vector<UserMessage> arguments;
  for (const auto name : find_in_catalogue(code).value().argument_names())
    arguments.push_back(given.contains(name) ? given.at(name) : verbatim(name));
  return {MessageId{code}, std::move(arguments)};
}

nlohmann::json said_for_message(const UserMessage& message) {
  MessageIndex index;
  index.add(message);
  return index.with_said(nlohmann::json::object()).at("said");
}

/// Writes an entry as `id(name=value name=value)`.
std::string outline_of(const nlohmann::json& value) {
  if (value.is_string()) return value.get<std::string>();
  std::vector<std::string> parts;
  for (const auto& [name, part] : (value.is_array() ? value : value.at("values")).items())
    parts.push_back((value.is_array() ? "" : name + "=") + outline_of(part));
  return fmt::format("{}({})", value.is_array() ? "" : value.at("id").get<std::string>(), join(parts, " "));
}

std::string legacy_outline(const UserMessage& message) { return outline_of(said_for_message(message).at(0)); }

}  // namespace

TEST_CASE("message IDs: each ID of a release with a catalogue keeps its values", "[hostd_page]") {
  for (const auto& [code, values] : pinned_ids(GENERATE("d7ada0de", "698a7f79", "457020f4"))) {
    CAPTURE(code);
    const auto entry = find_in_catalogue(code).value_or(CatalogueEntry{});
    CHECK(entry.code == code);
    // A value may be added, like any other field of the API.
    const auto names = entry.argument_list.empty() ? "-," : std::string(entry.argument_list) + ",";
    CHECK(std::ranges::any_of(values, [&](const std::string& old) { return names.starts_with(old + ","); }));
  }
}

TEST_CASE("message IDs: each ID of release 00b17e40 has a row with the same values", "[hostd_page]") {
  auto pinned = pinned_ids("00b17e40");
  auto without_row = pinned;
  pinned.merge(pinned_ids("d7ada0de"));
  for (const auto& row : legacy_message_ids()) {
    CAPTURE(row.code, row.id);
    std::set<std::string> names;
    for (const auto& value : split(row.values, '|'))
      if (!value.empty()) names.insert(value.substr(0, value.find_first_of("+!=.")));
    const auto listed = names.empty() ? "-" : join(std::vector(names.begin(), names.end()), ",");
    CHECK((pinned.contains(std::string(row.id)) && pinned.at(std::string(row.id)).contains(listed)));
    without_row.erase(std::string(row.id));
  }
  for (const auto& [id, values] : without_row) FAIL_CHECK(id << " has no row");
}

TEST_CASE("message IDs: the legacy rows are sorted, and name only existing codes and arguments", "[hostd_page]") {
  CHECK(std::ranges::is_sorted(legacy_message_ids(), {}, &LegacyMessageId::code));
  for (const auto& row : legacy_message_ids()) {
    CAPTURE(row.code, row.id);
    const auto entry = find_in_catalogue(row.code).value_or(CatalogueEntry{});
    CHECK(entry.code == row.code);
    const auto check_argument = [&](std::string_view path) {
      CHECK(entry.position_of(path.substr(0, path.find_first_of("+!=.}"))));
    };
    if (!row.condition.empty()) check_argument(row.condition);
    for (const auto& value : split(fmt::format("{}|{}", row.values, row.appended_to), '|')) {
      if (!value.empty() && value.find('=') == std::string::npos) check_argument(value);
      for (auto at = value.find('{'); at != std::string::npos; at = value.find('{', at + 1))
        check_argument(value.substr(at + 1));
    }
  }
}

TEST_CASE("message IDs: the legacy entry precedes the current entry, and both have the same text", "[hostd_page]") {
  const auto said = said_for_message(message_with_code("event.resource_started"));
  REQUIRE(said.size() == 2);
  CHECK(outline_of(said[0]) == "started(place=node resource=resource)");
  CHECK(outline_of(said[1]) == "event.resource_started(node=node resource=resource)");
  CHECK(said[0].at("replaced_by") == said[1].at("id"));
  CHECK(said[0].at("text") == said[1].at("text"));
}

TEST_CASE("message IDs: a refused restart also has the ID of release d7ada0de", "[hostd_page]") {
  CHECK(legacy_outline(message_with_code("procedure.restart_not_running")) ==
        "http_api.change_restart_impossible(resource=resource)");
}

TEST_CASE("message IDs: a message that release 00b17e40 did not have has no legacy entry", "[hostd_page]") {
  const auto newer = message_with_code("event.safe_mode_ended");
  CHECK(said_for_message(newer).size() == 1);
  CHECK(said_for_message(message_with_code("general.context", {{"cause", newer}})).size() == 1);
  CHECK(legacy_outline(message_with_code("event.quorum_lost", {{"why", newer}})) ==
        "quorum_lost(why=" + newer.text() + ")");
}

TEST_CASE("message IDs: a legacy value is a string or an entry, as it was in its release", "[hostd_page]") {
  const auto code = message_with_code("event.result_code");
  CHECK(legacy_outline(message_with_code("event.operation_failed", {{"why", code}})) ==
        "failed(place=node resource=resource task=task why=code(code=rc))");
  CHECK(said_for_message(message_with_code("event.fence_requested", {{"suffix", code}}))[0]["values"]["reason"] ==
        code.text());
  CHECK(legacy_outline(message_with_code("event.node_fenced")) == "fenced(action=action by=delegatedevices node=node)");
  CHECK(legacy_outline(join_messages({code, code}, "; ")) == "several(between=;  parts=(code(code=rc) code(code=rc)))");
}

TEST_CASE("message IDs: an argument can select the legacy ID", "[hostd_page]") {
  CHECK(legacy_outline(message_with_code("status.failure_reason", {{"operation", verbatim("probe")}})) ==
        "monitor_said(reason=reason)");
  CHECK(legacy_outline(message_with_code("status.action_on_node", {{"action", message_with_code("status.stop")}})) ==
        "action_stop(more= place=node resource=resource)");
}

TEST_CASE("message IDs: an appended phrase is the value `more` of the legacy entry", "[hostd_page]") {
  const auto due = message_with_code("explain.change_with_reason", {{"change", message_with_code("explain.starts")}});
  CHECK(legacy_outline(due) == "starts(more=more_due(why=reason) node=node)");
  CHECK(said_for_message(due)[0]["text"] == due.text());
  CHECK(legacy_outline(message_with_code("explain.change_blocked", {{"change", due}})) ==
        "starts(more=more_due_later(why=reason) node=node)");
  CHECK(
      legacy_outline(message_with_code("event.plan_promote", {{"details", message_with_code("scheduler.details_role")},
                                                              {"suffix", message_with_code("event.plan_blocked")}})) ==
      "plan_promote(change=role_at(more=more_later() place=node) resource=resource)");
  CHECK(legacy_outline(join_messages(
            {message_with_code("quorum.votes_with_arbiter"), message_with_code("quorum.has_tie_breaker")}, "; ")) ==
        "votes(all=expected here=votes more=arbiter_voted(more=breaks_ties()) needed=needed)");
}

}  // namespace relevo::cli::hostd::api
