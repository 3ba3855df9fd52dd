// Loads any bytes as a crm script with each load method. If the result is valid, its text must load again unchanged.
#include <cstdint>
#include <cstdlib>

#include "cli/compat/crmsh/language/load.hpp"
#include "cli/compat/crmsh/language/show.hpp"

namespace {

using namespace relevo;
using namespace relevo::cli::crmsh;

Result<cib::Document> loaded(const cib::Document& base, std::string_view text, LoadMethod method) {
  const auto statements = read_statements(text);
  if (!statements) return pass(statements.error());
  LoadRequest request{.method = method};
  if (method == LoadMethod::edit || method == LoadMethod::replace)
    for (const auto object : objects_of(base)) request.scope.insert(key_of(object));
  edit::Draft draft(base);
  edit::EditResult notices;
  if (auto done = load_statements(draft, *statements, request, notices); !done) return pass(done.error());
  return cib::Document::parse(draft.document().text());
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const auto base = loaded({},
                                  "node n1\nrsc_template T Dummy\nprimitive A @T\nprimitive B @T\nprimitive C Dummy\n"
                                  "group G A\nclone K G\ntag t B C\norder o K B C\n",
                                  LoadMethod::create);
  for (const auto method : {LoadMethod::create, LoadMethod::update, LoadMethod::edit, LoadMethod::replace}) {
    const auto first = loaded(*base, {reinterpret_cast<const char*>(data), size}, method);
    if (!first) continue;
    const auto text = statements_text(*first, objects_of(*first));
    if (text.size() > max_statement_bytes) continue;
    const auto second = loaded(*first, text, LoadMethod::replace);
    if (!second || second->text() != first->text()) std::abort();
  }
  return 0;
}
