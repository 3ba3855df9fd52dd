// Converts the parsed statements of one node to a Configuration. The blocks are processed in file order, because
// keepalived ignores a script that is defined after the instance that uses it.
#include "cli/import/keepalived/configuration.hpp"

#include <algorithm>
#include <set>

#include "cli/import/keepalived/balancing.hpp"
#include "cli/import/keepalived/blocks.hpp"
#include "cli/import/keepalived/commands/command_line.hpp"
#include "cli/import/keepalived/interfaces.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/keepalived.hpp"

namespace relevo::cli::keepalived {
namespace {

using Kind = Finding::Kind;

/// The limit on the list of keywords without effect. It exceeds the number of real keywords, and bounds the work for a
/// file of invented ones.
constexpr std::size_t max_listed_keywords = 200;

/// Builds a Configuration. Call add_statement() for each top-level statement, and then finish().
class ConfigurationBuilder {
 public:
  explicit ConfigurationBuilder(std::string file) { out_.file = std::move(file); }
  void add_statement(const Statement& statement);
  Configuration finish();

 private:
  void add_globals(const Statement& block);
  void add_check_definition(const Statement& block, CheckKind kind);
  void add_instance(const Statement& block);
  void add_instance_line(Instance& instance, const Statement& line);
  void add_sync_group(const Statement& block);
  void finish_instance(Instance& instance);
  void record_undefined_checks(const std::vector<CheckReference>& tracked);
  void add_finding(Kind kind, const SourceLocation& at, UserMessage message) {
    out_.findings.add(kind, at, std::move(message));
  }
  /// Reports a keyword that the import does not convert. Returns false if the keyword is unknown.
  bool report_keyword(KeywordSupport support, const Statement& line, const UserMessage& where);

  /// Settings of the current instance that can be evaluated only when its whole block has been read.
  struct Pending {
    bool is_master = false;
    bool has_priority = false;
    int version = 0;
    std::optional<SourceLocation> nopreempt;
    std::optional<SourceLocation> preempt_delay;
  };

