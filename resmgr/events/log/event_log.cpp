// Builds the history entry for a configuration change, and converts entries to and from JSON lines.
#include "resmgr/events/log/event_log.hpp"

#include <nlohmann/json.hpp>

#include "common/base/text.hpp"
#include "common/message/codec.hpp"
#include "common/message/codes/change.hpp"
#include "common/message/parse_json.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/client_name.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/events/log/configuration_summary.hpp"
#include "resmgr/events/log/inverse_patch.hpp"
#include "resmgr/events/log/legacy_text.hpp"
#include "resmgr/model/check_secrets.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::events {
namespace {

constexpr std::uint64_t longest_operation_ms = to_ms(std::chrono::days(365));

/// Returns whether the change only adds or renames nodes and has no author of its own.
/// When a node joins, the cluster adds it to the configuration and leaves the author of the previous change in place.
bool is_made_by_cluster(const cib::Document& before, const cib::Document& after) {
  for (const auto* name : {"cib-last-written", "update-origin", "update-client", "update-user"})
    if (xml::attribute(before.root(), name) != xml::attribute(after.root(), name)) return false;
  if (xml::equal(before.section("nodes"), after.section("nodes")))
    return xml::equal(before.configuration(), after.configuration());
  auto expected = before.clone();
  auto nodes = expected.section("nodes");
  for (const auto& node : after.section("nodes").children("node")) {
    auto known = xml::child(nodes, "node", xml::attribute_or(node, "id"));
    if (!known && !node.first_child()) nodes.append_copy(node);
    if (known) xml::set_attribute(known, "uname", xml::attribute_or(node, "uname"));
  }
  return xml::equal(expected.configuration(), after.configuration());
}

/// A patch addresses elements by name and id, so it cannot tell apart siblings without an id. If it does not restore
/// the previous configuration, the entry keeps that whole configuration instead.
void add_undo(Entry& entry, const cib::Document& before, const cib::Document& after) {
  if (auto patch = cib::difference(after.root(), before.root(), false)) {
    entry.undo = {patch->empty() ? "<diff format=\"2\"/>" : std::move(*patch)};
    const auto restored = reverted(after, entry);
    if (restored && configuration_digest(*restored) == entry.digest_before) return;
  }
  entry.undo = {xml::print(before.configuration())};
}

void set_client(Entry& entry, std::string_view text) {
  auto name = cib::parse_client_name(text);
  entry.client = std::move(name.tool);
  entry.continues = std::move(name.continues);
  entry.reverts = std::move(name.reverts);
}

/// Reads the description from the sentences of a line and from their encoded messages, which may be missing.
void read_description(const nlohmann::json& sentences, const nlohmann::json* codes, Entry& entry) {
  const bool has_codes = codes != nullptr && codes->is_array() && codes->size() == sentences.size();
  for (std::size_t i = 0; i < sentences.size(); ++i) {
    if (!sentences[i].is_string()) continue;
    const auto& sentence = sentences[i].get_ref<const std::string&>();
    auto item = has_codes ? message_from_json((*codes)[i], sentence) : UserMessage();
    // An earlier release writes no codes, and a later one may write a code that this release does not know.
    // The code of verbatim text is null.
    if (item.code().empty())
      item = entry.version.empty() ? read_legacy_event(sentence) : read_legacy_change(sentence);
    else if (legacy_text(item) != sentence)
      entry.other_wording.emplace(item, sentence);
    entry.description.push_back(std::move(item));
  }
}

}  // namespace

Entry change_entry(const cib::Document& before, const cib::Document& after, bool is_single_change) {
  return change_entry(ConfigurationSummary(before.clone()), ConfigurationSummary(after.clone()), is_single_change);
}

Entry change_entry(const ConfigurationSummary& from, const ConfigurationSummary& to, bool is_single_change) {
  const auto& before = from.document;
  const auto& after = to.document;
  Entry entry;
  const auto root = after.root();
  entry.version = cib::configuration_version(after.version());
  entry.from_version = cib::configuration_version(before.version());
  if (!is_made_by_cluster(before, after)) {
    entry.user = xml::attribute_or(root, "update-user");
    entry.origin = xml::attribute_or(root, "update-origin");
    set_client(entry, xml::attribute_or(root, "update-client"));
  }
  entry.fingerprint_before = from.fingerprint;
  entry.fingerprint_after = to.fingerprint;
  entry.digest_before = from.digest;
  entry.digest_after = to.digest;
  entry.description = describe(from.objects, to.objects);
  if (entry.description.empty())
    entry.description = {entry.digest_before == entry.digest_after ? msg::change::version_only()
                                                                   : msg::change::structure_only()};
  // A larger step may combine several changes by different authors. It gets no undo patch, because an undo must revert
  // exactly one change.
  const bool is_next = before.version().admin_epoch == after.version().admin_epoch &&
                       before.version().epoch + 1 == after.version().epoch;
  if (is_next || is_single_change) add_undo(entry, before, after);
  return entry;
}

