// Connects host operations to the functions that perform them. Each process of relevo-hostd has its own set.
#pragma once

#include <functional>
#include <map>

#include "cli/hostd/protocol/operations.hpp"
#include "common/base/assert.hpp"

namespace relevo::cli::hostd {

/// The responder of a handler. Exactly one of these functions, or end(), must be called once.
template <class Answer = Nothing>
struct Respond : Responder {
  void operator()(const Answer& answer = {}) const { end({200, encode(answer)}); }
  void fail(unsigned status, const UserMessage& reason) const { end(error_reply(status, reason)); }
  /// Sends the value of `result`, or its error with `error_status`.
  template <class T>
  void with(const Result<T>& result, unsigned error_status = 500) const {
    if (!result) return fail(error_status, result.error().reason);
    if constexpr (std::is_void_v<T>)
      (*this)();
    else if constexpr (std::same_as<T, Answer>)
      (*this)(*result);
    else
      (*this)(Answer{*result});
  }
};

/// The handlers of one process.
class Handlers {
 public:
  /// Registers a handler. It receives `bound`, then the request unless that is Nothing, and then a Respond<Answer>.
  template <class Request, class Answer, class Handler, class... Bound>
  void add(const Operation<Request, Answer>& operation, Handler handler, Bound... bound) {
    by_index_[operation.index] = [handler = std::move(handler), ... bound = std::move(bound)](
                                     const nlohmann::json& args, const Responder& responder) {
      if constexpr (std::same_as<Request, Nothing>)
        std::invoke(handler, bound..., Respond<Answer>{responder});
      else
        std::invoke(handler, bound..., decode<Request>(args), Respond<Answer>{responder});
    };
  }

  /// Calls the handler of an operation. Returns false if it has none.
  bool run(const OperationRow& operation, const nlohmann::json& args, const Responder& responder) const {
    const auto found = by_index_.find(operation.index);
    if (found != by_index_.end()) found->second(args, responder);
    return found != by_index_.end();
  }

  /// Asserts that every operation of `process` has a handler.
  void assert_complete(Process process) const {
    for (const auto& row : ops.rows())
      RELEVO_ASSERT(row.process != process || by_index_.contains(row.index), "{} {}", row.wire.name, row.wire.value);
  }

 private:
  std::map<std::size_t, std::function<void(const nlohmann::json&, const Responder&)>> by_index_;
};

}  // namespace relevo::cli::hostd
