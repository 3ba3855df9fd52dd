// Serialization and merging of the data that all hosts share.
#include "cli/hostd/book.hpp"

#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {
constexpr int book_format = 1;
}

Result<Book> Book::parse(std::string_view text) {
  const auto json = resmgr::read_json(text);
  if (!json || !json->contains("entries") || !(*json)["entries"].is_object())
    return fail(ErrorKind::invalid, "the document of the hosts cannot be read");
  Book book;
  for (const auto& [name, value] : (*json)["entries"].items()) {
    if (!value.is_object() || !value.contains("count") || !value["count"].is_number_unsigned() ||
        !value.contains("by") || !value["by"].is_string())
      return fail(ErrorKind::invalid, "the document of the hosts: entry '{}' cannot be read", name);
    book.entries_[name] = {value["count"].get<std::uint64_t>(), value["by"].get<std::string>(),
                           value.value("value", nlohmann::json())};
  }
  return book;
}

std::string Book::text() const {
  auto entries = nlohmann::json::object();
  for (const auto& [name, entry] : entries_)
    entries[name] = {{"count", entry.count}, {"by", entry.by}, {"value", entry.value}};
  return nlohmann::json{{"format", book_format}, {"entries", std::move(entries)}}.dump(
      1, ' ', false, nlohmann::json::error_handler_t::replace);
}

const nlohmann::json& Book::get(const std::string& name) const {
  static const nlohmann::json nothing;
  const auto found = entries_.find(name);
  return found == entries_.end() ? nothing : found->second.value;
}

std::vector<std::string> Book::names(std::string_view prefix) const {
  std::vector<std::string> out;
  for (const auto& [name, entry] : entries_)
    if (name.starts_with(prefix) && !entry.value.is_null()) out.push_back(name.substr(prefix.size()));
  return out;
}

void Book::put(const std::string& name, nlohmann::json value, const std::string& by) {
  auto& entry = entries_[name];
  entry = {entry.count + 1, by, std::move(value)};
}

void Book::begin_with(const std::string& name, nlohmann::json value, const std::string& by) {
  entries_[name] = {0, by, std::move(value)};
}

bool Book::keep_what_began_with(const std::string& by) {
  bool changed = false;
  for (auto& [name, entry] : entries_) {
    if (entry.count != 0 || entry.by != by) continue;
    entry.count = 1;
    changed = true;
  }
  return changed;
}

bool Book::merge(const Book& other) {
  bool changed = false;
  for (const auto& [name, theirs] : other.entries_) {
    const auto [mine, is_new] = entries_.try_emplace(name, theirs);
    // Comparing the writer as well makes every host choose the same entry when the counts are equal.
    if (!is_new && std::pair(theirs.count, theirs.by) <= std::pair(mine->second.count, mine->second.by)) continue;
    mine->second = theirs;
    changed = true;
  }
  return changed;
}

std::set<std::string> hosts_once(const Book& book, const std::set<std::string>& nodes) {
  std::map<std::string, std::string> by_key;
  for (const auto& name : book.names("host/")) {
    auto& shown = by_key[resmgr::text_of(book.get("host/" + name), "key")];
    if (std::pair(nodes.contains(name), name.size()) > std::pair(nodes.contains(shown), shown.size())) shown = name;
  }
  std::set<std::string> names;
  for (const auto& [key, name] : by_key) names.insert(name);
  return names;
}

}  // namespace relevo::cli::hostd
