// Matches a partial command line against the declared commands, and replaces placeholders by names.
#include "cli/compat/pcs/completion.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>

#include <fmt/format.h>

#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/pcs.hpp"
#include "cli/compat/pcs/service_completion.hpp"
#include "cli/session/session.hpp"
#include "cli/support/completion.hpp"
#include "cli/support/usage_match.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::cli::pcs {
namespace {

/// The command line up to the cursor.
struct CompletionLine {
  std::vector<std::string> typed;  ///< the complete words, without the program name and options
  std::string partial;             ///< the word at the cursor; may be empty
  std::string option;              ///< the word before the cursor, if it is an option
  session::CibSource source;       ///< -f and --root select the CIB that supplies the names
};

CompletionLine read_line() {
  const char* const text = std::getenv("COMP_LINE");
  const char* const point = std::getenv("COMP_POINT");
  std::string line = text == nullptr ? "" : text;
  if (const auto end = parse_uint(point == nullptr ? "" : point)) line.resize(std::min<std::size_t>(line.size(), *end));
  auto all = words(line);
  CompletionLine out;
  if (!line.empty() && line.back() != ' ' && !all.empty()) {
    out.partial = all.back();
    all.pop_back();
  }
  if (!all.empty() && all.back().starts_with('-')) out.option = all.back();
  for (std::size_t i = 1; i < all.size(); ++i) {
    const bool takes_value = (all[i] == "-f" || all[i] == "--root") && i + 1 < all.size();
    if (takes_value) (all[i] == "-f" ? out.source.file : out.source.root) = all[i + 1];
    if (takes_value)
      ++i;
    else if (!all[i].starts_with('-'))
      out.typed.push_back(all[i]);
  }
  return out;
}

std::vector<std::string> ids_in(const cib::Document& document, const char* section, const char* element = nullptr) {
  std::vector<std::string> ids;
  const auto all = document.section(section);
  for (auto node = xml::first_element(all); node; node = xml::next_element(node))
    if (element == nullptr || std::string_view(node.name()) == element) ids.emplace_back(xml::attribute_or(node, "id"));
  return ids;
}

/// Returns the values for a placeholder such as RESOURCE. Names from the CIB are omitted if it cannot be read.
std::vector<std::string> names_for(const std::string& placeholder, const CompletionLine& line) {
  const auto command_group = line.typed.empty() ? std::string{} : line.typed.front();
  if (placeholder == "ROLE" && command_group == "constraint") return {"Promoted", "Started", "Stopped", "Unpromoted"};
  if (placeholder == "ACTION") return {"demote", "monitor", "promote", "start", "stop"};
  if (placeholder == "AGENT") return metadata::types(command_group == "stonith" ? "stonith" : "ocf");
  if (placeholder == "NAME" && command_group == "property") {
    std::vector<std::string> names;
    for (const auto& option : model::cluster_options()) names.emplace_back(option.name);
    return names;
  }
  static const std::vector<std::string> known{"RESOURCE", "GROUP", "CLONE", "BUNDLE", "DEVICE",    "NODE",
                                              "TARGET",   "TAG",   "ALERT", "ID",     "CONSTRAINT"};
  if (std::find(known.begin(), known.end(), placeholder) == known.end()) return {};
  const auto session = session::Session::open(line.source);
  if (!session) return {};
  const auto& document = session->document();
  if (placeholder == "NODE" || placeholder == "TARGET") return edit::node_names(document);
  if (placeholder == "TAG") return ids_in(document, "tags");
  if (placeholder == "ALERT") return ids_in(document, "alerts");
  if (placeholder == "ID" || placeholder == "CONSTRAINT")
    return command_group == "constraint" ? ids_in(document, "constraints") : std::vector<std::string>{};
  if (placeholder == "GROUP") return ids_in(document, "resources", "group");
  if (placeholder == "CLONE") return ids_in(document, "resources", "clone");
  if (placeholder == "BUNDLE") return ids_in(document, "resources", "bundle");
  auto ids = edit::resource_ids(document);
  std::erase_if(ids, [&](const auto& id) {
    const bool is_device = cib::ResourceView(*edit::find_resource(document, id)).is_fence_device();
    return is_device != (placeholder == "DEVICE");
  });
  return ids;
}

/// Expands the placeholder in one choice of a usage line. `node=NODE` gives only `node=` until the user has typed
/// that prefix, and then one candidate for each node.
std::vector<std::string> expand_choice(const std::string& choice, const CompletionLine& line) {
  const auto equals = choice.find('=');
  const auto name = equals == std::string::npos ? std::string{} : choice.substr(0, equals + 1);
  const auto value = choice.substr(name.size());
  if (!name.empty() && is_placeholder(name.substr(0, equals))) {  // NAME=VALUE
    auto names = names_for(name.substr(0, equals), line);
    for (auto& known : names) known += "=";
    return names;
  }
  if (!is_placeholder(value)) return {choice};
  if (!name.empty() && !line.partial.starts_with(name)) return {name};
  auto names = names_for(value, line);
  for (auto& known : names) known.insert(0, name);
  return names;
}

/// Returns the options of a command that has its own table, or else the general options of the pcs commands.
std::vector<std::string> option_candidates(const CompletionLine& line) {
  auto names = command_words(line.typed).options;
  if (!names.empty()) return names;
  names = args::completions(cib_admin::pcs_options(), line.partial);
  names.emplace_back("--help");  // handled before the options are parsed, so it is not in the table
  return names;
}

}  // namespace

