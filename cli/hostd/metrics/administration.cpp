// Changes and reports the settings on all hosts. A change is stored only if each reachable host can open the port.
#include <nlohmann/json.hpp>

#include "cli/hostd/metrics/service.hpp"
#include "common/message/codes/metrics.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd::metrics {
namespace {
constexpr Duration host_request_timeout = 5s;
constexpr unsigned cannot_listen_status = 409;
}  // namespace

bool Service::execute(const std::string& operation, const nlohmann::json& args, const Responder& responder) {
  if (operation != "metrics-status" && operation != "metrics-set") return false;
  if (operation == "metrics-status") {
    report_status(responder);
  } else if (const auto settings = object_of(args, "settings"); settings.empty()) {
    store_settings(nullptr, responder);
  } else {
    ask_all_hosts("metrics-check", settings, [this, settings, responder](const std::map<std::string, Reply>& replies) {
      std::vector<UserMessage> refusals;
      for (const auto& [name, reply] : replies)
        if (reply.status == cannot_listen_status)
          refusals.push_back(msg::metrics::enable_refused(name, reply.reason()));
      if (refusals.empty()) return store_settings(settings, responder);
      responder.end(error_reply(cannot_listen_status, join_messages(refusals, "\n")));
    });
  }
  return true;
}

bool Service::serve_host(const std::string& operation, const nlohmann::json& args, const Responder& responder) {
  if (operation == "metrics-check") {
    const auto checked = check_settings(args);
    responder.end(checked ? Reply{} : error_reply(cannot_listen_status, checked.error().reason));
  } else if (operation == "metrics-state") {
    responder.end(problem_.empty() ? Reply{200, {{"address", address_}}} : error_reply(cannot_listen_status, problem_));
  } else {
    return false;
  }
  return true;
}

Status Service::check_settings(const nlohmann::json& settings) {
  const auto address = first_usable_address(settings, [this](Address candidate) -> Status {
    // Port 0 is always free, so this tests only the address.
    auto any_port = candidate;
    any_port.port = 0;
    if (!Listener::open(services_.loop, any_port, false, {})) return fail(msg::metrics::address_not_local());
    if (listener_ && listener_->port() == candidate.port) return {};  // the current listener will release its port
    if (const auto opened = Listener::open(services_.loop, candidate, false, {}); !opened) return pass(opened.error());
    return {};
  });
  if (!address) return pass(address.error());
  return {};
}

void Service::store_settings(const nlohmann::json& settings, const Responder& responder) {
  services_.write(settings_entry, settings);
  host_.replicator().sync_once([this, responder](const std::map<std::string, Reply>&) { report_status(responder); });
}

void Service::report_status(const Responder& responder) {
  ask_all_hosts("metrics-state", nlohmann::json::object(), [this, responder](const std::map<std::string, Reply>& all) {
    auto hosts = nlohmann::json::array();
    for (const auto& [name, reply] : all) {
      const auto address = resmgr::text_of(reply.body, "address");
      const auto* state = address.empty() ? "disabled" : "listening";
      if (!reply.ok()) state = reply.status == cannot_listen_status ? "failed" : "unknown";
      hosts.push_back({{"name", name}, {"state", state}, {"address", address}, {"problem", reply.message()}});
    }
    responder.end({200,
                   {{"enabled", !settings_.is_null()},
                    {"tls", resmgr::flag_of(settings_, "tls")},
                    {"token", resmgr::flag_of(settings_, "token")},
                    {"hosts", std::move(hosts)}}});
  });
}

void Service::ask_all_hosts(const std::string& operation, const nlohmann::json& args,
                            std::function<void(std::map<std::string, Reply>)> done) {
  auto names = host_.shared_data().other_hosts();
  names.push_back(host_.shared_data().own_name());
  const auto ask = [&](const std::string& name, std::function<void(Reply)> end) {
    host_.host_client().request(name, operation, args, host_request_timeout, {{}, std::move(end)});
  };
  request_all(names, ask, std::move(done));
}

}  // namespace relevo::cli::hostd::metrics
