// Implements logins, logouts and role checks. A session is stored only in its cookie. The shared data holds the session
// key, the revoked sessions and the assigned roles.
#include "cli/hostd/api/authenticator.hpp"

#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/responses.hpp"
#include "cli/hostd/core/identity.hpp"
#include "cli/hostd/daemon/system_accounts.hpp"
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/api.hpp"
#include "common/message/codes/http_api.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

constexpr std::string_view key_entry = "session/key", revoked_entry = "session/ended/", role_entry = "role/";
constexpr std::size_t max_user_length = 64;

template <std::size_t Size>
std::array<std::uint8_t, Size> random_bytes() {
  std::array<std::uint8_t, Size> bytes{};
  randombytes_buf(bytes.data(), bytes.size());
  return bytes;
}

std::string string_member(const json& body, const char* name) {
  const auto found = body.find(name);
  return found != body.end() && found->is_string() ? found->get<std::string>() : std::string();
}

io::HttpResponse rate_limit_response(Duration wait, const MessageCode<1>& message) {
  const auto seconds = std::chrono::ceil<std::chrono::seconds>(wait).count();
  auto answer = error_response(429, "too_many", message(seconds), {{"wait", seconds}});
  answer.headers.emplace_back("Retry-After", fmt::format("{}", seconds));
  return answer;
}

io::HttpResponse token_refusal(const BearerCheck& check) {
  if (check.retry_after > Duration{}) return rate_limit_response(check.retry_after, msg::http_api::token_rate_limited);
  auto answer = error_response(401, "invalid_token", msg::http_api::token_rejected());
  answer.headers.emplace_back("WWW-Authenticate", "Bearer error=\"invalid_token\"");
  return answer;
}

}  // namespace

std::string AuthenticatedUser::client_name() const { return token ? "api" : web_client_name; }

std::optional<SessionKey> Authenticator::key() const {
  const auto& entry = services_.shared_store().get(std::string(key_entry));
  return entry.is_string() ? read_key(entry.get<std::string>()) : std::nullopt;
}

std::string Authenticator::cookie_value(const Session& session) const {
  const auto session_key = key();
  return session_key ? encrypt_session(session, *session_key, random_bytes<std::tuple_size_v<SessionNonce>>())
                     : std::string();
}

bool Authenticator::is_valid(const Session& session) const {
  if (services_.loop.wall() >= session.expires_at) return false;
  const auto& revoked = services_.shared_store().get(std::string(revoked_entry) + session.user);
  return !revoked.is_object() || !revoked.contains(session.id);
}

std::optional<Session> Authenticator::session_of(const io::HttpRequest& request) const {
  const auto session_key = key();
  const auto cookie = find_cookie(request.header("cookie")), page_key = request.header("x-relevo-key");
  if (!session_key || cookie.empty() || page_key.empty()) return std::nullopt;
  auto session = decrypt_session(cookie, page_key, *session_key, services_.loop.wall());
  if (session && !is_valid(*session)) return std::nullopt;
  return session;
}

void Authenticator::lookup_role(const std::string& user, const std::function<void(Result<Role>)>& done) {
  const auto now = services_.loop.now();
  if (const auto known = roles_.recent(user, now)) return done(*known);
  services_.accounts.role_of(user, [this, user, now, done, alive = std::weak_ptr(alive_)](const Result<Role>& role) {
    if (alive.expired()) return;
    const auto known = role ? std::nullopt : roles_.stale_fallback(user, now);
    if (role) roles_.store(user, *role, now);
    done(known ? Result<Role>(*known) : role);
  });
}

void Authenticator::lookup_token_role(const ApiToken& token, const std::function<void(Result<Role>)>& done) {
  // The passwords of these two accounts are usually locked on some hosts.
  if (token.created_by == "root" || token.created_by == SystemAccounts::admin_user) return done(token.role);
  lookup_role(token.created_by, [granted = token.role, done](const Result<Role>& creator) {
    done(creator.map([&](Role role) { return std::min(role, granted); }));
  });
}

