// Reading crm_mon's options; see options.hpp.
#include "cli/compat/pacemaker/crm_mon/options.hpp"

#include <functional>
#include <map>

#include "common/base/text.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/pacemaker_tool.hpp"

namespace relevo::cli::crm_mon {
namespace {

using Set = std::function<void(Options&)>;
/// What stands behind the option. Errors: invalid.
using Read = std::function<Status(Options&, const std::string&)>;

const std::map<std::string, Set>& flags() {
  static const std::map<std::string, Set> table = [] {
    std::map<std::string, Set> t;
    const auto add = [&t](const char* short_name, const char* long_name, Set set) {
      if (*short_name != '\0') t[short_name] = set;
      t[long_name] = std::move(set);
    };
    add("-1", "--one-shot", [](Options& o) { o.one_shot = true; });
    add("-r", "--inactive", [](Options& o) { o.text.inactive = true; });
    add("-f", "--failcounts", [](Options& o) { o.text.failcounts = true; });
    add("-A", "--show-node-attributes", [](Options& o) { o.text.attributes = true; });
    add("-R", "--show-detail", [](Options& o) { o.text.detail = true; });
    add("-n", "--group-by-node", [](Options& o) { o.text.by_node = true; });
    add("-b", "--brief", [](Options& o) { o.text.brief = true; });
    add("-o", "--operations", [](Options& o) { o.text.operations = true; });
    add("-t", "--timing-details", [](Options& o) { o.text.timing = true; });
    add("-c", "--tickets", [](Options& o) { o.text.tickets = true; });
    add("-D", "--hide-headers", [](Options& o) { o.text.heading = false; });
    add("-N", "--disable-ncurses", [](Options& o) { o.one_shot = true; });
    add("-d", "--daemonize", [](Options& o) { o.daemonize = true; });
    add("-s", "--simple-status", [](Options& o) { o.simple = o.one_shot = true; });
    add("-X", "--as-xml", [](Options& o) {
      o.format = Format::old_xml;
      o.one_shot = true;
    });
    add("-h", "--help", [](Options& o) { o.help = true; });
    add("-?", "--help-all", [](Options& o) { o.help = true; });
    add("-$", "--version", [](Options& o) { o.version = true; });
    add("", "--json", [](Options& o) {
      o.format = Format::json;
      o.one_shot = true;
    });
    // Accepted because people type them: verbosity changes nothing here, pending actions are always shown.
    add("-V", "--verbose", [](Options&) {});
    add("-j", "--pending", [](Options&) {});
    add("-Q", "--quiet", [](Options&) {});
    add("", "--text-fancy", [](Options&) {});
    return t;
  }();
  return table;
}

Status read_interval(Options& options, const std::string& value) {
  const auto interval = parse_duration(value);
  if (!interval || interval->count() < 100)
    return fail(ErrorKind::invalid, msg::pacemaker_tool::invalid_refresh_interval(value));
  options.interval = *interval;
  return {};
}

Status read_format(Options& options, const std::string& value) {
  static const std::map<std::string, Format> formats{{"text", Format::text},
                                                     {"xml", Format::xml},
                                                     {"json", Format::json},
                                                     {"html", Format::html},
                                                     {"console", Format::console}};
  const auto found = formats.find(value);
  if (found == formats.end())
    return fail(ErrorKind::invalid,
                msg::pacemaker_tool::invalid_choice("--output-as", value, "text, xml, html, json, console"));
  options.format = found->second;
  if (found->second != Format::console) options.one_shot = true;
  return {};
}

/// How much of the history of fencing: each level adds to those below it.
Status read_fence_level(Options& options, const std::string& value) {
  const auto level = value.empty() ? 2 : parse_int(value).value_or(-1);
  if (level < 0 || level > 3) return fail(ErrorKind::invalid, msg::pacemaker_tool::invalid_fence_history_level(value));
  options.text.fences_failed = options.text.fences_pending = level >= 1;
  options.text.fences_succeeded = level >= 2;
  options.text.all_fences = level == 3;
  return {};
}

using Section = std::pair<const char*, std::vector<bool status::TextOptions::*>>;

/// The words of --include and --exclude.
const std::vector<Section>& sections() {
  using T = status::TextOptions;
  static const std::vector<Section> table{{"attributes", {&T::attributes}},
                                          {"bans", {&T::bans}},
                                          {"counts", {&T::counts}},
                                          {"dc", {&T::dc}},
                                          {"failcounts", {&T::failcounts}},
                                          {"failures", {&T::failures}},
                                          {"fencing", {&T::fences_failed, &T::fences_pending, &T::fences_succeeded}},
                                          {"fencing-failed", {&T::fences_failed}},
                                          {"fencing-pending", {&T::fences_pending}},
                                          {"fencing-succeeded", {&T::fences_succeeded}},
                                          {"maint-mode", {}},
                                          {"nodes", {&T::nodes}},
                                          {"operations", {&T::operations}},
                                          {"options", {}},
                                          {"resources", {&T::resources}},
                                          {"stack", {&T::stack}},
                                          {"summary", {&T::stack, &T::dc, &T::times, &T::counts}},
                                          {"tickets", {&T::tickets}},
                                          {"times", {&T::times}}};
  return table;
}

void set_all(status::TextOptions& text, bool value) {
  for (const auto& [name, members] : sections())
    for (const auto member : members) text.*member = value;
}

void set_default(status::TextOptions& text) {
  const status::TextOptions fresh;
  for (const auto& [name, members] : sections())
    for (const auto member : members) text.*member = fresh.*member;
}

Status choose_section(status::TextOptions& text, const std::string& word, bool include) {
  if (word == "all" || word == "none") {
    set_all(text, include == (word == "all"));
    return {};
  }
  if (word == "default" && include) {
    set_default(text);
    return {};
  }
  const auto colon = word.find(':');
  const auto name = word.substr(0, colon);
  std::vector<std::string> known{"all", "default", "none"};
  for (const auto& [section, members] : sections()) {
    known.emplace_back(section);
    if (name != section) continue;
    for (const auto member : members) text.*member = include;
    if (name == "bans" && colon != std::string::npos) text.ban_prefix = word.substr(colon + 1);
    return {};
  }
  return fail(ErrorKind::invalid,
              msg::pacemaker_tool::invalid_choice(include ? "--include" : "--exclude", word, join(known, ", ")));
}

Read section_reader(bool include) {
  return [include](Options& options, const std::string& value) -> Status {
    for (const auto& word : split(value, ','))
      if (auto ok = choose_section(options.text, word, include); !ok) return ok;
    return {};
  };
}

Read text_reader(std::string Options::* member) {
  return [member](Options& options, const std::string& value) -> Status {
    options.*member = value;
    return {};
  };
}

struct ValueOption {
  std::vector<std::string> names;
  Read read;
  bool may_lack_value = false;
};

const std::vector<ValueOption>& value_options() {
  static const std::vector<ValueOption> table{
      {{"-i", "--interval"}, read_interval},
      {{"--output-as"}, read_format},
      {{"--output-to"}, text_reader(&Options::output)},
      {{"--as-html"},
       [](Options& options, const std::string& file) -> Status {
         options.format = Format::html;
         options.output = file;
         return {};
       }},
      {{"-p", "--pid-file"}, text_reader(&Options::pid_file)},
      {{"-I", "--include"}, section_reader(true)},
      {{"-U", "--exclude"}, section_reader(false)},
      {{"--node"}, text_reader(&Options::node)},
      {{"--resource"}, text_reader(&Options::resource)},
      {{"-x", "--xml-file"}, text_reader(&Options::cib_file)},
      {{"--root"}, text_reader(&Options::root)},
      {{"-L", "--neg-locations"},
       [](Options& options, const std::string& prefix) -> Status {
         options.text.bans = true;
         options.text.ban_prefix = prefix;
         return {};
       },
       true},
      {{"-m", "--fence-history"}, read_fence_level, true},
  };
  return table;
}

const ValueOption* find_value_option(const std::string& name) {
  for (const auto& option : value_options())
    for (const auto& one : option.names)
      if (one == name) return &option;
  return nullptr;
}

struct Parser {
  const std::vector<std::string>& args;
  Options options;
  std::size_t next = 0;

