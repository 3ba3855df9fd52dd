// Fuzz target for a complete HTTP request. It runs the parsers that precede the request handlers: those for the URL,
// cookies, pcs form data and JSON.
#include <cstdint>
#include <cstdlib>
#include <string>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/routes.hpp"
#include "cli/hostd/api/session.hpp"
#include "cli/hostd/pcsd/routes.hpp"
#include "common/io/http/head.hpp"

namespace {

using namespace relevo;
using namespace relevo::cli::hostd;

void need(bool holds) {
  if (!holds) std::abort();
}

void read_as_form(const io::HttpRequest& request) {
  const auto token = pcsd::cookie_in(request.header("cookie"), "token");
  need(token.find(';') == std::string_view::npos);
  const auto form = pcsd::Form::read(request);
  if (form) (void)api::read_body(form->value("data_json"));
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string text(reinterpret_cast<const char*>(data), size);
  const auto end = text.find("\r\n\r\n");
  if (end == std::string::npos) return 0;
  auto read = io::read_head(text.substr(0, end + 4), {});
  auto* head = std::get_if<io::HttpHead>(&read);
  if (head == nullptr) return 0;
  auto& request = head->request;
  request.body = text.substr(end + 4);
  read_as_form(request);
  if (const auto target = api::read_target(request.target)) (void)api::find_route(request.method, target->path);
  (void)api::decrypt_session(api::find_cookie(request.header("cookie")), request.header("x-relevo-key"), {}, {});
  (void)api::read_body(request.body);
  return 0;
}