bool Authenticator::is_valid(const AuthenticatedUser& caller) const {
  if (!caller.token) return is_valid(caller.session);
  return find_api_token(services_.shared_store(), caller.token->digest, services_.loop.wall()).has_value();
}

bool Authenticator::has_credential(const io::HttpRequest& request) const {
  const auto secret = bearer_of(request);
  if (!secret) return session_of(request).has_value();
  return find_api_token(services_.shared_store(), digest_of_token(*secret), services_.loop.wall()).has_value();
}

void Authenticator::authenticate(const io::HttpRequest& request, const ResponseChannel& channel,
                                 const OnAuthorized& done) {
  // A request with a token skips the origin check, so it must never fall back to its cookie.
  if (bearer_of(request)) {
    const auto check = check_bearer(services_, request);
    if (!check.token) return channel.answer(token_refusal(check));
    return lookup_token_role(*check.token, [token = *check.token, channel, done](const Result<Role>& role) {
      if (!role) return channel.answer(error_response(role.error()));
      if (*role == Role::none) return channel.answer(token_refusal({}));
      done({{"token:" + token.name, token.digest, "", {}, {}, {}}, *role, token});
    });
  }
  const auto session = session_of(request);
  if (!session) return channel.answer(error_response(401, "no_session", msg::api::login_required()));
  lookup_role(session->user, [session = *session, channel, done](const Result<Role>& role) {
    if (!role) return channel.answer(error_response(role.error()));
    if (*role == Role::none) return channel.answer(error_response(401, "no_session", msg::api::login_required()));
    done({session, *role});
  });
}

void Authenticator::authorize(const io::HttpRequest& request, const ResponseChannel& channel, const Route& route,
                              OnAuthorized on_authorized) {
  authenticate(
      request, channel, [this, channel, &route, done = std::move(on_authorized)](const AuthenticatedUser& caller) {
        if (caller.role < route.role)
          return channel.answer(
              error_response(403, "role", msg::api::role_insufficient(role_name(caller.role), role_name(route.role))));
        if (caller.token && route.effect == Effect::credential)
          return channel.answer(error_response(403, "session_required", msg::http_api::token_not_allowed()));
        if (!route.right) return done(caller);
        resmgr::check_right(services_.loop, services_.root, caller.account(), *route.right,
                            [=, alive = std::weak_ptr(alive_)](const Status& allowed) {
                              if (alive.expired()) return;
                              if (!allowed) return channel.answer(error_response(allowed.error()));
                              done(caller);
                            });
      });
}

void Authenticator::check_password(const std::string& user, const std::string& password, const io::HttpRequest& request,
                                   const ResponseChannel& channel, OnAuthenticated on_success) {
  const auto address = ip_text(request.peer);
  if (const auto wait = services_.login_limiter.begin(user, address, services_.loop.now()); wait > Duration{})
    return channel.answer(rate_limit_response(wait, msg::api::too_many_logins));
  services_.accounts.log_in(
      user, password, address,
      [=, this, on_success = std::move(on_success), alive = std::weak_ptr(alive_)](const Result<Role>& role) {
        if (alive.expired()) return;
        // An account without a role gets the same response as a wrong password.
        const bool is_accepted = role && *role != Role::none;
        services_.login_limiter.record_result(user, address, is_accepted, services_.loop.now());
        if (is_accepted) return on_success(*role);
        if (!role && role.error().kind != ErrorKind::permission) return channel.answer(error_response(role.error()));
        channel.answer(error_response(401, "wrong_password", msg::api::login_failed()));
      });
}

void Authenticator::log_in(const io::HttpRequest& request, const ResponseChannel& channel, const json& body) {
  const auto user = string_member(body, "user");
  check_password(user, string_member(body, "password"), request, channel, [this, user, channel](Role role) {
    if (!key()) services_.write(std::string(key_entry), new_secret());
    const auto now = services_.loop.wall();
    const auto& limits = settings_.current();
    const auto page_key = new_secret();
    const Session session{user,
                          new_secret().substr(0, 32),
                          digest_of(page_key),
                          now,
                          {now.seconds + limits.change_seconds},
                          {now.seconds + limits.session_seconds}};
    roles_.store(user, role, services_.loop.now());
    auto answer = json_response({{"key", page_key},
                                 {"user", user},
                                 {"role", role_name(role)},
                                 {"change_until", session.change_until.seconds},
                                 {"watch_until", session.expires_at.seconds}});
    answer.headers.emplace_back("Set-Cookie", set_cookie(cookie_value(session)));
    channel.answer(std::move(answer));
  });
}

