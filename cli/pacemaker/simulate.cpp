// Runs crm_simulate: reads the CIB, injects events, computes the plan, simulates its execution and prints the result.
#include "cli/pacemaker/simulate.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <chrono>
#include <cstdio>
#include <ctime>
#include <filesystem>
#include <iterator>
#include <optional>

#include <fmt/format.h>

#include "cli/pacemaker/input.hpp"
#include "cli/pacemaker/plan_text.hpp"
#include "cli/pacemaker/report_xml.hpp"
#include "cli/pacemaker/simulate_options.hpp"
#include "cli/pacemaker/status_text.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/large_pages.hpp"
#include "common/io/local_time.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/advice/enact.hpp"
#include "resmgr/advice/suppose.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/model/told_time.hpp"
#include "resmgr/rules/date.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr int exit_usage = 64, exit_data = 65, exit_no_input = 66, exit_cannot_write = 73;

/// Prints an error and returns `code`.
int complain(int code, std::string_view what) {
  fmt::print(stderr, "crm_simulate: {}\n", what);
  return code;
}

/// Replaces a file atomically, or the target if `path` is a symbolic link.
/// A CIB can contain passwords, so the file keeps its mode. It also keeps its owner if the caller may set it.
Status replace_input_file(const std::string& path, std::string_view text) {
  std::error_code error;
  const auto file = std::filesystem::canonical(path, error).string();
  struct stat old{};
  if (error || ::stat(file.c_str(), &old) != 0 || !S_ISREG(old.st_mode))
    return fail("cannot replace {}: it is not a regular file. Use --save-output instead of --in-place", path);
  if (auto written = io::write_file_durably(file, text, old.st_mode & 0777U); !written) return written;
  (void)!::lchown(file.c_str(), old.st_uid, old.st_gid);
  return {};
}

/// Collects the text output, normally as sections with headings and bullets.
/// When scores or utilization are shown, it writes bare lines instead, because scripts parse that format.
class TextReport {
 public:
  explicit TextReport(bool bare) : bare_(bare) {}

  void line(std::string_view text) { fmt::format_to(std::back_inserter(text_), "{}\n", text); }
  /// Appends an empty line, unless the text is empty or already ends with one.
  void gap() {
    if (!text_.empty() && !text_.ends_with("\n\n")) text_ += '\n';
  }
  void section(std::string_view title, std::string_view body) {
    gap();
    if (!bare_) {
      fmt::format_to(std::back_inserter(text_), "{}:\n{}", title, body);
      return;
    }
    for (const auto& one : split(body, '\n')) {
      const auto words = trim(one);
      if (words == "* Node List:" || words == "* Full List of Resources:" || words.empty())
        gap();
      else
        line(words.starts_with("* ") ? words.substr(2) : words);
    }
  }
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  bool bare_;
  std::string text_;
};

/// One run of crm_simulate. A step that returns std::optional<int> returns an exit code if the run must stop.
class Simulation {
 public:
  Simulation(SimulateOptions options, const std::string& request)
      : options_(std::move(options)),
        is_xml_(options_.output_as == "xml"),
        text_((options_.scores || options_.utilization) && !options_.fancy) {
    if (is_xml_) {
      xml_.open("pacemaker-result");
      xml_.attribute("api-version", "2.25");
      xml_.attribute("request", request);
    }
  }

  int run() {
    if (const auto code = load()) return *code;
    show_status(false);
    if (const auto code = suppose()) return *code;
    if (!save(options_.save_input, [&] { return document_.text(); })) return exit_cannot_write;
    if (options_.run)
      if (const auto code = plan()) return *code;
    return finish();
  }

