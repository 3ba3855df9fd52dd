// Parses the settings for mail and notification FIFOs, and the blocks virtual_rules and interface_up_down_delays.
// Source: keepalived.conf(5), "Global definitions", "Interface up/down transition delays", "VRRP instance(s)".
#include "cli/import/keepalived/blocks.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/keepalived.hpp"

namespace relevo::cli::keepalived {

bool flag_value(const Statement& statement) { return parse_bool(statement.word(1)).value_or(true); }

bool read_notification_setting(const Statement& statement, Configuration& configuration) {
  const auto& word = statement.word(0);
  auto& mail = configuration.mail;
  if (word == "notification_email") {
    mail.at = statement.at;
    for (const auto& line : statement.block) mail.to.insert(mail.to.end(), line.words.begin(), line.words.end());
  } else if (word == "notification_email_from") {
    mail.from = statement.word(1);
  } else if (word == "smtp_server") {
    mail.server = statement.word(1);
    if (parse_uint(statement.word(2))) mail.port = statement.word(2);
  } else if (word == "smtp_helo_name") {
    mail.helo = statement.word(1);
  } else if (word == "smtp_alert" || word == "smtp_alert_vrrp") {
    configuration.sends_mail = flag_value(statement);
  } else if (word == "notify_fifo" || word == "vrrp_notify_fifo") {
    configuration.fifos[word].path = statement.word(1);
  } else if (word == "notify_fifo_script" || word == "vrrp_notify_fifo_script") {
    configuration.fifos[word.substr(0, word.size() - std::string_view("_script").size())].reader =
        read_command(configuration.findings, statement, 1).value_or("");
    if (const auto user = with_quotes_removed(statement).word(2); !user.empty())
      configuration.findings.add(Finding::Kind::warning, statement.at,
                                 msg::keepalived::fifo_user_not_imported(word, user));
  } else {
    return false;
  }
  return true;
}

void warn_about_rules(Findings& findings, const Statement& block) {
  for (const auto& line : block.block)
    if (!line.words.empty())
      findings.add(Finding::Kind::warning, line.at, msg::keepalived::virtual_rule_not_imported(join(line.words, " ")));
}

void read_interface_delays(Findings& findings, const Statement& block, std::map<std::string, InterfaceDelays>& delays) {
  for (const auto& line : block.block) {
    const auto down = read_seconds(line.word(1)), up = read_seconds(line.word(2));
    if (line.words.empty()) continue;
    if (down)
      delays[line.word(0)] = {*down, up.value_or(*down)};
    else
      findings.add(Finding::Kind::warning, line.at, msg::keepalived::invalid_interface_delay(line.word(0)));
  }
}

}  // namespace relevo::cli::keepalived
