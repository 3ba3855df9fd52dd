// Writes the Prometheus text format, version 0.0.4.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>

#include "resmgr/model/duration_histogram.hpp"

namespace relevo::cli::hostd::metrics {

/// Appends metric families to a string. A family without samples is omitted.
class Writer {
 public:
  using Labels = std::initializer_list<std::pair<std::string_view, std::string_view>>;

  /// `prefix` starts each metric name. Each sample has the labels in `common`.
  Writer(std::string& out, std::string prefix, Labels common = {});

  /// These start a family. The following samples belong to it.
  Writer& gauge(std::string_view name, std::string_view help) { return begin(name, "gauge", help); }
  Writer& counter(std::string_view name, std::string_view help) { return begin(name, "counter", help); }
  Writer& histogram(std::string_view name, std::string_view help) { return begin(name, "histogram", help); }

  /// Adds a sample. The value is a number or a boolean.
  template <class Number>
  void add(Labels labels, Number value) {
    write_line({}, labels, {}, static_cast<double>(value));
  }
  /// Adds the samples of a histogram, in seconds.
  void add_histogram(Labels labels, const model::DurationHistogram& histogram);

 private:
  Writer& begin(std::string_view name, std::string_view type, std::string_view help);
  void write_line(std::string_view suffix, Labels labels, std::string_view bound, double value);

  std::string& out_;
  std::string prefix_, common_labels_, name_, unwritten_header_;
};

}  // namespace relevo::cli::hostd::metrics