int complete(const std::vector<std::string>& args, const std::vector<std::string>& others) {
  const auto line = read_line();
  std::vector<std::string> candidates;
  if (line.typed.empty()) {
    candidates = subcommands_of({});
    candidates.insert(candidates.end(), others.begin(), others.end());
  } else {
    auto choices = next_words(all_usages(), line.typed);
    // The subcommands of a relevo command, such as `cluster key`, are in the table of that command.
    if (!implements(line.typed))
      for (auto& name : command_words(line.typed).subcommands) choices.push_back(std::move(name));
    if (line.partial.starts_with('-')) {
      candidates = option_candidates(line);
    } else if (line.typed.front() == "service" && line.typed.size() > 1) {
      if (const auto session = session::Session::open(line.source))
        candidates = service_candidates(session->document(), {line.typed.begin() + 1, line.typed.end()}, line.option);
    } else if (choices.empty() && std::ranges::count(subcommands_of({}), line.typed.front()) == 0) {
      choices = {"RESOURCE", "NODE"};
    }
    for (const auto& choice : choices)
      for (auto& word : expand_choice(choice, line)) candidates.push_back(std::move(word));
  }
  std::erase_if(candidates, [&](const auto& word) {
    return !word.starts_with(line.partial) || (word.starts_with('-') && !line.partial.starts_with('-'));
  });
  std::sort(candidates.begin(), candidates.end());
  candidates.erase(std::unique(candidates.begin(), candidates.end()), candidates.end());
  // A shell that splits words at '=' or ':' expects only the part of a candidate after that character.
  const bool adds_space = !args.empty() && args.front() == "--space";
  const std::size_t cursor_word = adds_space ? 2 : 1;
  const auto at_cursor = args.size() > cursor_word ? args[cursor_word] : line.partial;
  const auto cut = line.partial.ends_with(at_cursor) ? line.partial.size() - at_cursor.size() : 0;
  for (const auto& word : candidates)
    fmt::print("{}{}\n", word.substr(cut), adds_space && !word.ends_with('=') ? " " : "");
  return 0;
}

int print_completion(const std::vector<std::string>& args) {
  static const std::map<std::string, const char*> lines{
      {"bash", "complete -o default -o nospace -C 'relevo complete --space' relevo pcs\n"},
      {"zsh", "autoload -Uz bashcompinit && bashcompinit\ncomplete -o default -C 'relevo complete' relevo pcs\n"},
      {"fish",
       "for name in relevo pcs\n  complete -c $name -f -a '(COMP_LINE=(commandline -cp) relevo complete)'\nend\n"}};
  const auto found = args.size() == 1 ? lines.find(args.front()) : lines.end();
  if (found == lines.end()) {
    fmt::print(stderr,
               "Usage: relevo completion bash|zsh|fish\nPrint a completion script for your shell.\n"
               "Example: echo 'eval \"$(relevo completion bash)\"' >> ~/.bashrc\n");
    return args.size() == 1 && args.front() == "--help" ? 0 : 1;
  }
  fmt::print("{}", found->second);
  return 0;
}

}  // namespace relevo::cli::pcs
