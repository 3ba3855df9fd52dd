// Builds the member `said` of a response, which gives the code and the arguments of each English text in it. The web UI
// translates the texts with that list. Pure.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "common/message/message.hpp"
#include "resmgr/events/log/event_log.hpp"

namespace relevo::cli::hostd::api {

// The client names of the web UI. They enter the CIB and the fence history, so they do not come from the catalogue.
/// The client name of a configuration change.
inline constexpr const char* web_client_name = "web page";
/// Follows the user name in the client name of a fence request.
inline constexpr const char* web_client_suffix = " (web page)";

/// Collects the messages of one response. The response itself holds only their English texts.
class MessageIndex {
 public:
  MessageIndex() = default;
  /// `history` is searched by with_code(). It must outlive the index.
  explicit MessageIndex(std::span<const events::Entry> history) : history_(history) {}

  /// Records a message, and returns its English text. Verbatim text is not recorded.
  ///
  /// Hide secrets first. The recorded arguments contain nothing that the returned text does not contain.
  std::string add(const UserMessage& message);
  /// Calls add() for each message.
  std::vector<std::string> add_all(const std::vector<UserMessage>& messages);
  /// Records the translation of a client name if it is one of the web UI. Returns the name.
  std::string add_client(const std::string& client);

  /// Returns the message in the history that has exactly the text of a verbatim `reason`, or otherwise `reason`. The
  /// CIB and the fence history store reasons only as text. add() does this for the arguments that hold a reason.
  [[nodiscard]] UserMessage with_code(const UserMessage& reason);

  /// Returns `response` with the additional member `said`, a list with one object for each recorded text:
  /// `{"id": "event.node_lost", "values": {"node": "n1"}, "text": "node n1 is lost"}`.
  ///
  /// A value is a string or such an object. A list of messages has the ID `list`, and the values `parts` and `between`.
  /// A text that had an ID in release 00b17e40 also has an entry with that ID, which has the member `replaced_by`.
  [[nodiscard]] nlohmann::json with_said(nlohmann::json response) const;
  /// Removes the recorded messages, so that the index can be used for another response.
  void clear() { said_.clear(); }

 private:
  nlohmann::json describe(const UserMessage& message, int depth);

  std::span<const events::Entry> history_;
  std::optional<std::map<std::string, UserMessage>> history_by_text_;  ///< built by the first lookup
  std::map<std::string, nlohmann::json> said_;                         ///< the entries of `said`, by their text
};

/// Returns the message that the web UI displays for a change of standby or maintenance mode, or for the creation or
/// removal of a move or ban constraint. Returns any other message unchanged.
[[nodiscard]] UserMessage summarize_change(const UserMessage& change);

}  // namespace relevo::cli::hostd::api
