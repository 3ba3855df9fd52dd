// Runs crm_simulate: reads the CIB, injects events, computes the plan, simulates its execution and prints the result.
#include "cli/compat/pacemaker/crm_simulate/simulate.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <chrono>
#include <cstdio>
#include <ctime>
#include <filesystem>
#include <iterator>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "cli/compat/pacemaker/crm_simulate/report_xml.hpp"
#include "cli/compat/pacemaker/crm_simulate/simulate_options.hpp"
#include "cli/session/cib_input.hpp"
#include "cli/session/cib_source.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/huge_pages.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/explain/inject.hpp"
#include "resmgr/explain/simulate_plan.hpp"
#include "resmgr/model/clamp_timestamp.hpp"
#include "resmgr/rules/date.hpp"
#include "resmgr/scheduler/scheduler.hpp"
#include "resmgr/status/pacemaker/plan_text.hpp"
#include "resmgr/status/pacemaker/status_text.hpp"

namespace relevo::cli::crm_simulate {
namespace {

constexpr int exit_usage = 64, exit_data = 65, exit_no_input = 66, exit_cannot_write = 73;

/// Prints an error and returns `code`.
int report_error(int code, const UserMessage& what) {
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
    return fail(msg::pacemaker_tool::in_place_needs_regular_file(path));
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
    if (const auto code = inject()) return *code;
    if (!save(options_.save_input, [&] { return document_.text(); })) return exit_cannot_write;
    if (options_.run)
      if (const auto code = plan()) return *code;
    return finish();
  }

 private:
  std::optional<int> load() {
    const auto file = options_.live || options_.file.empty() ? session::selected_file() : options_.file;
    auto snapshot = session::read_snapshot({file, options_.root});
    if (!snapshot) return report_error(exit_no_input, snapshot.error().reason);
    auto text = std::exchange(snapshot->cib, {});
    snapshot_ = std::move(*snapshot);
    // take() consumes the text. It must be kept if the result is saved, so that its comments can be restored.
    const bool is_needed = options_.in_place || !options_.save_output.empty();
    auto document = is_needed ? cib::Document::parse(text) : cib::Document::take(std::move(text));
    if (!document)
      return report_error(
          exit_data, msg::general::context(options_.file.empty() ? "CIB" : options_.file, document.error().reason));
    document_ = std::move(*document);
    if (is_needed) original_ = std::move(text);
    if (!options_.quorum.empty()) {
      const auto quorate = parse_bool(options_.quorum);
      if (!quorate) return report_error(exit_usage, msg::pacemaker_tool::not_a_boolean(options_.quorum));
      relevo::explain::inject_quorum(document_, *quorate);
    }
    return set_effective_time();
  }

  /// Sets the effective time: from --set-datetime, else from the CIB's execution-date, else from the clock.
  std::optional<int> set_effective_time() {
    now_ = WallTime{
        std::chrono::duration_cast<std::chrono::seconds>(std::chrono::system_clock::now().time_since_epoch()).count()};
    if (!options_.datetime.empty()) {
      const auto wanted = rules::parse_date(options_.datetime, io::utc_offset(now_));
      if (!wanted) return report_error(exit_usage, wanted.error().reason);
      now_ = *wanted;
      text_.line("Setting effective cluster time: " + options_.datetime);
    } else if (const auto then = parse_int(xml::attribute_or(document_.root(), "execution-date")); then && *then > 0) {
      now_ = model::clamp_timestamp(*then);
      const auto c = rules::calendar(now_);
      original_date_ = fmt::format("Using the original execution date of: {:04}-{:02}-{:02} {:02}:{:02}:{:02}Z", c.year,
                                   c.month, c.monthday, c.hour, c.minute, c.second);
    }
    return {};
  }

  /// Returns the cached cluster state of the document. Code that changes the document must reset `cluster_`.
  [[nodiscard]] const scheduler::ClusterState& cluster() {
    if (!cluster_) cluster_.emplace(scheduler::read_cluster_state(document_, now_, io::utc_offset(now_)));
    return *cluster_;
  }

