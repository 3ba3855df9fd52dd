// Listening for TLS connections. What a connection does is in tls.cpp.
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ip/v6_only.hpp>
#include <map>
#include <optional>
#include <utility>

#include "common/io/tls/tls_context.hpp"
#include "common/io/tls/tls_impl.hpp"
#include "common/message/codes/io.hpp"

namespace relevo::io {
using tcp = boost::asio::ip::tcp;
using Code = boost::system::error_code;

struct TlsServer::Impl : std::enable_shared_from_this<TlsServer::Impl> {
  explicit Impl(Loop& l) : loop(l), acceptor(l.context()), pause(l) {}

  Loop& loop;
  tcp::acceptor acceptor;
  Timer pause;
  std::shared_ptr<boost::asio::ssl::context> context;
  TlsLimits limits;
  std::size_t max_connections = 0, per_address = SIZE_MAX;
  std::map<std::string, std::size_t> from;  ///< connections by address
  std::map<ConnectionSlot*, std::string> slots;  ///< the address of each connection
  std::shared_ptr<const HttpService> door;
  std::function<void(std::unique_ptr<TlsConnection>)> on_client;
  bool closed = false, waiting = false;

  [[nodiscard]] bool replaces_idle_connections() const { return door && door->replaces_idle_connections(); }

  /// Closes the connection that has been idle the longest, among those from `address` if it is given.
  /// Returns false if no connection may be closed.
  bool close_idle_connection(const std::optional<std::string>& address) {
    if (!replaces_idle_connections()) return false;
    ConnectionSlot* oldest = nullptr;
    for (const auto& [slot, peer] : slots)
      if (slot->idle_since && slot->close && (!address || peer == *address) &&
          (oldest == nullptr || slot->idle_since < oldest->idle_since))
        oldest = slot;
    if (oldest == nullptr) return false;
    // The slot is freed on a later turn of the loop, and must not be chosen again until then.
    std::exchange(oldest->close, nullptr)();
    return true;
  }

  void take(tcp::socket socket) {
    Code ignored;
    const auto end = socket.remote_endpoint(ignored);
    const auto who = ignored ? std::string() : ip_text(from_endpoint(end));
    const bool is_address_full = from.contains(who) && from.at(who) >= per_address;
    if ((is_address_full || slots.size() >= max_connections) &&
        !close_idle_connection(is_address_full ? std::optional(who) : std::nullopt))
      return;  // closed with the socket
    ++from[who];
    const std::shared_ptr<ConnectionSlot> place(new ConnectionSlot{loop.now(), {}}, [weak = weak_from_this(), who](ConnectionSlot* slot) {
      const std::unique_ptr<ConnectionSlot> freed(slot);
      const auto me = weak.lock();
      if (!me) return;
      me->slots.erase(slot);
      if (--me->from[who] == 0) me->from.erase(who);
      me->loop.post([weak] {
        if (const auto again = weak.lock()) again->accept();
      });
    });
    slots.emplace(place.get(), who);
    if (door && !door->uses_tls())
      return door->serve(loop, {TlsStream(std::move(socket), *context), context, from_endpoint(end), place});
    on_client(adopt_tls(loop, std::move(socket), context, limits, place, door));
  }

  void accept() {
    if (closed || waiting || (slots.size() >= max_connections && !replaces_idle_connections())) return;
    waiting = true;
    acceptor.async_accept([self = shared_from_this()](const Code& error, tcp::socket socket) {
      self->waiting = false;
      if (self->closed) return;
      if (error) return self->pause.after(100ms, [weak = self->weak_from_this()] {
        if (const auto me = weak.lock()) me->accept();
      });
      self->take(std::move(socket));
      self->accept();
    });
  }
};

TlsServer::TlsServer() = default;

TlsServer::~TlsServer() {
  if (!impl_) return;
  impl_->closed = true;
  impl_->pause.cancel();
  Code ignored;
  impl_->acceptor.close(ignored);
}

std::uint16_t TlsServer::port() const {
  Code ignored;
  return impl_->acceptor.local_endpoint(ignored).port();
}

void TlsServer::serve_web(std::shared_ptr<const HttpService> door, std::size_t per_address) {
  choose_protocols(*impl_->context);
  impl_->door = std::move(door);
  impl_->per_address = per_address;
}

Status TlsServer::use_certificate(const Certificate& certificate) {
  auto context = make_tls_context(true, &certificate);
  if (!context) return pass(context.error());
  if (impl_->door) choose_protocols(**context);
  impl_->context = std::move(*context);  // connections keep the one that they began with
  return {};
}

Result<std::unique_ptr<TlsServer>> TlsServer::listen(Loop& loop, const Address& local, const TlsLimits& limits,
                                                     std::size_t max_connections,
                                                     std::function<void(std::unique_ptr<TlsConnection>)> on_client) {
  auto context = make_tls_context(true);
  if (!context) return pass(context.error());
  std::unique_ptr<TlsServer> server(new TlsServer);
  server->impl_ = std::make_shared<Impl>(loop);
  auto& impl = *server->impl_;
  impl.context = std::move(*context);
  impl.limits = limits;
  impl.max_connections = max_connections;
  impl.on_client = std::move(on_client);
  auto open = [&](const tcp::endpoint& at, bool both) -> Code {
    Code error, ignored;
    impl.acceptor.close(ignored);
    impl.acceptor.open(at.protocol(), error);
    if (!error) impl.acceptor.set_option(tcp::acceptor::reuse_address(true), error);
    if (!error && both) impl.acceptor.set_option(boost::asio::ip::v6_only(false), error);
    if (!error) impl.acceptor.bind(at, error);
    if (!error) impl.acceptor.listen(64, error);
    return error;
  };
  Code error;
  if (local.family == Address::Family::none) {
    error = open(tcp::endpoint(tcp::v6(), local.port), true);
    // A host without IPv6 has one family.
    if (error == boost::asio::error::address_family_not_supported) error = open(tcp::endpoint(tcp::v4(), local.port), false);
  } else {
    error = open(to_endpoint(local), false);
  }
  if (error) return fail(msg::io::listen_failed(local.port, error.message()));
  impl.accept();
  return server;
}

}  // namespace relevo::io
