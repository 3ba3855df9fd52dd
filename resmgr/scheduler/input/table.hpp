// Containers for the scheduler's tables. Each table has its own index type, so that using an index with the wrong table
// is a compile error.
#pragma once

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <span>
#include <vector>

#include "common/base/ids.hpp"

namespace relevo::scheduler {

/// A range of consecutive row indexes: `for (NodeIndex n : range)`.
template <class Index>
struct Range {
  std::uint32_t first = 0;
  std::uint32_t count = 0;

  struct Iterator {
    using iterator_category = std::input_iterator_tag;
    using value_type = Index;
    using difference_type = std::ptrdiff_t;
    using pointer = void;
    using reference = Index;
    std::uint32_t at;
    Index operator*() const { return Index(at); }
    Iterator& operator++() {
      ++at;
      return *this;
    }
    Iterator operator++(int) {
      const auto old = *this;
      ++at;
      return old;
    }
    bool operator==(const Iterator&) const = default;
  };
  [[nodiscard]] Iterator begin() const { return {first}; }
  [[nodiscard]] Iterator end() const { return {first + count}; }
  [[nodiscard]] bool empty() const { return count == 0; }
  [[nodiscard]] Index operator[](std::uint32_t nth) const { return Index(first + nth); }
  [[nodiscard]] bool contains(Index index) const { return index.value >= first && index.value - first < count; }
};

/// A vector of rows that is indexed by `Index`. Access is not bounds-checked.
template <class Index, class Row>
class Table {
 public:
  Table() = default;
  explicit Table(std::size_t size, const Row& row = Row{}) : rows_(size, row) {}

  [[nodiscard]] const Row& operator[](Index at) const { return rows_[at.value]; }
  [[nodiscard]] Row& operator[](Index at) { return rows_[at.value]; }
  [[nodiscard]] std::size_t size() const { return rows_.size(); }
  [[nodiscard]] bool empty() const { return rows_.empty(); }
  [[nodiscard]] auto begin() const { return rows_.begin(); }
  [[nodiscard]] auto end() const { return rows_.end(); }
  [[nodiscard]] auto begin() { return rows_.begin(); }
  [[nodiscard]] auto end() { return rows_.end(); }
  void reserve(std::size_t rows) { rows_.reserve(rows); }
  /// Returns the indexes of the rows that exist at the time of the call: `for (const auto n : nodes.indexes())`.
  [[nodiscard]] Range<Index> indexes() const { return {0, next().value}; }
  /// Returns the index that the next added row will get.
  [[nodiscard]] Index next() const { return Index(static_cast<std::uint32_t>(rows_.size())); }
  Index add(Row row) {
    const Index at = next();
    rows_.push_back(std::move(row));
    return at;
  }

 private:
  std::vector<Row> rows_;
};

}  // namespace relevo::scheduler
