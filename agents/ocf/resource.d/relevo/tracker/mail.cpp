// Composes the notification mails and sends them with a minimal SMTP client.
#include "agents/ocf/resource.d/relevo/tracker/mail.hpp"

#include <fmt/format.h>
#include <sys/socket.h>
#include <syslog.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <ctime>

#include "agents/ocf/resource.d/relevo/tracker/async_check.hpp"
#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/message/codes/tracker.hpp"

namespace relevo::agents::tracker {
namespace {

constexpr Duration mail_timeout = std::chrono::seconds(90);

std::string environment_variable(const char* name) {
  const auto* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

/// Reads one SMTP reply, and fails unless its code begins with `code`. In a multi-line reply, all lines but the last
/// have a hyphen after the code.
Status expect_reply(const io::Fd& socket, std::string_view code) {
  std::string line;
  char c = 0;
  while (line.size() < 4096 && ::recv(socket.get(), &c, 1, 0) == 1) {
    if (c != '\n') {
      line += c;
      continue;
    }
    if (line.size() > 3 && line[3] == '-') {
      line.clear();
      continue;
    }
    return line.starts_with(code) ? Status{} : Status(fail(verbatim(trim(line))));
  }
  return fail(msg::tracker::smtp_session_interrupted());
}

/// Waits for the server's greeting, then sends each command and checks its reply against the expected code.
Status run_smtp_session(const io::Fd& socket, const std::vector<std::pair<std::string, const char*>>& lines) {
  if (const auto banner = expect_reply(socket, "220"); !banner) return banner;
  for (const auto& [line, code] : lines) {
    const auto text = line + "\r\n";
    if (::send(socket.get(), text.data(), text.size(), MSG_NOSIGNAL) < 0)
      return fail(msg::tracker::smtp_session_interrupted());
    if (const auto reply = expect_reply(socket, code); !reply) return reply;
  }
  return {};
}

std::string host_name() {
  std::array<char, 256> name{};
  ::gethostname(name.data(), name.size() - 1);
  return name.data();
}

std::string date() {
  std::array<char, 64> text{};
  const auto now = std::time(nullptr);
  tm local{};
  ::localtime_r(&now, &local);
  return {text.data(), std::strftime(text.data(), text.size(), "%a, %d %b %Y %H:%M:%S %z", &local)};
}

}  // namespace

io::ChildSpec mail_process_for(const Mail& mail, const Instance& instance, const std::string& event) {
  const auto host = host_name(), what = instance.addresses.empty() ? instance.name : join(instance.addresses, ", ");
  const auto subject =
      fmt::format("[{}] {}: {}", mail.subject_prefix.empty() ? host : mail.subject_prefix, instance.name, event);
  const auto body = event == "MASTER"   ? msg::tracker::mail_master(host, what)
                    : event == "BACKUP" ? msg::tracker::mail_backup(host, what)
                    : event == "FAULT"  ? msg::tracker::mail_fault(host, what)
                                        : msg::tracker::mail_stop(host, what);
  io::ChildSpec spec;
  spec.program = "/proc/self/exe";
  spec.arguments = {send_mail_argument};
  spec.environment = {{"TO", join(mail.to, ",")}, {"FROM", mail.from},   {"SERVER", mail.server}, {"PORT", mail.port},
                      {"HELO", mail.helo},        {"TEXT", body.text()}, {"SUBJECT", subject}};
  spec.timeout = mail_timeout;
  return spec;
}

int send_mail() {
  const auto server = environment_variable("SERVER"), to = environment_variable("TO"),
             helo = environment_variable("HELO");
  const auto from = environment_variable("FROM").empty() ? "relevo@" + host_name() : environment_variable("FROM");
  std::vector<std::pair<std::string, const char*>> lines = {{"HELO " + (helo.empty() ? host_name() : helo), "250"},
                                                            {"MAIL FROM:<" + from + ">", "250"}};
  // Both 250 and 251 accept a recipient.
  for (const auto& one : split(to, ',')) lines.emplace_back("RCPT TO:<" + one + ">", "25");
  lines.emplace_back("DATA", "354");
  lines.emplace_back(fmt::format("From: {}\r\nTo: {}\r\nSubject: {}\r\nDate: {}\r\n\r\n{}\r\n.", from, to,
                                 environment_variable("SUBJECT"), date(), environment_variable("TEXT")),
                     "250");
  lines.emplace_back("QUIT", "221");
  const auto socket = connect_to(server, environment_variable("PORT"));
  const auto done = socket ? run_smtp_session(*socket, lines) : Status(pass(socket.error()));
  if (done) return 0;
  ::openlog("relevo-tracker", 0, LOG_DAEMON);
  ::syslog(LOG_WARNING, "%s", msg::tracker::mail_failed(to, server, done.error().reason).text().c_str());
  return 1;
}

}  // namespace relevo::agents::tracker