UserMessage without_secrets(const UserMessage& change, const model::IsSecret& is_private) {
  const auto item = change.code().empty() ? read_legacy_change(change.text()) : change;
  if (!item.is_any_of({msg::change::set, msg::change::changed, msg::change::unset}))
    return item.map_verbatim([](std::string_view text) { return model::without_embedded_secrets(text); });
  const auto object = item.argument("object"), name = item.argument("name");
  const auto owner = legacy_text(object), parameter = legacy_text(name);
  // Earlier releases named a health check after its text.
  const auto hide_names = [&](std::string_view text) {
    return owner == vip_score::vip_check_tracker ? model::replace_check_names(text) : std::string(text);
  };
  if (model::is_secret(parameter) || (is_private && is_private(owner, parameter)))
    return item.is(msg::change::unset) ? msg::change::secret_unset(object, name.map_verbatim(hide_names))
                                       : msg::change::secret_set(object, name.map_verbatim(hide_names));
  return item.map_verbatim([&](std::string_view text) {
    const bool is_value = text != parameter && text != owner;
    return model::without_embedded_secrets(
        hide_names(is_value ? model::without_check_secrets(parameter, text) : std::string(text)));
  });
}

Entry without_secrets(Entry entry, const model::IsSecret& is_private) {
  entry.other_wording.clear();
  // An event has no parameters, but it can quote an agent's message.
  for (auto& sentence : entry.description)
    sentence =
        entry.version.empty() ? model::without_embedded_secrets(sentence) : without_secrets(sentence, is_private);
  for (auto& text : entry.undo) {
    pugi::xml_document patch;
    patch.load_string(text.c_str());
    model::hide_secrets(patch.first_child(), is_private);
    model::hide_check_secrets(patch.first_child());
    text = xml::print(patch.first_child());
  }
  return entry;
}

std::string stored_text(const Entry& entry, const UserMessage& item) {
  const auto other = entry.other_wording.find(item);
  return other == entry.other_wording.end() ? legacy_text(item) : other->second;
}

std::string encode(const Entry& entry) {
  auto sentences = nlohmann::json::array(), codes = nlohmann::json::array();
  for (const auto& item : entry.description) {
    sentences.push_back(stored_text(entry, item));
    codes.push_back(item.code().empty() ? nlohmann::json() : message_to_json(item));
  }
  nlohmann::json json{{"at", entry.at.seconds}};
  json["what"] = std::move(sentences);
  json[codes_member] = std::move(codes);
  if (!entry.event_id.empty()) json["mark"] = entry.event_id;
  if (entry.ms) json["ms"] = *entry.ms;
  if (entry.duration_ms != 0) json["took_ms"] = entry.duration_ms;
  if (!entry.placement_reason.empty()) json["choice"] = entry.placement_reason;
  if (!entry.origin.empty() || !entry.version.empty()) json["origin"] = entry.origin;
  if (!entry.version.empty()) {
    json["version"] = entry.version;
    json["user"] = entry.user;
    json["client"] = entry.client;
    json["from"] = entry.fingerprint_before;
    json["to"] = entry.fingerprint_after;
    json["undo"] = entry.undo;
    for (const auto& [key, value] : {std::pair{"from_version", &entry.from_version},
                                     {"digest_before", &entry.digest_before},
                                     {"digest_after", &entry.digest_after},
                                     {"continues", &entry.continues},
                                     {"reverts", &entry.reverts}})
      if (!value->empty()) json[key] = *value;
  }
  return json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::vector<Entry> decode(std::string_view text) {
  std::vector<Entry> entries;
  for (const auto& line : split(text, '\n')) {
    const auto json = parse_json(line);
    if (!json.is_object()) continue;
    const auto string_field = [&](const char* key) {
      const auto found = json.find(key);
      return found != json.end() && found->is_string() ? found->get<std::string>() : std::string();
    };
    const auto number = [&](const char* key, std::uint64_t max_value) -> std::optional<std::int64_t> {
      const auto found = json.find(key);
      if (found == json.end() || !found->is_number_unsigned() || found->get<std::uint64_t>() > max_value) return {};
      return found->get<std::int64_t>();
    };
    const auto at = json.find("at"), description = json.find("what");
    if (at == json.end() || !at->is_number_integer() || description == json.end() || !description->is_array()) continue;
    Entry entry;
    entry.at = {at->get<std::int64_t>()};
    entry.event_id = string_field("mark");
    entry.ms = number("ms", 999);
    entry.duration_ms = number("took_ms", longest_operation_ms).value_or(0);
    entry.placement_reason = string_field("choice");
    entry.origin = string_field("origin");
    entry.version = string_field("version");
    entry.user = string_field("user");
    // An earlier release copies the client name with its suffix.
    set_client(entry, string_field("client"));
    if (entry.continues.empty()) entry.continues = string_field("continues");
    if (entry.reverts.empty()) entry.reverts = string_field("reverts");
    entry.from_version = string_field("from_version");
    entry.digest_before = string_field("digest_before");
    entry.digest_after = string_field("digest_after");
    entry.fingerprint_before = string_field("from");
    entry.fingerprint_after = string_field("to");
    const auto codes = json.find(codes_member);
    read_description(*description, codes == json.end() ? nullptr : &*codes, entry);
    if (const auto undo = json.find("undo"); undo != json.end())
      for (const auto& patch : *undo)
        if (patch.is_string()) entry.undo.push_back(patch.get<std::string>());
    entries.push_back(std::move(entry));
  }
  return entries;
}

}  // namespace relevo::events
