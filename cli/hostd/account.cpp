// PAM: authentication and the account's own state.
#include "cli/hostd/account.hpp"

#include <grp.h>
#include <pwd.h>
#include <security/pam_appl.h>
#include <shadow.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/child.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr std::size_t longest_password = 1024;
constexpr Duration longest_check = std::chrono::seconds(10);
constexpr const char* wrong_login = "Username and/or password is incorrect";

std::string read_password() {
  std::array<char, longest_password> buffer{};
  std::string out;
  while (true) {
    const auto n = ::read(STDIN_FILENO, buffer.data(), buffer.size());
    if (n < 0 && errno == EINTR) continue;
    if (n <= 0 || out.size() > longest_password) return out;
    out.append(buffer.data(), static_cast<std::size_t>(n));
  }
}

/// Every question without echo is answered with the password, the others with nothing.
int converse_with_pam(int count, const pam_message** messages, pam_response** responses, void* password) {
  auto* answers = static_cast<pam_response*>(std::calloc(static_cast<std::size_t>(count), sizeof(pam_response)));
  if (answers == nullptr) return PAM_BUF_ERR;
  for (int i = 0; i < count; ++i)
    if (messages[i]->msg_style == PAM_PROMPT_ECHO_OFF)
      answers[i].resp = ::strdup(static_cast<const std::string*>(password)->c_str());
  *responses = answers;
  return PAM_SUCCESS;
}

void no_delay(int /*result*/, unsigned /*usec*/, void* /*data*/) {}

/// `passwd -l` and `usermod -L` put a sign before the password, which PAM sees only when the password is typed.
/// Accounts without one here have it elsewhere.
bool is_locked(const std::string& user) {
  const auto* entry = ::getspnam(user.c_str());
  return entry != nullptr && std::strncmp(entry->sp_pwdp, "!$", 2) == 0;
}

bool is_in_order(const std::string& user, bool with_password) {
  auto password = with_password ? read_password() : std::string();
  const pam_conv conversation{converse_with_pam, &password};
  pam_handle_t* pam = nullptr;
  if (::pam_start("relevo", user.c_str(), &conversation, &pam) != PAM_SUCCESS) return false;
  ::pam_set_item(pam, PAM_FAIL_DELAY, reinterpret_cast<const void*>(&no_delay));
  int result = PAM_SUCCESS;
  if (with_password) result = ::pam_authenticate(pam, PAM_SILENT | PAM_DISALLOW_NULL_AUTHTOK);
  if (result == PAM_SUCCESS) result = ::pam_acct_mgmt(pam, PAM_SILENT);
  ::pam_end(pam, result);
  return result == PAM_SUCCESS && !is_locked(user);
}

std::vector<std::string> groups_of(const passwd& account) {
  std::array<gid_t, 256> ids{};
  int count = static_cast<int>(ids.size());
  if (::getgrouplist(account.pw_name, account.pw_gid, ids.data(), &count) < 0) count = static_cast<int>(ids.size());
  std::vector<std::string> names;
  for (int i = 0; i < count; ++i)
    if (const auto* group = ::getgrgid(ids[static_cast<std::size_t>(i)])) names.emplace_back(group->gr_name);
  return names;
}

}  // namespace

int account_main(const std::string& user, bool with_password) {
  const bool good = is_in_order(user, with_password);
  const auto* account = good ? ::getpwnam(user.c_str()) : nullptr;
  if (account == nullptr) return 1;
  print_line(join(groups_of(*account), " "));
  return 0;
}

Reply ask_account(const std::string& user, const std::string& password, bool with_password) {
  // An argument ends at a zero: that name would be another one.
  if (user.find('\0') != std::string::npos) return refuse(401, wrong_login);
  io::ChildSpec spec;
  spec.program = "/proc/self/exe";  // by its path it may be gone: an update puts another one there while this one runs
  spec.arguments = {"--account=" + user};  // one word: a name may look like an option
  if (with_password) spec.arguments.emplace_back("--password");
  spec.timeout = longest_check;
  const auto done = io::run_and_wait(spec, password);
  if (done.timed_out) return refuse(503, "the accounts of this host cannot be asked now");
  if (done.exit_code != 0) return refuse(401, wrong_login);
  return {200, {{"groups", words(done.out)}}};
}

}  // namespace relevo::cli::hostd