  /// Prints the status before the simulation, or with `revised` the status after it.
  void show_status(bool revised) {
    if (options_.quiet && !is_xml_) return;
    const auto cluster = status::read_basic_status(this->cluster());
    const status::pacemaker::StatusOptions wanted{options_.attributes, options_.failcounts};
    if (is_xml_) return put_status(xml_, revised ? "revised_cluster_status" : "cluster_status", cluster, wanted);
    if (!original_date_.empty()) text_.line(original_date_);
    if (!revised && cluster.disabled + cluster.blocked > 0)
      text_.line(fmt::format("{} of {} resource instances DISABLED and {} BLOCKED from further action due to failure\n",
                             cluster.disabled, cluster.instances, cluster.blocked));
    if (!revised && text_.text().ends_with("Z\n"))
      text_.section("Current cluster status", status::pacemaker::status_text(cluster, wanted));
    else
      text_.section(revised ? "Revised Cluster Status" : "Current cluster status",
                    status::pacemaker::status_text(cluster, wanted));
  }

  /// Injects the requested events into the document.
  std::optional<int> inject() {
    if (options_.events.empty() && options_.watchdog.empty()) return {};
    cluster_.reset();
    std::string description;
    auto to = std::back_inserter(description);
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
      if (!changed) return report_error(exit_data, changed.error().reason);
      document_ = changed->document.clone();
    }
    for (const auto& [kind, what] : options_.events)
      if (const auto done = inject(kind, what, description); !done) return report_error(exit_data, done.error().reason);
    if (is_xml_)
      xml_.close();
    else if (!options_.quiet)
      text_.section("Performing Requested Modifications", description);
    return {};
  }

  /// Injects one event. `kind` is its option letter and `what` is its argument. Appends a description to `description`.
  Status inject(char kind, const std::string& what, std::string& description) {
    const auto describe = [&](std::string_view before, std::string_view after) {
      fmt::format_to(std::back_inserter(description), "  * {} {}{}\n", before, what, after);
    };
    const auto node = [&](std::string_view before, std::string_view after, std::string_view action,
                          relevo::explain::NodeEvent event) {
      describe(before, after);
      put_modification("modify_node", "action", action, "node", what);
      return relevo::explain::inject_node_event(document_, what, event, now_);
    };
    const auto ticket = [&](std::string_view before, std::string_view after, std::string_view action,
                            relevo::explain::TicketEvent event) -> Status {
      describe(before, after);
      put_modification("modify_ticket", "action", action, "ticket", what);
      relevo::explain::inject_ticket_event(document_, what, event);
      return {};
    };
    switch (kind) {
      case 'u':
        return node("Bringing node", " online", "Online", relevo::explain::NodeEvent::up);
      case 'd':
        down_nodes_.emplace(what);
        return node("Taking node", " offline", "Offline", relevo::explain::NodeEvent::leave);
      case 'f':
        return node("Failing node", "", "Failing", relevo::explain::NodeEvent::fail);
      case 'g':
        return ticket("Granting ticket", "", "Granting", relevo::explain::TicketEvent::grant);
      case 'r':
        return ticket("Revoking ticket", "", "Revoking", relevo::explain::TicketEvent::revoke);
      case 'b':
        return ticket("Making ticket", " standby", "Standby", relevo::explain::TicketEvent::standby);
      case 'e':
        return ticket("Activating ticket", "", "Activating", relevo::explain::TicketEvent::activate);
      default:
        break;
    }
    describe("Injecting", " into the configuration");
    put_modification("inject_spec", "spec", what);
    const auto spec = relevo::explain::parse_operation_spec(what);
    if (!spec) return pass(spec.error());
    return relevo::explain::inject_result(document_, *spec, now_);
  }

  /// Writes the XML element for an injected event, with one or two attributes. Does nothing for text output.
  void put_modification(std::string_view element, std::string_view name, std::string_view value,
                        std::string_view other = {}, std::string_view other_value = {}) {
    if (!is_xml_) return;
    xml_.open(element);
    xml_.attribute(name, value);
    if (!other.empty()) xml_.attribute(other, other_value);
    xml_.close();
  }

  std::optional<int> plan() {
    scheduler::PlanOptions settings;
    settings.cancel_before_every_demote = false;
    // Pacemaker has no holds. They apply only with -L, which shows what the DC does.
    settings.holds = options_.live ? std::optional(snapshot_.holds) : std::nullopt;
    settings.simulated_down_nodes = down_nodes_;
    settings.is_saved = !options_.live && !options_.file.empty();
    settings.utc_offset = io::utc_offset(now_);
    const auto plan = scheduler::plan(document_, cluster(), settings);
    show_scores();
    if (is_xml_)
      put_actions(xml_, plan);
    else if (!options_.quiet)
      text_.section("Transition Summary", status::pacemaker::summary_text(plan));
    if (!save(options_.save_graph, [&] { return status::pacemaker::graph_xml(plan); }) ||
        !save(options_.save_dot, [&] { return status::pacemaker::graph_dot(plan, options_.all_actions); }))
      return exit_cannot_write;
    for (const auto& warning : plan.warnings) fmt::print(stderr, "warning: {}\n", warning);
    return options_.simulate ? simulate_execution(plan) : std::nullopt;
  }

