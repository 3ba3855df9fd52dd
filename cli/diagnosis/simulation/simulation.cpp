// Reads the CIB, injects events, computes the plan, simulates its execution and prints the result.
#include "cli/diagnosis/simulation/simulation.hpp"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <chrono>
#include <cstdio>
#include <filesystem>
#include <iterator>
#include <optional>
#include <utility>

#include "cli/diagnosis/simulation/report_xml.hpp"
#include "cli/session/cib_input.hpp"
#include "cli/session/cib_source.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/huge_pages.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/cib/offline/file_change.hpp"
#include "resmgr/cib/offline/schema_version.hpp"
#include "resmgr/forecast/inject.hpp"
#include "resmgr/forecast/simulate_plan.hpp"
#include "resmgr/model/clamp_timestamp.hpp"
#include "resmgr/rules/date.hpp"
#include "resmgr/scheduler/scheduler.hpp"
#include "resmgr/status/pacemaker/plan_text.hpp"
#include "resmgr/status/pacemaker/status_text.hpp"

namespace relevo::cli::simulation {
namespace {

constexpr int exit_usage = 64, exit_data = 65, exit_no_input = 66, exit_cannot_write = 73, exit_config = 78;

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

/// One simulation. A step that returns std::optional<int> returns an exit code if the run must stop.
class Simulation {
 public:
  explicit Simulation(const SimulationRequest& request)
      : request_(request), text_((request_.scores || request_.utilization) && !request_.fancy) {
    if (request_.as_xml) {
      xml_.open("pacemaker-result");
      xml_.attribute("api-version", "2.25");
      xml_.attribute("request", request_.command_line);
    }
  }

  int run() {
    if (const auto code = load()) return *code;
    show_status(false);
    if (const auto code = inject()) return *code;
    if (!save(request_.save_input, [&] { return document_.text(); })) return exit_cannot_write;
    if (request_.run)
      if (const auto code = plan()) return *code;
    return finish();
  }

 private:
  /// Returns the input file, which can be a shadow CIB. An empty result means the running cluster.
  [[nodiscard]] std::string input_file() const {
    return request_.live || request_.file.empty() ? session::selected_file() : request_.file;
  }

  /// Handles an input that is not a valid CIB. As in Pacemaker 2, a CIB that names no schema may have unknown values.
  std::optional<int> load_without_schema(const Error& error) {
    const auto problem = msg::general::context(request_.file.empty() ? "CIB" : request_.file, error.reason);
    const auto tree = xml::parse(session::read_input(input_file()).value_or(""));
    const auto root = tree ? (*tree)->child("cib") : pugi::xml_node();
    if (!root) return report_error(exit_data, problem);
    auto document = cib::offline::parse_for_display(xml::print(root));
    if (!document) return report_error(exit_config, problem);
    fmt::print(stderr, "warning: {}\n", problem);
    document_ = std::move(*document);
    return {};
  }

  std::optional<int> load() {
    const auto file = input_file();
    auto snapshot = session::read_snapshot({file, request_.root});
    if (!snapshot) return report_error(exit_no_input, snapshot.error().reason);
    auto text = std::exchange(snapshot->cib, {});
    snapshot_ = std::move(*snapshot);
    // take() consumes the text. It must be kept if the result is saved, so that its comments can be restored.
    if (request_.in_place || !request_.save_output.empty()) original_ = text;
    auto document = cib::Document::take(std::move(text));
    if (document)
      document_ = std::move(*document);
    else if (const auto code = load_without_schema(document.error()))
      return code;
    if (const auto schema = cib::offline::schema_version(document_); !schema && !file.empty())
      return report_error(exit_config, schema.error().reason);
    if (!request_.quorum.empty()) {
      const auto quorate = parse_bool(request_.quorum);
      if (!quorate) return report_error(exit_usage, msg::pacemaker_tool::not_a_boolean(request_.quorum));
      forecast::inject_quorum(document_, *quorate);
    }
    return set_effective_time();
  }

