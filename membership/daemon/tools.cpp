// What only the tools ask of the daemon: facts of the shell, log files opened again, statistics cleared.
#include "common/base/text.hpp"
#include "common/config/log_format.hpp"
#include "common/io/file.hpp"
#include "common/log/fields.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/membership.hpp"
#include "membership/daemon/daemon.hpp"

namespace relevo::membership {
namespace {

const std::map<std::string, Level> debug_levels{{"off", Level::info}, {"on", Level::debug}, {"trace", Level::trace}};

}  // namespace

ShellFacts Daemon::shell_facts() const {
  ShellFacts facts;
  for (const auto& trouble : {aside_, file_trouble_, store_.trouble(), stack_->status().configuration.obstacle})
    if (!trouble.empty()) facts.troubles.push_back(trouble);
  facts.local_programs = sessions_->count();
  facts.programs = sessions_->facts();
  facts.ended_programs = sessions_->ended();
  for (const auto& program : facts.programs) {
    // Gone or another host's process: the name is only for people, so its absence is no error.
    const auto name = io::read_file(fmt::format("/proc/{}/comm", program.pid), 64);
    facts.names[program.client] = name ? std::string(trim(*name)) : std::string();
  }
  facts.misses.assign(misses_.latest().begin(), misses_.latest().end());
  for (const auto& [link, socket] : sockets_) facts.dropped[link.value] = socket->dropped();
  facts.arbiter_trouble = arbiter_.trouble();
  facts.lost_quorum_in_ring = lost_quorum_in_ == stack_->status().ring;
  facts.has_left = !aside_.empty() && !is_removal_unsaved_;
  facts.restart_needed = restart_needed_;
  facts.has_arbiter_token = arbiter_.has_token();
  return facts;
}

log::LogConfig Daemon::log_now() const {
  auto config = log_config(setup_);
  if (!debug_.empty()) config.level = debug_levels.at(debug_);
  return config;
}

void Daemon::log_with(const std::string& debug) {
  debug_ = debug;
  log::use_json_format(config::logs_as_json(setup_.config));
  if (auto opened = log::init(log_now()); !opened) log::write(Level::warning, opened.error().reason);
}

Result<std::string> Daemon::reopen_logs() {
  if (auto opened = log::init(log_now()); !opened) return pass(opened.error());
  log::write(Level::notice, msg::membership::logs_reopened());
  return "";
}

Result<std::string> Daemon::set_debug(const std::string& word) {
  if (!debug_levels.contains(word)) return fail(ErrorKind::invalid, msg::membership::invalid_debug(word));
  log_with(word);
  log::write(Level::notice, msg::membership::debug_set(word));
  return "";
}

void Daemon::set_access(bool admit, const std::string& kind, const std::string& number, const Reply& reply) {
  const auto id = parse_uint(number);
  if ((kind != "uid" && kind != "gid") || !id || *id >= UINT32_MAX)
    return reply(fail(ErrorKind::invalid, msg::membership::invalid_uidgid(kind, number)));
  auto& names = kind == "uid" ? admitted_.users : admitted_.groups;
  const bool known = std::erase(names, std::to_string(*id)) != 0;
  if (!admit && !known) return reply(fail(ErrorKind::not_found, msg::membership::no_runtime_access(kind, number)));
  if (admit) names.push_back(std::to_string(*id));
  log::write(Level::notice,
             admit ? msg::membership::access_granted(kind, number) : msg::membership::access_revoked(kind, number));
  load_access([reply] { reply(""); });
}

Result<std::string> Daemon::clear_statistics(const std::string& which) {
  auto now = statistics_map(stack_->status(), shell_facts());
  auto cleared = clear_part(cleared_, now, which);
  if (!cleared) return pass(cleared.error());
  cleared_ = std::move(*cleared);
  if (which == "schedmiss" || which == "all") misses_.clear();
  return "";
}

}  // namespace relevo::membership
