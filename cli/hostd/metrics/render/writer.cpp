// Formats samples and escapes label values.
#include "cli/hostd/metrics/render/writer.hpp"

#include <cmath>
#include <iterator>

#include <fmt/format.h>

namespace relevo::cli::hostd::metrics {
namespace {

/// Appends `name="value",` for each label.
void append_labels(std::string& out, Writer::Labels labels) {
  for (const auto& [name, value] : labels) {
    out.append(name).append("=\"");
    for (const char c : value) {
      if (c == '\\' || c == '"' || c == '\n') out += '\\';
      out += c == '\n' ? 'n' : c;
    }
    out += "\",";
  }
}

}  // namespace

Writer::Writer(std::string& out, std::string prefix, Labels common) : out_(out), prefix_(std::move(prefix)) {
  append_labels(common_labels_, common);
}

Writer& Writer::begin(std::string_view name, std::string_view type, std::string_view help) {
  name_ = prefix_ + std::string(name);
  unwritten_header_ = fmt::format("# HELP {0} {1}\n# TYPE {0} {2}\n", name_, help, type);
  return *this;
}

void Writer::write_line(std::string_view suffix, Labels labels, std::string_view bound, double value) {
  out_.append(unwritten_header_).append(name_).append(suffix).append("{").append(common_labels_);
  unwritten_header_.clear();
  append_labels(out_, labels);
  if (!bound.empty()) append_labels(out_, {{"le", bound}});
  if (out_.back() == '{')
    out_.pop_back();
  else
    out_.back() = '}';
  if (std::isinf(value))
    out_ += value > 0 ? " +Inf\n" : " -Inf\n";
  else
    fmt::format_to(std::back_inserter(out_), " {}\n", value);
}

void Writer::add_histogram(Labels labels, const model::DurationHistogram& histogram) {
  for (std::size_t i = 0; i < histogram.buckets.size(); ++i)
    write_line("_bucket", labels, fmt::format("{}", static_cast<double>(model::DurationHistogram::bounds_ms[i]) / 1000),
               static_cast<double>(histogram.buckets[i]));
  write_line("_bucket", labels, "+Inf", static_cast<double>(histogram.count));
  write_line("_sum", labels, {}, static_cast<double>(histogram.sum_ms) / 1000);
  write_line("_count", labels, {}, static_cast<double>(histogram.count));
}

}  // namespace relevo::cli::hostd::metrics
