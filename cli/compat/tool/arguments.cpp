// Options as getopt_long reads them; see arguments.hpp.
#include "cli/compat/tool/arguments.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/general.hpp"

namespace relevo::cli::tool {
namespace {

Result<const Option*> find_long(const std::string& name, const std::vector<Option>& options) {
  for (const auto& option : options)
    if (option.name == name) return &option;
  const Option* found = nullptr;
  for (const auto& option : options) {
    if (!option.name.starts_with(name)) continue;
    if (found != nullptr && found->key() != option.key())
      return fail(ErrorKind::invalid, msg::cli::ambiguous_option(name, found->name, option.name));
    found = &option;
  }
  if (found != nullptr) return found;
  std::vector<std::string> known;
  for (const auto& option : options) known.push_back(option.name);
  const auto near = did_you_mean(name, known);
  return fail(ErrorKind::invalid,
              msg::cli::unknown_option("--" + name, near ? msg::general::did_you_mean("--" + *near) : UserMessage()));
}

bool has_value_behind(const std::vector<std::string>& args, std::size_t at) {
  return at + 1 < args.size() && !args[at + 1].starts_with('-');
}

}  // namespace

int Arguments::count(const std::string& name) const {
  const auto found = values_.find(name);
  return found == values_.end() ? 0 : static_cast<int>(found->second.size());
}

std::string Arguments::value(const std::string& name, const std::string& fallback) const {
  const auto found = values_.find(name);
  return found == values_.end() ? fallback : found->second.back();
}

std::string Arguments::last_of(const std::vector<std::string>& names) const {
  const auto found = std::find_first_of(order_.rbegin(), order_.rend(), names.begin(), names.end());
  return found == order_.rend() ? std::string() : *found;
}

Status Arguments::take_long(const std::vector<std::string>& args, std::size_t& at, const std::vector<Option>& options) {
  const auto word = args[at].substr(2);
  const auto sign = word.find('=');
  const auto option = find_long(word.substr(0, sign), options);
  if (!option) return pass(option.error());
  const auto& known = **option;
  if (sign != std::string::npos && !known.has_value)
    return fail(ErrorKind::invalid, msg::cli::option_takes_no_value(known.name));
  if (sign != std::string::npos) {
    add(known, word.substr(sign + 1));
    return {};
  }
  if (known.may_lack_value && !has_value_behind(args, at)) {
    add(known, "");
    return {};
  }
  if (known.has_value && at + 1 >= args.size())
    return fail(ErrorKind::invalid, msg::cli::option_needs_value("--" + known.name));
  add(known, known.has_value ? args[++at] : "");
  return {};
}

Status Arguments::take_letters(const std::vector<std::string>& args, std::size_t& at, const std::vector<Option>& options) {
  const auto word = args[at];
  for (std::size_t i = 1; i < word.size(); ++i) {
    const Option* known = nullptr;
    for (const auto& option : options)
      if (option.letter == word[i]) known = &option;
    if (known == nullptr)
      return fail(ErrorKind::invalid, msg::cli::unknown_option(fmt::format("-{}", word[i]), UserMessage()));
    if (!known->has_value) {
      add(*known, "");
      continue;
    }
    const auto rest = word.substr(i + 1);
    if (known->may_lack_value && rest.empty() && !has_value_behind(args, at)) {
      add(*known, "");
      break;
    }
    if (rest.empty() && at + 1 >= args.size())
      return fail(ErrorKind::invalid, msg::cli::option_needs_value(fmt::format("-{}", word[i])));
    add(*known, rest.empty() ? args[++at] : rest);
    break;
  }
  return {};
}

Result<Arguments> Arguments::parse(const std::vector<std::string>& args, const std::vector<Option>& options) {
  Arguments result;
  for (std::size_t at = 0; at < args.size(); ++at) {
    const auto& word = args[at];
    if (word == "--") {
      result.words_.insert(result.words_.end(), args.begin() + static_cast<std::ptrdiff_t>(at) + 1, args.end());
      break;
    }
    Status ok;
    if (word.starts_with("--"))
      ok = result.take_long(args, at, options);
    else if (word.size() > 1 && word[0] == '-')
      ok = result.take_letters(args, at, options);
    else
      result.words_.push_back(word);
    if (!ok) return pass(ok.error());
  }
  return result;
}

}  // namespace relevo::cli::tool
