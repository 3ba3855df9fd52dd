// Validates the arguments, and edits the totem section and the node names.
#include "cli/compat/pcs/cluster_config.hpp"

#include <map>

#include "cli/cluster_admin/config_options.hpp"
#include "cli/cluster_admin/config_target.hpp"
#include "cli/cluster_admin/new_cluster.hpp"
#include "cli/compat/pcs/cluster_config_text.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/resource_arguments.hpp"
#include "cli/supervisor/running.hpp"
#include "common/base/text.hpp"
#include "common/config/edit/node_list.hpp"
#include "common/message/codes/cluster_config.hpp"
#include "common/message/codes/hosts.hpp"
#include "resmgr/edit/rename_node.hpp"

namespace relevo::cli::pcs {
namespace {

using cluster_admin::OptionGroup;
using cluster_admin::ParsedConfig;

cluster_admin::ConfigTarget config_target(const Arguments& arguments) {
  return {arguments.root, arguments.option("--corosync_conf"), arguments.force};
}

Status set_totem_options(const Arguments& arguments, const ParsedConfig& file, const config::NamedValues& values) {
  const auto text = config::set_options(file.text, "totem", values);
  return text ? cluster_admin::write_config(config_target(arguments), file, *text) : pass(text.error());
}

Status show_cluster_config(const Arguments& arguments, const ParsedConfig& file) {
  if (!arguments.empty()) return usage_error("cluster config");
  const auto format = output_format(arguments);
  if (!format) return pass(format.error());
  if (const auto transport = transport_of(file.sections);
      transport != "knet" && transport != "udp" && transport != "udpu")
    return fail(ErrorKind::invalid, msg::hosts::transport_invalid(transport));
  fmt::print("{}", cluster_config_text(file.sections, *format));
  return {};
}

Status update_cluster_config(const Arguments& arguments, const ParsedConfig& file) {
  const Sections sections(arguments.words, {"transport", "compression", "crypto", "totem"});
  if (!sections.words("").empty()) return usage_error("cluster config update");
  const bool is_knet = transport_of(file.sections) == "knet";
  const std::map<std::string, OptionGroup> groups{{"transport", is_knet ? OptionGroup::knet : OptionGroup::udp},
                                                  {"compression", OptionGroup::compression},
                                                  {"crypto", OptionGroup::crypto},
                                                  {"totem", OptionGroup::totem}};
  cluster_admin::OptionValidator validator;
  config::NamedValues changes;
  for (const auto& [keyword, group] : groups) {
    config::NamedValues values;
    for (const auto& word : sections.words(keyword))
      if (auto read = cluster_admin::read_option(word, values); !read) return read;
    if (values.empty()) continue;
    if (!is_knet && (group == OptionGroup::compression || group == OptionGroup::crypto))
      validator.add_error(msg::cluster_config::needs_knet(keyword));
    validator.check_update(group, values,
                           cluster_admin::options_of_group(group, config::options_at(file.sections, "totem")));
    for (const auto& [name, value] : values) changes.emplace_back(cluster_admin::name_in_file(group, name), value);
  }
  if (auto valid = validator.result(); !valid) return valid;
  return set_totem_options(arguments, file, changes);
}

Status generate_uuid(const Arguments& arguments, const ParsedConfig& file) {
  if (join(arguments.words, " ") != "generate") return usage_error("cluster config uuid");
  if (config::options_at(file.sections, "totem").contains("cluster_uuid") && !arguments.force)
    return fail(ErrorKind::exists, msg::cluster_config::uuid_exists());
  return set_totem_options(arguments, file, {{"cluster_uuid", cluster_admin::generate_cluster_uuid()}});
}

/// Writes a changed name. A running cluster cannot change names, and a stopped one cannot distribute the file.
Status write_renamed_config(const Arguments& arguments, const ParsedConfig& file, const std::string& text) {
  const auto target = config_target(arguments);
  if (!target.file.empty() || text == file.text) return cluster_admin::write_config(target, file, text);
  if (supervisor::any_daemon(supervisor::what_runs(io::find_root(target.root))))
    return fail(msg::cluster_config::rename_needs_stop());
  if (config::sections_at(file.sections, "nodelist.node").size() > 1 && !target.force)
    return fail(msg::cluster_config::rename_is_local());
  return session::change_here(file, text);
}

}  // namespace

Status cluster_config_command(Arguments arguments) {
  const auto verb = arguments.empty() ? "show" : arguments.take();
  if (verb != "show" && verb != "update" && verb != "uuid") return unknown_subcommand("cluster config", verb);
  const auto file = cluster_admin::read_config(config_target(arguments));
  if (!file) return pass(file.error());
  if (verb == "show") return show_cluster_config(arguments, *file);
  return verb == "update" ? update_cluster_config(arguments, *file) : generate_uuid(arguments, *file);
}

Status rename_cluster(const Arguments& arguments) {
  if (arguments.words.size() != 1 || trim(arguments.words[0]).empty()) return usage_error("cluster rename");
  const auto& name = arguments.words[0];
  if (auto valid = cluster_admin::check_config_value(name); !valid) return valid;
  const auto target = config_target(arguments);
  const auto file = cluster_admin::read_config(target);
  if (!file) return pass(file.error());
  if (target.file.empty() && !config::sections_at(file->sections, "quorum.device").empty())
    return fail(msg::cluster_config::rename_with_device());
  const auto text = config::set_options(file->text, "totem", {{"cluster_name", name}});
  return text ? write_renamed_config(arguments, *file, *text) : pass(text.error());
}

Status rename_corosync_node(const Arguments& arguments) {
  if (arguments.words.size() != 2) return usage_error("cluster node rename-corosync");
  if (auto valid = edit::check_new_node_name(arguments.words[0], arguments.words[1]); !valid) return valid;
  const auto file = cluster_admin::read_config(config_target(arguments));
  if (!file) return pass(file.error());
  const auto text = config::rename_node(file->text, arguments.words[0], arguments.words[1]);
  return text ? write_renamed_config(arguments, *file, *text) : pass(text.error());
}

}  // namespace relevo::cli::pcs
