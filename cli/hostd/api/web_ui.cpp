// Connects the HTTP server to the request router of the web UI.
#include "cli/hostd/daemon/web_ui.hpp"

#include "cli/hostd/api/responses.hpp"
#include "cli/hostd/api/router.hpp"

namespace relevo::cli::hostd {

struct WebUi::Impl {
  explicit Impl(DaemonServices services) : router(std::move(services)) {}
  api::Router router;
};

WebUi::WebUi(DaemonServices services) : impl_(std::make_unique<Impl>(std::move(services))) {}
WebUi::~WebUi() = default;

// NOLINTNEXTLINE(performance-unnecessary-value-param): the HTTP server hands over the request by value
void WebUi::handle(io::HttpRequest request, const io::HttpExchange& exchange) {
  impl_->router.handle(
      request, {[exchange](io::HttpResponse answer) { exchange.answer(std::move(answer)); },
                [exchange](io::HttpResponse head) { exchange.begin(std::move(head)); },
                [exchange](std::string_view piece) { return exchange.push(piece); }, [exchange] { exchange.end(); }});
}

io::HttpLimits WebUi::limits() const {
  io::HttpLimits limits;
  limits.body_limit_for = [this](const io::HttpRequest& request) { return impl_->router.max_body_size(request); };
  limits.error_response = [](unsigned status, const UserMessage& why) {
    return api::error_response(status, status < 500 ? "invalid" : "failed", why);
  };
  return limits;
}

}  // namespace relevo::cli::hostd
