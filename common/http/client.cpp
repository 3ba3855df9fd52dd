// Sends HTTP requests through libcurl.
#include "common/http/client.hpp"

#include <curl/curl.h>
#include <dlfcn.h>

#include <algorithm>
#include <array>
#include <memory>

#include "common/base/text.hpp"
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
  if (request.method == "HEAD") set(CURLOPT_NOBODY, 1L);
  if (!request.body.empty() || request.method == "POST" || request.method == "PUT") {
    set(CURLOPT_POSTFIELDSIZE, static_cast<long>(request.body.size()));
    set(CURLOPT_POSTFIELDS, request.body.data());
  }
  return accepted;
}

}  // namespace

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
  Transfer transfer{.reply = {}, .limit = request.reply_limit};
  if (!session) session = Session(curl->init(), curl->cleanup);
  // The options point to local variables. Resetting them keeps the connection.
  const std::unique_ptr<CURL, decltype(Curl::reset)> handle(session.get(), curl->reset);
  if (!has_headers || !handle || !configure(*curl, handle.get(), request, headers.get(), transfer))
    return fail(ErrorKind::unsupported, msg::http_client::library_unusable());

  const auto code = curl->perform(handle.get());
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