  /// Sets the effective time: from the request, else from the CIB's execution-date, else from the clock.
  std::optional<int> set_effective_time() {
    now_ = WallTime{
        std::chrono::duration_cast<std::chrono::seconds>(std::chrono::system_clock::now().time_since_epoch()).count()};
    if (!request_.datetime.empty()) {
      const auto wanted = rules::parse_date(request_.datetime, io::utc_offset(now_));
      if (!wanted) return report_error(exit_usage, wanted.error().reason);
      now_ = *wanted;
      text_.line("Setting effective cluster time: " + request_.datetime);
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
    if (request_.quiet && !request_.as_xml) return;
    const auto cluster = status::read_basic_status(this->cluster());
    const status::pacemaker::StatusOptions wanted{request_.attributes, request_.failcounts};
    if (request_.as_xml)
      return put_status(xml_, revised ? "revised_cluster_status" : "cluster_status", cluster, wanted);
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
    if (request_.injections.empty() && request_.watchdog.empty()) return {};
    cluster_.reset();
    std::string description;
    auto to = std::back_inserter(description);
    if (request_.as_xml) {
      xml_.open("modifications");
      if (!request_.quorum.empty()) xml_.attribute("quorum", request_.quorum);
      if (!request_.watchdog.empty()) xml_.attribute("watchdog", request_.watchdog);
    }
    if (!request_.watchdog.empty()) {
      fmt::format_to(to, "  * Setting watchdog: {}\n", request_.watchdog);
      const auto changed =
          cib::apply(document_, {cib::edit::set_cluster_property(document_, "have-watchdog", request_.watchdog), "",
                                 "crm_simulate", "", now_});
      if (!changed) return report_error(exit_data, changed.error().reason);
      document_ = changed->document.clone();
    }
    for (const auto& [kind, what] : request_.injections)
      if (const auto done = inject(kind, what, description); !done) return report_error(exit_data, done.error().reason);
    if (request_.as_xml)
      xml_.close();
    else if (!request_.quiet)
      text_.section("Performing Requested Modifications", description);
    return {};
  }

  /// Injects one event. `what` is its subject. Appends a description to `description`.
  Status inject(InjectionKind kind, const std::string& what, std::string& description) {
    const auto describe = [&](std::string_view before, std::string_view after) {
      fmt::format_to(std::back_inserter(description), "  * {} {}{}\n", before, what, after);
    };
    const auto node = [&](std::string_view before, std::string_view after, std::string_view action,
                          forecast::NodeEvent event) {
      describe(before, after);
      put_modification("modify_node", "action", action, "node", what);
      return forecast::inject_node_event(document_, what, event, now_);
    };
    const auto ticket = [&](std::string_view before, std::string_view after, std::string_view action,
                            forecast::TicketEvent event) -> Status {
      describe(before, after);
      put_modification("modify_ticket", "action", action, "ticket", what);
      forecast::inject_ticket_event(document_, what, event);
      return {};
    };
    switch (kind) {
      case InjectionKind::node_up:
        return node("Bringing node", " online", "Online", forecast::NodeEvent::up);
      case InjectionKind::node_down:
        down_nodes_.emplace(what);
        return node("Taking node", " offline", "Offline", forecast::NodeEvent::leave);
      case InjectionKind::node_fail:
        return node("Failing node", "", "Failing", forecast::NodeEvent::fail);
      case InjectionKind::ticket_grant:
        return ticket("Granting ticket", "", "Granting", forecast::TicketEvent::grant);
      case InjectionKind::ticket_revoke:
        return ticket("Revoking ticket", "", "Revoking", forecast::TicketEvent::revoke);
      case InjectionKind::ticket_standby:
        return ticket("Making ticket", " standby", "Standby", forecast::TicketEvent::standby);
      case InjectionKind::ticket_activate:
        return ticket("Activating ticket", "", "Activating", forecast::TicketEvent::activate);
      case InjectionKind::operation_result:
        break;
    }
    describe("Injecting", " into the configuration");
    put_modification("inject_spec", "spec", what);
    const auto spec = forecast::parse_operation_spec(what);
    if (!spec) return pass(spec.error());
    return forecast::inject_result(document_, *spec, now_);
  }

  /// Writes the XML element for an injected event, with one or two attributes. Does nothing for text output.
  void put_modification(std::string_view element, std::string_view name, std::string_view value,
                        std::string_view other = {}, std::string_view other_value = {}) {
    if (!request_.as_xml) return;
    xml_.open(element);
    xml_.attribute(name, value);
    if (!other.empty()) xml_.attribute(other, other_value);
    xml_.close();
  }

  std::optional<int> plan() {
    scheduler::PlanOptions settings;
    settings.cancel_before_every_demote = false;
    // Pacemaker has no holds. They apply only to the live cluster, where the plan shows what the DC does.
    settings.holds = request_.live ? std::optional(snapshot_.holds) : std::nullopt;
    settings.simulated_down_nodes = down_nodes_;
    settings.is_saved = !request_.live && !request_.file.empty();
    settings.utc_offset = io::utc_offset(now_);
    const auto plan = scheduler::plan(document_, cluster(), settings);
    show_scores();
    if (request_.as_xml)
      put_actions(xml_, plan);
    else if (!request_.quiet)
      text_.section("Transition Summary", status::pacemaker::summary_text(plan));
    if (!save(request_.save_graph, [&] { return status::pacemaker::graph_xml(plan); }) ||
        !save(request_.save_dot, [&] { return status::pacemaker::graph_dot(plan, request_.all_actions); }))
      return exit_cannot_write;
    for (const auto& warning : plan.warnings) fmt::print(stderr, "warning: {}\n", warning);
    return request_.simulate ? simulate_execution(plan) : std::nullopt;
  }

  void show_scores() {
    if (!request_.scores && !request_.utilization) return;
    const status::pacemaker::ScoreOptions wanted{request_.scores, request_.utilization};
    const auto& cluster = this->cluster();
    const auto placement = scheduler::place_resources(cluster);
    if (request_.as_xml) return put_scores(xml_, cluster, placement, wanted);
    const auto* title = !wanted.scores       ? "Utilization Information"
                        : wanted.utilization ? "Allocation Scores and Utilization Information"
                                             : "Allocation Scores";
    auto lines = status::pacemaker::scores_text(cluster, placement, wanted);
    if (request_.fancy) {
      std::string listed;
      for (const auto& one : split(trim(lines), '\n')) listed += "  * " + one + "\n";
      lines = std::move(listed);
    }
    text_.section(title, lines);
  }

  /// Simulates the execution of the plan, prints the revised status, and saves the resulting CIB if requested.
  std::optional<int> simulate_execution(const scheduler::Plan& plan) {
    forecast::SimulationOptions settings;
    for (const auto& text : request_.failures) {
      const auto spec = forecast::parse_operation_spec(text);
      if (!spec) return report_error(exit_usage, spec.error().reason);
      settings.injected_results.push_back({spec->resource, spec->operation, spec->interval, spec->node, spec->rc});
    }
    cluster_.reset();
    const auto simulated = forecast::simulate_plan(document_, plan, now_, settings);
    // The revised status assumes that all operations that were pending in the input have succeeded.
    (void)this->cluster();
    for (auto& record : cluster_->histories) {
      if (record.pending == scheduler::AgentTask::start) record.role = std::max(record.role, scheduler::Role::started);
      record.pending = scheduler::AgentTask::none;
    }
    if (request_.as_xml)
      put_transition(xml_, plan, simulated);
    else if (!request_.quiet)
      text_.section("Executing Cluster Transition", status::pacemaker::executed_text(plan, simulated));
    show_status(true);
    const auto result = [&] { return session::text_with_comments(document_, original_); };
    if (!save(request_.save_output, result)) return exit_cannot_write;
    if (!request_.in_place) return std::nullopt;
    const auto file = input_file();
    if (file == "-" || file.empty()) {
      fmt::print(stderr, "warning: {}\n", msg::pacemaker_tool::in_place_without_file());
      return std::nullopt;
    }
    const auto written = replace_input_file(file, result());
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
    if (!request_.as_xml) return save(request_.output_to, [&] { return text_.text(); }) ? 0 : exit_cannot_write;
    xml_.open("status");
    xml_.attribute("code", 0);
    xml_.attribute("message", "OK");
    xml_.close();
    xml_.close();
    return save(request_.output_to, [&] { return xml_.take(); }) ? 0 : exit_cannot_write;
  }

  const SimulationRequest& request_;
  TextReport text_;
  xml::Writer xml_;
  cib::Document document_;
  std::set<std::string> down_nodes_;  ///< the nodes that the request takes offline
  resmgr::Snapshot snapshot_;         ///< the state of the running cluster without the CIB text; empty for a file
  std::optional<scheduler::ClusterState> cluster_;
  std::string original_;  ///< the input text, kept only if the resulting CIB is saved
  WallTime now_;
  std::string original_date_;
};

}  // namespace

int simulate(const SimulationRequest& request) {
  io::use_huge_pages();
  return Simulation(request).run();
}

}  // namespace relevo::cli::simulation
