// Applies undo patches in sequence, each to the result of the previous one.
#include "resmgr/events/log/inverse_patch.hpp"

#include <iterator>
#include <pugixml.hpp>

#include "common/message/codes/history.hpp"
#include "resmgr/cib/patch.hpp"

namespace relevo::events {
namespace {

/// Applies the undo patches of a change to `document` and returns the operations that did it.
Result<std::vector<cib::Operation>> revert(cib::Document& document, const Entry& change) {
  std::vector<cib::Operation> operations;
  for (const auto& text : change.undo) {
    pugi::xml_document patch;
    if (!patch.load_string(text.c_str())) return fail(ErrorKind::invalid, msg::history::undo_patch_invalid());
    Result<std::vector<cib::Operation>> step;
    if (patch.child("configuration"))
      step->push_back({cib::Verb::replace, "configuration", text});
    else
      step = cib::patch_operations(document, patch.first_child());
    if (!step) return pass(step.error());
    auto applied = cib::apply(document, {*step, "", "", "", {}});
    if (!applied) return pass(applied.error());
    document = std::move(applied->document);
    std::move(step->begin(), step->end(), std::back_inserter(operations));
  }
  return operations;
}

}  // namespace

Result<std::vector<cib::Operation>> inverse_operations(const cib::Document& document, const Entry& change) {
  auto copy = document.clone();
  return revert(copy, change);
}

Result<cib::Document> reverted(const cib::Document& document, const Entry& change) {
  auto copy = document.clone();
  if (auto done = revert(copy, change); !done) return pass(done.error());
  return copy;
}

Status rewind(const cib::Document& document, const Entry& change) {
  for (const auto& text : change.undo) {
    pugi::xml_document patch;
    if (!patch.load_string(text.c_str())) return fail(ErrorKind::invalid, msg::history::undo_patch_invalid());
    if (const auto whole = patch.child("configuration")) {
      const auto replaced = document.configuration();
      document.root().insert_copy_before(whole, replaced);
      document.root().remove_child(replaced);
    } else if (auto done = cib::apply_patch(document.root(), patch.first_child()); !done) {
      return done;
    }
  }
  return {};
}

}  // namespace relevo::events
