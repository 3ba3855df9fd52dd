// Declares the options of crm_mon, and applies them to Options.
#include "cli/compat/pacemaker/crm_mon/options.hpp"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <map>
#include <ranges>

#include "cli/compat/tool/declared_tool.hpp"
#include "common/args/parser.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/crm_mon.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/pacemaker_tool.hpp"

namespace relevo::cli::crm_mon {
namespace {

/// Applies one option with its value, which is empty if there is none. Errors: invalid.
using Read = std::function<Status(Options&, const std::string&)>;

Status read_interval(Options& options, const std::string& value) {
  const auto interval = parse_duration(value);
  if (!interval || interval->count() < 100)
    return fail(ErrorKind::invalid, msg::pacemaker_tool::invalid_refresh_interval(value));
  options.interval = *interval;
  return {};
}

Status read_format(Options& options, const std::string& value) {
  static const std::map<std::string, Format> formats{{"text", Format::text}, {"xml", Format::xml},
                                                     {"json", Format::json}, {"html", Format::html},
                                                     {"none", Format::none}, {"console", Format::console}};
  const auto found = formats.find(value);
  if (found == formats.end())
    return fail(ErrorKind::invalid,
                msg::pacemaker_tool::invalid_choice("--output-as", value, "text, xml, html, json, console, none"));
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
  static const std::vector<Section> table{
      {"attributes", {&T::attributes}},
      {"bans", {&T::bans}},
      {"counts", {&T::counts}},
      {"dc", {&T::dc}},
      {"failcounts", {&T::failcounts}},
      {"failures", {&T::failures}},
      {"fencing", {&T::fences_failed, &T::fences_pending, &T::fences_succeeded}},
      {"fencing-failed", {&T::fences_failed}},
      {"fencing-pending", {&T::fences_pending}},
      {"fencing-succeeded", {&T::fences_succeeded}},
      {"maint-mode", {&T::maintenance_notice}},
      {"nodes", {&T::nodes}},
      {"operations", {&T::operations}},
      {"options", {&T::cluster_options}},
      {"resources", {&T::resources}},
      {"stack", {&T::stack}},
      {"summary", {&T::stack, &T::dc, &T::times, &T::counts, &T::maintenance_notice}},
      {"tickets", {&T::tickets}},
      {"times", {&T::times}}};
  return table;
}

void set_all(status::TextOptions& text, bool value) {
  for (const auto& [name, members] : sections())
    for (const auto member : members) text.*member = value;
}

void set_default(status::TextOptions& text, const status::TextOptions& fresh) {
  for (const auto& [name, members] : sections())
    for (const auto member : members) text.*member = fresh.*member;
}

status::TextOptions default_sections(Format format) {
  return format == Format::xml || format == Format::old_xml ? status::all_sections() : status::TextOptions();
}

Status choose_section(Options& options, const std::string& word, bool include) {
  auto& text = options.text;
  if (word == "all" || word == "none") {
    set_all(text, include == (word == "all"));
    return {};
  }
  if (word == "default" && include) {
    set_default(text, default_sections(options.format));
    return {};
  }
  const auto colon = include && word.starts_with("bans:") ? word.find(':') : std::string::npos;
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
      if (auto ok = choose_section(options, word, include); !ok) return ok;
    return {};
  };
}

Read text_reader(std::string Options::* member) {
  return [member](Options& options, const std::string& value) -> Status {
    options.*member = value;
    return {};
  };
}

Status read_html_file(Options& options, const std::string& file) {
  options.format = Format::html;
  options.output = file;
  return {};
}

Status read_ban_prefix(Options& options, const std::string& prefix) {
  options.text.bans = true;
  options.text.ban_prefix = prefix;
  return {};
}

Read html_reader(std::string status::HtmlHead::* member) {
  return [member](Options& options, const std::string& value) -> Status {
    options.html.*member = value;
    return {};
  };
}

/// Returns the reader of a flag that sets these members.
template <class... Members>
Read sets(Members... members) {
  return [=](Options& options, const std::string& /*value*/) -> Status {
    ((options.*members = true), ...);
    return {};
  };
}

Read display_flag(bool status::TextOptions::* member, bool value = true) {
  return [=](Options& options, const std::string& /*value*/) -> Status {
    options.text.*member = value;
    return {};
  };
}

/// Returns the reader of a flag that prints the status once in this format.
Read format_flag(Format format) {
  return [=](Options& options, const std::string& /*value*/) -> Status {
    options.format = format;
    options.one_shot = true;
    options.cgi_header |= format == Format::html;
    return {};
  };
}

const std::vector<std::pair<Option, Read>>& declarations() {
  using T = status::TextOptions;
  static const std::vector<std::pair<Option, Read>> all{
      {{"-1, --one-shot", "Print the status once and exit", "-N --disable-ncurses"}, sets(&Options::one_shot)},
      {{"-i, --interval TIME", "Refresh at least this often (default: 5s); changes appear immediately"}, read_interval},
      {{"--output-as FORMAT", "Set the output format: console, text, xml, html, json or none"}, read_format},
      {{"--output-to FILE", "Write the output to FILE"}, text_reader(&Options::output)},
      {{"--json", "Print the status as JSON"}, format_flag(Format::json)},
      {{"-X, --as-xml", "Print XML with the legacy root element <crm_mon>"}, format_flag(Format::old_xml)},
      {{"--as-html FILE", "Write an HTML page to FILE"}, read_html_file},
      {{"-s, --simple-status", "Print one line for monitoring systems"}, sets(&Options::simple, &Options::one_shot)},
      {{"-d, --daemonize", "Run in the background and keep the --output-to file current"}, sets(&Options::daemonize)},
      {{"-p, --pid-file FILE", "With -d, write the process ID to FILE"}, text_reader(&Options::pid_file)},
      {{"-x, --xml-file FILE", "Read a saved CIB instead of the running cluster"}, text_reader(&Options::cib_file)},
      {root_option, text_reader(&Options::root)},
      {{"-E, --external-agent FILE", "Run FILE for each new operation result, with CRM_notify_* variables"},
       text_reader(&Options::external_agent)},
      {{"-e, --external-recipient TO", "Pass TO to the external agent in CRM_notify_recipient"},
       text_reader(&Options::external_recipient)},
      {{"-W, --watch-fencing", "Also run the external agent for each fencing result"}, sets(&Options::watch_fencing)},
      {{"--html-title TITLE", "Set the title of the HTML page"}, html_reader(&status::HtmlHead::title)},
      {{"--html-stylesheet URI", "Link the HTML page to a style sheet"}, html_reader(&status::HtmlHead::stylesheet)},
      {{"--html-cgi", "Print a CGI header before the HTML page"}, sets(&Options::cgi_header)},
      {{"-w, --web-cgi", "Print an HTML page with a CGI header"}, format_flag(Format::html)},
      {{"-r, --inactive", "Show inactive resources"}, display_flag(&T::inactive)},
      {{"-f, --failcounts", "Show the fail counts of resources"}, display_flag(&T::failcounts)},
      {{"-o, --operations", "Show the operation history of each resource"}, display_flag(&T::operations)},
      {{"-t, --timing-details", "Show the operation history with timing details"}, display_flag(&T::timing)},
      {{"-A, --show-node-attributes", "Show node attributes"}, display_flag(&T::attributes)},
      {{"-L, --neg-locations [ID]", "Show the location constraints that ban resources from nodes"}, read_ban_prefix},
      {{"-c, --tickets", "Show the tickets of this site"}, display_flag(&T::tickets)},
      {{"-m, --fence-history [N]",
        "Select the fencing history to show (-m alone means 2):\n"
        "0: none; 1: failed and pending actions (default);\n"
        "2: also successful actions; 3: also older actions of the same kind"},
       read_fence_level},
      {{"-n, --group-by-node", "Group the resources by node"}, display_flag(&T::by_node)},
      {{"-b, --brief", "Show only the number of resources for each agent"}, display_flag(&T::brief)},
      {{"-R, --show-detail", "Show node IDs, clone instances and failure details"}, display_flag(&T::detail)},
      {{"--show-description", "Show the descriptions of resources"}, display_flag(&T::descriptions)},
      {{"-D, --hide-headers", "Hide the cluster summary"}, display_flag(&T::heading, false)},
      {repeatable_option("-I, --include SECTIONS",
                         "Show these sections, separated by commas; for example:\n"
                         "all, none, default, summary, nodes, resources, failures"),
       section_reader(true)},
      {repeatable_option("-U, --exclude SECTIONS", "Hide these sections"), section_reader(false)},
      {{"--node NODE", "Show only this node, or the nodes in this tag"}, text_reader(&Options::node)},
      {{"--resource ID", "Show only this resource, or the resources in this tag"}, text_reader(&Options::resource)},
      {{"-j, --pending", "Show pending actions (default)", "-V --verbose -Q --quiet --text-fancy"}, sets()},
      {{"-$, --version", "Show the version and exit"}, sets(&Options::version)},
      {{"-h, --help", "Show this help and exit",
        "-? --help-all --help-output --help-display --help-additional --help-deprecated"},
       sets(&Options::help)}};
  return all;
}

std::vector<Option> declared_options() {
  const auto options = declarations() | std::views::keys;
  return {options.begin(), options.end()};
}

tl::unexpected<Error> unknown_argument(const std::string& argument) {
  const auto near = did_you_mean(argument, args::all_names(option_table()));
  return fail(ErrorKind::invalid,
              msg::cli::unknown_option(argument, near ? msg::general::did_you_mean(*near) : UserMessage()));
}

/// Applies the options up to the first operand, and removes them from `arguments`.
///
/// The only valid operand is the file in `-h FILE`, which is the old spelling of --as-html. `-h` alone means --help.
Status apply_options(Options& options, std::span<const std::string>& arguments) {
  constexpr args::Syntax syntax{
      .short_options = args::ShortOptions::bundled, .double_dash_ends_options = false, .stop_after_operands = 1};
  auto parsed = args::parse(arguments, option_table(), syntax);
  const auto first_operand = arguments.size() - parsed.operands.size();
  const bool has_html_file = !parsed.operands.empty() && !parsed.operands.front().starts_with('-') &&
                             !parsed.options.empty() && parsed.options.back().name == "-h" &&
                             arguments[first_operand - 1] == "-h";
  if (has_html_file) parsed.options.pop_back();
  for (const auto& name : repeated_options(parsed, declared_options()))
    options.warnings.push_back(msg::cli::last_value_used(name));
  for (const auto& match : parsed.options)
    if (auto applied = declarations()[match.option].second(options, match.value.value_or("")); !applied) return applied;
  if (const auto& error = parsed.error) {
    if (error->kind == args::ParseError::Kind::missing_value)
      return fail(ErrorKind::invalid, msg::pacemaker_tool::option_needs_value(error->name));
    const auto& argument = arguments[error->position];
    return unknown_argument(argument.starts_with("--") ? argument : error->name);
  }
  if (!has_html_file && !parsed.operands.empty()) return unknown_argument(parsed.operands.front());
  arguments = arguments.subspan(first_operand + (has_html_file ? 1 : 0));
  return has_html_file ? read_html_file(options, parsed.operands.front()) : Status();
}

/// Applies all arguments to the defaults of an output format.
Result<Options> apply_arguments(const std::vector<std::string>& args, Format format) {
  Options options;
  options.format = format;
  options.text = default_sections(format);
  for (std::span<const std::string> rest(args); !rest.empty();)
    if (auto applied = apply_options(options, rest); !applied) return pass(applied.error());
  return options;
}

Status read_api_release(Options& options) {
  using enum status::pacemaker::ApiRelease;
  constexpr const char* variable = "RELEVO_CRM_MON_VERSION";
  const char* value = std::getenv(variable);
  if (value == nullptr || *value == '\0') return {};
  for (const auto& [name, release] :
       {std::pair("2.1.5", v2_1_5), std::pair("3.0.0", v3_0_0), std::pair("3.0.2", v3_0_2)})
    if (std::string_view(name) == value) options.api_release = release;
  if (options.api_release) return {};
  return fail(ErrorKind::invalid, msg::pacemaker_tool::invalid_choice(variable, value, "2.1.5, 3.0.0, 3.0.2"));
}

void warn_about_unused_options(Options& options) {
  const auto warn_if = [&](bool is_unused, const char* option, const char* other) {
    if (is_unused) options.warnings.push_back(msg::crm_mon::option_needs_other(option, other));
  };
  const bool is_html = options.format == Format::html, has_agent = !options.external_agent.empty();
  warn_if(!is_html && options.cgi_header, "--html-cgi", "--output-as=html");
  warn_if(!is_html && options.html.title != status::HtmlHead().title, "--html-title", "--output-as=html");
  warn_if(!is_html && !options.html.stylesheet.empty(), "--html-stylesheet", "--output-as=html");
  warn_if(!has_agent && options.watch_fencing, "--watch-fencing", "--external-agent");
  warn_if(!has_agent && !options.external_recipient.empty(), "--external-recipient", "--external-agent");
  warn_if(!options.daemonize && !options.pid_file.empty(), "--pid-file", "--daemonize");
}

}  // namespace

