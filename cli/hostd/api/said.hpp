// What English sentences mean, so that the page can say them in its own language. Pure.
#pragma once

#include <string_view>

#include <nlohmann/json.hpp>

namespace relevo::cli::hostd::api {

/// `{"id": "started", "values": {"resource": "VIP", "place": "n1"}, "text": "VIP started on n1"}`. A value is a text,
/// or such a sentence itself. Several sentences in one text have the id `several`, and are its `parts`. Null: not
/// known. `is_past`: it may be a change of the configuration as the journal tells it.
[[nodiscard]] nlohmann::json understand(std::string_view text, bool is_past = false);

/// The answer with one member more, `said`: what the sentences in it mean, each once. They themselves stay as they are.
[[nodiscard]] nlohmann::json with_said(nlohmann::json answer);

}  // namespace relevo::cli::hostd::api
