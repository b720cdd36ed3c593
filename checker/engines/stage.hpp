#pragma once

#include <cstddef>
#include <cstdint>

#include "checker/models/catalogue.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// The stages of a decision, cheapest first. All but the last are bounded by steps, never by the clock.
enum class Stage : std::uint8_t {
  fast,    ///< Path::fast: what the values leave no doubt about
  guess,   ///< Path::guess: a witness along the recorded times
  trial,   ///< the first part of Path::search: a short turn of the complete search, and longer guesses
  search,  ///< the complete search, until a limit ends it
};
inline constexpr Stage kStages[] = {Stage::fast, Stage::guess, Stage::trial, Stage::search};

/// A history with at most this many participants is searched at once, because that costs less than the other stages.
inline constexpr std::size_t kTinyHistoryMax = 16;

/// The length of a short turn of a search over `operations`, in calls of Budget::spent().
[[nodiscard]] constexpr std::uint64_t short_turn(std::size_t operations) {
  return (std::uint64_t{1} << 16) + 64 * std::uint64_t{operations};
}

/// True if every read is known to have at most one possible source. Only registers tell that without a pass over the history.
[[nodiscard]] inline bool sources_are_certain(const BaseRelations& relations) {
  return relations.history().object() == Object::register_ && relations.all_distinct() && !relations.has_failed_cas();
}

/// True for the objects whose reads have sources. The others are judged by their specification.
[[nodiscard]] constexpr bool reads_have_sources(Object object) {
  return object == Object::register_ || object == Object::list || object == Object::set;
}

/// True for the rows that need a search for an order even if every read has one source.
[[nodiscard]] constexpr bool searches_order(const Model& model) {
  return model.agreed_by == Agreement::everyone &&
         (model.sees == Visibility::arbitrated_before || model.sees == Visibility::snapshot || model.sees == Visibility::prefix);
}

/// Without such an operation, rows over operations and over transactions judge a plain history alike.
[[nodiscard]] inline bool has_cas_of_unknown_outcome(const BaseRelations& relations) {
  const History& history = relations.history();
  for (std::size_t i = 0; relations.has_cas() && i < history.size(); ++i) {
    if (history.kind(id_at<OpId>(i)) == Kind::cas && relations.optional(id_at<OpId>(i))) return true;
  }
  return false;
}

}  // namespace clio
