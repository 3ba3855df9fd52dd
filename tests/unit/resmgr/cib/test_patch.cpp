// Tests for CIB patches. A patch must have the format of crm_diff, and applying it must yield the target document.
#include <utility>

#include "common/base/rng.hpp"
#include "common/xml/parse.hpp"
#include "resmgr/cib/patch.hpp"
#include "tests/unit/resmgr/cib/sample.hpp"

using namespace relevo;
using namespace relevo::cib;
using sample::document;

namespace {

std::string dummy(const std::string& id, const std::string& more = "") {
  return "<primitive id=\"" + id + "\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\"" + more + "/>";
}

Document with_resources(const std::string& resources) {
  return document(sample::wrap(sample::configuration(resources)));
}

std::string patch_text(const Document& from, const Document& to) {
  const auto text = difference(from.root(), to.root(), false);
  if (!text) FAIL(text.error().message);
  return *text;
}

/// Checks that the patch turns `from` into `to`, both when applied to the XML tree and when converted to operations.
void check_both_ways(const Document& from, const Document& to, const std::string& text) {
  const auto patch = xml::parse(text);
  REQUIRE(patch);
  const auto node = (*patch)->document_element();
  auto tree = from.clone();
  const auto ok = apply_patch(tree.root(), node);
  INFO(text);
  REQUIRE(ok);
  CHECK(xml::print(tree.configuration()) == xml::print(to.configuration()));
  auto operations = patch_operations(from, node);
  REQUIRE(operations);
  CHECK(xml::print(sample::after(from, std::move(*operations)).configuration()) == xml::print(to.configuration()));
}

std::string error_of_patch(const std::string& changes) {
  const auto start = document();
  const auto patch = xml::parse("<diff format=\"2\">" + changes + "</diff>");
  const auto operations = patch_operations(start, (*patch)->document_element());
  return operations ? "" : operations.error().message;
}

}  // namespace

TEST_CASE("patch: documents that differ only in version have no difference unless versions are included", "[cib]") {
  const auto start = document();
  auto later = start.clone();
  xml::set_attribute(later.root(), "epoch", "8");
  CHECK(patch_text(start, later).empty());
  CHECK(
      difference(start.root(), later.root(), true)->find("<target admin_epoch=\"0\" epoch=\"8\" num_updates=\"3\"/>") !=
      std::string::npos);
}

TEST_CASE("patch: a changed attribute is listed with the path and the resulting element", "[cib]") {
  CHECK(
      patch_text(with_resources(dummy("a", " description=\"x\"")), with_resources(dummy("a", " description=\"y\""))) ==
      "<diff format=\"2\">\n"
      "  <change operation=\"modify\" path=\"/cib/configuration/resources/primitive[@id='a']\">\n"
      "    <change-list>\n"
      "      <change-attr name=\"description\" operation=\"set\" value=\"y\"/>\n"
      "    </change-list>\n"
      "    <change-result>\n"
      "      <primitive id=\"a\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\" description=\"y\"/>\n"
      "    </change-result>\n"
      "  </change>\n"
      "</diff>\n");
}

TEST_CASE("patch: a patch between two random resource lists turns the first into the second", "[cib]") {
  Rng random(7);
  const auto some = [&] {
    std::vector<std::string> names{"a", "b", "c", "d", "e", "f"};
    for (auto& name : names) std::swap(name, names[random.below(names.size())]);
    std::string inside, outside;
    for (const auto& name : names) {
      const auto made =
          dummy(name, random.chance(1, 3) ? " description=\"" + std::to_string(random.below(3)) + "\"" : "");
      if (const auto where = random.below(4); where < 3) (where == 0 ? inside : outside) += made;
    }
    const auto group = "<group id=\"g\">" + inside + dummy("last") + "</group>";
    return with_resources(random.chance(1, 2) ? group + outside : outside + group);
  };
  for (int i = 0; i < 200; ++i) {
    const auto from = some(), to = some();
    if (const auto text = patch_text(from, to); !text.empty())
      check_both_ways(from, to, text);
    else
      CHECK(sample::section_text(from, "resources") == sample::section_text(to, "resources"));
  }
}

