// One HTTP connection. It handles requests one at a time, and sends each response before it parses the next request.
#include "common/io/http.hpp"

#include <fmt/format.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <boost/asio/write.hpp>
#include <boost/beast/http/status.hpp>
#include <deque>
#include <optional>

#include "common/io/http/head.hpp"
#include "common/io/http/plain.hpp"
#include "common/io/tls/web.hpp"
#include "common/message/codes/io.hpp"

namespace relevo::io {
namespace asio = boost::asio;
namespace http = boost::beast::http;
using Code = boost::system::error_code;

namespace {

constexpr Duration tls_shutdown_timeout = 1s;  // the time allowed for the TLS shutdown
constexpr std::size_t max_queued_bytes = 256U
                                         << 10;  // the most bytes of a streamed response to queue for a slow client
constexpr std::string_view head_end = "\r\n\r\n";

std::string head_text(const HttpResponse& response, std::string_view length) {
  const auto reason = http::obsolete_reason(static_cast<http::status>(response.status));
  auto text = fmt::format("HTTP/1.1 {} {}\r\n", response.status, std::string_view(reason.data(), reason.size()));
  for (const auto& [name, value] : response.headers) text += fmt::format("{}: {}\r\n", name, value);
  return text + std::string(length) + "\r\n";
}

struct Service {
  HttpHandler handler;
  HttpLimits limits;
  bool uses_tls = true;
};

class Session : public std::enable_shared_from_this<Session> {
 public:
  Session(Loop& loop, WebClient client, std::shared_ptr<const Service> service)
      : loop_(loop), client_(std::move(client)), service_(std::move(service)), timer_(loop) {}

  void start() {
    // A client that loses its network does not close the connection. Without this timeout, a streamed response would
    // occupy a connection slot for a long time.
    constexpr unsigned user_timeout_ms = 10'000;
    (void)::setsockopt(client_.stream.next_layer().native_handle(), IPPROTO_TCP, TCP_USER_TIMEOUT, &user_timeout_ms,
                       sizeof user_timeout_ms);
    client_.slot->close = [weak = weak_from_this()] {
      if (const auto self = weak.lock()) self->drop();
    };
    set_timeout(service_->limits.head_time);
    read();
  }

  // ---- called by HttpExchange
  void answer(const HttpResponse& response) {
    if (closed_) return;
    write(head_text(response, fmt::format("content-length: {}\r\n", response.body.size())) +
          (is_head_ ? "" : response.body));
    finish();
  }
  void begin(const HttpResponse& head) { write(head_text(head, "transfer-encoding: chunked\r\n")); }
  bool push(std::string_view piece) {
    // The state of a large cluster exceeds the limit by itself. A client that is still reading it is not too slow.
    largest_piece_ = std::max(largest_piece_, piece.size());
    if (closed_ || queued_ > max_queued_bytes + 2 * largest_piece_) return false;
    if (!piece.empty()) write(fmt::format("{:x}\r\n{}\r\n", piece.size(), piece));
    return true;
  }
  void end() {
    write("0\r\n\r\n");
    finish();
  }
  /// Sends an error response and then closes the connection.
  void refuse(const HttpRefusal& refusal) {
    busy_ = is_last_request_ = true;
    auto notification =
        service_->limits.error_response
            ? service_->limits.error_response(refusal.status, refusal.why)
            : HttpResponse{refusal.status, {{"content-type", "text/plain"}}, fmt::format("{}\n", refusal.why)};
    notification.headers.emplace_back("connection", "close");
    answer(notification);
  }
  [[nodiscard]] bool is_closed() const { return closed_; }
  void on_disconnect(std::function<void()> handler) { on_disconnect_ = std::move(handler); }

 private:
  /// Calls `use` with the TLS stream, or with its socket for plain HTTP.
  template <class Use>
  void with_stream(const Use& use) {
    if (service_->uses_tls) return use(client_.stream);
    use(client_.stream.next_layer());
  }
  void set_timeout(Duration time) {
    timer_.after(time, [weak = weak_from_this()] {
      if (const auto self = weak.lock()) self->drop();
    });
  }
  void drop() {
    if (closed_) return;
    closed_ = true;
    const auto keep_alive = std::exchange(keep_alive_, nullptr);
    timer_.cancel();
    Code ignored;
    client_.stream.next_layer().close(ignored);
    if (const auto notification = std::exchange(on_disconnect_, nullptr)) notification();
  }

