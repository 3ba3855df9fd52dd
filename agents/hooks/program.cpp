// The I/O of a hook: arguments, environment, HTTP, the cache file and the lock.
#include "agents/hooks/program.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sysexits.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>

#include "common/base/text.hpp"
#include "common/http/client.hpp"
#include "common/io/blocking_wait.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/provider_hook.hpp"
#include "common/net/addresses.hpp"

namespace relevo::hooks {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

/// The caller kills a hook after 30 s. The hook gives up earlier, so that it can report the reason.
constexpr milliseconds time_limit{25'000};

std::string variable(const char* name) {
  const char* value = std::getenv(name);
  return std::string(trim(value == nullptr ? "" : value));
}

bool is_one_word(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; });
}

class SystemIo final : public HookIo {
 public:
  SystemIo(std::string endpoint, std::string token, std::string directory)
      : endpoint_(std::move(endpoint)), token_(std::move(token)), directory_(std::move(directory)) {}

  Result<RawReply> send(const std::string& path, const std::string& body) override {
    if (time_left().count() <= 0) return fail(ErrorKind::timeout, msg::provider_hook::timed_out());
    http::Request request;
    request.method = body.empty() ? "GET" : "POST";
    request.url = endpoint_ + path;
    request.headers = {{"Authorization", "Bearer " + token_}, {"Content-Type", "application/json"}};
    request.body = body;
    request.timeout = std::min(request.timeout, time_left());
    request.ca_file = variable("CURL_CA_BUNDLE");
    request.allow_plain_http = !variable("RELEVO_ENDPOINT").empty();
    auto reply = http::send(request);
    if (!reply) return pass(reply.error());
    return RawReply{reply->status, std::move(reply->body)};
  }

  bool pause() override {
    pause_ = std::min(pause_ * 2, milliseconds(2000));
    return sleep(pause_);
  }

  bool lock() override {
    if (!directory_.empty()) lock_.reset(::open((directory_ + "/lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
    // Without a cache directory, the program is the only file that all calls share.
    if (!lock_.valid()) lock_.reset(::open("/proc/self/exe", O_RDONLY | O_CLOEXEC));
    while (::flock(lock_.get(), LOCK_EX | LOCK_NB) != 0)
      if (!sleep(milliseconds(20))) return false;
    return true;
  }

 private:
  [[nodiscard]] milliseconds time_left() const {
    return std::chrono::duration_cast<milliseconds>(deadline_ - steady_clock::now());
  }

  [[nodiscard]] bool sleep(milliseconds duration) const {
    if (time_left() <= duration) return false;
    io::blocking_wait(duration);
    return true;
  }

  std::string endpoint_;
  std::string token_;
  std::string directory_;
  steady_clock::time_point deadline_ = steady_clock::now() + time_limit;
  milliseconds pause_{125};
  io::Fd lock_;
};

/// Returns an empty path if no cache is available.
std::string cache_directory(const std::string& endpoint, const std::string& node) {
  const auto parent = variable("HA_RSCTMP");
  if (parent.empty() || !io::make_directories(parent)) return {};
  auto path = fmt::format("{}/relevo-hook-{:x}", parent, std::hash<std::string>{}(endpoint + ' ' + node));
  if (!io::make_directories(path, 0700)) return {};
  return path;
}

Result<Call> read_call(const std::vector<std::string>& arguments) {
  const std::map<std::string, Verb> verbs{{"check", Verb::check}, {"assign", Verb::assign}, {"owner", Verb::owner}};
  const auto address = arguments.size() == 3 ? parse_ip(arguments[2]) : std::nullopt;
  if (!address || !verbs.contains(arguments[1])) return fail(ErrorKind::invalid, msg::provider_hook::usage());
  const auto local = net::addresses();
  if (!local) return fail(local.error().reason);
  Call call{verbs.at(arguments[1]), *address, variable("RELEVO_NODE"), {}};
  for (const auto& entry : *local) call.local_addresses.push_back(entry.ip);
  return call;
}

Result<std::string> run_call(Provider provider, const Call& call, std::string endpoint, const std::string& token) {
  while (endpoint.ends_with('/')) endpoint.pop_back();
  if (!is_one_word(endpoint) || endpoint.find_first_of("@?#") != std::string::npos ||
      !(endpoint.starts_with("https://") || endpoint.starts_with("http://")))
    return fail(ErrorKind::invalid, msg::provider_hook::invalid_endpoint());
  if (!is_one_word(token)) return fail(ErrorKind::invalid, msg::provider_hook::invalid_token());

  const auto directory = cache_directory(endpoint, call.node);
  const auto path = directory + '/' + ip_text(call.address);
  const auto stored = directory.empty() ? "" : io::read_file(path, 256).value_or("");
  auto cache = parse_cache(stored);
  SystemIo system_io(endpoint, token, directory);
  auto result = provider(call, cache, system_io);
  // A failed write only costs further requests.
  if (const auto text = cache_text(cache); !directory.empty() && text != stored)
    std::ignore = io::write_file_durably(path, text, 0600);
  return result;
}

}  // namespace

int run_program(Provider provider, std::string_view default_endpoint, const std::vector<std::string>& arguments) {
  std::signal(SIGPIPE, SIG_IGN);
  const auto token = variable("RELEVO_TOKEN");
  auto endpoint = variable("RELEVO_ENDPOINT");
  if (endpoint.empty()) endpoint = default_endpoint;
  const auto call = read_call(arguments);
  const auto result = call ? run_call(provider, *call, endpoint, token) : pass(call.error());
  if (!result) {
    fmt::print(stderr, "{}\n", printable_reason(result.error(), token));
    return is_permanent(result.error()) ? 1 : EX_TEMPFAIL;
  }
  if (!result->empty()) fmt::print("{}\n", *result);
  return 0;
}

}  // namespace relevo::hooks