 private:
  std::optional<int> load() {
    auto text = options_.live || options_.file.empty() ? running_cib(options_.root) : read_input(options_.file);
    if (!text) return complain(exit_no_input, text.error().message);
    // take() consumes the text. It must be kept if the result is saved, so that its comments can be restored.
    const bool is_needed = options_.in_place || !options_.save_output.empty();
    auto document = is_needed ? cib::Document::parse(*text) : cib::Document::take(std::move(*text));
    if (!document)
      return complain(exit_data,
                      fmt::format("{}: {}", options_.file.empty() ? "CIB" : options_.file, document.error().message));
    document_ = std::move(*document);
    if (is_needed) original_ = std::move(*text);
    if (!options_.quorum.empty()) {
      const auto quorate = parse_bool(options_.quorum);
      if (!quorate) return complain(exit_usage, fmt::format("'{}' is not a boolean", options_.quorum));
      advice::suppose_quorum(document_, *quorate);
    }
    return find_time();
  }

  /// Sets the effective time: from --set-datetime, else from the CIB's execution-date, else from the clock.
  std::optional<int> find_time() {
    now_ = WallTime{
        std::chrono::duration_cast<std::chrono::seconds>(std::chrono::system_clock::now().time_since_epoch()).count()};
    if (!options_.datetime.empty()) {
      const auto wanted = rules::parse_date(options_.datetime, io::utc_offset(now_));
      if (!wanted) return complain(exit_usage, wanted.error().message);
      now_ = *wanted;
      text_.line("Setting effective cluster time: " + options_.datetime);
    } else if (const auto then = parse_int(xml::attribute_or(document_.root(), "execution-date")); then && *then > 0) {
      now_ = model::told_time(*then);
      const auto c = rules::calendar(now_);
      original_date_ = fmt::format("Using the original execution date of: {:04}-{:02}-{:02} {:02}:{:02}:{:02}Z", c.year,
                                   c.month, c.monthday, c.hour, c.minute, c.second);
    }
    return {};
  }

  /// Returns the cached cluster state of the document. Code that changes the document must reset `facts_`.
  [[nodiscard]] const scheduler::Facts& facts() {
    if (!facts_) facts_.emplace(scheduler::read_facts(document_, now_, io::utc_offset(now_)));
    return *facts_;
  }

  /// Prints the status before the simulation, or with `revised` the status after it.
  void show_status(bool revised) {
    if (options_.quiet && !is_xml_) return;
    const auto& facts = this->facts();
    const StatusOptions wanted{options_.attributes, options_.failcounts};
    if (is_xml_) return put_status(xml_, revised ? "revised_cluster_status" : "cluster_status", facts, wanted);
    if (!original_date_.empty()) text_.line(original_date_);
    if (!revised)
      if (const auto counts = count_instances(facts); counts.disabled + counts.blocked > 0)
        text_.line(
            fmt::format("{} of {} resource instances DISABLED and {} BLOCKED from further action due to failure\n",
                        counts.disabled, counts.all, counts.blocked));
    if (!revised && text_.text().ends_with("Z\n"))
      text_.section("Current cluster status", status_text(facts, wanted));
    else
      text_.section(revised ? "Revised Cluster Status" : "Current cluster status", status_text(facts, wanted));
  }

  /// Injects the requested events into the document.
  std::optional<int> suppose() {
    if (options_.events.empty() && options_.watchdog.empty()) return {};
    facts_.reset();
    std::string told;
    auto to = std::back_inserter(told);
    if (is_xml_) {
      xml_.open("modifications");
      if (!options_.quorum.empty()) xml_.attribute("quorum", options_.quorum);
      if (!options_.watchdog.empty()) xml_.attribute("watchdog", options_.watchdog);
    }
    if (!options_.watchdog.empty()) {
      fmt::format_to(to, "  * Setting watchdog: {}\n", options_.watchdog);
      const auto changed =
          cib::apply(document_, {cib::edit::set_cluster_property(document_, "have-watchdog", options_.watchdog), "",
                                 "crm_simulate", "", now_});
      if (!changed) return complain(exit_data, changed.error().message);
      document_ = changed->document.clone();
    }
    for (const auto& [kind, what] : options_.events)
      if (const auto done = suppose(kind, what, told); !done) return complain(exit_data, done.error().message);
    if (is_xml_)
      xml_.close();
    else if (!options_.quiet)
      text_.section("Performing Requested Modifications", told);
    return {};
  }

