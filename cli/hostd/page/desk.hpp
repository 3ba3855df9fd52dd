// Handles the change requests and queries of the web UI. Changes are planned on a worker thread and applied by the
// resource manager.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include <nlohmann/json.hpp>

#include "cli/access/secrets.hpp"
#include "cli/hostd/page/browser.hpp"
#include "cli/hostd/page/cluster_link.hpp"
#include "cli/hostd/page/gate.hpp"
#include "cli/hostd/page/order.hpp"
#include "cli/hostd/page/painter.hpp"
#include "cli/hostd/page/past.hpp"
#include "cli/hostd/page/watch.hpp"
#include "cli/pcs/agent_catalogue.hpp"
#include "resmgr/cib/client_name.hpp"

namespace relevo::cli::hostd::page {

/// The handler for change requests (orders) and for queries that need the CIB or agent metadata.
class Desk {
 public:
  Desk(const SiteSurroundings& around, Gate& gate, Watch& watch)
      : around_(around), gate_(gate), watch_(watch), cluster_(watch.cluster()) {}

  /// Handles `POST plan`: responds with a preview and changes nothing. `address` is the host in the browser's URL.
  void plan(const Asker& asker, const Browser& browser, const nlohmann::json& body, const std::string& address);
  /// Announces to all connected browsers where the change would move resources, and then calls `then`. Also calls
  /// `then` if planning fails or takes longer than a second.
  void foretell(const nlohmann::json& order, std::function<void()> then);
  /// Handles `POST apply`: plans the change again, and applies it only if the digest matches the user's preview.
  void apply(const Asker& asker, const Browser& browser, const nlohmann::json& body, const std::string& address);

  /// A query on a snapshot. It runs on the worker thread.
  using Question = std::function<Result<nlohmann::json>(const Sight&)>;
  /// Returns the cached source of agent metadata. Call it only from a query, because the cache is not thread-safe.
  [[nodiscard]] const verbs::AskAgent& agents() const { return agents_; }
  /// Responds with the result of a query on a new snapshot of the cluster.
  void answer(const Browser& browser, Question question);
  /// Responds with the result of a query that does not need a running cluster.
  void answer_alone(const Browser& browser, std::function<Result<nlohmann::json>()> question);
  /// Converts the text of the event history to a list of events, with secrets hidden.
  void tell_past(std::shared_ptr<const std::string> journal, const EventsWanted& wanted,
                 std::function<void(const nlohmann::json&)> done);
  /// Responds with the cluster status in the text format of crm_mon.
  void answer_text(const Browser& browser);

 private:
  /// Requests a new snapshot from the resource manager.
  void look(std::function<void(Result<std::string>)> done);
  template <class T>
  void offload(std::function<T()> work, std::function<void(T)> done);
  struct Job;
  using Made = tl::expected<std::shared_ptr<Job>, Refusal>;
  using Prepared = std::function<void(Made)>;
  /// Plans a change against a new snapshot.
  void prepare(Order order, const std::string& address, Prepared done);
  void plan_with(const Order& order, const std::string& event, const SharedText& journal, const std::string& address,
                 const Prepared& done);
  void carry_out(const Asker& asker, const Browser& browser, const Job& job);
  /// Waits until the cluster is idle, and then applies the second step of a move or a deletion. `first_step` is the
  /// configuration version that the first step created. It links both steps, so that one undo reverts them.
  /// Logs an error if the second step cannot be applied.
  void follow_up(const std::string& user, const Order& order, const std::string& first_step);
  void send(const std::string& user, const cib::ClientName& client, const std::vector<cib::Operation>& operations,
            ClusterLink::Done done);

  const SiteSurroundings& around_;
  Gate& gate_;
  Watch& watch_;
  ClusterLink& cluster_;
  const verbs::AskAgent agents_ = access::remembering(pcs::ask_agent);
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);  ///< lets pending callbacks detect destruction
};

}  // namespace relevo::cli::hostd::page
