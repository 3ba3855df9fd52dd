// Tests for the member `said`, which gives the web UI the code and the arguments of each English text in a response.
#include <catch2/catch.hpp>
#include <string>

#include "cli/hostd/api/fields.hpp"
#include "cli/hostd/api/responses.hpp"
#include "cli/hostd/api/said.hpp"
#include "common/message/codec.hpp"
#include "common/message/codes/api.hpp"
#include "common/message/codes/change.hpp"
#include "common/message/codes/event.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/status.hpp"

using namespace relevo;
using namespace relevo::cli::hostd::api;
using nlohmann::json;

namespace {

/// Returns the entries with current IDs. test_message_ids.cpp tests those with legacy IDs.
json current_entries(const json& said) {
  auto entries = json::array();
  for (const auto& entry : said)
    if (!entry.contains("replaced_by")) entries.push_back(entry);
  return entries;
}

json said_of(const MessageIndex& index) { return current_entries(index.with_said(json::object())["said"]); }

/// Returns the entry of `said` for one message.
json entry_for(const UserMessage& message, const std::vector<events::Entry>& history = {}) {
  MessageIndex index(history);
  CHECK(index.add(message) == message.text());
  const auto said = said_of(index);
  REQUIRE(said.size() == 1);
  CHECK(said[0]["text"] == message.text());
  return said[0];
}

}  // namespace

TEST_CASE("said: an entry has the code and the arguments, including nested messages", "[hostd_page]") {
  const auto started = msg::event::resource_started("VIP", "n1");
  CHECK(entry_for(started) == json{{"id", "event.resource_started"},
                                   {"values", {{"resource", "VIP"}, {"node", "n1"}}},
                                   {"text", started.text()}});
  const auto failed = entry_for(
      msg::event::operation_failed("monitor", "VIP", "n1", msg::event::result_code_and_reason(1, "no route")));
  CHECK(failed.at("values").at("why").at("values") == json{{"rc", "1"}, {"why", "no route"}});
  CHECK(entry_for(msg::event::node_fenced("n1", "off", UserMessage(), UserMessage())).at("values").at("delegate") ==
        "");
}

TEST_CASE("said: a list has parts and a separator", "[hostd_page]") {
  const auto list = entry_for(join_messages({msg::event::node_lost("n1"), verbatim("other")}, "\n"));
  CHECK(list.at("id") == "list");
  CHECK(list.at("values").at("between") == "\n");
  CHECK(list.at("values").at("parts") == json::array({entry_for(msg::event::node_lost("n1")), "other"}));
}

TEST_CASE("said: each text is listed once, and verbatim text is not listed", "[hostd_page]") {
  MessageIndex index;
  const auto lost = msg::event::node_lost("n1");
  const json response{
      {"what", index.add_all({lost, lost, verbatim(msg::event::node_lost("n2").text()), UserMessage()})},
      {"name", json::array({"event.node_lost", "n3"})}};
  auto result = index.with_said(response);
  CHECK(current_entries(result["said"]).size() == 1);
  result.erase("said");
  CHECK(result == response);
  index.clear();
  CHECK(said_of(index) == json::array());
}

TEST_CASE("said: a deeply nested message ends in its text", "[hostd_page]") {
  auto message = msg::event::node_lost("n1");
  for (int i = 0; i < 2 * max_message_depth; ++i) message = msg::general::context("a", message);
  int depth = 0;
  for (auto entry = entry_for(message); entry.is_object(); entry = json(entry["values"]["cause"])) ++depth;
  CHECK(depth == max_message_depth);
}

TEST_CASE("said: a reason that is stored as text gets the code of an equal message in the history", "[hostd_page]") {
  const auto reason = msg::event::result_code(7);
  const std::vector history{events::event_entry({1}, {msg::event::operation_failed("start", "VIP", "n1", reason)})};
  MessageIndex index(history);
  CHECK(index.with_code(verbatim(reason.text())) == reason);
  CHECK(index.with_code(verbatim(reason.text() + "0")).code().empty());
  const auto values = entry_for(msg::status::failure_reason(reason.text(), reason.text()), history)["values"];
  CHECK(values.at("reason").at("id") == "event.result_code");
  CHECK(values.at("operation") == reason.text());  // only reasons are looked up
}

TEST_CASE("said: changes of standby, maintenance and move constraints have summaries", "[hostd_page]") {
  const auto location = msg::change::location_constraint();
  CHECK(entry_for(msg::change::set("n1", "standby", "on"))["id"] == "api.change_standby_on");
  CHECK(summarize_change(msg::change::unset("n1", "standby", "on")) == msg::api::change_standby_off("n1"));
  CHECK(summarize_change(msg::change::changed("n1", "maintenance", "true", "false")) ==
        msg::api::change_maintenance_on("n1"));
  CHECK(summarize_change(msg::change::set("n1", "maintenance", "off")) == msg::api::change_maintenance_off("n1"));
  CHECK(summarize_change(msg::change::created("cli-prefer-VIP", location)) == msg::api::change_move_requested("VIP"));
  CHECK(summarize_change(msg::change::created("cli-ban-VIP-on-n1", location)) ==
        msg::api::change_ban_requested("VIP", "n1"));
  CHECK(summarize_change(msg::change::deleted("cli-ban-VIP-on-n1", location)) == msg::api::change_move_cleared("VIP"));
  for (const auto& other :
       {msg::change::set("n1", "rack", "on"), msg::change::unset("n1", "standby", "off"),
        msg::change::created("cli-prefer-VIP", "group"), msg::change::created("cli-ban-x", location)})
    CHECK(summarize_change(other) == other);
}

TEST_CASE("said: only the client names of the web UI are translated", "[hostd_page]") {
  MessageIndex index;
  CHECK(index.add_client("pcs") == "pcs");
  CHECK(index.add_client("web page") == "web page");
  CHECK(said_of(index) ==
        json::array({{{"id", "api.client_web_ui"}, {"values", json::object()}, {"text", "web page"}}}));
  const auto fence = entry_for(msg::event::fence_requested("n2", "off", "ana (web page)", "n1", UserMessage()));
  CHECK(fence.at("values").at("client").at("values").at("user") == "ana");
}

TEST_CASE("said: an error response lists its message and the messages of its details", "[hostd_page]") {
  MessageIndex index;
  const json details{{"rest", index.add(msg::api::no_explanation("VIP"))}};
  const auto error =
      json::parse(error_response(400, "invalid", msg::api::role_invalid(), details, index).body)["error"];
  CHECK(error.at("message") == msg::api::role_invalid().text());
  CHECK(error.at("details") == details);
  CHECK(current_entries(error.at("said")).size() == 2);
}

TEST_CASE("said: each meta attribute of a form has a translatable description", "[hostd_page]") {
  MessageIndex index;
  const auto fields = meta_attribute_fields_json("clone", index);
  CHECK(said_of(index).size() == fields.size());
}
