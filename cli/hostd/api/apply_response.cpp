// The three responses to an accepted change: without a wait, complete, and incomplete.
#include "cli/hostd/api/apply_response.hpp"

#include <utility>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/responses.hpp"
#include "cli/hostd/api/said.hpp"
#include "common/message/codes/http_api.hpp"

namespace relevo::cli::hostd::api {

ApplyResponse::ApplyResponse(io::Loop& loop, ResponseChannel channel, std::string version, Duration wait)
    : channel_(std::move(channel)), version_(std::move(version)), wait_(wait), deadline_(loop) {
  if (wait == Duration{})
    send(200, nlohmann::json::object());
  else
    deadline_.after(wait, [this] { report_incomplete(msg::http_api::wait_expired()); });
}

void ApplyResponse::finish(ResmgrConnection& cluster) {
  if (is_sent_) return;
  // The additional second lets `deadline_` expire first, which has the more precise message.
  cluster.request({{"op", "wait_idle"}}, wait_ + 1s, [self = shared_from_this()](const Result<nlohmann::json>& idle) {
    if (!idle) return self->report_incomplete(idle.error().reason);
    self->send(200, {{"settled", true}});
  });
}

void ApplyResponse::report_incomplete(const UserMessage& reason) {
  MessageIndex index;
  const auto text = index.add(reason);
  send(202, index.with_said({{"settled", false}, {"reason", text}}));
}

void ApplyResponse::send(unsigned status, nlohmann::json body) {
  if (std::exchange(is_sent_, true)) return;
  body["version"] = version_;
  channel_.answer(json_response(body, status));
}

}  // namespace relevo::cli::hostd::api