  Status one(const std::string& arg) {
    // Its older meaning needs a file behind it: -h FILE.
    if (arg == "-h" && next < args.size() && !args[next].starts_with('-')) return one("--as-html=" + args[next++]);
    const auto equals = arg.starts_with("--") ? arg.find('=') : std::string::npos;
    const auto name = arg.substr(0, equals);
    if (const auto* option = find_value_option(name))
      return equals == std::string::npos ? value_behind(*option, name) : option->read(options, arg.substr(equals + 1));
    if (const auto flag = flags().find(arg); flag != flags().end()) {
      flag->second(options);
      return {};
    }
    return arg.size() > 2 && arg[0] == '-' && arg[1] != '-' ? cluster_of(arg) : unknown(arg);
  }

  Status value_behind(const ValueOption& option, const std::string& name) {
    const bool there = next < args.size() && (!option.may_lack_value || !args[next].starts_with('-'));
    if (there) return option.read(options, args[next++]);
    return option.may_lack_value ? option.read(options, "")
                                 : fail(ErrorKind::invalid, msg::pacemaker_tool::option_needs_value(name));
  }

  /// `-rf1`, `-i2`: short options written together.
  Status cluster_of(const std::string& arg) {
    for (std::size_t i = 1; i < arg.size(); ++i) {
      const auto name = std::string("-") + arg[i];
      if (const auto* option = find_value_option(name))
        return i + 1 < arg.size() ? option->read(options, arg.substr(i + 1)) : value_behind(*option, name);
      const auto flag = flags().find(name);
      if (flag == flags().end()) return unknown(name);
      flag->second(options);
    }
    return {};
  }

