// Fuzz target for CIB patches. The input is an XML document, a form feed, and a second document.
// The second document is used as the target of a new patch, and as a patch.
#include <algorithm>
#include <cstdint>
#include <cstdlib>

#include "common/base/bytes.hpp"
#include "resmgr/cib/offline/patch_comments.hpp"
#include "resmgr/cib/patch.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo;
  const auto input = as_text(BytesView(data, size));
  const auto first = input.substr(0, input.find('\f'));
  const auto original = cib::offline::parse_with_comments(first);
  const auto second = cib::offline::parse_with_comments(input.substr(std::min(first.size() + 1, input.size())));
  if (!original || !second) return 0;
  pugi::xml_document from;
  pugi::xml_document to;
  from.reset(**original);
  to.reset(**second);
  cib::offline::remove_comments(from);
  cib::offline::remove_comments(to);

  const auto difference = cib::difference(from.document_element(), to.document_element(), true);
  if (pugi::xml_document patch; difference && !difference->empty()) {
    if (!patch.load_string(difference->c_str())) std::abort();
    cib::offline::add_comment_deletions(patch.document_element(), (*original)->document_element());
  }

  cib::offline::convert_to_element_positions((*second)->document_element(), (*original)->document_element());
  const auto applied = cib::apply_patch(from.document_element(), (*second)->document_element());
  if (!applied && applied.error().reason.empty()) std::abort();
  return 0;
}