  /// Returns whether the input exceeds the largest allowed head, or the length of the expected body.
  [[nodiscard]] bool is_buffer_full() const {
    return in_.size() > (request_ ? length_ : service_->limits.line + service_->limits.headers);
  }
  void read() {
    if (reading_ || closed_ || closing_ || has_input_ended_) return;
    // Reading pauses while the input buffer is full and output is being sent. A client that fills the buffer while no
    // output is pending is misbehaving, and is disconnected.
    if (is_buffer_full()) return out_.empty() ? drop() : void();
    reading_ = true;
    auto on_read = [self = shared_from_this()](const Code& error, std::size_t n) {
      self->reading_ = false;
      // Health checkers such as netcat close their sending side after the request, and still expect the response.
      self->has_input_ended_ = error == asio::error::eof && self->busy_ && !self->service_->uses_tls;
      if (self->has_input_ended_) {
        self->keep_alive_ = self;
        return;
      }
      if (error) return self->drop();
      self->in_.append(self->chunk_.data(), n);
      self->parse_input();
      self->read();
    };
    with_stream([&](auto& stream) { stream.async_read_some(asio::buffer(chunk_), std::move(on_read)); });
  }

  /// Only the plain service is lenient. It accepts no body, so a proxy cannot disagree with it about one.
  [[nodiscard]] std::optional<LenientHead> find_head() const {
    if (!service_->uses_tls) return find_lenient_head(in_);
    const auto end = in_.find(head_end);
    if (end == std::string::npos) return std::nullopt;
    return LenientHead{end + head_end.size(), in_.substr(0, end + head_end.size())};
  }

  /// Parses the buffered input, and passes the request to the handler once it is complete.
  void parse_input() {
    if (busy_ || closed_ || closing_ || in_.empty()) return;
    if (!request_) {
      const auto head = find_head();
      if (!head) {
        if (is_idle_) set_timeout(service_->limits.head_time);
        is_idle_ = false;
        if (is_buffer_full()) refuse({431, msg::io::http_headers_too_long()});
        return;
      }
      if (const auto refusal = take_head(head->text)) return refuse(*refusal);
      in_.erase(0, head->length);
      set_timeout(service_->limits.body_time);
    }
    if (in_.size() < length_) return;
    request_->body = in_.substr(0, length_);
    in_.erase(0, length_);
    timer_.cancel();
    client_.slot->idle_since.reset();
    busy_ = true;
    auto request = std::move(*request_);
    request_.reset();
    dispatch(std::move(request));
  }
  void dispatch(HttpRequest request);

  std::optional<HttpRefusal> take_head(const std::string& head) {
    auto read = read_head(head, service_->limits);
    if (const auto* refusal = std::get_if<HttpRefusal>(&read)) return *refusal;
    auto& found = std::get<HttpHead>(read);
    found.request.peer = client_.peer;
    const auto max_body = service_->limits.body_limit_for
                              ? std::min(service_->limits.body_limit_for(found.request), service_->limits.body)
                              : service_->limits.body;
    if (found.length > max_body) return HttpRefusal{413, msg::io::http_body_too_large()};
    is_head_ = found.request.method == "HEAD";
    is_last_request_ = found.close_connection;
    length_ = static_cast<std::size_t>(found.length);
    if (found.expects_continue) write("HTTP/1.1 100 Continue\r\n\r\n");
    request_ = std::move(found.request);
    return std::nullopt;
  }

  /// Marks the response as completely queued.
  void finish() {
    on_disconnect_ = nullptr;
    is_complete_ = true;
    closing_ = is_last_request_;
    client_.slot->idle_since = loop_.now();
    set_timeout(service_->limits.idle_time);  // also limits a client that does not read the response
  }
  /// Continues with the next request, or closes, once the whole response has been sent. A client that pipelines
  /// requests without reading therefore has at most one response queued.
  void on_response_sent() {
    if (closing_) return shut_down();
    is_complete_ = busy_ = is_head_ = false;
    is_idle_ = true;
    parse_input();
    if (has_input_ended_ && !busy_) return drop();
    read();
  }