  void show_scores() {
    if (!options_.scores && !options_.utilization) return;
    const status::pacemaker::ScoreOptions wanted{options_.scores, options_.utilization};
    const auto& cluster = this->cluster();
    const auto placement = scheduler::place_resources(cluster);
    if (is_xml_) return put_scores(xml_, cluster, placement, wanted);
    const auto* title = !wanted.scores       ? "Utilization Information"
                        : wanted.utilization ? "Allocation Scores and Utilization Information"
                                             : "Allocation Scores";
    auto lines = status::pacemaker::scores_text(cluster, placement, wanted);
    if (options_.fancy) {
      std::string listed;
      for (const auto& one : split(trim(lines), '\n')) listed += "  * " + one + "\n";
      lines = std::move(listed);
    }
    text_.section(title, lines);
  }

  /// Simulates the execution of the plan, prints the revised status, and saves the resulting CIB if requested.
  std::optional<int> simulate_execution(const scheduler::Plan& plan) {
    relevo::explain::SimulationOptions settings;
    for (const auto& text : options_.failures) {
      const auto spec = relevo::explain::parse_operation_spec(text);
      if (!spec) return report_error(exit_usage, spec.error().reason);
      settings.injected_results.push_back({spec->resource, spec->operation, spec->interval, spec->node, spec->rc});
    }
    cluster_.reset();
    const auto simulated = relevo::explain::simulate_plan(document_, plan, now_, settings);
    // The revised status assumes that all operations that were pending in the input have succeeded.
    (void)this->cluster();
    for (auto& record : cluster_->histories) {
      if (record.pending == scheduler::AgentTask::start) record.role = std::max(record.role, scheduler::Role::started);
      record.pending = scheduler::AgentTask::none;
    }
    if (is_xml_)
      put_transition(xml_, plan, simulated);
    else if (!options_.quiet)
      text_.section("Executing Cluster Transition", status::pacemaker::executed_text(plan, simulated));
    show_status(true);
    const auto result = [&] { return session::text_with_comments(document_, original_); };
    if (!save(options_.save_output, result)) return exit_cannot_write;
    if (!options_.in_place) return std::nullopt;
    if (options_.file == "-" || options_.file.empty()) {
      fmt::print(stderr, "warning: {}\n", msg::pacemaker_tool::in_place_without_file());
      return std::nullopt;
    }
    const auto written = replace_input_file(options_.file, result());
    return written ? std::nullopt : std::optional(report_error(exit_cannot_write, written.error().reason));
  }

  /// Writes the result of `make` to `path`. If `path` is empty, `make` is not called. Returns false after an error.
  template <class Make>
  static bool save(const std::string& path, const Make& make) {
    if (path.empty()) return true;
    const auto written = session::write_output(path, make());
    if (!written) report_error(exit_cannot_write, written.error().reason);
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
  std::set<std::string> down_nodes_;  ///< the arguments of --node-down
  resmgr::Snapshot snapshot_;         ///< the state of the running cluster without the CIB text; empty for a file
  std::optional<scheduler::ClusterState> cluster_;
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
  if (unreadable) return report_error(exit_no_input, msg::general::context(options.profile, unreadable.message()));
  std::sort(files.begin(), files.end());
  fmt::print("Timings:\n");
  for (const auto& file : files) {
    const auto text = session::read_input(file);
    const auto document = text ? cib::Document::parse(*text) : pass(text.error());
    if (!document) {
      report_error(exit_data, document.error().reason);
      continue;
    }
    const auto begin = std::clock();
    const auto now = io::local_now();
    for (int i = 0; i < options.repeat; ++i) (void)scheduler::plan(*document, now.at, {.holds = std::nullopt});
    const double took = static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC;
    fmt::print("  * Testing {} ... {:.2f} secs\n", file, took);
  }
  return 0;
}

}  // namespace

int crm_simulate(const std::vector<std::string>& args) {
  io::use_huge_pages();
  auto options = parse_simulate_options(args);
  if (!options) return report_error(exit_usage, options.error().reason);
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

}  // namespace relevo::cli::crm_simulate
