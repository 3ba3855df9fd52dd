// Sends HTTP requests through libcurl.
#include "common/http/client.hpp"

#include <arpa/inet.h>
#include <curl/curl.h>
#include <dlfcn.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <memory>
#include <vector>

#include "common/base/text.hpp"
#include "common/base/url.hpp"
#include "common/message/codes/http_client.hpp"

namespace relevo::http {
namespace {

struct Curl {
  decltype(&curl_easy_init) init = nullptr;
  decltype(&curl_easy_cleanup) cleanup = nullptr;
  decltype(&curl_easy_reset) reset = nullptr;
  decltype(&curl_easy_setopt) set_option = nullptr;
  decltype(&curl_easy_perform) perform = nullptr;
  decltype(&curl_easy_getinfo) get_info = nullptr;
  decltype(&curl_easy_strerror) error_text = nullptr;
  decltype(&curl_slist_append) append = nullptr;
  decltype(&curl_slist_free_all) free_list = nullptr;
};

Result<Curl> load_curl() {
  void* library = ::dlopen("libcurl.so.4", RTLD_NOW);
  if (library == nullptr) return fail(ErrorKind::unsupported, msg::http_client::library_missing(::dlerror()));
  const auto load = [&]<class Function>(Function& function, const char* name) {
    function = reinterpret_cast<Function>(::dlsym(library, name));
    return function != nullptr;
  };
  Curl curl;
  decltype(&curl_global_init) global_init = nullptr;
  if (load(curl.init, "curl_easy_init") && load(curl.cleanup, "curl_easy_cleanup") &&
      load(curl.reset, "curl_easy_reset") && load(curl.set_option, "curl_easy_setopt") &&
      load(curl.perform, "curl_easy_perform") && load(curl.get_info, "curl_easy_getinfo") &&
      load(curl.error_text, "curl_easy_strerror") && load(curl.append, "curl_slist_append") &&
      load(curl.free_list, "curl_slist_free_all") && load(global_init, "curl_global_init") &&
      global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK)
    return curl;
  return fail(ErrorKind::unsupported, msg::http_client::library_unusable());
}

struct Transfer {
  Reply reply;
  std::size_t limit = 0;
  std::size_t received = 0;
  std::array<char, CURL_ERROR_SIZE> error{};
};

std::size_t receive_body(char* data, std::size_t /*one*/, std::size_t size, void* context) {
  auto& transfer = *static_cast<Transfer*>(context);
  transfer.received += size;
  if (transfer.received > transfer.limit) return 0;
  transfer.reply.body.append(data, size);
  return size;
}

std::size_t receive_header(char* data, std::size_t /*one*/, std::size_t size, void* context) {
  auto& transfer = *static_cast<Transfer*>(context);
  transfer.received += size;
  if (transfer.received > transfer.limit) return 0;
  const std::string_view line(data, size);
  if (line.starts_with("HTTP/"))
    transfer.reply.headers.clear();  // Earlier headers came from a proxy or an interim reply.
  else if (const auto colon = line.find(':'); colon != std::string_view::npos)
    transfer.reply.headers[to_lower(line.substr(0, colon))] = trim(line.substr(colon + 1));
  return size;
}

/// Leaves the connections to a Connector.
///
/// Only libcurl knows whether `no_proxy` exempts a server, and it looks up a name before it asks for a socket. Each
/// name therefore gets a placeholder address in libcurl's cache. The one for which libcurl wants a socket identifies
/// the host.
class Routes {
 public:
  explicit Routes(const Request& request) : request_(request) {}

  /// Returns the entries for CURLOPT_RESOLVE.
  Result<std::vector<std::string>> cache_entries() {
    const auto& proxy = *request_.proxy;
    const auto scheme = to_lower(proxy.url.substr(0, proxy.url.find("://")));
    const auto server = split_url(request_.url);
    const auto server_port = server.port.value_or(request_.url.starts_with("https:") ? "443" : "80");
    std::vector<std::string> entries;
    if (is_name(server.host) && (scheme == "socks" || scheme == "socks4" || scheme == "socks5")) {
      // libcurl sends this address to the proxy, so it must be real.
      const auto address = request_.connector->resolve(std::string(server.host));
      if (!address) return pass(address.error());
      const bool is_ipv6 = address->find(':') != std::string::npos;
      entries.push_back(fmt::format("{}:{}:{}", server.host, server_port, is_ipv6 ? "[" + *address + "]" : *address));
    } else if (is_name(server.host)) {
      entries.push_back(add_placeholder(server.host, server_port));
    }
    if (const auto parts = split_proxy(proxy.url); is_name(parts.host))
      entries.push_back(add_placeholder(parts.host, parts.port.value_or(scheme == "https" ? "443" : "1080")));
    return entries;
  }

