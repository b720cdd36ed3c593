# Scans, against the reference on whole states.
set(scans_tests "*RandomScans*")

mutant(NAME scans_miss_nothing TESTS clio_scans_tests FILE checker/scans/expansion.cpp
  FIND "if (misses.all || history_.marked_final(range.scan)) {" REPLACE "if (false) {"
  CAUGHT_BY "${scans_tests}")
mutant(NAME scans_go_on_beyond_their_limit TESTS clio_scans_tests FILE checker/scans/ranges.cpp
  FIND "} else if (last != nullptr) {" REPLACE "} else if (false) {"
  CAUGHT_BY "${scans_tests}")
mutant(NAME descending_scans_go_on_below_their_limit TESTS clio_scans_tests FILE checker/scans/ranges.cpp
  FIND "return key < *last; });" REPLACE "return key < *last && false; });"
  CAUGHT_BY "${scans_tests}")
mutant(NAME a_neighbourhood_lacks_the_deletes_of_a_miss TESTS clio_scans_tests FILE checker/scans/neighbourhood.cpp
  FIND "needs_all_updates[index(miss.key)] = true;" REPLACE "needs_all_updates[index(miss.key)] = false;"
  CAUGHT_BY "${scans_tests}")
mutant(NAME predicates_miss_only_absent_rows TESTS clio_scans_tests FILE checker/scans/expansion.cpp
  FIND "where == nullptr ? key : shadows_.of(*where, key)" REPLACE "where == nullptr ? key : key"
  CAUGHT_BY "${scans_tests}")
mutant(NAME scans_read_one_key_after_another TESTS clio_scans_tests FILE checker/engines/transactional/read_committed.cpp
  FIND "if (has_requests_) return" REPLACE "if (false) return"
  CAUGHT_BY "Scans.AreOneReadUnderReadCommitted")
mutant(NAME rounds_stop_at_the_first_order TESTS clio_scans_tests FILE checker/scans/scans.cpp
  FIND "if (!outcome.missed.empty()) return;" REPLACE ""
  CAUGHT_BY "${scans_tests}")
mutant(NAME replay_keeps_a_transactions_own_writes TESTS clio_scans_tests FILE checker/validate/scans.cpp
  FIND "undo != overwritten.rend(); ++undo" REPLACE "false; ++undo"
  CAUGHT_BY "${scans_tests}:ScanReplay.*")
