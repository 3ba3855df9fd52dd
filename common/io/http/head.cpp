// Parses a request head with Boost.Beast, and adds the restrictions that its parser does not enforce.
#include "common/io/http/head.hpp"

#include <algorithm>
#include <boost/asio/buffer.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/parser.hpp>
#include <charconv>
#include <optional>

#include "common/base/text.hpp"
#include "common/message/codes/io.hpp"

namespace relevo::io {
namespace {

namespace http = boost::beast::http;

/// Checks the size limits and rejects folded header lines, which Beast would silently join.
std::optional<HttpRefusal> check_text(std::string_view head, const HttpLimits& limits) {
  if (head.find("\r\n ") != std::string_view::npos || head.find("\r\n\t") != std::string_view::npos)
    return HttpRefusal{400, msg::io::http_folded_headers()};
  const auto line = head.find('\r');
  if (line > limits.line) return HttpRefusal{414, msg::io::http_url_too_long()};
  if (head.size() - line > limits.headers) return HttpRefusal{431, msg::io::http_headers_too_long()};
  if (static_cast<std::size_t>(std::count(head.begin(), head.end(), '\n')) > limits.header_count + 2)
    return HttpRefusal{431, msg::io::http_too_many_headers()};
  return std::nullopt;
}

/// A proxy and this server could each use a different copy of these headers.
bool must_be_single(std::string_view name) {
  return name == "host" || name == "origin" || name == "authorization" || name == "expect" ||
         name.starts_with("content-") || name.starts_with("sec-fetch-") || name.starts_with("x-relevo-");
}

/// Copies the headers into `request`. Rejects all encodings, because Beast treats an unknown encoding as none.
std::optional<HttpRefusal> take_headers(const http::fields& fields, HttpRequest& request) {
  for (const auto& field : fields) {
    const auto name = to_lower({field.name_string().data(), field.name_string().size()});
    const std::string value(field.value());
    const auto same =
        std::find_if(request.headers.begin(), request.headers.end(), [&](const auto& h) { return h.first == name; });
    if (same == request.headers.end())
      request.headers.emplace_back(name, value);
    else if (name == "cookie")
      same->second += "; " + value;
    else if (!must_be_single(name))
      same->second += ", " + value;  // RFC 9110, section 5.3
    else
      return HttpRefusal{400, msg::io::http_duplicate_header()};
  }
  if (fields.count(http::field::transfer_encoding) != 0) return HttpRefusal{411, msg::io::http_length_required()};
  if (fields.count(http::field::content_encoding) != 0)
    return HttpRefusal{400, msg::io::http_compression_unsupported()};
  if (to_lower(request.header("content-type")).starts_with("multipart/"))
    return HttpRefusal{400, msg::io::http_multipart_unsupported()};
  return std::nullopt;
}

}  // namespace

std::variant<HttpHead, HttpRefusal> read_head(std::string_view head, const HttpLimits& limits) {
  if (const auto refusal = check_text(head, limits)) return *refusal;
  http::request_parser<http::empty_body> parser;
  parser.header_limit(static_cast<std::uint32_t>(limits.line + limits.headers));
  parser.body_limit(boost::none);
  parser.skip(true);
  boost::system::error_code error;
  parser.put(boost::asio::buffer(head.data(), head.size()), error);
  if (error || !parser.is_header_done()) return HttpRefusal{400, msg::io::http_malformed()};
  const auto& message = parser.get();
  HttpHead out;
  out.request.method = std::string(message.method_string());
  out.request.target = std::string(message.target());
  if (const auto refusal = take_headers(message, out.request)) return *refusal;
  out.close_connection = message.version() < 11 || !message.keep_alive();
  out.expects_continue = to_lower(out.request.header("expect")) == "100-continue";
  if (const auto length = out.request.header("content-length"); !length.empty()) {
    const auto number = parse_uint(length);
    if (!number) return HttpRefusal{400, msg::io::http_invalid_length()};
    out.length = *number;
  }
  return out;
}

std::optional<LenientHead> find_lenient_head(std::string_view input) {
  LenientHead head;
  for (auto end = input.find('\n'); end != std::string_view::npos; end = input.find('\n', head.length)) {
    auto line = input.substr(head.length, end - head.length);
    if (line.ends_with('\r')) line.remove_suffix(1);
    head.length = end + 1;
    if (head.text.empty() && line.empty()) continue;  // RFC 9112, section 2.2
    if (head.text.empty() && line.starts_with("GET ") && words(line).size() == 2)
      return LenientHead{head.length, std::string(trim(line)) + " HTTP/1.0\r\n\r\n"};
    head.text.append(line).append("\r\n");
    if (line.empty()) return head;
  }
  return std::nullopt;
}

std::string path_of_target(std::string_view target) {
  target = target.substr(0, target.find('?'));
  if (const auto scheme = target.find("://"); scheme != std::string_view::npos && !target.starts_with('/'))
    target.remove_prefix(std::min(target.find('/', scheme + 3), target.size()));
  std::string path;
  for (std::size_t at = 0; at < target.size(); ++at) {
    unsigned char byte = 0;
    const std::string digits(target.substr(at + 1, 2));
    const bool is_escape = target[at] == '%' && digits.size() == 2 &&
                           std::from_chars(digits.data(), digits.data() + 2, byte, 16).ptr == digits.data() + 2;
    path += is_escape ? static_cast<char>(byte) : target[at];
    if (is_escape) at += 2;
  }
  return path;
}

}  // namespace relevo::io
