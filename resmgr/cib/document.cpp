// The CIB as a value; see document.hpp.
#include "resmgr/cib/document.hpp"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/general.hpp"
#include "common/xml/encoding.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/configuration_only.hpp"
#include "resmgr/cib/legacy_forms.hpp"
#include "resmgr/cib/sections.hpp"
#include "resmgr/cib/validate.hpp"

namespace relevo::cib {
namespace {

/// Earlier releases let a series of changes build a document beyond the limits of a single input. It must still open,
/// so that it can be corrected. limits.hpp keeps new changes within the usual limits.
constexpr xml::Limits stored_limits{.max_depth = 512, .max_attributes = 1024};

std::uint64_t number(const pugi::xml_node& node, std::string_view name) {
  return parse_uint(xml::attribute_or(node, name)).value_or(0);
}

}  // namespace

std::string to_string(const Version& version) {
  return fmt::format("{}.{}.{}", version.admin_epoch, version.epoch, version.num_updates);
}

Document::Document() : xml_(std::make_unique<pugi::xml_document>()) { complete(xml_->append_child("cib")); }

Result<Document> Document::parse(std::string_view text) {
  if (auto utf8 = xml::converted_to_utf8(text)) return take(std::move(*utf8));
  auto tree = xml::parse(text, stored_limits);
  if (!tree) return pass(tree.error());
  return checked(std::move(*tree), [&](const pugi::xml_node& node) { return xml::line_of(text, node); });
}

Result<Document> Document::take(std::string text) {
  if (auto utf8 = xml::converted_to_utf8(text)) text = std::move(*utf8);
  std::vector<std::ptrdiff_t> ends;  // of its lines: the tree leaves no text to count them in
  for (auto end = text.find('\n'); end != std::string::npos; end = text.find('\n', end + 1))
    ends.push_back(static_cast<std::ptrdiff_t>(end));
  auto kept = std::make_unique<std::string>(std::move(text));
  auto tree = xml::parse_in_place(*kept, stored_limits);
  if (!tree) return pass(tree.error());
  auto document = checked(std::move(*tree), [&](const pugi::xml_node& node) {
    return static_cast<std::size_t>(std::lower_bound(ends.begin(), ends.end(), node.offset_debug()) - ends.begin()) + 1;
  });
  if (document) document->text_ = std::move(kept);
  return document;
}

Result<Document> Document::checked(std::unique_ptr<pugi::xml_document> tree,
                                   const std::function<std::size_t(const pugi::xml_node&)>& line_of) {
  const auto root = xml::first_element(*tree);
  auto ok = check_document(root);
  if (!ok) {
    convert_legacy_forms(root);
    ok = check_document(root);
  }
  if (!ok) {
    const auto error = to_error(ok.error());
    if (const auto line = line_of(ok.error().node); line != 0)
      return fail(error.kind, msg::general::line(line, error.reason));
    return pass(error);
  }
  complete(root);
  Document document;
  document.xml_ = std::move(tree);
  return document;
}

Document Document::clone() const {
  Document copy;
  copy.xml_->reset(*xml_);
  return copy;
}

std::string Document::text() const { return xml::print(root()); }

std::string Document::disk_text() const {
  auto copy = without_status(*this);
  copy.root().remove_child("status");
  xml::set_attribute(copy.root(), "num_updates", "0");
  return copy.text();
}

Version Document::version() const {
  return {number(root(), "admin_epoch"), number(root(), "epoch"), number(root(), "num_updates")};
}

std::string Document::digest() const {
  const auto content = xml::print(configuration(), xml::Style::compact) + xml::print(section("status"), xml::Style::compact);
  std::array<std::uint8_t, 16> hash{};
  crypto_generichash(hash.data(), hash.size(), as_bytes(content).data(), content.size(), nullptr, 0);
  return to_hex(hash.data(), hash.size());
}

pugi::xml_node Document::root() const { return xml_->child("cib"); }
pugi::xml_node Document::configuration() const { return root().child("configuration"); }
pugi::xml_node Document::section(std::string_view name) const { return find_section(root(), name); }

}  // namespace relevo::cib