  /// Injects one event. `kind` is its option letter and `what` is its argument. Appends a description to `told`.
  Status suppose(char kind, const std::string& what, std::string& told) {
    const auto tell = [&](std::string_view before, std::string_view after) {
      fmt::format_to(std::back_inserter(told), "  * {} {}{}\n", before, what, after);
    };
    const auto node = [&](std::string_view before, std::string_view after, std::string_view action,
                          advice::NodeEvent event) {
      tell(before, after);
      modified("modify_node", "action", action, "node", what);
      return advice::suppose_node(document_, what, event, now_);
    };
    const auto ticket = [&](std::string_view before, std::string_view after, std::string_view action,
                            advice::TicketEvent event) -> Status {
      tell(before, after);
      modified("modify_ticket", "action", action, "ticket", what);
      advice::suppose_ticket(document_, what, event);
      return {};
    };
    switch (kind) {
      case 'u':
        return node("Bringing node", " online", "Online", advice::NodeEvent::up);
      case 'd':
        return node("Taking node", " offline", "Offline", advice::NodeEvent::leave);
      case 'f':
        return node("Failing node", "", "Failing", advice::NodeEvent::fail);
      case 'g':
        return ticket("Granting ticket", "", "Granting", advice::TicketEvent::grant);
      case 'r':
        return ticket("Revoking ticket", "", "Revoking", advice::TicketEvent::revoke);
      case 'b':
        return ticket("Making ticket", " standby", "Standby", advice::TicketEvent::standby);
      case 'e':
        return ticket("Activating ticket", "", "Activating", advice::TicketEvent::activate);
      default:
        break;
    }
    tell("Injecting", " into the configuration");
    modified("inject_spec", "spec", what);
    const auto spec = advice::parse_operation_spec(what);
    if (!spec) return pass(spec.error());
    return advice::suppose_result(document_, *spec, now_);
  }

  /// Writes the XML element for an injected event, with one or two attributes. Does nothing for text output.
  void modified(std::string_view element, std::string_view name, std::string_view value, std::string_view other = {},
                std::string_view other_value = {}) {
    if (!is_xml_) return;
    xml_.open(element);
    xml_.attribute(name, value);
    if (!other.empty()) xml_.attribute(other, other_value);
    xml_.close();
  }

  std::optional<int> plan() {
    scheduler::PlanOptions how;
    how.cancel_before_every_demote = false;
    how.is_saved = !options_.live && !options_.file.empty();
    how.utc_offset = io::utc_offset(now_);
    const auto plan = scheduler::plan(facts(), how);
    show_scores();
    if (is_xml_)
      put_actions(xml_, plan);
    else if (!options_.quiet)
      text_.section("Transition Summary", summary_text(plan));
    if (!save(options_.save_graph, [&] { return graph_xml(plan); }) ||
        !save(options_.save_dot, [&] { return graph_dot(plan, options_.all_actions); }))
      return exit_cannot_write;
    for (const auto& warning : plan.warnings) fmt::print(stderr, "warning: {}\n", warning);
    return options_.simulate ? enact(plan) : std::nullopt;
  }

  void show_scores() {
    if (!options_.scores && !options_.utilization) return;
    const ScoreOptions wanted{options_.scores, options_.utilization};
    const auto& facts = this->facts();
    const auto places = scheduler::find_places(facts);
    if (is_xml_) return put_scores(xml_, facts, places, wanted);
    const auto* title = !wanted.scores       ? "Utilization Information"
                        : wanted.utilization ? "Allocation Scores and Utilization Information"
                                             : "Allocation Scores";
    auto lines = scores_text(facts, places, wanted);
    if (options_.fancy) {
      std::string listed;
      for (const auto& one : split(trim(lines), '\n')) listed += "  * " + one + "\n";
      lines = std::move(listed);
    }
    text_.section(title, lines);
  }

