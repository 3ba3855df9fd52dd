// The stream to the arbiter. A missing token is said and looked for again: it may be copied while the daemon runs.
#include "membership/daemon/arbiter_link.hpp"

#include <sys/stat.h>

#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/arbiter.hpp"
#include "common/message/codes/general.hpp"

namespace relevo::membership {
namespace {

constexpr Duration token_retry = 10s, slow_token_read = 250ms;
/// The arbiter's address is resolved again while an answer has been missing for a time between these two.
constexpr Duration resolve_after = 200ms, resolve_until = 60s;

Result<arbiter::Token> read_token(const std::string& path) {
  struct stat status {};
  if (::lstat(path.c_str(), &status) == 0 && (!S_ISREG(status.st_mode) || (status.st_mode & 077) != 0))
    return fail(ErrorKind::permission, msg::arbiter::node_token_insecure(path));
  const auto text = io::read_file(path, 4096);
  if (!text) {
    if (text.error().kind == ErrorKind::not_found)
      return fail(ErrorKind::not_found, msg::arbiter::node_token_missing(path));
    return pass(text.error());
  }
  return arbiter::parse_token(*text, path);
}

}  // namespace

ArbiterLink::ArbiterLink(io::Loop& loop, NeighborResolver& neighbors, std::string token_path,
                         std::function<void(const stack::Input&)> step)
    : loop_(loop), neighbors_(neighbors), token_path_(std::move(token_path)), step_(std::move(step)), retry_(loop), resolve_timer_(loop) {}

ArbiterLink::~ArbiterLink() = default;

void ArbiterLink::configure(const config::DeviceConfig& device) {
  const auto wanted = fmt::format("{} {} {} {} {}", device.host, device.port, device.algorithm, device.tie_breaker, to_ms(device.timeout));
  device_ = device;
  device_.configured = device.configured && !device.witness;
  if (!device_.configured) {
    told_.clear();
    trouble_ = {};
    retry_.cancel();
    return;
  }
  if (wanted == told_) return;
  told_ = wanted;
  give_token({});
}

void ArbiterLink::give_token(Duration wait) {
  retry_.after(wait, [this, wait] {
    const auto token = std::make_shared<Result<arbiter::Token>>();
    loop_.offload([token, path = token_path_] { *token = read_token(path); },
                  [this, token, wait, settings = told_] {
                    if (settings == told_) on_token_read(*token, wait == Duration{});
                  },
                  io::Loop::Helping::configuration);
    // New settings must not wait for a stalled disk, for the same reason as in on_token_read().
    if (token_ && wait == Duration{}) retry_.after(slow_token_read, [this] { step_(stack::ArbiterToken{*token_}); });
  });
}

void ArbiterLink::on_token_read(const Result<arbiter::Token>& token, bool is_first_attempt) {
  retry_.cancel();
  if (token) {
    token_ = *token;
    trouble_ = {};
    return step_(stack::ArbiterToken{*token});
  }
  trouble_ = token.error().reason;
  log::write(Level::error, trouble_);
  give_token(token_retry);
  // With other settings than the rest of the cluster this node would keep the arbiter from deciding anything.
  if (token_ && is_first_attempt) step_(stack::ArbiterToken{*token_});
}

void ArbiterLink::perform(const std::vector<stack::ArbiterAction>& actions) {
  for (const auto& action : actions) {
    if (const auto* frame = std::get_if<arbiter::SendFrame>(&action)) {
      if (connection_) connection_->send(frame->bytes);
    } else if (std::holds_alternative<arbiter::Connect>(action)) {
      connect();
    } else {
      disconnect();
    }
  }
  if (actions.empty()) return;
  if (!unanswered_since_) unanswered_since_ = loop_.now();
  if (!is_resolving_) resolve_while_silent();
}

void ArbiterLink::resolve_while_silent() {
  const auto silence = unanswered_since_ ? loop_.now() - *unanswered_since_ : Duration{};
  is_resolving_ = device_.configured && address_.family != Address::Family::none && silence > resolve_after && silence < resolve_until;
  if (!is_resolving_) return;
  neighbors_.resolve({{}, address_});
  resolve_timer_.after(NeighborResolver::interval, [this] { resolve_while_silent(); });
}

void ArbiterLink::connect() {
  disconnect();
  io::TlsLimits limits;
  limits.max_frame = arbiter::max_frame;
  auto made = io::connect_tls(loop_, device_.host, device_.port, limits);
  if (!made) {
    loop_.post([this, why = made.error().reason] { lose(why); });
    return;
  }
  connection_ = std::move(*made);
  io::TlsConnection::Handlers handlers;
  handlers.on_ready = [this](const io::TlsBinding& binding) {
    trouble_ = {};
    address_ = connection_->peer();
    unanswered_since_.reset();
    step_(stack::ArbiterConnected{binding});
  };
  handlers.on_frame = [this](BytesView bytes) {
    unanswered_since_.reset();
    step_(stack::ArbiterFrame{bytes});
  };
  handlers.on_closed = [this](const UserMessage& reason) { lose(reason); };
  connection_->start(std::move(handlers));
}

void ArbiterLink::lose(const UserMessage& why) {
  trouble_ = msg::general::context(fmt::format("{}:{}", device_.host, device_.port), why);
  step_(stack::ArbiterLost{why});
}

void ArbiterLink::disconnect() {
  if (!connection_) return;
  // On a later turn: one of its handlers may be running.
  connection_->close();
  loop_.post([gone = std::move(connection_)] {});
  connection_.reset();
}

}  // namespace relevo::membership
