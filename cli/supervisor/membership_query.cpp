// The loop that runs while a question waits for its answer; see membership_query.hpp.
#include "cli/supervisor/membership_query.hpp"

#include <csignal>
#include <nlohmann/json.hpp>

#include "common/io/root.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/session.hpp"
#include "common/message/parse_json.hpp"

namespace relevo::cli {

UserMessage refused_file_hint(const Error& error) {
  switch (error.kind) {
    case ErrorKind::not_connected:
    case ErrorKind::permission:
    case ErrorKind::timeout:
    case ErrorKind::try_again:
      return {};
    default:
      return msg::session::rejected_file_hint();
  }
}

Result<std::unique_ptr<RingDaemon>> RingDaemon::connect(const std::string& root, Duration limit) {
  std::unique_ptr<RingDaemon> made(new RingDaemon(limit));
  membership::Handlers handlers;
  auto* daemon = made.get();
  handlers.on_welcome = [daemon](const membership::Welcome&) {
    daemon->is_welcome_ = true;
    daemon->loop_.stop();
  };
  handlers.on_lost = [daemon](const std::string& reason) {
    daemon->is_lost_ = true;
    daemon->lost_ = verbatim(reason);
    daemon->loop_.stop();
  };
  const auto changed = [daemon] {
    daemon->changed_ = true;
    daemon->loop_.stop();
  };
  handlers.on_configuration = [changed](const Configuration&) { changed(); };
  handlers.on_quorum = [changed](const QuorumView&) { changed(); };
  auto client = membership::Client::connect(made->loop_, io::find_root(root).membership_socket(), std::move(handlers));
  if (!client) return pass(client.error());
  made->client_ = std::move(*client);
  // Who is not let in hears it here, before a tool has said or written anything.
  if (auto let_in = made->run_until(made->is_welcome_, limit, msg::session::connect_timeout); !let_in)
    return pass(let_in.error());
  return made;
}

/// `done` is set by a handler that also stops the loop; other things stop it, too.
Status RingDaemon::run_until(const bool& done, Duration limit, MessageCode<1> timeout_message) {
  bool late = false;
  io::Timer timer(loop_);
  timer.after(limit, [&] {
    late = true;
    loop_.stop();
  });
  while (!done && !late && !is_lost_ && !interrupted_) loop_.run();
  if (done) return {};
  if (interrupted_) return fail(msg::session::interrupted());
  if (is_lost_ && client_->refused())
    return fail(ErrorKind::permission, msg::general::context("relevo-membershipd", lost_));
  if (is_lost_) return fail(ErrorKind::not_connected, msg::session::connection_closed(lost_));
  return fail(ErrorKind::timeout, timeout_message(std::chrono::duration_cast<std::chrono::seconds>(limit).count()));
}

/// Lets `send` ask with a handler, and runs until that was called. `timeout_message` takes the limit in seconds.
template <class T, class Send>
Result<T> RingDaemon::answer_to(Send send, MessageCode<1> timeout_message) {
  // Shared: an answer may still come when the question was given up.
  struct Answer {
    bool done = false;
    Result<T> value = T();
  };
  const auto answer = std::make_shared<Answer>();
  send([this, answer](Result<T> value) {
    answer->value = std::move(value);
    answer->done = true;
    loop_.stop();
  });
  if (auto ok = run_until(answer->done, limit_, timeout_message); !ok) return pass(ok.error());
  return std::move(answer->value);
}

Result<nlohmann::json> RingDaemon::report(const std::string& what) {
  const auto text = answer_to<std::string>([&](auto handler) { client_->report(what, std::move(handler)); },
                                           msg::session::report_timeout);
  if (!text) return pass(text.error());
  auto json = parse_json(*text);
  if (!json.is_object()) return fail(ErrorKind::invalid, msg::session::report_invalid(what));
  return json;
}

Result<std::string> RingDaemon::command(const std::string& what) {
  return answer_to<std::string>([&](auto handler) { client_->command(what, std::move(handler)); },
                                msg::session::command_timeout);
}

Result<std::vector<membership::GroupInfo>> RingDaemon::groups() {
  return answer_to<std::vector<membership::GroupInfo>>([&](auto handler) { client_->list_groups(std::move(handler)); },
                                                       msg::session::groups_timeout);
}

Result<membership::Welcome> RingDaemon::welcome() {
  return *client_->welcome();  // it came before connect() ended
}

Result<bool> RingDaemon::wait_for_change(Duration limit) {
  if (!watching_signals_) {
    watching_signals_ = true;
    loop_.on_signals({SIGINT, SIGTERM}, [this](int) {
      interrupted_ = true;
      loop_.stop();
    });
  }
  const auto waited = run_until(changed_, limit, msg::session::report_timeout);  // a timeout is not reported
  const bool changed = std::exchange(changed_, false);
  if (waited || waited.error().kind == ErrorKind::timeout) return changed;
  return pass(waited.error());
}

}  // namespace relevo::cli
