// Parses the `pcs resource bundle` commands. resmgr/edit/bundles implements the edits.
#include "cli/compat/pcs/resource_bundle.hpp"

#include "cli/admin/cib/run_edit.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/resource_arguments.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/edit/bundles.hpp"
#include "resmgr/edit/resource_settings.hpp"

namespace relevo::cli::pcs {
namespace {

using Words = std::vector<std::string>;

/// Parses one port-map or storage-map section. An update takes `add port=80` or `remove ID...`.
/// Create and reset take only the options of a mapping to add.
Status read_mapping(Words words, bool is_update, std::vector<edit::Pairs>& added, Words& removed) {
  if (is_update) {
    const auto verb = words.empty() ? std::string() : words.front();
    if (words.size() < 2 || (verb != "add" && verb != "remove" && verb != "delete"))
      return fail(ErrorKind::invalid, msg::pcs::mapping_action_missing());
    words.erase(words.begin());
    if (verb != "add") {
      removed.insert(removed.end(), words.begin(), words.end());
      return {};
    }
  }
  auto pairs = parse_pairs(words);
  if (!pairs) return pass(pairs.error());
  added.push_back(std::move(*pairs));
  return {};
}

Result<edit::BundleSpec> read_bundle(const Words& words, const std::string& verb) {
  const bool is_update = verb == "update";
  edit::BundleSpec bundle;
  const Sections sections(words, {"container", "network", "port-map", "storage-map", "meta"});
  if (!sections.words("").empty()) return usage_error("resource bundle " + verb);
  for (const auto& [keyword, typed] : sections.all()) {
    if (typed.empty() && !keyword.empty()) return fail(ErrorKind::invalid, msg::pcs::bundle_options_missing(keyword));
    if (keyword == "port-map" || keyword == "storage-map") {
      const bool is_port = keyword == "port-map";
      if (auto ok = read_mapping(typed, is_update, is_port ? bundle.ports : bundle.storage,
                                 is_port ? bundle.removed_ports : bundle.removed_storage);
          !ok)
        return pass(ok.error());
    }
  }
  for (const std::string keyword : {"container", "network", "meta"}) {
    auto rest = sections.words(keyword);
    // The type of an existing container cannot be changed.
    if (verb == "create" && keyword == "container" && !rest.empty() && rest.front().find('=') == std::string::npos) {
      bundle.container = rest.front();
      rest.erase(rest.begin());
    }
    auto pairs = parse_pairs(rest);
    if (!pairs) return pass(pairs.error());
    (keyword == "network" ? bundle.network : keyword == "meta" ? bundle.meta : bundle.options) = std::move(*pairs);
  }
  return bundle;
}

}  // namespace

Status resource_bundle(Arguments arguments) {
  const auto& verb = arguments.verb();
  const auto id = arguments.take();
  if (id.empty()) return usage_error("resource bundle");
  auto wanted = read_bundle(arguments.words, verb);
  if (!wanted) return pass(wanted.error());
  if (arguments.disabled) wanted->meta = edit::merged_pairs(wanted->meta, {{"target-role", "Stopped"}});
  return cib_admin::run_edit(arguments, [&](const edit::EditContext& context) {
    return verb == "create"   ? edit::create_bundle(context, id, *wanted)
           : verb == "update" ? edit::update_bundle(context, id, *wanted)
                              : edit::reset_bundle(context, id, *wanted);
  });
}

}  // namespace relevo::cli::pcs
