#pragma once

#include <string>

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

// When the models that relax only the reads apply: regular, bounded-staleness and eventual. Each function returns the reason why they do
// not, or an empty string.
namespace clio {

[[nodiscard]] std::string why_no_read_model(const History& history, const Model& model);
/// For bounded-staleness, but does not require the history to specify a bound.
[[nodiscard]] std::string why_no_staleness(const History& history);
/// For what all three need: single operations, of which some only read.
[[nodiscard]] std::string why_no_reads(const History& history);

}  // namespace clio