  void write(std::string bytes) {
    if (closed_) return;
    queued_ += bytes.size();
    out_.push_back(std::move(bytes));
    if (out_.size() == 1) write_next();
  }
  void write_next() {
    auto on_written = [self = shared_from_this()](const Code& error, std::size_t) {
      if (error) return self->drop();
      self->queued_ -= self->out_.front().size();
      self->out_.pop_front();
      if (!self->out_.empty()) return self->write_next();
      if (self->is_complete_) self->on_response_sent();
    };
    with_stream([&](auto& stream) { asio::async_write(stream, asio::buffer(out_.front()), std::move(on_written)); });
  }
  void shut_down() {
    if (!service_->uses_tls) return drop();
    set_timeout(tls_shutdown_timeout);
    client_.stream.async_shutdown([self = shared_from_this()](const Code&) { self->drop(); });
  }

  Loop& loop_;
  WebClient client_;
  std::shared_ptr<const Service> service_;
  Timer timer_;
  std::array<char, 16384> chunk_{};
  std::string in_;
  std::deque<std::string> out_;
  std::size_t queued_ = 0, largest_piece_ = 0, length_ = 0;
  std::optional<HttpRequest> request_;  ///< the request whose body is being received
  std::function<void()> on_disconnect_;
  std::shared_ptr<Session> keep_alive_;  ///< owns the session after the input has ended, in place of a pending read
  bool reading_ = false, busy_ = false, closed_ = false, closing_ = false, is_last_request_ = false, is_head_ = false,
       is_idle_ = false, is_complete_ = false, has_input_ended_ = false;
};

}  // namespace

struct HttpExchange::Impl {
  std::weak_ptr<Session> session;
  bool begun = false, ended = false;

  ~Impl() {
    // The handler has dropped the exchange without completing it. The client must not be left waiting.
    const auto locked = session.lock();
    if (!locked || ended) return;
    if (begun)
      locked->end();
    else
      locked->refuse({500, msg::io::http_no_response()});
  }
};

namespace {
void Session::dispatch(HttpRequest request) {
  auto exchange = std::make_shared<HttpExchange::Impl>();
  exchange->session = weak_from_this();
  service_->handler(std::move(request), HttpExchange(std::move(exchange)));
}
}  // namespace

std::string_view HttpRequest::header(std::string_view name) const {
  for (const auto& [key, value] : headers)
    if (key == name) return value;
  return {};
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): callers hand the response over.
void HttpExchange::answer(HttpResponse response) const {
  const auto session = impl_->session.lock();
  if (!session || impl_->begun || std::exchange(impl_->ended, true)) return;
  session->answer(response);
}
// NOLINTNEXTLINE(performance-unnecessary-value-param): callers hand the response over.
void HttpExchange::begin(HttpResponse head) const {
  const auto session = impl_->session.lock();
  if (!session || impl_->ended || std::exchange(impl_->begun, true)) return;
  session->begin(head);
}
bool HttpExchange::push(std::string_view piece) const {
  const auto session = impl_->session.lock();
  return session && impl_->begun && !impl_->ended && session->push(piece);
}
void HttpExchange::end() const {
  const auto session = impl_->session.lock();
  if (session && impl_->begun && !std::exchange(impl_->ended, true)) session->end();
}
bool HttpExchange::is_disconnected() const {
  const auto session = impl_->session.lock();
  return !session || session->is_closed();
}
void HttpExchange::on_disconnect(std::function<void()> handler) const {
  if (const auto session = impl_->session.lock()) session->on_disconnect(std::move(handler));
}

namespace {

class HttpServiceImpl : public HttpService {
 public:
  explicit HttpServiceImpl(Service service) : service_(std::make_shared<const Service>(std::move(service))) {}
  void serve(Loop& loop, WebClient client) const override {
    std::make_shared<Session>(loop, std::move(client), service_)->start();
  }
  [[nodiscard]] bool uses_tls() const override { return service_->uses_tls; }
  [[nodiscard]] bool replaces_idle_connections() const override { return service_->limits.replaces_idle_connections; }

 private:
  std::shared_ptr<const Service> service_;
};

}  // namespace

std::shared_ptr<const HttpService> make_http_service(HttpHandler handler, HttpLimits limits) {
  return std::make_shared<const HttpServiceImpl>(Service{std::move(handler), std::move(limits)});
}

std::shared_ptr<const HttpService> make_plain_http_service(HttpHandler handler, HttpLimits limits) {
  return std::make_shared<const HttpServiceImpl>(Service{std::move(handler), std::move(limits), false});
}

}  // namespace relevo::io
