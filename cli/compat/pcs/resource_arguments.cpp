// Splits pcs arguments at keywords, and parses operations and clone options.
#include "cli/compat/pcs/resource_arguments.hpp"

#include <algorithm>

#include "cli/compat/pcs/arguments.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/resource_edit.hpp"

namespace relevo::cli::pcs {
namespace {

bool is_pair(const std::string& word) { return word.find('=') != std::string::npos; }

}  // namespace

Sections::Sections(const std::vector<std::string>& words, const std::vector<std::string>& keywords)
    : sections_{{"", {}}} {
  for (const auto& word : words) {
    if (std::find(keywords.begin(), keywords.end(), word) != keywords.end())
      sections_.push_back({word, {}});
    else
      sections_.back().second.push_back(word);
  }
}

bool Sections::has(const std::string& keyword) const {
  return std::any_of(sections_.begin(), sections_.end(), [&](const auto& section) { return section.first == keyword; });
}

std::vector<std::string> Sections::words(const std::string& keyword) const {
  std::vector<std::string> found;
  for (const auto& [name, words] : sections_)
    if (name == keyword) found.insert(found.end(), words.begin(), words.end());
  return found;
}

Result<edit::OperationSpecs> read_operations(const Sections& sections, bool is_update) {
  edit::OperationSpecs operations;
  for (const auto& [keyword, words] : sections.all()) {
    if (keyword != "op" || (is_update && words.empty())) continue;
    if (words.empty() || is_pair(words.front())) return fail(ErrorKind::invalid, msg::pcs::incomplete_operation());
    for (auto word = words.begin(); word != words.end();) {
      const auto next = std::find_if_not(word + 1, words.end(), is_pair);
      auto options = parse_pairs({word + 1, next});
      if (!options) return pass(options.error());
      if (!options->empty())
        operations.push_back({*word, std::move(*options)});
      else if (is_update)
        print_warning(msg::resource_edit::operation_without_options(*word));
      else
        return fail(ErrorKind::invalid, msg::pcs::incomplete_operation());
      word = next;
    }
  }
  return operations;
}

Result<edit::CloneSpec> read_clone(std::vector<std::string> words, bool promotable) {
  edit::CloneSpec clone;
  for (const auto* keyword : {"op", "group", "clone", "promotable", "bundle"})
    if (std::ranges::count(words, keyword) != 0)
      return fail(ErrorKind::invalid, msg::resource_edit::keyword_after_clone(keyword));
  if (!words.empty() && !is_pair(words.front()) && words.front() != "meta") {
    if (words.front().empty()) return fail(ErrorKind::invalid, msg::edit::name_empty(msg::edit::kind_clone()));
    clone.id = words.front();
    words.erase(words.begin());
  }
  std::erase(words, "meta");  // the keyword is optional: all clone options are meta attributes
  auto options = parse_pairs(words);
  if (!options) return pass(options.error());
  if (promotable && std::ranges::count(*options, "promotable", &edit::Pairs::value_type::first) != 0)
    return fail(ErrorKind::invalid, msg::pcs::promotable_twice());
  if (promotable) options->emplace_back("promotable", "true");
  clone.options = std::move(*options);
  return clone;
}

}  // namespace relevo::cli::pcs
