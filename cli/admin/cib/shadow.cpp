// Copies the configuration between the live CIB and the files of shadow CIBs.
#include "cli/admin/cib/shadow.hpp"

#include <unistd.h>

#include <cerrno>

#include "cli/admin/cib/old_configuration.hpp"
#include "cli/session/session.hpp"
#include "cli/support/output.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/tool_option.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/offline/schema_version.hpp"
#include "resmgr/cib/patch.hpp"

namespace relevo::cli::cib_admin {
namespace {

constexpr int exit_cannot_create = 73;

/// Opens the live CIB even if a shadow CIB is active. A CIB_file that names any other file is still honored.
Result<session::Session> open_cluster(const std::string& root) {
  return session::Session::open_for_tool(root, session::selected_file_without_shadow());
}

}  // namespace

Status check_shadow_name(const std::string& name) {
  if (!name.empty() && name.find('/') == std::string::npos) return {};
  return fail(ErrorKind::invalid, msg::pacemaker_tool::invalid_shadow_name(name));
}

int print_shadow_hint(const std::string& name) {
  const auto hint = fmt::format("{}\n  CIB_shadow={} ; export CIB_shadow", msg::pacemaker_tool::shadow_hint(), name);
  pacemaker::write_line("{}", hint);
  pacemaker::add_text_element(pacemaker::xml_result(), "instruction", hint);
  return pacemaker::exit_ok;
}

int create_shadow(const Shadow& shadow, const CreateShadowOptions& options) {
  const auto& name = shadow.name;
  if (const auto valid = check_shadow_name(name); !valid) return pacemaker::report("crm_shadow", valid.error());
  const auto path = session::shadow_file(name);
  const bool exists = io::file_exists(path);
  if (exists && !options.reset && !options.overwrite) {
    pacemaker::write_error(
        fmt::format("A shadow instance '{}' already exists.\n{}", name, msg::pacemaker_tool::shadow_overwrite_hint()));
    return exit_cannot_create;
  }
  if (!exists && options.reset && !options.overwrite)
    return pacemaker::report("crm_shadow", {msg::pacemaker_tool::shadow_not_found(name), ErrorKind::not_found});
  const cib::Document empty;
  if (!options.schema.empty()) xml::set_attribute(empty.root(), "validate-with", options.schema);
  if (const auto known = cib::offline::schema_version(empty); !known) print_warning(known.error().reason);
  std::string text = empty.text();
  if (!options.empty) {
    const auto cluster = open_cluster(shadow.root);
    if (!cluster) return pacemaker::report("crm_shadow", cluster.error());
    // A copy of a file that can only be displayed would lack its unknown elements.
    if (const auto whole = cib::Document::parse(cluster->snapshot().cib); !whole)
      return pacemaker::report("crm_shadow", whole.error());
    text = cluster->document().text();
  }
  if (auto made = io::make_directories(path.substr(0, path.rfind('/')), 0750); !made)
    return pacemaker::report("crm_shadow", made.error());
  if (auto done = io::write_file_durably(path, text, 0600); !done) return pacemaker::report("crm_shadow", done.error());
  return print_shadow_hint(name);
}

int commit_shadow(const Shadow& shadow, bool all) {
  if (const auto valid = check_shadow_name(shadow.name); !valid) return pacemaker::report("crm_shadow", valid.error());
  auto text = io::read_file(session::shadow_file(shadow.name));
  if (!text) return pacemaker::report("crm_shadow", text.error());
  auto cluster = open_cluster(shadow.root);
  if (!cluster) return pacemaker::report("crm_shadow", cluster.error());
  const auto document = cib::Document::parse(*text);
  if (!document) return pacemaker::report("crm_shadow", document.error());
  // The version numbers of the shadow CIB have diverged from the cluster's, so replace only the configuration section.
  const auto part = all && !cluster->live() ? document->root() : document->configuration();
  if (all && cluster->live()) print_warning(msg::tool_option::status_not_committed());
  const auto operations = [&] {
    return std::vector<cib::Operation>{{cib::Verb::replace, part.name(), xml::print(part, xml::Style::compact)}};
  };
  const auto done = cluster->live()
                        ? commit_old_configuration(*cluster, {.operations = operations, .input = document->root()},
                                                   {.wait = {}, .client = "crm_shadow"})
                        : cluster->apply(operations(), "crm_shadow");
  return done ? pacemaker::exit_ok : pacemaker::report("crm_shadow", done.error());
}

int show_shadow_difference(const Shadow& shadow, bool all) {
  const auto text = io::read_file(session::shadow_file(shadow.name));
  if (!text) return pacemaker::report("crm_shadow", text.error());
  const auto document = cib::Document::parse(*text);
  if (!document) return pacemaker::report("crm_shadow", document.error());
  const auto cluster = open_cluster(shadow.root);
  if (!cluster) return pacemaker::report("crm_shadow", cluster.error());
  const auto difference = all && !cluster->live()
                              ? cib::difference(cluster->document().root(), document->root(), true)
                              : cib::difference(cluster->document().configuration(), document->configuration(), false);
  if (!difference) return pacemaker::report("crm_shadow", difference.error());
  pacemaker::write_text(*difference);
  const auto element = pacemaker::add_element(pacemaker::xml_result(), "shadow", {{"instance", shadow.name}});
  if (!difference->empty()) pacemaker::add_text_element(element, "xml-patchset", *difference);
  return difference->empty() ? pacemaker::exit_ok : pacemaker::exit_error;
}

int delete_shadow(const std::string& name) {
  if (const auto valid = check_shadow_name(name); !valid) return pacemaker::report("crm_shadow", valid.error());
  const auto path = session::shadow_file(name);
  if (::unlink(path.c_str()) == 0) return pacemaker::exit_ok;
  return pacemaker::report("crm_shadow", {msg::general::context(path, io::errno_text(errno)), ErrorKind::not_found});
}

}  // namespace relevo::cli::cib_admin
