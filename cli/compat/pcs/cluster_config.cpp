// Declares the pcs commands that show and change cluster.conf, or the file that --corosync_conf names.
#include <map>

#include "cli/admin/cluster/config_options.hpp"
#include "cli/admin/cluster/config_target.hpp"
#include "cli/admin/cluster/new_cluster.hpp"
#include "cli/admin/cluster/rename.hpp"
#include "cli/compat/pcs/cluster_config_text.hpp"
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/resource_arguments.hpp"
#include "common/base/text.hpp"
#include "common/config/edit/node_list.hpp"
#include "common/io/file.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/cluster_config.hpp"
#include "common/message/codes/hosts.hpp"
#include "common/witness/credentials.hpp"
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
  const bool has_witness_ca = arguments.option("--corosync_conf").empty() &&
                              io::file_exists(io::find_root(arguments.root).config_dir() + "/" + witness::ca_file);
  fmt::print("{}", cluster_config_text(file.sections, *format, has_witness_ca));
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

/// Returns a handler that reads the selected configuration file first.
StatusHandler with_config(Status (*run)(const Arguments&, const ParsedConfig&)) {
  return [run](const Arguments& arguments) -> Status {
    const auto file = cluster_admin::read_config(config_target(arguments));
    return file ? run(arguments, *file) : pass(file.error());
  };
}

Status rename_cluster(const Arguments& arguments) {
  if (arguments.words.size() != 1 || trim(arguments.words[0]).empty()) return usage_error("cluster rename");
  return cluster_admin::rename_cluster(config_target(arguments), arguments.words[0]);
}

Status rename_corosync_node(const Arguments& arguments) {
  if (arguments.words.size() != 2) return usage_error("cluster node rename-corosync");
  if (auto valid = edit::check_new_node_name(arguments.words[0], arguments.words[1]); !valid) return valid;
  const auto file = cluster_admin::read_config(config_target(arguments));
  if (!file) return pass(file.error());
  const auto text = config::rename_node(file->text, arguments.words[0], arguments.words[1]);
  return text ? cluster_admin::write_renamed_config(config_target(arguments), *file, *text) : pass(text.error());
}

}  // namespace

CommandTable cluster_config_table() {
  return {
      {"cluster config,cluster config show", "[show]", "--output-format --corosync_conf",
       with_config(show_cluster_config), "Show the nodes, links and options in cluster.conf, or in FILE.",
       default_host_listing},
      {"cluster config update",
       "[transport OPTION=VALUE...] [compression OPTION=VALUE...] [crypto OPTION=VALUE...] [totem OPTION=VALUE...]",
       "--corosync_conf --force", with_config(update_cluster_config),
       "Change options in cluster.conf on all nodes, or in FILE. An empty value removes an option.\n"
       "If the cluster is stopped, --force changes only the local cluster.conf.\n"
       "Example: relevo cluster config update totem token=5000",
       writes_host_file},
      {"cluster config uuid", "generate", "--corosync_conf --force", with_config(generate_uuid),
       "Generate a UUID for the cluster. --force replaces an existing UUID.", writes_host_file},
      {"cluster rename", "NAME", "--corosync_conf --force", rename_cluster, help_of_next_row, writes_host_file},
      {"cluster node rename-corosync", "NODE NAME", "--corosync_conf --force", rename_corosync_node,
       "Change the cluster name or a node name in the local cluster.conf, or in FILE.\n"
       "Stop the cluster on all nodes first. Then run the command with --force on every node.\n"
       "Warning: nodes with different cluster names form separate clusters, and can run the same resources.",
       writes_host_file},
  };
}

}  // namespace relevo::cli::pcs
