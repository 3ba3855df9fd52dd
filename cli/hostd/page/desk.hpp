// Orders and questions: read, planned on a helper thread, answered, and carried out by the resource manager.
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

class Desk {
 public:
  Desk(const SiteSurroundings& around, Gate& gate, Watch& watch)
      : around_(around), gate_(gate), watch_(watch), cluster_(watch.cluster()) {}

  /// Changes nothing. `address`: where the page was called.
  void plan(const Asker& asker, const Browser& browser, const nlohmann::json& body, const std::string& address);
  /// Tells everybody who looks where resources would go, then calls `then`. Also when nothing can be planned, or not
  /// soon.
  void foretell(const nlohmann::json& order, std::function<void()> then);
  /// Only what its digest shows.
  void apply(const Asker& asker, const Browser& browser, const nlohmann::json& body, const std::string& address);

  using Question = std::function<Result<nlohmann::json>(const Sight&)>;
  /// For questions: what agents say of themselves.
  [[nodiscard]] const verbs::AskAgent& agents() const { return agents_; }
  /// Answers from the cluster as it is now.
  void answer(const Browser& browser, Question question);
  /// The same where no cluster has to run.
  void answer_alone(const Browser& browser, std::function<Result<nlohmann::json>()> question);
  /// What a journal tells, without secrets.
  void tell_past(std::shared_ptr<const std::string> journal, const EventsWanted& wanted,
                 std::function<void(const nlohmann::json&)> done);
  /// What crm_mon prints.
  void answer_text(const Browser& browser);

 private:
  void look(std::function<void(Result<std::string>)> done);
  template <class T>
  void offload(std::function<T()> work, std::function<void(T)> done);
  struct Job;
  using Made = tl::expected<std::shared_ptr<Job>, Refusal>;
  using Prepared = std::function<void(Made)>;
  void prepare(Order order, const std::string& address, Prepared done);
  void plan_with(const Order& order, const std::string& event, const SharedText& journal, const std::string& address,
                 const Prepared& done);
  void carry_out(const Asker& asker, const Browser& browser, const Job& job);
  void follow_up(const std::string& user, const Order& order, const std::string& first_step);
  void send(const std::string& user, const cib::ClientName& client, const std::vector<cib::Operation>& operations,
            ClusterLink::Done done);

  const SiteSurroundings& around_;
  Gate& gate_;
  Watch& watch_;
  ClusterLink& cluster_;
  const verbs::AskAgent agents_ = access::remembering(pcs::ask_agent);
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace relevo::cli::hostd::page
