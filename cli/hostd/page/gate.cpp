// Implements logins, logouts and role checks. A session is stored only in its cookie. The shared data holds the session
// key, the revoked sessions and the assigned roles.
#include "cli/hostd/page/gate.hpp"

#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>

#include "cli/hostd/identity.hpp"
#include "cli/hostd/page/answers.hpp"
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::hostd::page {
namespace {

using nlohmann::json;

constexpr std::string_view key_entry = "session/key", ended_entry = "session/ended/", role_entry = "role/";
constexpr std::size_t longest_user = 64;

template <std::size_t Size>
std::array<std::uint8_t, Size> random_bytes() {
  std::array<std::uint8_t, Size> bytes{};
  randombytes_buf(bytes.data(), bytes.size());
  return bytes;
}

std::string word(const json& body, const char* name) {
  const auto found = body.find(name);
  return found != body.end() && found->is_string() ? found->get<std::string>() : std::string();
}

}  // namespace

std::optional<SealKey> Gate::key() const {
  const auto& entry = around_.book().get(std::string(key_entry));
  return entry.is_string() ? read_key(entry.get<std::string>()) : std::nullopt;
}

std::string Gate::sealed(const Session& session) const {
  const auto key_now = key();
  return key_now ? seal(session, *key_now, random_bytes<std::tuple_size_v<SealNonce>>()) : std::string();
}

bool Gate::is_valid(const Session& session) const {
  if (around_.loop.wall() >= session.watch_until) return false;
  const auto& ended = around_.book().get(std::string(ended_entry) + session.user);
  return !ended.is_object() || !ended.contains(session.number);
}

std::optional<Session> Gate::session_of(const io::HttpRequest& request) const {
  const auto key_now = key();
  const auto cookie = find_cookie(request.header("cookie")), page_key = request.header("x-relevo-key");
  if (!key_now || cookie.empty() || page_key.empty()) return std::nullopt;
  auto session = open(cookie, page_key, *key_now, around_.loop.wall());
  if (session && !is_valid(*session)) return std::nullopt;
  return session;
}

void Gate::ask_role(const std::string& user, const std::function<void(Result<Role>)>& done) {
  const auto now = around_.loop.now();
  if (const auto known = roles_.recent(user, now)) return done(*known);
  around_.people.role_of(user, [this, user, now, done, alive = std::weak_ptr(alive_)](const Result<Role>& role) {
    if (alive.expired()) return;
    const auto known = role ? std::nullopt : roles_.in_doubt(user, now);
    if (role) roles_.learn(user, *role, now);
    done(known ? Result<Role>(*known) : role);
  });
}

void Gate::admit(const io::HttpRequest& request, const Browser& browser, Role least,
                 std::function<void(const Asker&)> go) {
  const auto session = session_of(request);
  if (!session) return browser.answer(error_answer(401, "no_session", "Log in first"));
  ask_role(session->user, [session = *session, browser, least, go = std::move(go)](const Result<Role>& answer) {
    if (!answer) return browser.answer(error_answer(answer.error()));
    const auto role = *answer;
    if (role == Role::nobody) return browser.answer(error_answer(401, "no_session", "Log in first"));
    if (role < least)
      return browser.answer(error_answer(
          403, "role", fmt::format("Your role is '{}', this needs '{}'", role_name(role), role_name(least))));
    go({session, role});
  });
}

void Gate::check_password(const std::string& user, const std::string& password, const io::HttpRequest& request,
                          const Browser& browser, PasswordRight right) {
  const auto address = ip_text(request.peer);
  if (const auto wait = around_.attempts.begin(user, address, around_.loop.now()); wait > Duration{}) {
    const auto seconds = std::chrono::ceil<std::chrono::seconds>(wait).count();
    auto answer = error_answer(429, "too_many", fmt::format("Too many tries: wait {} s", seconds), {{"wait", seconds}});
    answer.headers.emplace_back("Retry-After", fmt::format("{}", seconds));
    return browser.answer(std::move(answer));
  }
  around_.people.log_in(user, password, address,
                        [=, this, right = std::move(right), alive = std::weak_ptr(alive_)](const Result<Role>& role) {
                          if (alive.expired()) return;
                          // An account without a role gets the same response as a wrong password.
                          const bool is_right = role && *role != Role::nobody;
                          around_.attempts.has_ended(user, address, is_right, around_.loop.now());
                          if (is_right) return right(*role);
                          if (!role && role.error().kind != ErrorKind::permission)
                            return browser.answer(error_answer(role.error()));
                          browser.answer(error_answer(401, "wrong_password", "Wrong name or password"));
                        });
}

void Gate::log_in(const io::HttpRequest& request, const Browser& browser, const json& body) {
  const auto user = word(body, "user");
  check_password(user, word(body, "password"), request, browser, [this, user, browser](Role role) {
    if (!key()) around_.write(std::string(key_entry), new_secret());
    const auto now = around_.loop.wall();
    const auto& limits = settings_.now();
    const auto page_key = new_secret();
    const Session session{user,
                          new_secret().substr(0, 32),
                          digest_of(page_key),
                          now,
                          {now.seconds + limits.change_seconds},
                          {now.seconds + limits.watch_seconds}};
    roles_.learn(user, role, around_.loop.now());
    auto answer = data_answer({{"key", page_key},
                               {"user", user},
                               {"role", role_name(role)},
                               {"change_until", session.change_until.seconds},
                               {"watch_until", session.watch_until.seconds}});
    answer.headers.emplace_back("Set-Cookie", set_cookie(sealed(session)));
    browser.answer(std::move(answer));
  });
}

void Gate::confirm(const Asker& asker, const io::HttpRequest& request, const Browser& browser, const json& body) {
  check_password(asker.session.user, word(body, "password"), request, browser,
                 [this, session = asker.session, browser](Role) mutable {
                   session.typed_password = around_.loop.wall();
                   session.change_until = {session.typed_password.seconds + settings_.now().change_seconds};
                   auto answer = data_answer({{"change_until", session.change_until.seconds}});
                   answer.headers.emplace_back("Set-Cookie", set_cookie(sealed(session)));
                   browser.answer(std::move(answer));
                 });
}

void Gate::log_out(const Asker& asker, const Browser& browser) {
  const auto name = std::string(ended_entry) + asker.session.user;
  auto ended = around_.book().get(name);
  if (!ended.is_object()) ended = json::object();
  // Remove revoked sessions that have expired anyway, so that the list does not grow without limit.
  const auto now = around_.loop.wall().seconds;
  for (auto one = ended.begin(); one != ended.end();)
    one = one->is_number_integer() && one->get<std::int64_t>() < now ? ended.erase(one) : std::next(one);
  ended[asker.session.number] = asker.session.watch_until.seconds;
  around_.write(name, std::move(ended));
  auto answer = data_answer(json::object());
  answer.headers.emplace_back("Set-Cookie", set_cookie(""));
  browser.answer(std::move(answer));
}

void Gate::stay_active(const Asker& asker, const Browser& browser) {
  auto session = asker.session;
  const bool is_open = may_change(asker);
  if (is_open) session.change_until = {around_.loop.wall().seconds + settings_.now().change_seconds};
  auto answer = data_answer({{"change_until", session.change_until.seconds}});
  if (is_open) answer.headers.emplace_back("Set-Cookie", set_cookie(sealed(session)));
  browser.answer(std::move(answer));
}

bool Gate::has_just_typed_password(const Asker& asker) {
  return around_.loop.wall().seconds - asker.session.typed_password.seconds < settings_.now().change_seconds;
}

void Gate::tell_roles(const Browser& browser) const {
  auto list = json::array();
  for (const auto& user : around_.book().names(role_entry))
    list.push_back({{"user", user}, {"role", word(around_.book().get(std::string(role_entry) + user), "role")}});
  browser.answer(data_answer({{"roles", std::move(list)}}));
}

void Gate::give_role(const Asker& asker, const Browser& browser, const json& body) {
  const auto user = word(body, "user"), role = word(body, "role");
  if (!may_change(asker))
    return browser.answer(error_answer(403, "confirm", "Type your password again to change something"));
  const auto is_plain = [](char c) { return c > ' ' && c != '/' && c != ':' && c != '\x7f'; };
  if (user.empty() || user.size() > longest_user || !std::all_of(user.begin(), user.end(), is_plain))
    return browser.answer(error_answer(400, "invalid", "This is no name of an account"));
  // These two accounts are always administrators, which prevents a lockout from role management.
  if (user == "root" || user == "hacluster")
    return browser.answer(error_answer(400, "invalid", user + " may always do everything"));
  const auto wanted = role_from(role);
  if (!role.empty() && !wanted)
    return browser.answer(error_answer(400, "invalid", "A role is viewer, operating, admin or nobody"));
  around_.write(std::string(role_entry) + user, wanted ? json{{"role", role_name(*wanted)}} : json());
  roles_.forget(user);
  tell_roles(browser);
}

}  // namespace relevo::cli::hostd::page
