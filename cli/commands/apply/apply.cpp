// Parses the options, reads the manifest and its secret files, and asks for confirmation.
#include "cli/commands/apply/apply.hpp"

#include <unistd.h>

#include <filesystem>

#include "cli/commands/apply/commit.hpp"
#include "cli/commands/apply/report.hpp"
#include "cli/session/address_conflicts.hpp"
#include "cli/session/cib_input.hpp"
#include "cli/session/partial_view.hpp"
#include "cli/session/plan_footer.hpp"
#include "cli/session/secrets.hpp"
#include "cli/session/stored_secrets.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/manifest.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/client/access.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/manifest/forecast.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/secrets/parameters.hpp"

namespace relevo::cli::apply_commands {
namespace {

/// The exit code of --check if the cluster differs from the file.
constexpr int exit_drift = 2;

struct Request {
  session::CibSource source;
  std::string file, rollback_after;
  bool plan = false, check = false, prune = false, yes = false, force = false, wait = false, cancel_rollback = false;
  bool json = false;
  std::uint32_t wait_seconds = 600;
};

constexpr Option file_option{"-f, --cib-file FILE", "Use a CIB file instead of the running cluster"};

Result<session::Session> open_session(const session::CibSource& source) {
  return session::Session::open({session::selected_file(source.file), source.root});
}

/// Without `encrypts`, the loader changes nothing, and returns a placeholder for a changed secret.
manifest::SecretLoader secret_loader(session::Session& session, const Request& request, bool encrypts) {
  return [&session, &request, encrypts](pugi::xml_node primitive, const std::string& parameter,
                                        const std::string& path) -> Result<std::string> {
    auto value = io::read_file(std::filesystem::path(request.file).parent_path() / path, manifest::max_manifest_bytes);
    if (!value) return value;
    value = session::secret_from_file(*value);
    if (auto valid = secrets::check_secret(primitive, parameter, *value); !valid) return pass(valid.error());
    const auto root = io::find_root(request.source.root);
    const auto id = xml::attribute_or(primitive, "id");
    const auto stored = session::read_secret(root, session.document(), id, parameter);
    if (!stored && stored.error().kind == ErrorKind::permission) return pass(stored.error());
    if (stored && *stored == *value)
      return std::string(
          secrets::encrypted_value(xml::find(session.document().section("resources"), "primitive", id), parameter));
    if (!encrypts) return std::string(model::hidden_secret);
    return session::encrypt_secret(session, root, primitive, parameter, *value);
  };
}

Result<manifest::ProcedureOptions> check_request(const Request& request, bool is_live) {
  const bool waits = request.wait || !request.rollback_after.empty();
  if ((request.plan && request.check) || (request.check && waits))
    return fail(ErrorKind::invalid, msg::manifest::options_conflict());
  if (waits && !is_live) return fail(ErrorKind::invalid, msg::manifest::needs_cluster());
  manifest::ProcedureOptions times{.limit = std::chrono::seconds(request.wait_seconds),
                                   .live = is_live,
                                   .wait = request.wait,
                                   .wait_for_renamed = true,
                                   .user = session::calling_user()};
  if (request.rollback_after.empty()) return times;
  const auto after = parse_duration(request.rollback_after);
  if (!after || *after < 1s || *after > 24h)
    return fail(ErrorKind::invalid, msg::manifest::invalid_rollback_time(request.rollback_after));
  times.rollback_after = std::chrono::ceil<std::chrono::seconds>(*after);
  return times;
}

/// The records describe all objects, so the resource manager lets only such a user write them.
bool may_write_records(const session::Session& session, const Request& request) {
  const auto root = io::find_root(request.source.root);
  return !session.live() || (resmgr::require_right(root, resmgr::Right::read_all) &&
                             resmgr::require_right(root, resmgr::Right::write_cib));
}

Status confirm_stops(const Request& request) {
  if (request.json || ::isatty(STDIN_FILENO) != 1) return fail(msg::manifest::needs_yes());
  if (!says_yes("Apply this change? [y/N] ")) return fail(msg::manifest::declined());
  return {};
}

/// Fills `report`, and prints its parts as they become known unless the output is JSON. Returns the exit code.
Result<int> apply_file(session::Session& session, const Request& request, Report& report) {
  const auto times = check_request(request, session.live());
  if (!times) return pass(times.error());
  const auto text = session::read_input(request.file, manifest::max_manifest_bytes);
  if (!text) return pass(text.error());
  manifest::ApplyOptions options{request.file == "-" ? "standard input" : request.file, request.prune,
                                 request.force || request.check, session.live(),
                                 session::with_metadata_cache(metadata::ask_agent)};
  options.load_secret = secret_loader(session, request, /*encrypts=*/false);
  options.track_ownership = request.check || may_write_records(session, request);
  options.compare_only = request.check;
  options.now = io::local_now();
  if (session.live() && !request.check) options.probe = session::address_checker(request.source.root);
  if (!options.track_ownership && times->rollback_after)
    return fail(ErrorKind::permission, msg::manifest::rollback_denied());

  const auto plan = manifest::plan_apply(session.document(), *text, options);
  if (!plan) return pass(plan.error());
  if (session.live() && !request.check)
    if (const auto supported = edit::vip::require_supported_checks(session.document(), plan->document,
                                                                   session.snapshot().all_members_run_0_5());
        !supported)
      return pass(supported.error());
  if (times->rollback_after && !plan->differences.empty() && cib::bool_option(plan->document, "maintenance-mode"))
    return fail(ErrorKind::invalid, msg::manifest::rollback_in_maintenance());
  report.differences = plan->differences;
  report.unlisted = plan->unlisted;
  report.warnings = manifest::all_warnings(session.document(), *plan, options.now);
  if (!options.track_ownership) report.warnings.push_back(msg::manifest::not_tracked());
  if (request.check) report.last_changes = last_changes(session, plan->differences);
  if (!request.json) {
    for (const auto& warning : report.warnings) print_warning(warning);
    print_differences(report, options.file_name, request.check);
  }
  if (request.check) return report.has_drift() ? exit_drift : exit_ok;
  if (!plan->differences.empty() && (session.live() || request.plan)) {
    auto effect = predict_effect(session, *plan);
    if (!effect) return pass(effect.error());
    if (!request.json) print_effect(*effect);
    report.effect = std::move(*effect);
  }
  if (request.plan) {
    if (!request.json) session::print_plan_footer();
    return exit_ok;
  }
  if (report.effect && report.effect->is_disruptive && !request.yes)
    if (auto confirmed = confirm_stops(request); !confirmed) return pass(confirmed.error());

  options.load_secret = secret_loader(session, request, /*encrypts=*/true);
  options.probe = {};
  const auto planner = [&](const cib::Document& current) { return manifest::plan_apply(current, *text, options); };
  const auto done = commit(session, planner, *times, /*is_quiet=*/request.json);
  report.is_applied = done.is_applied;
  if (!done.status) return pass(done.status.error());
  return exit_ok;
}

/// Prints each mistake of a manifest as an error of its own, and adds it to the report. Returns the exit code.
int report_errors(const Error& error, Report& report, const UserMessage& hint = {}) {
  if (error.reason.code() != UserMessage::list_code) {
    report.errors.push_back(error.reason);
    return print_error(error, hint);
  }
  for (const auto& mistake : error.reason.arguments().subspan(1)) {
    report.errors.push_back(mistake);
    print_error(Error(mistake));
  }
  return exit_code_of(error.kind);
}

/// Returns the exit code.
int run_request(Request& request, const std::vector<std::string>& files, Report& report) {
  if (request.cancel_rollback && (!files.empty() || request.plan || request.check || request.prune || request.wait ||
                                  !request.rollback_after.empty()))
    return report_errors(Error(msg::manifest::cancel_takes_no_file()), report);
  if (!request.cancel_rollback && files.empty()) return report_errors(Error(msg::manifest::file_missing()), report);

  auto session = open_session(request.source);
  if (!session) return report_errors(session.error(), report, start_hint(session.error()));
  if (request.cancel_rollback) {
    if (const auto done = cancel_rollback(*session); !done) return report_errors(done.error(), report);
    if (!request.json) say("The rollback was canceled.");
    report.is_applied = true;
    return exit_ok;
  }
  request.file = files.front();
  const auto code = apply_file(*session, request, report);
  return code ? *code : report_errors(code.error(), report);
}

int run_apply(const Arguments& args) {
  Request request;
  request.source = {args.value("cib-file"), args.value("root")};
  request.plan = args.has("plan");
  request.check = args.has("check");
  request.prune = args.has("prune");
  request.yes = args.has("yes");
  request.force = args.has("force");
  request.wait = args.has("wait");
  request.wait_seconds = args.number("wait", request.wait_seconds);
  request.rollback_after = args.value("rollback-after");
  request.cancel_rollback = args.has("cancel-rollback");
  request.json = args.has("json");
  Report report;
  const int code = run_request(request, args.words(), report);
  if (request.json) print_json_report(report);
  return code;
}

int run_export(const Arguments& args) {
  auto session = open_session({args.value("cib-file"), args.value("root")});
  if (!session) return print_error(session.error(), start_hint(session.error()));
  if (session->live()) session::warn_about_partial_view(session->client());
  const auto written = session::write_output("-", manifest::export_manifest(session->document()));
  return written ? exit_ok : print_error(written.error());
}

}  // namespace

Command apply_command() {
  return Command(
      "apply", "Change the configuration to match a YAML file", run_apply,
      Usage("FILE [--plan | --check] [--prune] [--yes] [--wait] [--rollback-after TIME] [--json]", 0, 1,
            "Change the cluster configuration to match a YAML or JSON file. Use - for standard input.\n"
            "Objects that were in the export or in the last applied file are removed if the file lacks them.\n\n"
            "Examples:\n"
            "  relevo apply cluster.yaml --plan\n"
            "  relevo apply cluster.yaml --yes --rollback-after 2m",
            {{"--plan", "Preview the differences and their effect on resources"},
             {"--check", "Show what differs and who changed it; exit with 2 if anything differs"},
             {"--prune", "Also remove the objects and settings that the file has never listed"},
             {"-y, --yes", "Stop, restart or move resources without asking"},
             {"--force", "Accept unknown agents, parameters and properties"},
             number_option("--wait[=N]",
                           "Wait for the resources to start; --wait=SECONDS sets the limit (default: 600)", 1, 86400),
             {"--rollback-after TIME",
              "Revert the change unless its resources start and pass a monitor within TIME, without a failure"},
             {"--cancel-rollback", "Cancel a pending rollback and keep the change; omit FILE"},
             {"--json", "Print the result as JSON; a change that stops resources then needs --yes"},
             file_option,
             root_option},
            // A usage error must not look like the result of --check.
            exit_failed));
}

Command export_command() {
  return Command("export", "Print the configuration as a YAML file", run_export,
                 Usage("", 0, 0,
                       "Print the cluster configuration as a YAML file for 'relevo apply'.\n"
                       "Warning: the output contains all passwords that are not stored with 'relevo secret'.\n\n"
                       "Examples:\n"
                       "  relevo export > cluster.yaml",
                       {file_option, root_option}));
}

}  // namespace relevo::cli::apply_commands
