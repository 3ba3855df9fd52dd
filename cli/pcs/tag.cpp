// Parses the `pcs tag` commands. cli/verbs/tags implements the edits.
#include "cli/pcs/tag.hpp"

#include <fmt/format.h>

#include "cli/pcs/annotation_text.hpp"
#include "cli/pcs/carry_out.hpp"
#include "cli/pcs/manual.hpp"
#include "cli/pcs/operation_words.hpp"
#include "cli/verbs/tags.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::pcs {
namespace {

Status show_tags(const Arguments& arguments) {
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  for (const auto& id : arguments.words)
    if (!xml::child(session->document().section("tags"), "tag", id))
      return fail(ErrorKind::not_found, "tag '{}' does not exist", id);
  const auto text = tags_text(session->document(), arguments.words);
  fmt::print("{}", text.empty() ? " No tags defined\n" : text);
  return {};
}

Status change_tag(Arguments arguments) {
  const auto id = arguments.take();
  const Sections sections(arguments.words, {"add", "remove"});
  verbs::TagWish wish{sections.words("add"), sections.words("remove"), arguments.option("--before"),
                      arguments.option("--after")};
  if (id.empty() || !sections.words("").empty() || (wish.add.empty() && wish.remove.empty()))
    return wrong_words("tag update");
  if (!wish.before.empty() && !wish.after.empty())
    return fail(ErrorKind::invalid, "you cannot specify both --before and --after");
  return carry_out(arguments, [&](const auto& asked) { return verbs::update_tag(asked, id, wish); });
}

}  // namespace

Status tag_command(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb.empty() || verb == "config" || verb == "list" || verb == "show") return show_tags(arguments);
  if (verb == "update") return change_tag(std::move(arguments));
  if (verb == "create") {
    const auto id = arguments.take();
    if (arguments.empty()) return wrong_words("tag create");
    return carry_out(arguments, [&](const auto& asked) { return verbs::create_tag(asked, id, arguments.words); });
  }
  if (verb != "delete" && verb != "remove") return unknown_word("tag", verb);
  if (arguments.empty()) return wrong_words("tag delete");
  return carry_out(arguments, [&](const auto& asked) { return verbs::remove_tags(asked, arguments.words); });
}

}  // namespace relevo::cli::pcs
