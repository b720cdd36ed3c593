// Tested by tests/checker/evidence/explaining_time_test.cpp.

#include "checker/history/bare_part.hpp"

namespace clio {

Header bare_header(const History& history) {
  // The binding stops compiling if Header gets another member.
  const auto& [name, about, object, initial, initial_of, expect, clock_uncertainty, one_clock, cut_off, order_for_times, annotations, notes,
               user, time_unit, staleness, grouped, typed, only_real_time, reads_in_time, keeps_update_order, version_order, version_texts,
               lost_version, shifted_times, partial, assumed] = history.header();
  return {name,
          about,
          object,
          initial,
          initial_of,
          expect,
          clock_uncertainty,
          one_clock,
          cut_off,
          order_for_times,
          {},
          notes,
          user,
          time_unit,
          staleness,
          grouped,
          typed,
          only_real_time,
          reads_in_time,
          keeps_update_order,
          version_order,
          version_texts,
          lost_version,
          shifted_times,
          partial,
          assumed};
}

Header timing_of(const History& history) {
  const Header& header = history.header();
  return {.clock_uncertainty = header.clock_uncertainty,
          .only_real_time = header.only_real_time,
          .reads_in_time = header.reads_in_time,
          .keeps_update_order = header.keeps_update_order};
}

SubHistory bare_part(const History& history, std::span<const OpId> operations) {
  return retold(history, operations, bare_header(history), [&](Operation& row, HistoryBuilder& builder) {
    Value small;
    row.value = builder.value(history.values().at(row.value, small));
    row.expected = builder.value(history.values().at(row.expected, small));
  });
}

}  // namespace clio
