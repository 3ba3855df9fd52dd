// The sentences that can reach the page, each with its id. A part in braces has the name under which the page's words
// (cli/hostd/web/words, said.* and refused.*) know it:
//   {node}   one word          {why+}  a sentence of this table, or whatever an agent or program says
//   {name*}  any text          {why!}  a sentence of this table
//   {hint?}  a sentence of this table, or nothing
// They are read backwards, so that commands, journals on disk and hosts of the former release go on in plain English.
// tests/system/page/sentences.py finds what is missing.
#pragma once

#include <span>
#include <string_view>

namespace relevo::cli::hostd::api {

struct Sentence {
  std::string_view id, pattern;  ///< several patterns with one id mean the same
};

[[nodiscard]] std::span<const Sentence> said_of_changes();
[[nodiscard]] std::span<const Sentence> said_of_events();
[[nodiscard]] std::span<const Sentence> said_of_reasons();
[[nodiscard]] std::span<const Sentence> said_of_refusals();
[[nodiscard]] std::span<const Sentence> said_of_options();

}  // namespace relevo::cli::hostd::api
