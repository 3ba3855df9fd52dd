// Reading the words of a command; see arguments.hpp.
#include "cli/compat/pcs/arguments.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>

#include "cli/compat/pcs/manual.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::pcs {
namespace {

bool contains(const std::vector<std::string>& words, const std::string& word) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

/// Options without a field of their own: those of the manual, and what scripts say and the manual does not.
const std::vector<std::string>& others() {
  static const std::vector<std::string> names = [] {
    auto list = options_in_usages();
    for (const auto* said : {"--agent-validation", "--autodelete", "--brief", "--debug", "--no-expire-check", "--off",
                             "--request-timeout=", "--strict"})
      list.emplace_back(said);
    return list;
  }();
  return names;
}

struct Reader {
  const std::vector<std::string>& args;
  std::size_t next = 0;
  Arguments out;

  Result<std::string> value_of(const std::string& option, const std::string& inline_value, bool has_inline) {
    if (has_inline) return inline_value;
    if (next >= args.size()) return fail(ErrorKind::invalid, msg::pcs::option_needs_value(option));
    return args[next++];
  }

  Status text_option(std::string& field, const std::string& option, const std::string& inline_value, bool has_inline) {
    auto value = value_of(option, inline_value, has_inline);
    if (!value) return pass(value.error());
    field = *value;
    return {};
  }

  Status wait_option(const std::string& value) {
    const auto limit = value.empty() ? std::optional(std::chrono::milliseconds(3'600'000)) : parse_duration(value);
    if (!limit) return fail(ErrorKind::invalid, msg::pcs::invalid_wait(value));
    out.wait = *limit;
    return {};
  }

  Status option(const std::string& arg) {
    const auto equals = arg.starts_with("--") ? arg.find('=') : std::string::npos;
    const auto name = arg.substr(0, equals);
    const bool has_inline = equals != std::string::npos;
    const auto value = has_inline ? arg.substr(equals + 1) : std::string{};
    const std::map<std::string, bool*> flags{
        {"--force", &out.force},       {"--full", &out.full},         {"--all", &out.all},
        {"--json", &out.json},         {"--plan", &out.plan},         {"--expired", &out.expired},
        {"--disabled", &out.disabled}, {"--no-default-ops", &out.no_default_ops},
        {"--hide-inactive", &out.hide_inactive}};
    const std::map<std::string, std::string*> texts{{"-f", &out.file}, {"--root", &out.root}, {"--group", &out.group},
                                                    {"--node", &out.node}};
    if (const auto flag = flags.find(name); flag != flags.end() && !has_inline) {
      *flag->second = true;
      return {};
    }
    if (const auto text = texts.find(name); text != texts.end()) return text_option(*text->second, name, value, has_inline);
    if (name == "--wait") return wait_option(value);
    if (name == "--master") {  // its name before pcs 0.11
      out.flags.insert("--promoted");
      return {};
    }
    if (contains(others(), name) && !has_inline) {
      out.flags.insert(name);
      return {};
    }
    if (contains(others(), name + "=")) return text_option(out.options[name], name, value, has_inline);
    std::vector<std::string> known{"--wait"};
    for (const auto& other : others()) known.push_back(other.substr(0, other.find('=')));
    for (const auto& [flag, field] : flags) known.push_back(flag);
    for (const auto& [text, field] : texts) known.push_back(text);
    return fail(ErrorKind::invalid, msg::cli::unknown_option(name, edit::suggestion_suffix(name, known)));
  }
};

/// A negative number is a value, not an option.
bool is_option(const std::string& arg) {
  return arg.size() > 1 && arg[0] == '-' && !parse_int(arg) && arg != "-INFINITY";
}

}  // namespace

std::string Arguments::option(const std::string& name) const {
  const auto found = options.find(name);
  return found == options.end() ? std::string() : found->second;
}

std::string Arguments::take() {
  if (words.empty()) return {};
  auto first = words.front();
  words.erase(words.begin());
  return first;
}

Result<Arguments> parse_arguments(const std::vector<std::string>& args) {
  Reader reader{args, 0, {}};
  bool options_end = false;
  while (reader.next < args.size()) {
    const auto& arg = args[reader.next++];
    if (!options_end && arg == "--") {
      options_end = true;
    } else if (!options_end && is_option(arg)) {
      if (auto ok = reader.option(arg); !ok) return pass(ok.error());
    } else {
      reader.out.words.push_back(arg);
    }
  }
  // --simulate is the pcs name of --plan. It is parsed for every command, so it must apply to every command.
  if (reader.out.has("--simulate")) reader.out.plan = true;
  // Every program of the cluster works on the file that CIB_file names.
  reader.out.file = session::selected_file(reader.out.file);
  return std::move(reader.out);
}

Result<std::vector<std::pair<std::string, std::string>>> parse_pairs(const std::vector<std::string>& words) {
  std::vector<std::pair<std::string, std::string>> pairs;
  for (const auto& word : words) {
    const auto equals = word.find('=');
    if (equals == std::string::npos) return fail(ErrorKind::invalid, msg::pcs::option_value_missing(word));
    if (equals == 0) return fail(ErrorKind::invalid, msg::pcs::option_name_missing(word));
    const auto name = word.substr(0, equals), value = word.substr(equals + 1);
    const auto same = std::find_if(pairs.begin(), pairs.end(), [&](const auto& pair) { return pair.first == name; });
    if (same == pairs.end())
      pairs.emplace_back(name, value);
    else if (same->second != value)
      return fail(ErrorKind::invalid, msg::pcs::duplicate_option(name, same->second, value));
  }
  return pairs;
}

}  // namespace relevo::cli::pcs
