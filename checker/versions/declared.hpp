#pragma once

#include <cstdint>
#include <optional>

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

// What Header::version_order declares about single operations (docs/semantics.md, "Version order"). This is part of reading the history,
// so the engines and the validator share it.
namespace clio::versions {

/// True for a write, a delete, and a compare-and-set that is not known to have found another value.
[[nodiscard]] inline bool is_update(const History& history, OpId op) {
  return history.kind(op) != Kind::read && (history.kind(op) != Kind::cas || history.status(op) != Status::ok || history.success(op));
}

/// The version that places an update among those of its key. A timed-out update has none, and neither has a delete that reports 0.
[[nodiscard]] inline std::optional<std::int64_t> of_update(const History& history, OpId op) {
  if (history.status(op) != Status::ok || !is_update(history, op)) return std::nullopt;
  const std::optional<std::int64_t> version = history.version(op);
  return version == 0 && history.kind(op) == Kind::erase ? std::nullopt : version;
}

/// The version up to which a read or a compare-and-set saw the updates of its key. "Not found" with version 0 has none, because it may
/// follow any delete.
[[nodiscard]] inline std::optional<std::int64_t> of_read(const History& history, OpId op) {
  const std::optional<std::int64_t> version = history.version(op);
  if (!version || history.status(op) != Status::ok) return std::nullopt;
  if (is_update(history, op))
    return history.kind(op) == Kind::cas && *version - 1 != HistoryColumns::kNoVersion ? std::optional(*version - 1) : std::nullopt;
  const bool may_be_missing =
      (history.value(op) == kNull && history.kind(op) == Kind::read) || (history.kind(op) == Kind::cas && history.expected(op) != kNull);
  return history.shares_version(op) || (*version == 0 && may_be_missing) ? std::nullopt : version;
}

/// False for causal, weak-causal and pram, which use versions only to identify a read's source.
[[nodiscard]] inline bool orders_writes(const Model& model) { return model.judged != Judged::registers; }

/// True if a violation of the model remains one whichever writes without a version lie between a read and the update that its version
/// names. Other models care which process or transaction the read has seen.
[[nodiscard]] inline bool ignores_hidden_writes(const Model& model, const History& history) {
  const Visibility sees = model.sees;
  return (sees == Visibility::arbitrated_before && orders_writes(model)) || sees == Visibility::snapshot || sees == Visibility::prefix ||
         sees == Visibility::nothing || sees == Visibility::session || (sees == Visibility::read_then_session && !history.transactional());
}

}  // namespace clio::versions
