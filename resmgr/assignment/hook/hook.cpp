// The token is passed in the environment, because every user can read the arguments of a process.
#include "resmgr/assignment/hook/hook.hpp"

#include <sysexits.h>

#include "common/base/address.hpp"
#include "common/io/installation.hpp"
#include "common/message/codes/via.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/model/via.hpp"
#include "resmgr/secrets/cipher.hpp"

namespace relevo::assignment {
namespace {

const char* name_of(Call call) { return call == Call::check ? "check" : call == Call::assign ? "assign" : "owner"; }

std::string last_line(std::string output, const Parameters& parameters) {
  if (const std::string token(model::value_in(parameters, model::via_token_parameter)); !token.empty())
    output = secrets::redact(std::move(output), {token});
  const auto text = trim(output);
  return executor::fit_for_document(trim(text.substr(text.rfind('\n') + 1)));
}

}  // namespace

std::string hook_path(const Parameters& parameters) {
  const auto hook = model::parse_via(model::value_in(parameters, model::via_parameter)).value_or(model::Via()).hook;
  return hook.empty() || hook.starts_with('/') ? hook : io::installation().agents + "/hooks/" + hook;
}

io::ChildSpec hook_process(Call call, const Parameters& parameters, const std::string& node, const io::Root& root) {
  io::ChildSpec spec{
      hook_path(parameters),
      {name_of(call), ip_text(parse_ip(model::value_in(parameters, "ip")).value_or(Address()))},
      {{"PATH", io::installation().links + ":/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"},
       {"LC_ALL", "C"},
       {"HA_RSCTMP", root.prefix + "/run/resource-agents"},
       {"RELEVO_NODE", node}},
      30s,
      100ms};
  spec.reports_unkillable = true;
  for (const auto& [parameter, variable] : {std::pair(model::via_token_parameter, "RELEVO_TOKEN"),
                                            std::pair(model::via_endpoint_parameter, "RELEVO_ENDPOINT")})
    if (parameters.contains(parameter)) spec.environment[variable] = parameters.at(parameter);
  return spec;
}

HookResult hook_result(Call call, const Parameters& parameters, const io::ChildResult& ended) {
  using enum HookResult::Kind;
  const auto path = hook_path(parameters);
  if (!ended.started) {
    const bool may_recover = ended.error_kind == ErrorKind::try_again || ended.error_kind == ErrorKind::failed;
    return {may_recover ? temporary : permanent, "", msg::via::hook_not_run(path, ended.error)};
  }
  if (ended.was_killed || ended.timed_out || ended.signal != 0)
    return {temporary, "", msg::via::hook_unfinished(path, name_of(call))};
  if (ended.exit_code != 0) {
    const auto reason = last_line(ended.err, parameters);
    return {ended.exit_code == EX_TEMPFAIL ? temporary : permanent, "",
            reason.empty() ? msg::via::hook_failed(path, name_of(call), ended.exit_code) : verbatim(reason)};
  }
  const auto answer = last_line(ended.out, parameters);
  if (call == Call::owner && answer != "self" && answer != "other" && answer != "none")
    return {temporary, "", msg::via::hook_answer_invalid(path, name_of(call), answer, "self, other, none")};
  if (call == Call::check && answer != "local=yes" && answer != "local=no")
    return {permanent, "", msg::via::hook_answer_invalid(path, name_of(call), answer, "local=yes, local=no")};
  return {done, answer};
}

}  // namespace relevo::assignment