  /// The error of the connector, if it has failed.
  [[nodiscard]] const std::optional<Error>& error() const { return error_; }

  static curl_socket_t open_socket(void* context, curlsocktype /*purpose*/, curl_sockaddr* target) {
    auto& self = *static_cast<Routes*>(context);
    sockaddr_in ipv4{};
    if (target->family == AF_INET) std::memcpy(&ipv4, &target->addr, sizeof ipv4);
    const std::size_t number = ntohl(ipv4.sin_addr.s_addr);
    self.is_connected_ = number >= 1 && number <= self.hosts_.size();
    if (!self.is_connected_) return ::socket(target->family, target->socktype | SOCK_CLOEXEC, target->protocol);
    const auto socket = self.request_.connector->connect(self.hosts_[number - 1], ntohs(ipv4.sin_port));
    if (!socket) self.error_ = socket.error();
    return socket.value_or(CURL_SOCKET_BAD);
  }

  static int prepare_socket(void* context, curl_socket_t /*socket*/, curlsocktype /*purpose*/) {
    return static_cast<Routes*>(context)->is_connected_ ? CURL_SOCKOPT_ALREADY_CONNECTED : CURL_SOCKOPT_OK;
  }

  /// The URL of a proxy can have a user name and a password.
  static UrlParts split_proxy(std::string_view url) { return split_url(url.substr(url.rfind('@') + 1)); }

 private:
  /// libcurl converts an international name before it searches its cache, so it has to resolve such a name itself.
  static bool is_name(std::string_view host) {
    return host.find_first_not_of("0123456789.") != std::string_view::npos &&
           std::ranges::none_of(host, [](unsigned char c) { return c == ':' || c > 127; });
  }

  /// No server can have an address in 0.0.0.0/8.
  std::string add_placeholder(std::string_view host, std::string_view port) {
    hosts_.emplace_back(host);
    return fmt::format("{}:{}:0.0.0.{}", host, port, hosts_.size());
  }

