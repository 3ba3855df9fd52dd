// Changes and reports the settings on all hosts. A change is stored only if each reachable host can open the port.
#include "cli/hostd/metrics/service.hpp"
#include "common/message/codes/metrics.hpp"

namespace relevo::cli::hostd::metrics {
namespace {
constexpr unsigned cannot_listen_status = 409;
}  // namespace

void Service::add_handlers() {
  auto& handlers = host_.handlers();
  handlers.add(ops.metrics_status, &Service::report_status, this);
  handlers.add(ops.set_metrics, &Service::change_settings, this);
  handlers.add(ops.check_metrics, &Service::check_settings, this);
  handlers.add(ops.metrics_address, [this](const Respond<MetricsAddress>& respond) {
    problem_.empty() ? respond({address_}) : respond.fail(cannot_listen_status, problem_);
  });
}

void Service::change_settings(const MetricsChange& change, const Respond<MetricsStatus>& respond) {
  const auto settings = change.settings.value_or(MetricsSettings{});
  if (settings.listen.empty()) return store_settings(nullptr, respond);
  host_.host_client().request_each(all_hosts(), ops.check_metrics, settings, [=, this](const auto& replies) {
    std::vector<UserMessage> refusals;
    for (const auto& [name, reply] : replies)
      if (reply.status == cannot_listen_status) refusals.push_back(msg::metrics::enable_refused(name, reply.reason()));
    if (refusals.empty()) return store_settings(encode(settings), respond);
    respond.fail(cannot_listen_status, join_messages(refusals, "\n"));
  });
}

void Service::check_settings(const MetricsSettings& settings, const Respond<>& respond) {
  const auto address = first_usable_address(settings, [this](Address candidate) -> Status {
    // Port 0 is always free, so this tests only the address.
    auto any_port = candidate;
    any_port.port = 0;
    if (!Listener::open(services_.loop, any_port, false, {})) return fail(msg::metrics::address_not_local());
    if (listener_ && listener_->port() == candidate.port) return {};  // the current listener will release its port
    if (const auto opened = Listener::open(services_.loop, candidate, false, {}); !opened) return pass(opened.error());
    return {};
  });
  address ? respond() : respond.fail(cannot_listen_status, address.error().reason);
}

void Service::store_settings(const nlohmann::json& settings, const Respond<MetricsStatus>& respond) {
  services_.write(settings_entry, settings);
  host_.replicator().sync_once([this, respond](const auto&) { report_status(respond); });
}

void Service::report_status(const Respond<MetricsStatus>& respond) {
  host_.host_client().request_each(all_hosts(), ops.metrics_address, {}, [this, respond](const auto& replies) {
    const auto settings = decode<MetricsSettings>(settings_);
    MetricsStatus status{!settings_.is_null(), settings.tls, settings.token};
    for (const auto& [name, reply] : replies) {
      const auto* state = reply.answer.address.empty() ? "disabled" : "listening";
      if (!reply.ok()) state = reply.status == cannot_listen_status ? "failed" : "unknown";
      status.hosts.push_back({name, state, reply.answer.address, reply.message()});
    }
    respond(status);
  });
}

Strings Service::all_hosts() {
  auto names = host_.shared_data().other_hosts();
  names.push_back(host_.shared_data().own_name());
  return names;
}

}  // namespace relevo::cli::hostd::metrics
