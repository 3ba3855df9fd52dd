// The lines of the journal, and which of its changes still stand.
#include "resmgr/journal/journal.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/patch.hpp"

namespace relevo::journal {
namespace {

constexpr std::int64_t longest_stop = 60;
constexpr std::uint64_t longest_operation_ms = to_ms(std::chrono::days(365));

/// `pcs resource delete` stops what it is going to delete, and that is a change of its own.
bool was_for(const Entry& stop, const Entry& removal) {
  if (stop.user != removal.user || stop.client != removal.client || stop.origin != removal.origin) return false;
  if (removal.at.seconds - stop.at.seconds > longest_stop || stop.undo.empty() || removal.undo.empty()) return false;
  return std::all_of(stop.what.begin(), stop.what.end(), [&](const std::string& sentence) {
    const auto name = sentence.substr(0, sentence.find(": target-role is Stopped"));
    const auto is_it = [&](const std::string& other) { return other.starts_with("deleted " + name + " ("); };
    return name != sentence && std::any_of(removal.what.begin(), removal.what.end(), is_it);
  });
}

/// The changes on the way to a configuration, the newest first. What a host changed while it was apart may have gone
/// again when it came back: nothing follows from there.
std::vector<const Entry*> way_to(std::string_view configuration, const std::vector<Entry>& entries) {
  std::map<std::string_view, int> older;
  for (const auto& entry : entries) older[entry.to] += entry.version.empty() ? 0 : 1;
  std::vector<const Entry*> way;
  for (auto entry = entries.rbegin(); entry != entries.rend(); ++entry) {
    if (entry->version.empty()) continue;
    --older[entry->to];
    if (!configuration.empty() && entry->to != configuration && older[configuration] > 0) continue;
    way.push_back(&*entry);
    configuration = entry->from;
  }
  return way;
}

}  // namespace

Entry change_entry(const cib::Document& before, const cib::Document& after) {
  Entry entry;
  const auto root = after.root();
  entry.version = fmt::format("{}.{}", after.version().admin_epoch, after.version().epoch);
  entry.user = xml::attribute_or(root, "update-user");
  entry.origin = xml::attribute_or(root, "update-origin");
  entry.client = xml::attribute_or(root, "update-client");
  entry.from = fingerprint(before);
  entry.to = fingerprint(after);
  entry.what = describe(before, after);
  const bool is_next = before.version().admin_epoch == after.version().admin_epoch &&
                       before.version().epoch + 1 == after.version().epoch;
  if (is_next)
    if (auto patch = cib::difference(after.root(), before.root(), false)) entry.undo.push_back(std::move(*patch));
  return entry;
}

std::string encode(const Entry& entry) {
  nlohmann::json json{{"at", entry.at.seconds}, {"what", entry.what}};
  if (!entry.mark.empty()) json["mark"] = entry.mark;
  if (entry.ms) json["ms"] = *entry.ms;
  if (entry.took_ms != 0) json["took_ms"] = entry.took_ms;
  if (!entry.choice.empty()) json["choice"] = entry.choice;
  if (!entry.origin.empty() || !entry.version.empty()) json["origin"] = entry.origin;
  if (!entry.version.empty()) {
    json["version"] = entry.version;
    json["user"] = entry.user;
    json["client"] = entry.client;
    json["from"] = entry.from;
    json["to"] = entry.to;
    json["undo"] = entry.undo;
  }
  return json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::vector<Entry> decode(std::string_view text) {
  std::vector<Entry> entries;
  for (const auto& line : split(text, '\n')) {
    const auto json = nlohmann::json::parse(line, nullptr, false);
    if (!json.is_object()) continue;
    const auto word = [&](const char* key) {
      const auto found = json.find(key);
      return found != json.end() && found->is_string() ? found->get<std::string>() : std::string();
    };
    const auto number = [&](const char* key, std::uint64_t most) -> std::optional<std::int64_t> {
      const auto found = json.find(key);
      if (found == json.end() || !found->is_number_unsigned() || found->get<std::uint64_t>() > most) return {};
      return found->get<std::int64_t>();
    };
    const auto at = json.find("at"), what = json.find("what");
    if (at == json.end() || !at->is_number_integer() || what == json.end() || !what->is_array()) continue;
    Entry entry;
    entry.at = {at->get<std::int64_t>()};
    entry.mark = word("mark");
    entry.ms = number("ms", 999);
    entry.took_ms = number("took_ms", longest_operation_ms).value_or(0);
    entry.choice = word("choice");
    entry.origin = word("origin");
    entry.version = word("version");
    entry.user = word("user");
    entry.client = word("client");
    entry.from = word("from");
    entry.to = word("to");
    const auto take = [](const nlohmann::json& list, std::vector<std::string>& out) {
      for (const auto& item : list)
        if (item.is_string()) out.push_back(item.get<std::string>());
    };
    take(*what, entry.what);
    if (const auto undo = json.find("undo"); undo != json.end()) take(*undo, entry.undo);
    entries.push_back(std::move(entry));
  }
  return entries;
}

std::vector<Entry> standing_changes(const std::vector<Entry>& entries, std::string_view configuration) {
  std::vector<Entry> standing;
  const auto way = way_to(configuration, entries);
  for (auto step = way.rbegin(); step != way.rend(); ++step) {
    const auto& entry = **step;
    if (entry.user.empty() && entry.client.empty()) continue;
    if (!standing.empty() && !entry.to.empty() && entry.to == standing.back().from) {
      standing.pop_back();
    } else if (!standing.empty() && was_for(standing.back(), entry)) {
      auto& whole = standing.back();
      whole.what = entry.what;
      whole.to = entry.to;
      whole.undo.insert(whole.undo.begin(), entry.undo.begin(), entry.undo.end());
    } else if (entry.from != entry.to) {
      standing.push_back(entry);
    }
  }
  return standing;
}

bool tells_of(const std::vector<Entry>& entries, std::string_view configuration) {
  return std::any_of(entries.begin(), entries.end(),
                     [&](const Entry& entry) { return !entry.version.empty() && entry.to == configuration; });
}

}  // namespace relevo::journal
