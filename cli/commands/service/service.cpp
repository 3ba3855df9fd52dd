// The subcommands of `relevo service`. cli/plans/service has their procedures.
#include "cli/commands/service/service.hpp"

#include <nlohmann/json.hpp>

#include "cli/admin/cluster/service_procedure.hpp"
#include "cli/admin/cluster/vip_cluster.hpp"
#include "cli/admin/files/first_copy.hpp"
#include "cli/admin/files/local_files.hpp"
#include "cli/admin/files/publication.hpp"
#include "cli/admin/mirror/access.hpp"
#include "cli/commands/service/node_checks.hpp"
#include "cli/commands/service/unit_control.hpp"
#include "cli/diagnosis/doctor/local.hpp"
#include "cli/diagnosis/trial/trial.hpp"
#include "cli/plans/service/options.hpp"
#include "cli/plans/service/status.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/service_update.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/unit_guard/host/mount_assertions.hpp"

namespace relevo::cli::service_command {
namespace {

/// Returns the options of `add`, or with `is_update` those of `update`.
std::vector<Option> service_options(bool is_update) {
  std::vector<Option> options;
  for (const auto& one : service::request_options())
    if (one.is_in_command(is_update)) options.push_back({one.synopsis, one.help, "", one.is_list()});
  options.push_back({"--plan", "Check the nodes, and preview the change without applying it"});
  options.push_back(
      {"--yes", is_update
                    ? "Format the disk of --mirror without a question"
                    : "Continue without a question about data that does not move, or about the disk of --mirror"});
  return options;
}

service::Mode requested_mode(const Arguments& args) {
  return args.has("plan") ? service::Mode::preview : service::Mode::apply;
}

int configure(const Arguments& args, service::Request request) {
  const bool is_update = !request.service.empty();
  edit::EditResult mistakes;
  for (const auto& option : service::request_options()) {
    if (!option.is_in_command(is_update)) continue;
    const auto key = Option{option.synopsis, option.help}.key();
    option.set(request, args.values(key));
    // The request cannot tell an empty text from an option that was not given.
    if (is_update && args.has(key) && option.values(request).empty())
      mistakes.add_error(msg::service_update::value_empty(key));
  }
  (void)service::parse_request(request, mistakes);
  for (const auto& mistake : mistakes.errors) (void)print_usage_error(mistake);
  if (!mistakes.errors.empty()) return exit_usage;

  auto session = cluster_admin::open_cluster();
  if (!session) return print_error(session.error());
  if (!request.files.empty())
    if (const auto allowed = files::require_root(); !allowed) return print_error(allowed.error());
  auto environment = files::copy_functions(requested_mode(args), request.force);
  if (!request.mirror.empty()) {
    if (const auto allowed = mirror::require_root(); !allowed) return print_error(allowed.error());
    environment.mirror =
        std::make_shared<service::MirrorAccess>(mirror::access_from(session->snapshot().local_node, args.has("yes")));
  }
  return cluster_admin::update_service(*session, request.service, request, requested_mode(args),
                                       !is_update && !args.has("yes"), std::move(environment));
}

int add(const Arguments& args) { return configure(args, {.units = args.words()}); }

int update(const Arguments& args) {
  if (args.words()[0].empty()) return print_usage_error(msg::service::unknown("", ""));
  return configure(args, {.service = args.words()[0]});
}

int remove(const Arguments& args) {
  auto session = cluster_admin::open_cluster();
  if (!session) return print_error(session.error());
  return cluster_admin::remove_service(*session, args.words()[0], requested_mode(args));
}

int list(const Arguments& args) {
  auto session = cluster_admin::open_cluster();
  if (!session) return print_error(session.error());
  const auto services = service::list_services(session->document(), io::local_now());
  if (args.has("json")) {
    auto all = nlohmann::json::array();
    for (const auto& one : services) all.push_back(service::to_json(one));
    print_json(all);
    return exit_ok;
  }
  if (services.empty()) say("This cluster has no services. Run 'relevo service add UNIT --vip ADDRESS' to add one.");
  for (const auto& one : services)
    for (const auto& line : service::status_lines(one)) print_line(line);
  return exit_ok;
}

Status clear_local_failures(const io::Root& root, const service::Names& resources) {
  auto session = cluster_admin::open_cluster();
  if (!session) return pass(session.error());
  const auto node = doctor::read_local_cib(root).node;
  for (const auto& id : resources)
    if (const auto cleared = session->client().cleanup(id, node, false); !cleared) return pass(cleared.error());
  return {};
}

service::NodeReport try_service(const io::Root& root, const std::string& name) {
  const auto tried = trial::run_here(root, {.resource = name, .purpose = trial::Purpose::service_change});
  service::NodeReport report{.has_passed_trial = tried.result == trial::result::passed};
  if (!report.has_passed_trial && tried.result != trial::result::skipped) report.warnings = {describe(name, tried)};
  return report;
}

Result<service::NodeReport> perform(const service::NodeRequest& order) {
  using service::NodeAction;
  const auto root = io::find_root("");
  const auto action = order.action;
  if (action == NodeAction::check) return check_node(root, order);
  if (action == NodeAction::connect) return connect_from_node(root, order);
  if (action == NodeAction::trial) return try_service(root, order.service);
  if (action == NodeAction::cleanup)
    return clear_local_failures(root, order.resources).map([] { return service::NodeReport(); });
  auto report = action == NodeAction::inspect ? inspect_node(root, order) : service::NodeReport();
  if (!report) return report;
  for (const auto& unit : order.units) {
    Status done;
    if (action == NodeAction::prepare) done = prepare_units(unit.members, unit.copy);
    if (action == NodeAction::restore) done = restore_units(unit);
    if (action == NodeAction::assert_mount) done = unit_guard::assert_mount({unit.members}, unit.mount_point);
    if (action == NodeAction::inspect) done = await_guards(unit.members);
    if (!done) report->problems.push_back(done.error().reason);
  }
  if (action == NodeAction::inspect || action == NodeAction::release)
    for (const auto& unit : order.released_units)
      std::ranges::move(await_release(unit), std::back_inserter(report->warnings));
  // relevo-hostd does the same within seconds, and repeats it after a failure. The status must be right at once.
  if (action == NodeAction::inspect || action == NodeAction::release) (void)files::refresh_node();
  return report;
}

std::string report_for(std::string_view request) {
  const auto report = service::decode_request(request).and_then(perform);
  // An error is part of the report, so that it keeps its code.
  return service::encode_report(report ? *report : service::NodeReport{{report.error().reason}});
}

}  // namespace

CommandTable commands() {
  return {
      Command(
          "add", "Make a systemd service highly available behind a virtual IP", add,
          Usage("UNIT... --vip ADDRESS", 1, any_number,
                "Make a systemd service highly available behind a virtual IP.\n"
                "The command checks every node, disables the unit at boot, creates the resources, and waits until\n"
                "the service runs. If the service does not start, the command reverts its changes.\n"
                "Several units start in the given order. Repeat --vip and --check for several addresses and checks.\n\n"
                "Examples:\n"
                "  relevo service add nginx --vip 192.168.1.20 --http /\n"
                "  relevo service add nginx --vip 192.168.1.20 --files /etc/nginx --files /etc/letsencrypt\n"
                "  relevo service add haproxy --vip 192.168.1.20 --everywhere\n"
                "  relevo service add postgresql --vip 192.168.1.22 --mirror /dev/sdb --directory /var/lib/postgresql\n"
                "  relevo service add smbd --vip 192.168.1.21 --device /dev/sdb1 --directory /srv/share --fstype xfs",
                service_options(false))),
      Command("update", "Change a service while it runs", update,
              Usage("NAME", 1, 1,
                    "Change the given options of a service. If the change fails, the command reverts it.\n"
                    "Only a change of the file system restarts the units.\n"
                    "--unit, --vip, --check, --files and --local-files can be repeated, and replace the whole list.\n"
                    "The value 'none' clears --http, --tcp, --check, --gateway, --device, --files, --local-files or a "
                    "timeout.\n"
                    "For a service that has a mirror, --mirror initializes a disk that was replaced.\n"
                    "'--mirror none' gives up a conversion that was interrupted.\n"
                    "Without options, the command reads the members and timeouts of the units again.\n\n"
                    "Examples:\n"
                    "  relevo service update nginx --http /health --add-vip 2001:db8::20\n"
                    "  relevo service update app --unit worker --unit app\n"
                    "  relevo service update nginx --gateway none",
                    service_options(true))),
      Command("list", "Show the services and where they run (the default)", list,
              Usage("[--json]", 0, 0,
                    "Show the state of each service, and the node that serves it.\n\n"
                    "Examples:\n"
                    "  relevo service list --json",
                    {{"--json", "Print the services as JSON"}})),
      Command("remove", "Stop a service and delete its resources", remove,
              Usage("NAME", 1, 1,
                    "Stop a service, and delete the resources that 'relevo service add' created.\n"
                    "A virtual IP that existed before the service keeps running. The unit remains disabled at boot.\n\n"
                    "Examples:\n"
                    "  relevo service remove nginx",
                    {{"--plan", "Preview the change without applying it"}}))};
}

void add_handlers(hostd::Handlers& handlers) {
  handlers.add(hostd::ops.service, [](const nlohmann::json& request, const hostd::Respond<hostd::Text>& respond) {
    respond({report_for(resmgr::write_json(request))});
  });
}

}  // namespace relevo::cli::service_command