TEST_CASE("patch: replacing an element is one operation that does not affect its siblings", "[cib]") {
  const auto from = with_resources(dummy("a") + dummy("b") + dummy("c"));
  const auto to = with_resources(dummy("a") + "<clone id=\"b-clone\">" + dummy("b") + "</clone>" + dummy("c"));
  const auto text = patch_text(from, to);
  check_both_ways(from, to, text);
  const auto operations = patch_operations(from, (*xml::parse(text))->document_element());
  REQUIRE(operations->size() == 1);
  CHECK(operations->front().target == "/cib/configuration/resources/primitive[@id='b']");
}

TEST_CASE("patch: a guarded patch that rewrites a whole element is rejected after a concurrent change", "[cib]") {
  const auto from = with_resources("<group id=\"g\" description=\"x\">" + dummy("a") + dummy("c") + "</group>");
  const auto shorter = with_resources("<group id=\"g\">" + dummy("a") + dummy("c") + "</group>");
  const auto longer =
      with_resources("<group id=\"g\" description=\"x\">" + dummy("a") + dummy("b") + dummy("c") + "</group>");
  const auto turned = with_resources("<group id=\"g\" description=\"x\">" + dummy("c") + dummy("a") + "</group>");
  const auto changed =
      sample::after(from, {{Verb::modify, "resources", "<primitive id=\"a\" description=\"somebody else's\"/>"}});
  for (const auto* to : {&shorter, &longer, &turned}) {
    auto operations = patch_operations(from, (*xml::parse(patch_text(from, *to)))->document_element());
    REQUIRE(add_version_guard(from, *operations));
    const Change change{*operations, "", "", "", {}};
    CHECK(xml::print(apply(from, change)->document.configuration()) == xml::print(to->configuration()));
    const auto late = apply(changed, change);
    REQUIRE_FALSE(late);
    CHECK(late.error().kind == ErrorKind::not_found);
  }
}

TEST_CASE("patch: setting an attribute and appending an element need no version guard", "[cib]") {
  const auto from = with_resources(dummy("a")), to = with_resources(dummy("a", " description=\"x\"") + dummy("b"));
  auto operations = patch_operations(from, (*xml::parse(patch_text(from, to)))->document_element());
  CHECK_FALSE(add_version_guard(from, *operations));
  CHECK(operations->size() == 2);
}

TEST_CASE("patch: a patch can create and delete a configuration section", "[cib]") {
  const auto from = document();
  const auto to =
      document(sample::wrap(sample::configuration() + "<tags><tag id=\"t\"><obj_ref id=\"VIP\"/></tag></tags>"));
  check_both_ways(from, to, patch_text(from, to));
  check_both_ways(to, from, patch_text(to, from));
}

TEST_CASE("patch: a missing delete target is accepted, but a missing parent, root deletion or wrong version fails",
          "[cib]") {
  const std::string path = "path=\"/cib/configuration/resources/group[@id='g']\"";
  CHECK(error_of_patch("<change operation=\"delete\" " + path + "/>").empty());
  CHECK(error_of_patch("<change operation=\"create\" position=\"0\" " + path + ">" + dummy("x") + "</change>") ==
        "/cib/configuration/resources/group[@id='g'] does not exist in the document that is being patched");
  CHECK(error_of_patch("<change operation=\"delete\" path=\"/cib\"/>") ==
        "a patch cannot delete or move the root element /cib");
  CHECK(error_of_patch("<version><source admin_epoch=\"0\" epoch=\"6\" num_updates=\"0\"/></version>") ==
        "the patch is for configuration version 0.6, but the current version is 0.7. Use 'relevo crm_diff "
        "--no-version' to "
        "create a patch for any version");
}
