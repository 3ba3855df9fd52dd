// Lists the names, and looks them up. tests/tidy/attributes_are_listed.py fails for a name that has no row.
#include "resmgr/model/relevo_attributes.hpp"

#include <algorithm>
#include <string>

#include "resmgr/model/address_agent.hpp"
#include "resmgr/model/mirror_attributes.hpp"

namespace relevo::model {
namespace {

struct AttributeRow {
  AttributeKind kind;
  std::string_view name;  ///< a final `*` matches any text
  AttributeEffect effect;

  [[nodiscard]] bool matches(std::string_view other) const {
    return name.ends_with('*') ? other.starts_with(name.substr(0, name.size() - 1)) : other == name;
  }
};

const AttributeRow* find_attribute_row(AttributeKind kind, std::string_view name) {
  using enum AttributeKind;
  using enum AttributeEffect;
  static constexpr AttributeRow rows[] = {
      {meta, "relevo-check-command", root},
      {meta, "relevo-choice", own_object},
      {meta, "relevo-derived-timeouts", own_object},
      {meta, "relevo-drain", own_object},
      {meta, "relevo-files", root},  // Only root itself may change it: see file_sync::check_unprivileged_change().
      {meta, "relevo-kill-after", own_object},
      {meta, "relevo-local-files", own_object},
      {meta, "relevo-mirror", root},             // `relevo service` changes the disks of what has this mark.
      {meta, "relevo-mirror-conversion", root},  // It names the node whose data becomes the mirror's.
      {meta, "relevo-moving", own_object},
      {meta, "relevo-parallel-addresses", own_object},
      {meta, "relevo-secret-*", own_object},            // A value decrypts only for its resource and parameter.
      {meta, "relevo-service", other_resources},        // `relevo service` changes and deletes what has this mark.
      {meta, "relevo-service-parts", other_resources},  // It names addresses and constraints for that command.
      {meta, "relevo-start-alone", own_object},
      {meta, "relevo-takeover-check", own_object},
      {meta, "relevo-trial-interval", root},        // A trial also starts the resources that this one needs.
      {meta, "relevo-units", root},                 // Every node disables these units, and the cluster starts them.
      {meta, "relevo-vip-check", other_resources},  // `relevo vip check` on that address deletes what has this mark.
      {meta, "relevo-vip-incomplete", own_object},
      {meta, "#encoded-exit-reason", own_object},
      {meta, "#restart-parameters", own_object},

      {property, "relevo-apply-*", root},  // The resource manager restores the objects in these records.
      {property, "relevo-guard-time", own_object},
      {property, "relevo-process-grace", own_object},
      {property, "relevo-run-earlier", other_resources},
      {property, "relevo-run-file", root},  // The file of `relevo run` names commands.

      // These are only displayed, or are scores and states of the node, like `standby`.
      {node, "relevo-alerts", own_object},
      {node, "relevo-apart", own_object},
      {node, "relevo-certificates", own_object},
      {node, "relevo-disk", own_object},
      {node, "relevo-mirror-problem", own_object},
      {node, "relevo-renewal", own_object},
      {node, "relevo-repeating-plan", own_object},
      {node, "relevo-unit-states", own_object},
      {node, "relevo-update", own_object},
      {node, "vip-*", own_object},
      {node, "#failing-*", own_object},
      {node, "#health*", own_object},
      // The cluster or a command of root takes these as evidence, before it fences, starts or stops something.
      {node, "relevo-assignment-*", other_resources},
      {node, "relevo-distrusted-devices", other_resources},
      {node, "relevo-ended-owners", other_resources},
      {node, "relevo-migrate", other_resources},
      {node, "relevo-migrate-fencing", other_resources},
      {node, "relevo-missed-fencing", other_resources},
      {node, "relevo-notifier-*", other_resources},
      {node, "relevo-power-on*", other_resources},
      {node, "relevo-provider-*", other_resources},
      {node, "relevo-run-loaded", other_resources},
      {node, "relevo-run-record", other_resources},
      {node, "relevo-run-shared", other_resources},
      {node, "relevo-run-standing", other_resources},
      {node, "relevo-run-taken", other_resources},
      {node, "relevo-safe-mode", other_resources},
      {node, "relevo-storage-lost", other_resources},
      {node, "relevo-storage-unknown", other_resources},
      {node, "relevo-witness", other_resources},
      {node, "#erased-history", other_resources},
      {node, "#erased-unfencing", other_resources},
      {node, "#file-revisions", other_resources},
      {node, "#mirror-states", other_resources},
      {node, "#node-unfenced", other_resources},
      {node, "#revoked-unfencing", other_resources},
      {node, "#storage-in-doubt", other_resources},
      {node, "#takeover-checks", other_resources},
      {node, "#takeover-comparison", other_resources},
      {node, "#unfencing-failed", other_resources},
      {node, "#unknown-resources", other_resources},
      {node, "#unmanaged-resources", other_resources},
      {node, "#watchdog-*", other_resources},

      {address_parameter, "via", root},           // It can name a hook.
      {address_parameter, "via_endpoint", root},  // The hook sends the provider's token there.
      {address_parameter, "via_local", own_object},
      {address_parameter, "via_token", root},  // It selects the account in which the hook acts.

      {check_parameter, "address", own_object},
      {check_parameter, "host", own_object},
      {check_parameter, "port", own_object},
      {check_parameter, "relevo_check", root},
      {check_parameter, "url_path", own_object},

      {tracker_parameter, "balancing", root},  // keepalived runs with this configuration.
      {tracker_parameter, "check-*", root},    // It names the user of a script.
      {tracker_parameter, "ends", root},       // It stops keepalived.
      {tracker_parameter, "init-*", root},     // It writes a file.
      {tracker_parameter, "instance-*", other_resources},
      {tracker_parameter, "mail", root},
      {tracker_parameter, "mail-*", root},
      {tracker_parameter, "members-*", other_resources},
      {tracker_parameter, "notify-*", root},
      {tracker_parameter, "pipe-*", root},
      {tracker_parameter, "reader-*", root},
      {tracker_parameter, "relevo_check-*", root},
      {tracker_parameter, "restarts", root},
      {tracker_parameter, "scout", root},  // It runs each script once.
      {tracker_parameter, "script-*", root},
      {tracker_parameter, "secure", root},
      {tracker_parameter, "user-*", root},

      {mount_parameter, "directory", root},  // Root mounts the mirror there.
      {mount_parameter, "resource", root},   // A stop kills the processes that use this mirror.
  };
  const auto* found =
      std::ranges::find_if(rows, [&](const AttributeRow& row) { return row.kind == kind && row.matches(name); });
  return found == std::end(rows) ? nullptr : found;
}

bool is_reserved_attribute(AttributeKind kind, std::string_view name) {
  using enum AttributeKind;
  return name.starts_with("relevo-") || name.starts_with("relevo_") || kind == check_parameter ||
         kind == tracker_parameter || kind == mount_parameter ||
         (kind == address_parameter && name.starts_with("via")) || (kind == node && name.starts_with('#'));
}

}  // namespace

AttributeKind parameter_kind(std::string_view standard, std::string_view provider, std::string_view type) {
  if (provider == "relevo" && type == "healthcheck") return AttributeKind::check_parameter;
  if (provider == "relevo" && type == "tracker") return AttributeKind::tracker_parameter;
  if (provider == "relevo" && type == mirror_mount_agent) return AttributeKind::mount_parameter;
  return is_address_agent(standard, provider, type) ? AttributeKind::address_parameter : AttributeKind::other_parameter;
}

AttributeEffect attribute_effect(AttributeKind kind, std::string_view name) {
  // An agent gets its attributes as environment variables. There, a name ends at `=`, a meta attribute has a prefix,
  // and `-` and `_` in the name of a meta attribute are the same.
  constexpr std::string_view meta_prefix = "CRM_meta_", private_prefix = "#private-";
  name = name.substr(0, name.find('='));
  if (kind == AttributeKind::node && name.starts_with(private_prefix)) name.remove_prefix(private_prefix.size());
  if (kind != AttributeKind::node && name.starts_with(meta_prefix)) {
    name.remove_prefix(meta_prefix.size());
    kind = AttributeKind::meta;
  }
  std::string spelling(name);
  if (kind == AttributeKind::meta) std::ranges::replace(spelling, '_', '-');
  if (const auto* row = find_attribute_row(kind, spelling)) return row->effect;
  return is_reserved_attribute(kind, spelling) ? AttributeEffect::unlisted : AttributeEffect::own_object;
}

}  // namespace relevo::model
