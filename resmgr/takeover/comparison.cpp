// A word is `c,RESOURCE,PATH,FINGERPRINT,NOT_BEFORE,NOT_AFTER` or `d,KIND,RESOURCE,REFERENCE,SUBJECT,IDS,IDS`. Its
// fields are percent-encoded. A later release may append fields.
#include "resmgr/takeover/comparison.hpp"

#include <algorithm>
#include <vector>

#include "common/base/text.hpp"
#include "resmgr/takeover/percent_encoding.hpp"

namespace relevo::takeover {
namespace {

/// Returns no fields if one of them is malformed.
std::vector<std::string> decoded_fields(const std::string& word) {
  std::vector<std::string> fields;
  for (const auto& field : split(word, ',')) {
    auto decoded = percent_decoded(field);
    if (!decoded) return {};
    fields.push_back(std::move(*decoded));
  }
  return fields;
}

/// Accepts only the years 0 to 9999, which a certificate can express. Arithmetic on the result then cannot overflow.
std::optional<std::int64_t> certificate_time(const std::string& field) {
  constexpr std::int64_t earliest = -62'167'219'200, latest = 253'402'300'799;
  const auto seconds = parse_int(field);
  return seconds && *seconds >= earliest && *seconds <= latest ? seconds : std::nullopt;
}

}  // namespace

std::string encode_comparison(const Comparison& comparison, std::size_t max_size) {
  std::string text;
  const auto append = [&](std::vector<std::string> fields) {
    std::ranges::transform(fields, fields.begin(), percent_encoded);
    const auto word = join(fields, ",");
    if (text.size() + word.size() < max_size) text += (text.empty() ? "" : " ") + word;
  };
  const auto append_differences = [&](bool with_path) {
    for (const auto& one : comparison.differences)
      if (one.has_path() == with_path)
        append({"d", std::to_string(static_cast<int>(one.kind)), one.resource, one.reference, one.subject, one.own_ids,
                one.reference_ids});
  };
  append_differences(false);
  // At the size limit, the certificates that expire first matter most.
  std::vector certificates(comparison.certificates.begin(), comparison.certificates.end());
  std::ranges::stable_sort(certificates, {}, &Certificate::not_after);
  for (const auto& one : certificates)
    append(
        {"c", one.resource, one.path, one.fingerprint, std::to_string(one.not_before), std::to_string(one.not_after)});
  append_differences(true);
  return text;
}

Comparison decode_comparison(std::string_view text) {
  Comparison comparison;
  for (const auto& word : words(text)) {
    const auto fields = decoded_fields(word);
    if (fields.size() >= 6 && fields[0] == "c") {
      const auto not_before = certificate_time(fields[4]), not_after = certificate_time(fields[5]);
      if (not_before && not_after)
        comparison.certificates.insert({fields[1], fields[2], fields[3], *not_before, *not_after});
    } else if (fields.size() >= 7 && fields[0] == "d") {
      if (const auto kind = parse_uint(fields[1]); kind && *kind <= static_cast<unsigned>(DifferenceKind::file_extra))
        comparison.differences.insert(
            {static_cast<DifferenceKind>(*kind), fields[2], fields[3], fields[4], fields[5], fields[6]});
    }
  }
  return comparison;
}

}  // namespace relevo::takeover
