// Parses each line of the input as one argument of a pcs rule. Any input must give either a rule or an error, and
// quoting any text must give one token with that text.
#include <cstdint>
#include <cstdlib>
#include <string>

#include "common/base/text.hpp"
#include "resmgr/edit/rule_parser.hpp"
#include "resmgr/edit/rule_tokens.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo::edit;
  const std::string input(data, data + size);
  const auto tokens = tokenize_rule_text(quote_rule_token(input));
  if (!tokens || tokens->size() != 1 || tokens->front().text != input) std::abort();
  const relevo::cib::Document document;
  for (const auto context : {RuleContext::nodes, RuleContext::resources, RuleContext::operations}) {
    Draft draft(document);
    EditResult change;
    const auto parent = draft.section("constraints").append_child("rsc_location");
    append_rule(draft, change, parent, {"r", {}, relevo::split(input, '\n'), context});
    if (change.errors.empty() == parent.child("rule").first_child().empty()) std::abort();
  }
  return 0;
}