  Configuration out_;
  Pending pending_;
  std::set<std::string> names_;              ///< the names of the instances so far
  std::vector<std::string> without_effect_;  ///< keywords that one note lists, at the location of the first
  SourceLocation first_without_effect_;
  std::vector<CheckReference> forward_references_;  ///< references to checks that were not defined yet
};

bool ConfigurationBuilder::report_keyword(KeywordSupport support, const Statement& line, const UserMessage& where) {
  if (line.word(0) == "net_namespace") {
    add_finding(Kind::error, line.at, msg::keepalived::net_namespace_unsupported());
    return true;
  }
  if (support == KeywordSupport::no_effect &&
      std::ranges::find(without_effect_, line.word(0)) == without_effect_.end()) {
    if (without_effect_.empty()) first_without_effect_ = line.at;
    if (without_effect_.size() < max_listed_keywords) without_effect_.push_back(line.word(0));
  }
  if (support == KeywordSupport::differs)
    add_finding(Kind::note, line.at, msg::general::context(line.word(0), keyword_note(line.word(0))));
  if (support == KeywordSupport::unknown) warn_unknown_keyword(out_.findings, line, where);
  return support != KeywordSupport::unknown;
}

void ConfigurationBuilder::add_statement(const Statement& statement) {
  const auto& word = statement.word(0);
  if (word == "global_defs") return add_globals(statement);
  if (word == "vrrp_script") return add_check_definition(statement, CheckKind::script);
  if (word == "vrrp_track_process") return add_check_definition(statement, CheckKind::process);
  if (word == "vrrp_track_file" || word == "track_file") return add_check_definition(statement, CheckKind::file);
  if (word == "vrrp_instance") return add_instance(statement);
  if (word == "vrrp_sync_group") return add_sync_group(statement);
  if (word == "virtual_server" || word == "virtual_server_group" || word == "SSL") {
    if (!out_.load_balancing) out_.load_balancing = statement.at;
    return;
  }
  if (word == "static_routes") return read_routes(out_.findings, statement, out_.routes);
  if (word == "interface_up_down_delays") return read_interface_delays(out_.findings, statement, out_.interface_delays);
  if (word == "bfd_instance") return add_finding(Kind::note, statement.at, keyword_note("track_bfd"));
  if (!word.empty()) report_keyword(classify_top_level_keyword(word), statement, msg::keepalived::outside_block());
}

void ConfigurationBuilder::add_globals(const Statement& block) {
  for (const auto& line : block.block) {
    const auto& word = line.word(0);
    if (word == "router_id")
      out_.router_id = line.word(1);
    else if (word == "script_user")
      out_.script_user = read_user(out_.findings, line, 1);
    else if (word == "vmac_prefix")
      out_.vmac_prefix = line.word(1);
    else if (word == "default_interface")
      out_.default_interface = line.word(1);
    else if (word == "vrrp_garp_master_repeat")
      out_.garp_count = read_number(out_.findings, line, 0, 1000, 5);
    else if (word == "vrrp_garp_master_refresh")
      out_.garp_refresh_count = read_time(out_.findings, line, Microseconds(0)) > Microseconds(0) ? 1 : 0;
    else if (word == "vrrp_version")
      out_.version = read_number(out_.findings, line, 2, 3, 2);
    else if (word == "enable_script_security")
      out_.script_security = line.at;
    else if (!read_notification_setting(line, out_) && !word.empty())
      report_keyword(classify_global_keyword(word), line, msg::keepalived::in_global_defs());
  }
}

void ConfigurationBuilder::add_check_definition(const Statement& block, CheckKind kind) {
  auto check = read_check(out_.findings, block, kind);
  if (!check) return;
  const auto& command = check->command;
  const auto id = check->id;
  if (kind == CheckKind::script && !command.starts_with("</") && has_shell_operator(command))
    add_finding(Kind::note, block.at, msg::keepalived::check_runs_in_shell(id.name));
  if (kind == CheckKind::script && command.starts_with("</dev/tcp/"))
    add_finding(Kind::note, block.at, msg::keepalived::tcp_check_needs_bash(id.name));
  if (!out_.checks.emplace(id, std::move(*check)).second)
    add_finding(Kind::warning, block.at, msg::keepalived::duplicate_check(id.name));
}

void ConfigurationBuilder::add_instance_line(Instance& instance, const Statement& line) {
  auto& findings = out_.findings;
  const auto& word = line.word(0);
  if (word == "state") {
    pending_.is_master = line.word(1) == "MASTER";
  } else if (word == "interface") {
    instance.interface = line.word(1);
    if (instance.interface.find_first_of("$<>?/ ") != std::string::npos)
      add_finding(Kind::error, line.at, msg::keepalived::invalid_interface_name(instance.interface));
  } else if (word == "virtual_router_id") {
    instance.router_id = read_number(findings, line, 1, 255, 0);
  } else if (word == "priority") {
    instance.priority = read_number(findings, line, 1, 255, 100);
    pending_.has_priority = true;
  } else if (word == "advert_int") {
    instance.advert_interval = read_time(findings, line, instance.advert_interval);
  } else if (word == "version") {
    pending_.version = read_number(findings, line, 2, 3, 2);
  } else if (word == "nopreempt") {
    pending_.nopreempt = line.at;
  } else if (word == "preempt") {
    pending_.nopreempt.reset();
  } else if (word == "use_vmac" || word == "use_ipvlan") {
    instance.virtual_interface = virtual_interface_name(line);
    report_keyword(KeywordSupport::differs, line, {});
  } else if (word == "preempt_delay") {
    instance.preempt_delay = read_time(findings, line, Microseconds(0));
    pending_.preempt_delay = line.at;
  } else if (word == "dont_track_primary") {
    instance.watches_interface = false;
  } else if (word == "unicast_src_ip" || word == "mcast_src_ip") {
    instance.source = line.word(1);
  } else if (word == "unicast_peer") {
    instance.is_unicast = !line.block.empty();
  } else if (word == "virtual_ipaddress" || word == "virtual_ipaddress_excluded") {
    read_addresses(findings, line, instance.addresses);
  } else if (word == "virtual_routes") {
    read_routes(findings, line, instance.routes);
  } else if (word == "virtual_rules") {
    warn_about_rules(findings, line);
  } else if (word == "garp_master_repeat") {
    instance.garp_count = read_number(findings, line, 0, 1000, 5);
  } else if (word == "garp_master_refresh") {
    instance.garp_refresh_count = read_time(findings, line, Microseconds(0)) > Microseconds(0) ? 1 : 0;
  } else if (word == "smtp_alert") {
    instance.sends_mail = flag_value(line);
  } else if (const auto kind = tracked_kind(word)) {
    read_check_references(findings, line, *kind, instance.tracked);
  } else if (!read_notify(findings, line, instance.scripts) && !word.empty()) {
    report_keyword(classify_instance_keyword(word), line, msg::keepalived::in_instance());
  }
  if (word != "authentication") return;
  // keepalived uses only the first eight characters of the password.
  for (const auto& secret : line.block)
    if (secret.word(0) == "auth_pass") instance.password = secret.word(1).substr(0, 8);
}

/// Applies the defaults and the rules that depend on several lines of an instance.
void ConfigurationBuilder::finish_instance(Instance& instance) {
  if (!pending_.has_priority) instance.priority = pending_.is_master ? 255 : 100;
  instance.nopreempt = pending_.nopreempt.has_value() && !pending_.is_master;
  if (pending_.is_master && pending_.nopreempt)
    add_finding(Kind::warning, *pending_.nopreempt, msg::keepalived::nopreempt_ignored());
  if (pending_.is_master && pending_.preempt_delay) {
    add_finding(Kind::warning, *pending_.preempt_delay, msg::keepalived::preempt_delay_ignored());
    instance.preempt_delay = Microseconds(0);
  }
  const bool has_v6 = std::any_of(instance.addresses.begin(), instance.addresses.end(),
                                  [](const VirtualAddress& a) { return a.ip.find(':') != std::string::npos; });
  const int version = pending_.version != 0 ? pending_.version : out_.version;
  instance.follows_advert = version == 3 || has_v6;
  // VRRP version 2 supports only whole seconds.
  if (!instance.follows_advert)
    instance.advert_interval = std::max<Microseconds>(
        std::chrono::round<std::chrono::seconds>(instance.advert_interval), std::chrono::seconds(1));
  if (instance.interface.empty()) instance.interface = out_.default_interface;
  for (auto& address : instance.addresses)
    if (address.interface.empty()) address.interface = instance.interface;
  for (auto& route : instance.routes)
    if (route.interface.empty()) route.interface = instance.interface;
}

/// Records references to checks that are not defined yet. finish() reports them.
void ConfigurationBuilder::record_undefined_checks(const std::vector<CheckReference>& tracked) {
  for (const auto& reference : tracked)
    if (reference.check.kind != CheckKind::interface && !out_.checks.contains(reference.check))
      forward_references_.push_back(reference);
}

void ConfigurationBuilder::add_instance(const Statement& block) {
  if (out_.instances.size() == max_instances) {
    if (!out_.findings.has_errors())
      add_finding(Kind::error, block.at, msg::keepalived::too_many_instances(max_instances));
    return;
  }
  Instance instance;
  instance.name = block.word(1);
  instance.at = block.at;
  if (instance.name.empty()) return add_finding(Kind::error, block.at, msg::keepalived::instance_without_name());
  if (!names_.insert(instance.name).second)
    return add_finding(Kind::error, block.at, msg::keepalived::duplicate_instance(instance.name));
  instance.garp_count = out_.garp_count;
  instance.garp_refresh_count = out_.garp_refresh_count;
  instance.sends_mail = out_.sends_mail;
  pending_ = {};
  for (const auto& line : block.block) add_instance_line(instance, line);
  finish_instance(instance);
  record_undefined_checks(instance.tracked);
  out_.instances.push_back(std::move(instance));
}

void ConfigurationBuilder::add_sync_group(const Statement& block) {
  SyncGroup group;
  group.name = block.word(1);
  group.at = block.at;
  for (const auto& line : block.block) {
    const auto& word = line.word(0);
    if (word == "group") {
      for (const auto& member : line.block)
        group.members.insert(group.members.end(), member.words.begin(), member.words.end());
    } else if (const auto kind = tracked_kind(word)) {
      read_check_references(out_.findings, line, *kind, group.tracked);
    } else if (word == "sync_group_tracking_weight" || word == "global_tracking") {
      group.has_own_weights = true;
    } else if (word == "smtp_alert") {
      group.sends_mail = flag_value(line);
    } else if (!read_notify(out_.findings, line, group.scripts) && !word.empty()) {
      report_keyword(classify_instance_keyword(word), line, msg::keepalived::in_sync_group());
    }
  }
  record_undefined_checks(group.tracked);
  out_.groups.push_back(std::move(group));
}

Configuration ConfigurationBuilder::finish() {
  replace_virtual_interfaces(out_);
  if (!without_effect_.empty())
    add_finding(Kind::note, first_without_effect_,
                msg::keepalived::keywords_without_effect(join(without_effect_, ", ")));
  for (const auto& reference : forward_references_) {
    const auto found = out_.checks.find(reference.check);
    if (found == out_.checks.end())
      add_finding(Kind::warning, reference.at, msg::keepalived::check_undefined(reference.check.name));
    else if (reference.check.kind == CheckKind::script)
      add_finding(Kind::warning, reference.at,
                  msg::keepalived::check_defined_after_use(reference.check.name, to_string(found->second.at)));
  }
  for (auto& group : out_.groups) {
    std::erase_if(group.members, [&](const std::string& name) {
      if (!names_.contains(name))
        add_finding(Kind::warning, group.at, msg::keepalived::sync_group_member_missing(group.name, name));
      return !names_.contains(name);
    });
    if (group.members.empty()) add_finding(Kind::warning, group.at, msg::keepalived::sync_group_empty(group.name));
  }
  const auto sends = [](const auto& one) { return one.sends_mail; };
  if (!out_.mail.to.empty() && std::none_of(out_.instances.begin(), out_.instances.end(), sends) &&
      std::none_of(out_.groups.begin(), out_.groups.end(), sends))
    add_finding(Kind::note, *out_.mail.at, msg::keepalived::mail_not_enabled());
  return std::move(out_);
}

}  // namespace

Configuration read_configuration(const std::string& file, ParsedConfig text) {
  ConfigurationBuilder builder(file);
  for (const auto& statement : text.statements) builder.add_statement(statement);
  auto out = builder.finish();
  out.missing_includes = text.missing_includes;
  out.balancing_config = load_balancing_config(text.statements);
  if (out.load_balancing)
    out.findings.add(Kind::note, *out.load_balancing,
                     out.instances.empty()          ? msg::keepalived::load_balancing_unchanged()
                     : out.balancing_config.empty() ? msg::keepalived::load_balancing_not_imported()
                                                    : msg::keepalived::load_balancing_run_by_cluster());
  // A line with a syntax error has no reliable values, so drop the other findings about that line.
  std::set<SourceLocation> unreadable;
  for (const auto& finding : text.findings.list())
    if (finding.kind == Finding::Kind::error) unreadable.insert(finding.at);
  for (const auto& finding : out.findings.list())
    if (!unreadable.contains(finding.at)) text.findings.add(finding.kind, finding.at, finding.message);
  out.findings = std::move(text.findings);
  return out;
}

}  // namespace relevo::cli::keepalived
