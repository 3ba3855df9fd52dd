// An error of the transient unit is a part of its answer, so that it keeps its code.
#include "cli/admin/mirror/access.hpp"

#include <unistd.h>

#include "cli/admin/cluster/new_cluster.hpp"
#include "cli/admin/mirror/actions.hpp"
#include "cli/admin/mirror/tools.hpp"
#include "cli/admin/sbd/confirm.hpp"
#include "cli/admin/signing/signed_requests.hpp"
#include "common/io/installation.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/mirror_setup.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/parse_json.hpp"

namespace relevo::cli::mirror {
namespace {

/// The output of the hidden command.
struct OrderResult {
  UserMessage error{};
  std::optional<Survey> survey{};
  RELEVO_WIRE(error, survey)
};

std::string random_uuid() {
  auto id = cluster_admin::generate_cluster_uuid();
  for (const std::size_t position : {20U, 16U, 12U, 8U}) id.insert(position, "-");
  return id;
}

Result<Survey> perform_remotely(const std::string& node, const Order& order) {
  return signing::send(hostd::ops.change_mirror, {{node, hostd::encode(order)}}).at(node).map(hostd::decode<Survey>);
}

}  // namespace

Status require_root() {
  // A cluster below another root directory does not own the disks of this host.
  const bool is_allowed = ::geteuid() == 0 && io::find_root("").prefix.empty();
  return is_allowed ? Status() : fail(ErrorKind::permission, msg::mirror_setup::command_only());
}

service::MirrorAccess access_from(const std::string& local_node, bool is_confirmed) {
  return {.perform =
              [local_node](const std::string& node, const Order& order) {
                return node == local_node ? perform_here(order) : perform_remotely(node, order);
              },
          .confirm = [is_confirmed](const auto& hazard) { return sbd_admin::confirm(hazard, is_confirmed, "--yes"); },
          .lock = lock_mirror,
          .fresh = {.id = random_uuid(), .secret = cluster_admin::generate_cluster_uuid()}};
}

Result<nlohmann::json> perform_in_unit(const nlohmann::json& order) {
  const auto call = tool_call(
      {"systemd-run", "--quiet", "--wait", "--pipe", "--collect", "--", io::installation().tool, order_command}, 0s);
  const auto output = output_of(call, io::run_and_wait(call, order.dump()));
  if (!output) return pass(output.error());
  const auto result = hostd::decode<OrderResult>(parse_json(*output));
  if (!result.survey) return fail(result.error.empty() ? msg::service::message_unreadable() : result.error);
  return hostd::encode(*result.survey);
}

std::string answer_order(const std::string& text) {
  const auto survey = perform_here(hostd::decode<Order>(parse_json(text)));
  const auto result = survey ? OrderResult{.survey = *survey} : OrderResult{.error = survey.error().reason};
  return hostd::encode(result).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

}  // namespace relevo::cli::mirror
