// Fuzz target: any text is a request of `relevo service` to a node or gives an error, and any answer gives a report.
// The options of a request survive encoding. Any text is also an order or a survey for a mirror, and a state of DRBD.
#include <cstdint>
#include <cstdlib>
#include <nlohmann/json.hpp>

#include "cli/plans/mirror/node_rules.hpp"
#include "cli/plans/service/node_protocol.hpp"
#include "common/message/parse_json.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo::cli::service;
  const std::string text(data, data + size);
  if (const auto order = decode_request(text)) {
    const auto again = decode_request(relevo::parse_json(encode_requests({{"n1", *order}}))["requests"]["n1"].dump());
    if (!again || again->request != order->request) std::abort();
    relevo::edit::EditResult mistakes;
    (void)parse_request(order->request, mistakes);
  }
  const auto in = relevo::parse_json(text);
  if (const auto order = relevo::cli::hostd::decode<relevo::cli::mirror::Order>(in); check_syntax(order))
    (void)check_order(order, relevo::cli::hostd::decode<relevo::cli::mirror::Survey>(in));
  const auto states = relevo::takeover::parse_drbd_events(text);
  if (relevo::takeover::decode_drbd_states(encode_drbd_states(states)) != states) std::abort();
  (void)relevo::takeover::decode_drbd_states(text);
  const nlohmann::json answer{{"n1", {{"status", 200}, {"text", text}}}};
  for (const auto& input : {text, answer.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace)})
    (void)encode_report(decode_reports(input, {"n1"}).at("n1"));
  return 0;
}
