// What every verb gets and gives. A verb is a function from a document and a wish to a change and its words: it prints
// nothing and reaches nobody, so that each grammar (pcs, crm, the page) says the same thing in its own way.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "resmgr/cib/apply.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::verbs {

/// What a verb is asked about.
struct Asked {
  const cib::Document& document;
  bool force = false;  ///< --force: objections become warnings
  bool live = false;   ///< it is the running cluster's document, not a file's
};

/// What a verb gives.
struct Change {
  std::vector<cib::Operation> operations;
  std::vector<std::string> info;             ///< said as they stand
  std::vector<std::string> warnings;         ///< said after "Warning: "
  std::vector<std::string> refusals;         ///< said after "Error: "; with one of them nothing is changed
  bool is_gone = false;                      ///< refused because what shall go is not there: scripts ask for that
  std::map<std::string, std::string> about;  ///< of a refusal the option whose value is wrong: a form says it there

  /// Something is wrong that --force overrides. All of it is collected, so that one try shows every mistake.
  void object(const Asked& asked, const std::string& what, const std::string& option = {}) {
    asked.force ? warnings.push_back(what) : refuse(what + ", use --force to override", option);
  }
  /// The same for what nothing overrides.
  void refuse(std::string what, const std::string& option = {}) {
    if (!option.empty()) about[what] = option;
    refusals.push_back(std::move(what));
  }
  /// More operations, after those that are there. They must not need what the earlier ones make: see Draft.
  void add(std::vector<cib::Operation> more) {
    operations.insert(operations.end(), std::make_move_iterator(more.begin()), std::make_move_iterator(more.end()));
  }
};

}  // namespace relevo::cli::verbs