void Authenticator::confirm(const AuthenticatedUser& caller, const io::HttpRequest& request,
                            const ResponseChannel& channel, const json& body) {
  check_password(caller.session.user, string_member(body, "password"), request, channel,
                 [this, session = caller.session, channel](Role) mutable {
                   session.password_entered_at = services_.loop.wall();
                   session.change_until = {session.password_entered_at.seconds + settings_.current().change_seconds};
                   auto answer = json_response({{"change_until", session.change_until.seconds}});
                   answer.headers.emplace_back("Set-Cookie", set_cookie(cookie_value(session)));
                   channel.answer(std::move(answer));
                 });
}

void Authenticator::log_out(const AuthenticatedUser& caller, const ResponseChannel& channel) {
  const auto name = std::string(revoked_entry) + caller.session.user;
  auto revoked = services_.shared_store().get(name);
  if (!revoked.is_object()) revoked = json::object();
  // Remove revoked sessions that have expired anyway, so that the list does not grow without limit.
  const auto now = services_.loop.wall().seconds;
  for (auto one = revoked.begin(); one != revoked.end();)
    one = one->is_number_integer() && one->get<std::int64_t>() < now ? revoked.erase(one) : std::next(one);
  revoked[caller.session.id] = caller.session.expires_at.seconds;
  services_.write(name, std::move(revoked));
  auto answer = json_response(json::object());
  answer.headers.emplace_back("Set-Cookie", set_cookie(""));
  channel.answer(std::move(answer));
}

void Authenticator::extend_session(const AuthenticatedUser& caller, const ResponseChannel& channel) {
  auto session = caller.session;
  const bool is_writable = may_change(caller);
  if (is_writable) session.change_until = {services_.loop.wall().seconds + settings_.current().change_seconds};
  auto answer = json_response({{"change_until", session.change_until.seconds}});
  if (is_writable) answer.headers.emplace_back("Set-Cookie", set_cookie(cookie_value(session)));
  channel.answer(std::move(answer));
}

bool Authenticator::has_recent_password(const AuthenticatedUser& caller) {
  if (caller.token) return true;
  return services_.loop.wall().seconds - caller.session.password_entered_at.seconds <
         settings_.current().change_seconds;
}

void Authenticator::list_roles(const ResponseChannel& channel) const {
  auto list = json::array();
  for (const auto& user : services_.shared_store().names(role_entry))
    list.push_back({{"user", user},
                    {"role", string_member(services_.shared_store().get(std::string(role_entry) + user), "role")}});
  channel.answer(json_response({{"roles", std::move(list)}}));
}

void Authenticator::assign_role(const AuthenticatedUser& caller, const ResponseChannel& channel, const json& body) {
  const auto user = string_member(body, "user"), role = string_member(body, "role");
  if (!may_change(caller)) return channel.answer(error_response(403, "confirm", msg::api::password_required()));
  const auto is_plain = [](char c) { return c > ' ' && c != '/' && c != ':' && c != '\x7f'; };
  if (user.empty() || user.size() > max_user_length || !std::all_of(user.begin(), user.end(), is_plain))
    return channel.answer(error_response(400, "invalid", msg::api::user_name_invalid()));
  // These two accounts are always administrators, which prevents a lockout from role management.
  if (user == "root" || user == "hacluster")
    return channel.answer(error_response(400, "invalid", msg::api::role_fixed(user)));
  const auto wanted = role_from(role);
  if (!role.empty() && !wanted) return channel.answer(error_response(400, "invalid", msg::api::role_invalid()));
  services_.write(std::string(role_entry) + user, wanted ? json{{"role", role_name(*wanted)}} : json());
  roles_.invalidate(user);
  list_roles(channel);
}

}  // namespace relevo::cli::hostd::api
