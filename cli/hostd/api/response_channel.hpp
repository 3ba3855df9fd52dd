// The response channel of one HTTP request, as callbacks, so that tests can take the place of the HTTP server.
#pragma once

#include <functional>
#include <string_view>

#include "common/io/http.hpp"

namespace relevo::cli::hostd::api {

/// The members behave like those of io::HttpExchange. All copies refer to the same request.
struct ResponseChannel {
  std::function<void(io::HttpResponse)> answer, begin;
  std::function<bool(std::string_view)> push;
  std::function<void()> end;
};

}  // namespace relevo::cli::hostd::api
