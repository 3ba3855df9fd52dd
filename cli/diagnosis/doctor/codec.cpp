// Converts facts and findings to and from JSON. The member names are part of the protocol between releases.
#include "cli/diagnosis/doctor/codec.hpp"

#include <nlohmann/json.hpp>

#include "cli/diagnosis/doctor/start_store.hpp"
#include "cli/hostd/protocol/messages.hpp"
#include "cli/hostd/protocol/stored_message.hpp"
#include "common/message/codec.hpp"
#include "common/message/codes/doctor.hpp"
#include "resmgr/client/protocol.hpp"

template <>
struct nlohmann::adl_serializer<relevo::UserMessage> {
  static void to_json(json& out, const relevo::UserMessage& message) {
    if (!message.empty()) out = relevo::cli::hostd::protocol::with_message(json::object(), "text", message);
  }
  static void from_json(const json& in, relevo::UserMessage& message) {
    message = relevo::cli::hostd::protocol::stored_message(in, "text");
  }
};

namespace relevo {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Firewall, kind, has_profile)

}  // namespace relevo

namespace relevo::takeover {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Coverage, made, omitted, is_inconclusive)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Certificate, path, fingerprint, not_before, not_after)
void to_json(nlohmann::json& out, const StartEvidence& start) { out = to_wire(start); }
void from_json(const nlohmann::json& in, StartEvidence& start) { from_wire(in, start); }

}  // namespace relevo::takeover

namespace relevo::doctor {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(PeerFacts, error, is_running, clock_offset_ms)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(PathFacts, icmp, udp, max_payload)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(LinkFacts, address, interface, port, mtu, is_dynamic, paths)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(FileFacts, exists, digest)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ResourceFacts, is_complete, is_active, lacks_storage, agent_error, unit_error,
                                   unit_warning, interface_error, validation_error, files)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ServiceFacts, coverage, configuration_error, is_exact_test)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(FenceFacts, device, target, error)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(StorageProblem, check, resource, is_failure, evidence, remedy)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Denials, is_unreadable, count, last)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ClosedPorts, kind, place, is_udp, ranges)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(FirewallFacts, is_unknown, closed)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Installed, is_known, packages, files)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(StartFacts, evidence, trial_error, installed)
// An earlier release does not send `has_temporary_key`.
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(WitnessFacts, state, trouble, checked_ms_ago, credentials_error,
                                                token_expiry, has_temporary_key)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ResourceInventory, is_known, named_files, certificates, accounts, awaits_file_system,
                                   closed_probe_port, probe_port_remedy)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RouteFacts, destination, prefix, gateway, interface, source, is_direct, is_dynamic)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(HostInventory, routes, interfaces, addresses, accounts)
// These members are required. encode_facts() adds the optional ones.
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(HostFacts, version, is_configured, is_running, starts_at_boot,
                                   is_arbiter_unreachable, config_error, daemon_error, record_error, free_bytes,
                                   longest_stall_ms, link_timeout_ms, peers, links, resources, fences)

}  // namespace relevo::doctor

namespace relevo::cli::doctor {

using namespace relevo::doctor;

std::string encode_facts(const HostFacts& facts) {
  nlohmann::json encoded = facts;
  if (facts.storage) encoded["storage"] = *facts.storage;
  if (facts.denials) encoded["denials"] = *facts.denials;
  encoded["witness"] = facts.witness;
  encoded["firewall"] = facts.firewall;
  encoded["service_firewalls"] = facts.service_firewalls;
  if (facts.listeners) encoded["listeners"] = takeover::encode_listeners(*facts.listeners);
  if (facts.data) encoded["data"] = takeover::encode_data_paths(*facts.data, takeover::max_record_size);
  if (facts.inventory) encoded["inventory"] = *facts.inventory;
  for (const auto& [id, resource] : facts.resources) {
    if (resource.inventory.is_known) encoded["resources"][id]["inventory"] = resource.inventory;
    encoded["resources"][id]["service"] = resource.service;
    encoded["resources"][id]["start"] = resource.start;
    if (!resource.images.empty()) encoded["resources"][id]["images"] = resource.images;
  }
  return resmgr::write_json(encoded);
}

HostFacts decode_facts(std::string_view text) {
  HostFacts unreadable;
  unreadable.error = msg::doctor::answer_unreadable();
  if (text.size() > hostd::max_child_answer) return unreadable;
  const auto parsed = resmgr::read_json(text);
  try {
    if (!parsed) return unreadable;
    auto facts = parsed->get<HostFacts>();
    if (parsed->contains("storage")) facts.storage = parsed->at("storage").get<std::vector<StorageProblem>>();
    if (parsed->contains("denials")) facts.denials = parsed->at("denials").get<Denials>();
    facts.witness = parsed->value("witness", WitnessFacts{});
    facts.firewall = parsed->value("firewall", Firewall{});
    if (parsed->contains("service_firewalls")) parsed->at("service_firewalls").get_to(facts.service_firewalls);
    facts.listeners = takeover::decode_listeners(resmgr::text_of(*parsed, "listeners"));
    if (parsed->contains("data")) facts.data = takeover::decode_data_paths(resmgr::text_of(*parsed, "data"));
    if (parsed->contains("inventory")) facts.inventory = parsed->at("inventory").get<HostInventory>();
    for (auto& [id, resource] : facts.resources) {
      const auto& one = parsed->at("resources").at(id);
      if (one.contains("service")) one.at("service").get_to(resource.service);
      if (one.contains("start")) one.at("start").get_to(resource.start);
      if (one.contains("inventory")) one.at("inventory").get_to(resource.inventory);
      if (one.contains("images")) one.at("images").get_to(resource.images);
    }
    return facts;
  } catch (const nlohmann::json::exception&) {
    return unreadable;
  }
}

nlohmann::json findings_json(const Hosts& hosts, const Findings& findings) {
  auto names = nlohmann::json::array(), list = nlohmann::json::array();
  auto warnings = nlohmann::json::array();
  for (const auto& [name, facts] : hosts) {
    names.push_back(name);
    if (facts.is_running && !facts.record_error.empty())
      warnings.push_back(msg::doctor::not_published(name, facts.record_error).text());
  }
  for (const auto& one : findings) {
    list.push_back({{"id", one.id},
                    {"status", grade_name(one.grade)},
                    {"host", one.host},
                    {"resource", one.resource},
                    {"evidence", one.evidence.text()},
                    {"remedy", one.remedy.text()},
                    {"typed_evidence", message_to_json(one.evidence)},
                    {"typed_remedy", message_to_json(one.remedy)}});
    if (one.is_note) list.back()["note"] = true;
  }
  return {{"format", 1},
          {"status", grade_name(overall_grade(findings))},
          {"hosts", names},
          {"findings", list},
          {"warnings", warnings}};
}

}  // namespace relevo::cli::doctor
