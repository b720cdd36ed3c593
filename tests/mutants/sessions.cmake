# Causal models and session guarantees of plain sets, lists and counters.
set(growing checker/engines/transactional/growing_rows.cpp)
set(bounds checker/engines/counter_bounds.cpp)

mutant(NAME growing_sets_must_show_unknown_adds TESTS clio_oracle_tests FILE ${growing}
  FIND "if (relations_.optional(op)) continue;" REPLACE ""
  CAUGHT_BY "GrowingSets.*")
mutant(NAME growing_sets_stop_after_one_cause TESTS clio_oracle_tests FILE ${growing}
  FIND "&& sees_ == Visibility::causal) open_" REPLACE "&& false) open_"
  CAUGHT_BY "GrowingSets.*")
mutant(NAME growing_sets_let_unread_adds_come_early TESTS clio_oracle_tests FILE ${growing}
  FIND "if (never_read && !reads.empty())" REPLACE "if (never_read && false)"
  CAUGHT_BY "GrowingSets.*")
mutant(NAME growing_sets_forget_reads_from TESTS clio_oracle_tests FILE ${growing}
  FIND "order.add_reads_from();" REPLACE ""
  CAUGHT_BY "GrowingSets.*")
mutant(NAME counter_bounds_forget_own_adds TESTS clio_evidence_tests FILE ${bounds}
  FIND "if (!relations_.optional(op)) key.own_adds += here;" REPLACE ""
  CAUGHT_BY "CounterBounds.*")
mutant(NAME counter_bounds_count_later_adds TESTS clio_evidence_tests FILE ${bounds}
  FIND " - key.later_adds) {" REPLACE ") {"
  CAUGHT_BY "CounterBounds.*")
mutant(NAME counter_bounds_forget_earlier_reads TESTS clio_evidence_tests FILE ${bounds}
  FIND "key.last_read = op;" REPLACE ""
  CAUGHT_BY "CounterBounds.*")
mutant(NAME counter_bounds_take_all_for_rising TESTS clio_evidence_tests FILE ${bounds}
  FIND "< 0 ? -1 : 1;" REPLACE "< 0 ? 1 : 1;"
  CAUGHT_BY "CounterBounds.*")
mutant(NAME counter_validator_does_without_adds TESTS clio_evidence_tests FILE checker/validate/counter_bounds.cpp
  FIND "all_kept = all_kept && (kept || value == 0);" REPLACE ""
  CAUGHT_BY "CounterBounds.*")
mutant(NAME inference_takes_plain_lists_for_transactions TESTS clio_evidence_tests FILE checker/schedule/inference.cpp
  FIND "implies_on(relations_->history(), " REPLACE "implies("
  CAUGHT_BY "Inference.*")
mutant(NAME growing_validator_lets_reads_miss_adds TESTS clio_oracle_tests FILE checker/validate/causality.cpp
  FIND "if (seen && !found) return" REPLACE "if (false) return"
  CAUGHT_BY "GrowingSets.*")