  const Request& request_;
  std::vector<std::string> hosts_;
  bool is_connected_ = false;
  std::optional<Error> error_;
};

std::string_view without_credentials(std::string_view url) {
  url = url.substr(0, url.find('?'));
  const auto at = url.rfind('@');
  return at == std::string_view::npos ? url : url.substr(at + 1);
}

ErrorKind error_kind(CURLcode code) {
  switch (code) {
    case CURLE_URL_MALFORMAT:
    case CURLE_SSL_CACERT_BADFILE:
      return ErrorKind::invalid;
    case CURLE_COULDNT_RESOLVE_PROXY:
    case CURLE_COULDNT_RESOLVE_HOST:
    case CURLE_COULDNT_CONNECT:
    case CURLE_SSL_CONNECT_ERROR:
    case CURLE_PEER_FAILED_VERIFICATION:
      return ErrorKind::not_connected;
    case CURLE_OPERATION_TIMEDOUT:
      return ErrorKind::timeout;
    default:
      return ErrorKind::failed;
  }
}

bool configure(const Curl& curl, CURL* handle, const Request& request, curl_slist* headers, Transfer& transfer) {
  bool accepted = true;
  const auto set = [&](CURLoption option, auto value) {
    accepted = accepted && curl.set_option(handle, option, value) == CURLE_OK;
  };
  set(CURLOPT_URL, request.url.c_str());
  set(CURLOPT_CUSTOMREQUEST, request.method.c_str());
  set(CURLOPT_HTTPHEADER, headers);
  set(CURLOPT_USERAGENT, "relevo");
  set(CURLOPT_ERRORBUFFER, transfer.error.data());
  set(CURLOPT_NOSIGNAL, 1L);
  set(CURLOPT_TIMEOUT_MS, std::max<long>(request.timeout.count(), 1));  // 0 would mean no limit
  set(CURLOPT_WRITEFUNCTION, &receive_body);
  set(CURLOPT_WRITEDATA, &transfer);
  set(CURLOPT_HEADERFUNCTION, &receive_header);
  set(CURLOPT_HEADERDATA, &transfer);
  if (!request.ca_file.empty()) set(CURLOPT_CAINFO, request.ca_file.c_str());
  if (request.proxy) {
    set(CURLOPT_PROXY, request.proxy->url.c_str());
    set(CURLOPT_NOPROXY, request.proxy->exceptions.c_str());
  }
  if (request.method == "HEAD") set(CURLOPT_NOBODY, 1L);
  if (!request.body.empty() || request.method == "POST" || request.method == "PUT") {
    set(CURLOPT_POSTFIELDSIZE, static_cast<long>(request.body.size()));
    set(CURLOPT_POSTFIELDS, request.body.data());
  }
  return accepted;
}

bool configure(const Curl& curl, CURL* handle, Routes& routes, curl_slist* cache_entries) {
  const auto set = [&](CURLoption option, auto value) { return curl.set_option(handle, option, value) == CURLE_OK; };
  return set(CURLOPT_RESOLVE, cache_entries) && set(CURLOPT_OPENSOCKETFUNCTION, &Routes::open_socket) &&
         set(CURLOPT_OPENSOCKETDATA, &routes) && set(CURLOPT_SOCKOPTFUNCTION, &Routes::prepare_socket) &&
         set(CURLOPT_SOCKOPTDATA, &routes);
}

}  // namespace

std::string Proxy::host() const { return std::string(Routes::split_proxy(url).host); }

Result<Reply> send(const Request& request) {
  Session session;
  return send(request, session);
}

Result<Reply> send(const Request& request, Session& session) {
  const auto url = without_credentials(request.label.empty() ? request.url : request.label);
  if (!request.url.starts_with("https://") && !(request.allow_plain_http && request.url.starts_with("http://")))
    return fail(ErrorKind::invalid, msg::http_client::https_required(url));
  static const auto curl = load_curl();
  if (!curl) return pass(curl.error());

  // An empty Expect header keeps libcurl from waiting for "100 Continue".
  const std::unique_ptr<curl_slist, decltype(Curl::free_list)> headers(curl->append(nullptr, "Expect:"),
                                                                       curl->free_list);
  bool has_headers = headers != nullptr;
  for (const auto& [name, value] : request.headers) {
    const auto line = fmt::format("{}: {}", name, value);
    if (std::ranges::any_of(line, [](unsigned char c) { return c < ' '; }))
      return fail(ErrorKind::invalid, msg::http_client::invalid_header(name));
    has_headers = has_headers && curl->append(headers.get(), line.c_str()) != nullptr;
  }
  Routes routes(request);
  const bool has_routes = request.connector && request.proxy;
  std::unique_ptr<curl_slist, decltype(Curl::free_list)> cache_entries(nullptr, curl->free_list);
  if (has_routes) {
    const auto entries = routes.cache_entries();
    if (!entries) return pass(entries.error());
    for (const auto& entry : *entries) cache_entries.reset(curl->append(cache_entries.release(), entry.c_str()));
  }
  Transfer transfer{.reply = {}, .limit = request.reply_limit};
  if (!session) session = Session(curl->init(), curl->cleanup);
  // The options point to local variables. Resetting them keeps the connection.
  const std::unique_ptr<CURL, decltype(Curl::reset)> handle(session.get(), curl->reset);
  if (!has_headers || !handle || !configure(*curl, handle.get(), request, headers.get(), transfer) ||
      (has_routes && !configure(*curl, handle.get(), routes, cache_entries.get())))
    return fail(ErrorKind::unsupported, msg::http_client::library_unusable());

  const auto code = curl->perform(handle.get());
  if (code != CURLE_OK && routes.error()) return pass(*routes.error());
  if (transfer.received > transfer.limit) return fail(msg::http_client::reply_too_large(url, transfer.limit));
  if (code == CURLE_PEER_FAILED_VERIFICATION || code == CURLE_SSL_CACERT_BADFILE) {
    const auto* cause = code == CURLE_PEER_FAILED_VERIFICATION ? transfer.error.data() : curl->error_text(code);
    return fail(error_kind(code), msg::http_client::certificate_rejected(url, cause));
  }
  if (code != CURLE_OK) return fail(error_kind(code), msg::http_client::request_failed(url, curl->error_text(code)));
  long status = 0;
  curl->get_info(handle.get(), CURLINFO_RESPONSE_CODE, &status);
  transfer.reply.status = static_cast<int>(status);
  return std::move(transfer.reply);
}

}  // namespace relevo::http
