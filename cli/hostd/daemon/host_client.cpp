// Resolves a host name to a destination, and sends the request there.
#include "cli/hostd/daemon/host_client.hpp"

#include <memory>

#include "common/message/codes/hostd.hpp"

namespace relevo::cli::hostd {

void HostClient::send(const std::string& name, const OperationRow& operation, const nlohmann::json& args,
                      Responder responder) {
  const auto& entry = shared_data_.store().get("host/" + name);
  const auto to = destination_of(name, entry);
  if (to.key == shared_data_.own_key() || (entry.is_null() && name == shared_data_.system_name())) {
    responder.sender = {shared_data_.own_key()};
    return serve_locally_(operation.wire.name, args, std::move(responder));
  }
  if (entry.is_null())
    return loop_.post([responder, name] { responder.end(error_reply(404, msg::hostd::host_unknown(name))); });
  if (to.address.empty())
    return loop_.post([responder, name] { responder.end(error_reply(404, msg::hostd::address_unknown(name))); });
  // The other host ends a child process at the timeout, and then needs a moment to report that.
  const auto limit = operation.timeout + (operation.process == Process::child ? 5s : 0s);
  peers_.send(to, operation.wire.name, args, limit, std::move(responder));
}

void HostClient::send_to_each(const OperationRow& operation, const ByHost<nlohmann::json>& args,
                              std::function<void(ByHost<Reply>)> done) {
  const auto each = [&](const std::string& name, std::function<void(Reply)> end) {
    send(name, operation, args.at(name), {{}, std::move(end)});
  };
  request_all(names_in(args), each, std::move(done));
}

Reply combine_replies(const OperationRow& operation, const ByHost<Reply>& replies) {
  Reply combined;
  const bool is_child = operation.process == Process::child;
  for (const auto& [name, reply] : replies) {
    auto& result = combined.body[name] =
        encode(HostResult<nlohmann::json>{reply.status, reply.reason(), is_child ? nlohmann::json() : reply.body});
    if (is_child) result["text"] = decode<Text>(reply.body).text;
  }
  return combined;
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
