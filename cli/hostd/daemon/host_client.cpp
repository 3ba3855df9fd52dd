// Resolves a host name to a destination, and sends the request there.
#include "cli/hostd/daemon/host_client.hpp"

#include <memory>

#include <nlohmann/json.hpp>

#include "cli/hostd/protocol/probe_target.hpp"
#include "cli/hostd/protocol/report_requests.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/hostd.hpp"

namespace relevo::cli::hostd {

void HostClient::request(const std::string& name, const std::string& operation, const nlohmann::json& args,
                         Duration limit, Responder responder) {
  const auto& entry = shared_data_.store().get("host/" + name);
  const auto to = destination_of(name, entry);
  if (to.key == shared_data_.own_key() || (entry.is_null() && name == shared_data_.system_name())) {
    return serve_locally_({shared_data_.own_key(), ""}, operation, args, std::move(responder));
  }
  if (entry.is_null())
    return loop_.post([responder, name] { responder.end(error_reply(404, msg::hostd::host_unknown(name))); });
  if (to.address.empty())
    return loop_.post([responder, name] { responder.end(error_reply(404, msg::hostd::address_unknown(name))); });
  if (operation.starts_with("metrics-") || operation == protocol::report_request ||
      operation == protocol::probe_request)
    responder.end = [end = std::move(responder.end)](Reply reply) {
      // An earlier release lacks these requests. Its error has no code, and does not say what is wrong.
      end(reply.status == 404 && reply.reason().code().empty() ? error_reply(404, msg::doctor::host_too_old())
                                                               : std::move(reply));
    };
  peers_.request(to, operation, args, limit, std::move(responder));
}

void request_all(const std::vector<std::string>& names,
                 const std::function<void(const std::string&, std::function<void(Reply)>)>& each,
                 std::function<void(std::map<std::string, Reply>)> done) {
  struct Collector {
    std::map<std::string, Reply> replies;
    std::size_t pending;
    std::function<void(std::map<std::string, Reply>)> done;
  };
  const auto all = std::make_shared<Collector>(Collector{{}, names.size(), std::move(done)});
  if (names.empty()) return all->done({});
  for (const auto& name : names)
    each(name, [all, name](Reply reply) {
      all->replies[name] = std::move(reply);
      if (--all->pending == 0) all->done(std::move(all->replies));
    });
}

}  // namespace relevo::cli::hostd
