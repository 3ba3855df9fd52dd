// Runs a compiled pattern. All alternatives advance together, one byte at a time (Pike's method), so the matcher
// never backtracks and visits each instruction at most once per byte.
#include <array>
#include <utility>

#include "resmgr/model/pattern.hpp"

namespace relevo::model {

class Pattern::Matcher {
 public:
  Matcher(const Pattern& pattern, std::string_view text)
      : pattern_(pattern), text_(text), visited_at_(pattern.program_.size() + 1, unset) {}

  std::optional<Groups> run() {
    for (std::size_t position = 0; position <= text_.size() && (!best_ || !waiting_.empty()); ++position) {
      // Threads stay ordered by priority: an earlier start first, then the first alternative and the longer repetition.
      for (auto thread : std::exchange(waiting_, {})) {
        const auto& bytes = pattern_.byte_sets_[static_cast<std::size_t>(pattern_.program_[thread.next].argument)];
        ++thread.next;
        if (bytes.test(static_cast<unsigned char>(text_[position - 1]))) advance(thread, position);
      }
      if (best_) continue;
      Thread fresh;
      fresh.slots.fill(unset);
      fresh.slots[0] = position;
      advance(fresh, position);
    }
    if (!best_) return std::nullopt;
    Groups groups;
    for (std::size_t slot = 0; slot < best_->size(); slot += 2) {
      const auto begin = (*best_)[slot], end = (*best_)[slot + 1];
      groups.emplace_back(end == unset || begin > end ? std::string_view() : text_.substr(begin, end - begin));
    }
    return groups;
  }

 private:
  static constexpr std::size_t unset = std::string_view::npos;
  /// The start and the end of the whole match and of groups 1 to 9.
  using Slots = std::array<std::size_t, 20>;
  struct Thread {
    std::size_t next = 0;  ///< index of its next instruction
    Slots slots{};
  };

  [[nodiscard]] bool is_word_byte(std::size_t position) const {
    if (position >= text_.size()) return false;
    const char c = text_[position];
    return c == '_' || (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
  }

  [[nodiscard]] bool anchor_holds(int anchor, std::size_t position) const {
    const bool word_before = position > 0 && is_word_byte(position - 1), word_after = is_word_byte(position);
    switch (anchor) {
      case '^':
      case '`':
        return position == 0;
      case 'b':
        return word_before != word_after;
      case 'B':
        return word_before == word_after;
      case '<':
        return !word_before && word_after;
      case '>':
        return word_before && !word_after;
      default:
        return position == text_.size();
    }
  }

  /// Runs a thread and all its branches until each needs the next byte or has matched.
  void advance(const Thread& first, std::size_t position) {
    stack_.push_back(first);
    while (!stack_.empty()) {
      auto thread = stack_.back();
      stack_.pop_back();
      // A thread with a higher priority has been here. This also ends loops that consume nothing.
      if (std::exchange(visited_at_[thread.next], position) == position) continue;
      if (thread.next < pattern_.program_.size()) {
        execute(thread, position);
      } else if (!best_ || thread.slots[0] <= (*best_)[0]) {
        thread.slots[1] = position;
        best_ = thread.slots;
      }
    }
  }

  void execute(Thread thread, std::size_t position) {
    const auto instruction = pattern_.program_[thread.next];
    const auto push = [&](int distance) {
      stack_.push_back({static_cast<std::size_t>(static_cast<int>(thread.next) + distance), thread.slots});
    };
    // What is pushed last is tried first.
    switch (instruction.opcode) {
      case Opcode::consume:
        waiting_.push_back(thread);
        break;
      case Opcode::jump:
        push(instruction.argument);
        break;
      case Opcode::prefer:
        push(instruction.argument);
        push(1);
        break;
      case Opcode::repeat:
        push(1);
        push(instruction.argument);
        break;
      case Opcode::save:
        if (const auto slot = static_cast<std::size_t>(instruction.argument); slot < thread.slots.size())
          thread.slots[slot] = position;
        push(1);
        break;
      case Opcode::anchor:
        if (anchor_holds(instruction.argument, position)) push(1);
        break;
    }
  }

  const Pattern& pattern_;
  std::string_view text_;
  std::vector<std::size_t> visited_at_;  ///< by instruction: the last text position at which a thread reached it
  std::vector<Thread> waiting_;          ///< threads at a `consume` instruction
  std::vector<Thread> stack_;
  std::optional<Slots> best_;
};

std::optional<Pattern::Groups> Pattern::match(std::string_view text) const { return Matcher(*this, text).run(); }

}  // namespace relevo::model
