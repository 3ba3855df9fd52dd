// What a person wants done, as the page sends it: `{"do": "standby", "node": "nodo1"}`. From there to a change, by the
// same verbs that commands use. Reaches nobody: agents and the network are asked through what is handed in.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "cli/hostd/people.hpp"
#include "cli/verbs/addresses.hpp"
#include "cli/verbs/agent.hpp"
#include "common/base/local_time.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/journal/journal.hpp"

namespace relevo::cli::hostd::page {

struct Order {
  std::string what;
  nlohmann::json words;  ///< its members; only those that it may have
  [[nodiscard]] std::string word(const char* name) const;
};
/// `digest` is left out: it says what was seen, not what is wanted. Errors: invalid, naming the member.
Result<Order> read_order(const nlohmann::json& body);
/// Nobody may give an order that is not known.
[[nodiscard]] Role least_role(const Order& order);
/// A node shall lose its power, or somebody says that it has none.
[[nodiscard]] bool is_fence(const Order& order);
struct Means {
  LocalTime now;
  verbs::AskAgent ask;
  verbs::LookAround look;
  const std::vector<journal::Entry>& past;  ///< for `undo`
};

struct Intention {
  cib::Document after;                     ///< how it would be then
  std::vector<cib::Operation> operations;  ///< none for `cleanup` and fencing, which are requests of their own
  std::string node;                        ///< by its whole name
  std::vector<std::string> warnings;
  std::string same_as;  ///< the command that does the same
  // Only for `undo`:
  std::string reverts;                ///< the version of the change that is reverted
  std::vector<std::string> reverted;  ///< the history's description of that change
  std::vector<std::string> deletes;   ///< the objects that the undo deletes
  bool has_second_step = false;
  bool writes_secret = false;  ///< a value that nobody may read: a password has to be typed for that
};

/// What speaks against an order.
struct Refusal : Error {
  Refusal(Error error) : Error(std::move(error)) {}
  nlohmann::json fields =
      nlohmann::json::object();  ///< by the name of a field what is wrong there: `id`, `values`, `text`
  std::string rest{};            ///< what belongs to no field, when there are some
};
tl::expected<Intention, Refusal> intend(const Order& order, const cib::Document& document, const Means& means);

/// When the cluster has done the first step: a move lets the resource go again, what has stopped is deleted.
[[nodiscard]] std::vector<cib::Operation> second_step(const Order& order, const cib::Document& document, LocalTime now);

}  // namespace relevo::cli::hostd::page
