// Reads the names and values of the files in which tools and consoles save an S3 key.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace relevo::witness {

/// One value of such a file.
struct Setting {
  std::string profile;  ///< the INI section, or the number of the record in a CSV or JSON file
  std::string name;     ///< in lower case
  std::string value;
};
using Settings = std::vector<Setting>;

/// Reads an INI file or shell variables. Lines before the first section belong to the profile `default`.
[[nodiscard]] Settings ini_settings(const std::vector<std::string>& lines);

/// Returns whether the line names the columns of the AWS console's CSV file.
[[nodiscard]] bool is_csv_header(std::string_view line);
/// Reads a CSV file whose first line names the columns.
[[nodiscard]] Settings csv_settings(const std::vector<std::string>& lines);

/// Reads the members of a JSON text that are strings, at any depth. A repeated name begins the next record.
/// Returns nothing if a string has an escape other than those of `"`, `\` and `/`.
[[nodiscard]] Settings json_settings(std::string_view text);

}  // namespace relevo::witness
