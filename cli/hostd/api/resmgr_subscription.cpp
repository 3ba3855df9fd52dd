// The subscription has a connection of its own, because closing it is the only way to unsubscribe.
#include "cli/hostd/api/resmgr_subscription.hpp"

#include <nlohmann/json.hpp>

#include "resmgr/client/differences.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd::api {
namespace {
constexpr Duration resubscribe_delay = 500ms, subscription_lifetime = 5s;
}  // namespace

ResmgrSubscription::ResmgrSubscription(io::Loop& loop, std::string socket, std::string acl_user,
                                       std::function<void()> on_change)
    : loop_(loop),
      socket_(std::move(socket)),
      acl_user_(std::move(acl_user)),
      on_change_(std::move(on_change)),
      retry_(loop),
      expiry_(loop) {}

void ResmgrSubscription::renew() {
  expiry_.after(subscription_lifetime, [this] {
    retry_.cancel();
    disconnect();
  });
  if (!connection_) connect();
}

void ResmgrSubscription::connect() {
  auto connection = io::connect_unix(loop_, socket_);
  if (!connection) return connect_later();
  retry_.cancel();
  connection_ = std::move(*connection);
  connection_->start([this](const io::Frame& frame) { on_frame(frame); },
                     [this](const UserMessage&) {
                       connect_later();
                       disconnect();
                     });
  nlohmann::json request{{"id", 1}, {"op", "subscribe"}, {"before_stops", true}, {"differences", true}};
  if (!acl_user_.empty()) request["as_user"] = acl_user_;
  connection_->send(resmgr::frame_request, as_bytes(resmgr::write_json(request)));
}

void ResmgrSubscription::connect_later() {
  retry_.after(resubscribe_delay, [this] { connect(); });
}

void ResmgrSubscription::disconnect() {
  connection_.reset();
  latest_.reset();
  on_change_();
}

void ResmgrSubscription::on_frame(const io::Frame& frame) {
  auto event = resmgr::read_json(as_text(frame.payload));
  // The resource manager refuses or ends the subscription of a user who may read nothing.
  if (event && event->contains("error"))
    event = pass(resmgr::error_from((*event)["error"]));
  else if (frame.type != resmgr::frame_event)
    return;
  const auto previous_cib = latest_ ? std::string_view(latest_->cib) : std::string_view();
  auto snapshot = event ? resmgr::snapshot_from_event(*event, previous_cib) : pass(event.error());
  if (!snapshot) {
    connect_later();
    return disconnect();
  }
  latest_ = std::make_shared<const resmgr::Snapshot>(std::move(*snapshot));
  // `asks` means that the resource manager briefly delays a stop until it receives `told`.
  is_about_to_stop_ = resmgr::flag_of(*event, "asks");
  on_change_();
  if (is_about_to_stop_ && connection_)
    connection_->send(resmgr::frame_request, as_bytes(resmgr::write_json({{"op", "told"}})));
}

}  // namespace relevo::cli::hostd::api