args::Table option_table() { return table_of(declared_options()); }

Result<Options> parse_options(const std::vector<std::string>& args) {
  // The format determines the default sections, but it may follow --include and --exclude. The first pass finds it.
  auto parsed = apply_arguments(args, Format::console);
  if (parsed) parsed = apply_arguments(args, parsed->format);
  if (!parsed) return parsed;
  auto& options = *parsed;
  if (auto read = read_api_release(options); !read) return pass(read.error());
  if (options.daemonize && options.output == "-") options.output.clear();
  if (options.daemonize && options.output.empty() && options.external_agent.empty())
    return fail(ErrorKind::invalid, msg::crm_mon::daemonize_needs_destination());
  warn_about_unused_options(options);
  // A file is written, also from a terminal; the live view would leave it out.
  if (!options.output.empty()) options.one_shot = true;
  if (options.format == Format::console && !options.output.empty()) options.format = Format::text;
  options.request = "crm_mon" + std::string(args.empty() ? "" : " ") + join(args, " ");
  return options;
}

std::string help_text() {
  return "crm_mon - show the cluster status once or continuously\n\nUsage: crm_mon [OPTION...]\n\n" +
         tool::options_help(declared_options()) +
         "\nIn the live view, press q to quit. Press r, f, o, t, A, L, c, m, n, b, R or D to toggle that option.\n";
}

}  // namespace relevo::cli::crm_mon