  /// Simulates the execution of the plan, prints the revised status, and saves the resulting CIB if requested.
  std::optional<int> enact(const scheduler::Plan& plan) {
    advice::EnactOptions how;
    for (const auto& text : options_.failures) {
      const auto spec = advice::parse_operation_spec(text);
      if (!spec) return complain(exit_usage, spec.error().message);
      how.pretences.push_back({spec->resource, spec->operation, spec->interval, spec->node, spec->rc});
    }
    facts_.reset();
    const auto enacted = advice::enact(document_, plan, now_, how);
    // The revised status assumes that all operations that were pending in the input have succeeded.
    (void)this->facts();
    for (auto& record : facts_->records) {
      if (record.pending == scheduler::AgentTask::start) record.role = std::max(record.role, scheduler::Role::started);
      record.pending = scheduler::AgentTask::none;
    }
    if (is_xml_)
      put_transition(xml_, plan, enacted);
    else if (!options_.quiet)
      text_.section("Executing Cluster Transition", executed_text(plan, enacted));
    show_status(true);
    const auto result = [&] { return text_with_comments(document_, original_); };
    if (!save(options_.save_output, result)) return exit_cannot_write;
    if (!options_.in_place) return std::nullopt;
    if (options_.file == "-" || options_.file.empty()) {
      fmt::print(stderr,
                 "warning: --in-place has no effect without an input file. Use --save-output to save the result\n");
      return std::nullopt;
    }
    const auto written = replace_input_file(options_.file, result());
    return written ? std::nullopt : std::optional(complain(exit_cannot_write, written.error().message));
  }

  /// Writes the result of `make` to `path`. If `path` is empty, `make` is not called. Returns false after an error.
  template <class Make>
  static bool save(const std::string& path, const Make& make) {
    if (path.empty()) return true;
    const auto written = write_output(path, make());
    if (!written) complain(exit_cannot_write, written.error().message);
    return written.has_value();
  }

  int finish() {
    if (!is_xml_) return save(options_.output_to, [&] { return text_.text(); }) ? 0 : exit_cannot_write;
    xml_.open("status");
    xml_.attribute("code", 0);
    xml_.attribute("message", "OK");
    xml_.close();
    xml_.close();
    return save(options_.output_to, [&] { return xml_.take(); }) ? 0 : exit_cannot_write;
  }

  SimulateOptions options_;
  bool is_xml_;
  TextReport text_;
  xml::Writer xml_;
  cib::Document document_;
  std::optional<scheduler::Facts> facts_;
  std::string original_;  ///< the input text, kept only if the resulting CIB is saved
  WallTime now_;
  std::string original_date_;
};

/// Implements --profile, which measures the scheduling time for each XML file in a directory.
/// It reports processor time, so that other load on the machine does not distort the result.
int profile(const SimulateOptions& options) {
  std::error_code unreadable;
  std::vector<std::string> files;
  for (const auto& entry : std::filesystem::directory_iterator(options.profile, unreadable))
    if (entry.path().extension() == ".xml") files.push_back(entry.path());
  if (unreadable) return complain(exit_no_input, fmt::format("{}: {}", options.profile, unreadable.message()));
  std::sort(files.begin(), files.end());
  fmt::print("Timings:\n");
  for (const auto& file : files) {
    const auto text = read_input(file);
    const auto document = text ? cib::Document::parse(*text) : pass(text.error());
    if (!document) {
      complain(exit_data, document.error().message);
      continue;
    }
    const auto begin = std::clock();
    const auto now = io::local_now();
    for (int i = 0; i < options.repeat; ++i) (void)scheduler::plan(*document, now.at);
    const double took = static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC;
    fmt::print("  * Testing {} ... {:.2f} secs\n", file, took);
  }
  return 0;
}

}  // namespace

int crm_simulate(const std::vector<std::string>& args) {
  io::expect_much_memory();
  auto options = parse_simulate_options(args);
  if (!options) return complain(exit_usage, options.error().message);
  if (options->help) {
    fmt::print("{}", simulate_usage());
    return 0;
  }
  if (options->version) {
    fmt::print("Relevo {}\n", RELEVO_VERSION);
    return 0;
  }
  if (!options->profile.empty()) return profile(*options);
  return Simulation(std::move(*options), "crm_simulate " + join(args, " ")).run();
}

}  // namespace relevo::cli::pacemaker
