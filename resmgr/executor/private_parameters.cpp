// Reads the attribute `private` of each `parameter` element.
#include "resmgr/executor/private_parameters.hpp"

#include "common/base/text.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"

namespace relevo::executor {

std::set<std::string> read_private_parameters(std::string_view metadata) {
  xml::Limits limits;
  limits.doctype = true;
  const auto tree = xml::parse(metadata, limits);
  if (!tree) return {};
  std::set<std::string> names;
  for (const auto& parameter : (*tree)->document_element().child("parameters").children("parameter"))
    if (parse_bool(xml::attribute_or(parameter, "private")).value_or(false))
      names.emplace(xml::attribute_or(parameter, "name"));
  return names;
}

}  // namespace relevo::executor