  [[nodiscard]] static Status unknown(const std::string& arg) {
    std::vector<std::string> known;
    for (const auto& option : value_options()) known.push_back(option.names.back());
    for (const auto& [name, set] : flags()) known.push_back(name);
    const auto near = did_you_mean(arg, known);
    return fail(ErrorKind::invalid,
                msg::cli::unknown_option(arg, near ? msg::general::did_you_mean(*near) : UserMessage()));
  }
};

}  // namespace

Result<Options> parse_options(const std::vector<std::string>& args) {
  Parser parser{args, {}, 0};
  while (parser.next < args.size())
    if (auto ok = parser.one(args[parser.next++]); !ok) return pass(ok.error());
  auto& options = parser.options;
  if (options.daemonize && options.output.empty())
    return fail(ErrorKind::invalid, msg::pacemaker_tool::daemonize_needs_file());
  // A file is written, also from a terminal; the live view would leave it out.
  if (!options.output.empty()) options.one_shot = true;
  if (options.format == Format::console && !options.output.empty()) options.format = Format::text;
  options.request = "crm_mon" + std::string(args.empty() ? "" : " ") + join(args, " ");
  return std::move(options);
}

const char* help_text() {
  return "crm_mon - the state of the cluster, once or live\n\n"
         "Usage: crm_mon [OPTION...]\n\n"
         "  -1, --one-shot              print once and end\n"
         "  -i, --interval=TIME         redraw the clock at least this often (default 5s); changes show at once\n"
         "      --output-as=FORMAT      console, text, xml, html or json\n"
         "      --output-to=FILE        into this file\n"
         "  -X, --as-xml                the same content under the root <crm_mon>\n"
         "  -s, --simple-status         one line for monitoring programs\n"
         "  -d, --daemonize             in the background: keeps the file of --output-to up to date\n"
         "  -p, --pid-file=FILE         where its process id is written\n"
         "What is shown:\n"
         "  -r, --inactive              resources that run nowhere, too\n"
         "  -f, --failcounts            fail counts of resources\n"
         "  -o, --operations            what was done with each resource; -t, --timing-details: and when\n"
         "  -A, --show-node-attributes  node attributes\n"
         "  -L, --neg-locations[=ID]    constraints that keep resources off nodes\n"
         "  -c, --tickets               tickets of this site\n"
         "  -m, --fence-history[=N]     what was fenced. 0: nothing, 1: failed and pending (the default), 2: "
         "successful\n"
         "                              ones, too (-m alone), 3: also what a newer one of the same kind stands for\n"
         "  -n, --group-by-node         resources below their nodes\n"
         "  -b, --brief                 only how many resources there are of each agent\n"
         "  -R, --show-detail           ids of nodes, each copy of a clone, all numbers of a failure\n"
         "  -D, --hide-headers          without the summary\n"
         "  -I, --include=SECTIONS; -U, --exclude=SECTIONS\n"
         "                              all, none, default, summary, nodes, resources, failures, ...\n"
         "      --node=NODE; --resource=ID   only what concerns it\n"
         "  -x, --xml-file=FILE         read a saved CIB instead of the cluster\n"
         "      --root=DIR              the cluster of another root\n\n"
         "Keys of the live view: q quit; the letters r f o t A L c m n b R D switch what the same options show\n";
}

}  // namespace relevo::cli::crm_mon
