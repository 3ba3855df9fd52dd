// The subcommands of `relevo service`. cli/service has their procedures.
#include "cli/commands/service/service.hpp"

#include <unistd.h>

#include <nlohmann/json.hpp>

#include "cli/cluster_admin/vip_cluster.hpp"
#include "cli/commands/service/node_checks.hpp"
#include "cli/commands/service/unit_control.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/resource_admin/run_procedure.hpp"
#include "cli/service/procedure.hpp"
#include "cli/service/removal.hpp"
#include "cli/service/status.hpp"
#include "cli/session/address_conflicts.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/vip_command.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/metadata/resource_agents.hpp"

namespace relevo::cli::service_command {
namespace {

using Words = std::vector<std::string>;
using service::Step;

/// The tool that the history names as the author of the changes.
constexpr const char* client_name = "service";

/// Unlike print_line(), this does not abort a procedure if the terminal has gone.
void print_messages(const Step& step) {
  for (const auto& line : step.info) (void)std::fputs((line.text() + "\n").c_str(), stdout);
  (void)std::fflush(stdout);
  for (const auto& warning : step.warnings) (void)std::fputs(fmt::format("Warning: {}\n", warning).c_str(), stderr);
}

Result<std::string> ask_nodes(const std::string& request) {
  return resmgr::read_json(request)
      .and_then([](const auto& args) { return hostd::client::send(io::find_root(""), hostd::ops.service, args); })
      .map(resmgr::write_json);
}

/// Runs a procedure, and returns the exit code. For a preview, `planned` receives the change.
int run_procedure(session::Session& session, procedure::StepMachine& procedure, cib::Edit* planned = nullptr) {
  const auto show = [planned](const Step& step) {
    print_messages(step);
    if (planned != nullptr) *planned = step.edit;
  };
  const auto done = resource_admin::run_procedure(
      session, procedure,
      {.client = client_name, .before_step = show, .ask_nodes = ask_nodes, .defers_signals = planned == nullptr});
  return done ? exit_ok : print_error(done.error());
}

int show_plan(session::Session& session, std::vector<cib::Operation> operations) {
  const auto shown = session.commit(std::move(operations), {.plan = true, .wait = {}, .client = client_name});
  return shown ? exit_ok : print_error(shown.error());
}

int add(const Arguments& args) {
  service::Request request;
  request.vip = args.value("vip");
  request.everywhere = args.has("everywhere");
  request.http = args.value("http");
  request.tcp = args.value("tcp");
  request.gateway = args.value("gateway");
  request.device = args.value("device");
  request.directory = args.value("directory");
  request.fstype = args.value("fstype");
  request.start_timeout = args.value("start-timeout");
  request.name = args.value("name");
  request.force = args.has("force");
  const bool plan = args.has("plan");
  request.unit = args.words()[0];
  edit::EditResult mistakes;
  (void)service::parse_request(request, mistakes);
  for (const auto& mistake : mistakes.errors) (void)print_usage_error(mistake);
  if (!mistakes.errors.empty()) return exit_usage;

  auto session = cluster_admin::open_cluster();
  if (!session) return print_error(session.error());
  const auto procedure = service::addition(request, {metadata::ask_agent, session::address_checker("")},
                                           plan ? service::Mode::preview : service::Mode::apply);
  cib::Edit planned;
  const int code = run_procedure(*session, *procedure, plan ? &planned : nullptr);
  return plan && code == exit_ok ? show_plan(*session, std::move(planned.operations)) : code;
}

int remove(const Arguments& args) {
  auto session = cluster_admin::open_cluster();
  if (!session) return print_error(session.error());
  if (!args.has("plan")) return run_procedure(*session, *service::removal(args.words()[0]));
  const auto found = service::find_service(session->document(), args.words()[0]);
  return found ? show_plan(*session, service::delete_service(session->document(), *found)) : print_error(found.error());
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

Result<service::NodeReport> perform(const service::NodeRequest& order) {
  edit::EditResult mistakes;
  const auto wanted = service::parse_request(order.request, mistakes);
  if (!mistakes.errors.empty()) return fail(ErrorKind::invalid, mistakes.errors.front());
  const auto root = io::find_root("");
  if (order.action == service::NodeAction::check) return check_node(root, order.request, wanted);
  if (order.action == service::NodeAction::inspect)
    return inspect_node(root, order.request, wanted, order.holds_address);
  const auto done = order.action == service::NodeAction::prepare ? prepare_unit(wanted.unit, order.copy)
                                                                 : restore_unit(wanted.unit, order.previous);
  return done.map([] { return service::NodeReport(); });
}

std::string report_for(std::string_view request) {
  const auto report = service::decode_request(request).and_then(perform);
  // An error is part of the report, so that it keeps its code.
  return service::encode_report(report ? *report : service::NodeReport{{report.error().reason}});
}

int run_on_node(const Arguments& args) {
  if (::geteuid() != 0) return print_error({msg::vip_command::root_required(), ErrorKind::permission});
  print_line(report_for(args.words()[0]));
  return exit_ok;
}

}  // namespace

CommandTable commands() {
  return {
      Command(
          "add", "Make a systemd service highly available behind a virtual IP", add,
          Usage("UNIT --vip ADDRESS", 1, 1,
                "Make a systemd service highly available behind a virtual IP.\n"
                "The command checks every node, disables the unit at boot, creates the resources, and waits until\n"
                "the service runs. If the service does not start, the command reverts its changes.\n\n"
                "Examples:\n"
                "  relevo service add nginx --vip 192.168.1.20 --http /\n"
                "  relevo service add haproxy --vip 192.168.1.20 --everywhere\n"
                "  relevo service add smbd --vip 192.168.1.21 --device /dev/sdb1 --directory /srv/share --fstype xfs",
                {{"--vip ADDRESS", "Use this virtual IP, and create it if it does not exist"},
                 {"--everywhere", "Run the unit on all nodes, and move only the virtual IP"},
                 {"--http PATH|URL", "Fail over if this HTTP request does not return a 2xx or 3xx status"},
                 {"--tcp PORT", "Fail over if this TCP port does not accept connections"},
                 {"--gateway ADDRESS", "Fail over if the node cannot ping this address"},
                 {"--device DEVICE", "Mount this shared disk before the unit starts (requires fencing)"},
                 {"--directory DIR", "Mount the shared disk on this directory"},
                 {"--fstype TYPE", "Set the type of the file system on the shared disk, such as ext4"},
                 {"--start-timeout TIME", "Allow the unit this long to start (default: 100s) and to answer (30s)"},
                 {"--name NAME", "Name the service and its resources (default: the name of the unit)"},
                 {"--force", "Create the virtual IP even if another host is already using it"},
                 {"--plan", "Check the nodes, and preview the change without applying it"}})),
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

Command node_command() {
  return Command("service-node", "", run_on_node,
                 Usage("REQUEST", 1, 1, "Check or change a unit on this host for relevo-hostd."));
}

}  // namespace relevo::cli::service_command
