#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/assumptions/alternative.hpp"
#include "checker/assumptions/future_reads.hpp"
#include "checker/assumptions/no_op_updates.hpp"

namespace clio {

/// The engines assume things that a history does not say, for example that every update creates a version. This class asks whether a
/// verdict depends on such an assumption, and corrects the verdict if it does. assumptions.cpp has the table.
/// Lifetime: borrows `relations` and `options`.
class Assumptions {
 public:
  /// `check` must apply the assumptions too.
  Assumptions(const BaseRelations& relations, const CheckOptions& options, Recheck check);
  Assumptions(const Assumptions&) = delete;
  Assumptions& operator=(const Assumptions&) = delete;

  /// False if settle() would leave the verdict as it is. Cost: O(1).
  [[nodiscard]] bool concern(const Verdict& verdict) const;
  /// Corrects a verdict from decide_models(). A second call for the same model repeats no check.
  void settle(Verdict& verdict);

 private:
  enum class Report : std::uint8_t;
  struct Row;
  struct Known {
    const Row* row;
    const Model* model;
    Alternative alternative;
  };
  static const Row kRows[];

  [[nodiscard]] std::optional<Alternative> alternative_to(const Verdict& verdict, const Row& row);

  const History& history_;
  const CheckOptions& options_;
  Rechecker recheck_;
  FutureReadCheck future_reads_;
  versions::VersionChecks versions_;
  std::vector<Known> known_;
};

}  // namespace clio
