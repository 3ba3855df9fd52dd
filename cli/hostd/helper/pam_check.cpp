// The PAM calls that check a password and an account, and the child process that makes them.
#include "cli/hostd/helper/pam_check.hpp"

#include <grp.h>
#include <pwd.h>
#include <security/pam_appl.h>
#include <shadow.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "cli/hostd/protocol/messages.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/child.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/hostd.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr std::size_t max_password_size = 1024;
constexpr Duration account_check_timeout = std::chrono::seconds(10);

std::string read_password() {
  std::array<char, max_password_size> buffer{};
  std::string out;
  while (true) {
    const auto n = ::read(STDIN_FILENO, buffer.data(), buffer.size());
    if (n < 0 && errno == EINTR) continue;
    if (n <= 0 || out.size() > max_password_size) return out;
    out.append(buffer.data(), static_cast<std::size_t>(n));
  }
}

/// The PAM conversation function. Answers each prompt without echo with the password, and leaves the others empty.
int converse_with_pam(int count, const pam_message** messages, pam_response** responses, void* password) {
  auto* answers = static_cast<pam_response*>(std::calloc(static_cast<std::size_t>(count), sizeof(pam_response)));
  if (answers == nullptr) return PAM_BUF_ERR;
  for (int i = 0; i < count; ++i)
    if (messages[i]->msg_style == PAM_PROMPT_ECHO_OFF)
      answers[i].resp = ::strdup(static_cast<const std::string*>(password)->c_str());
  *responses = answers;
  return PAM_SUCCESS;
}

/// Disables PAM's delay after a failure. The helper applies a uniform delay to all rejected passwords instead.
void no_delay(int /*result*/, unsigned /*usec*/, void* /*data*/) {}

/// Detects a lock set by `passwd -l` or `usermod -L`, which put `!` before the password hash. PAM notices that only
/// when it checks a password. An account without a local hash does not count as locked: its password is kept elsewhere.
bool is_locked(const std::string& user) {
  const auto* entry = ::getspnam(user.c_str());
  return entry != nullptr && std::strncmp(entry->sp_pwdp, "!$", 2) == 0;
}

/// Errors: PAM's reason, for the log only.
Status check_with_pam(const std::string& user, bool with_password, const std::string& address) {
  auto password = with_password ? read_password() : std::string();
  const pam_conv conversation{converse_with_pam, &password};
  pam_handle_t* pam = nullptr;
  int result = ::pam_start("relevo", user.c_str(), &conversation, &pam);
  if (result != PAM_SUCCESS) return fail(msg::general::context("pam_start", ::pam_strerror(pam, result)));
  ::pam_set_item(pam, PAM_FAIL_DELAY, reinterpret_cast<const void*>(&no_delay));
  if (!address.empty()) ::pam_set_item(pam, PAM_RHOST, address.c_str());
  if (with_password) result = ::pam_authenticate(pam, PAM_SILENT | PAM_DISALLOW_NULL_AUTHTOK);
  const char* step = result == PAM_SUCCESS ? "pam_acct_mgmt" : "pam_authenticate";
  if (result == PAM_SUCCESS) result = ::pam_acct_mgmt(pam, PAM_SILENT);
  const std::string reason = ::pam_strerror(pam, result);
  ::pam_end(pam, result);
  if (result != PAM_SUCCESS) return fail(msg::hostd::pam_failed(step, reason));
  return is_locked(user) ? fail(msg::hostd::account_locked()) : Status{};
}

/// Compares group IDs, because directory services allow names such as "former haclient".
bool is_operator(const std::string& user, gid_t primary_group) {
  const auto* group = ::getgrnam(operator_group);
  if (group == nullptr) return false;
  const auto wanted = group->gr_gid;
  std::vector<gid_t> ids;
  int count = 64;
  do {
    ids.resize(static_cast<std::size_t>(count));
  } while (::getgrouplist(user.c_str(), primary_group, ids.data(), &count) < 0 && count > std::ssize(ids));
  ids.resize(std::min(ids.size(), static_cast<std::size_t>(count)));
  return std::find(ids.begin(), ids.end(), wanted) != ids.end();
}

}  // namespace

int account_main(const std::string& user, bool with_password, const std::string& address) {
  const auto checked = check_with_pam(user, with_password, address);
  const auto* account = ::getpwnam(user.c_str());
  // An unknown name is not logged: it may be a password that was typed into the wrong field.
  if (account == nullptr || !checked) {
    const auto reason = account == nullptr ? msg::hostd::unknown_user()
                                           : msg::hostd::user_rejected(account->pw_name, checked.error().reason);
    print_line(reason.text());
    return 1;
  }
  print_line(is_operator(account->pw_name, account->pw_gid) ? operator_group : "");
  return 0;
}

void log_failed_login(Reply& reply, const std::string& address) {
  const auto reason = reply.body.value("reason", "");
  reply.body.erase("reason");
  if (!reason.empty())
    log::write(Level::notice,
               address.empty() ? msg::hostd::local_login_failed(reason) : msg::hostd::login_failed(address, reason));
}

Reply verify_account(const std::string& user, const std::string& password, bool with_password,
                     const std::string& address) {
  // A program argument ends at the first NUL byte, so the child would check a different user name.
  if (user.find('\0') != std::string::npos) return error_reply(401, msg::hostd::login_incorrect());
  io::ChildSpec spec;
  // An upgrade can replace or remove the installed file while this process runs. /proc/self/exe remains valid.
  spec.program = "/proc/self/exe";
  spec.arguments = {"--account=" + user};  // a single argument, because a user name can look like an option
  if (with_password) spec.arguments.emplace_back("--password");
  if (!address.empty()) spec.arguments.push_back("--from=" + address);
  spec.timeout = account_check_timeout;
  const auto done = io::run_and_wait(spec, password);
  if (done.timed_out) return error_reply(503, msg::hostd::account_check_timeout());
  if (done.exit_code != 0) {
    auto refusal = error_reply(401, msg::hostd::login_incorrect());
    if (with_password) refusal.body["reason"] = std::string(trim(done.out));
    return refusal;
  }
  return {200, encode(Groups{words(done.out)})};
}

}  // namespace relevo::cli::hostd
