// Connects the HTTP server to the request router of the web UI.
#include "cli/hostd/site.hpp"

#include "cli/hostd/page/answers.hpp"
#include "cli/hostd/page/front.hpp"

namespace relevo::cli::hostd {

struct Site::Impl {
  explicit Impl(SiteSurroundings surroundings) : front(std::move(surroundings)) {}
  page::Front front;
};

Site::Site(SiteSurroundings surroundings) : impl_(std::make_unique<Impl>(std::move(surroundings))) {}
Site::~Site() = default;

// NOLINTNEXTLINE(performance-unnecessary-value-param): the HTTP server hands over the request by value
void Site::handle(io::HttpRequest request, const io::HttpExchange& exchange) {
  impl_->front.handle(
      request, {[exchange](io::HttpResponse answer) { exchange.answer(std::move(answer)); },
                [exchange](io::HttpResponse head) { exchange.begin(std::move(head)); },
                [exchange](std::string_view piece) { return exchange.push(piece); }, [exchange] { exchange.end(); }});
}

io::HttpLimits Site::limits() const {
  io::HttpLimits limits;
  limits.body_of = [this](const io::HttpRequest& request) { return impl_->front.longest_body(request); };
  limits.refusal = [](unsigned status, const std::string& why) {
    return page::error_answer(status, status < 500 ? "invalid" : "failed", why);
  };
  return limits;
}

}  // namespace relevo::cli::hostd
