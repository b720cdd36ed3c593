# The engine of sequential consistency and cache. Most are caught by the unit tests of one part in well under a second, the others by its agreement with
# a search over all orders in a few.
set(part checker/engines/sequential)
set(tests clio_sequential_tests)

mutant(NAME open_clauses_rest_a_refutation_on_what_is_hidden FILE checker/engines/open_clauses.cpp TESTS ${tests}
  FIND "partly_shown_.erase(blamed, partly_shown_.end());" REPLACE "taken.clear();"
  CAUGHT_BY "OpenClauses.*")
mutant(NAME unknown_compare_and_sets_need_not_find_what_they_expect FILE checker/engines/transactional/register_accesses.cpp TESTS ${tests}
  FIND "(unknown_cas_reads_ && tables_.final[index(op)] && is_unknown_cas(op))" REPLACE "false"
  CAUGHT_BY "Search.AnUnknownCompareAndSetThatWasRead*")
mutant(NAME state_set_takes_what_memory_dropped_for_seen FILE checker/engines/state_set.cpp TESTS ${tests}
  FIND "&& !grow()) return true;" REPLACE "&& !grow()) return false;"
  CAUGHT_BY "Objects/ObjectAgreement.HoweverLittleMemory*")
mutant(NAME blocks_cut_at_keys FILE ${part}/blocks.cpp TESTS ${tests}
  FIND "edges[i].to = key;" REPLACE "edges[i].to = edges[i].from;"
  CAUGHT_BY "Blocks.*")
mutant(NAME blocks_merge_without_session_order FILE ${part}/blocks.cpp TESTS ${tests}
  FIND "waits[index(group[i])] = i == 0 ? 1 : 2;" REPLACE "waits[index(group[i])] = 1; if (i == 0) ready.push_back(group[i]);"
  CAUGHT_BY "Blocks.*")
mutant(NAME clusters_forget_the_initial_value FILE ${part}/key_clusters.cpp TESTS ${tests}
  FIND "if (to == 0) finding = violated({before, i});\n      else links_" REPLACE "links_"
  CAUGHT_BY "KeyClusters.*")
mutant(NAME clusters_do_not_follow_chains FILE ${part}/key_clusters.cpp TESTS ${tests}
  FIND "} else if (place(earlier) > place(op)) {" REPLACE "} else if (false) {"
  CAUGHT_BY "KeyClusters.*")
mutant(NAME clusters_take_the_file_for_program_order FILE ${part}/key_clusters.cpp TESTS ${tests}
  FIND "if (!packed_->in_order()) order_by_session();" REPLACE ""
  CAUGHT_BY "KeyClusters.*")
mutant(NAME packed_operations_are_always_in_order FILE ${part}/key_operations.cpp TESTS ${tests}
  FIND "in_order_ = in_order_ && relations.position(op) >= position;" REPLACE ""
  CAUGHT_BY "KeyClusters.*")
mutant(NAME packed_operations_let_failed_compare_and_sets_be_exact FILE ${part}/key_operations.cpp TESTS ${tests}
  FIND "relations.optional(op) || relations.reads_other(op)" REPLACE "relations.optional(op)"
  CAUGHT_BY "KeyClusters.*")
mutant(NAME along_times_takes_the_unknown_before_its_session FILE checker/engines/along_times/moves.cpp TESTS ${tests}
  FIND "trail_[its.session] < its.after" REPLACE "false"
  CAUGHT_BY "AlongTimes.FindsNoOrderWhereThereIsNone")
mutant(NAME along_times_commits_another_state FILE checker/engines/along_times/beam.cpp TESTS ${tests}
  FIND "moves_.commit(ancestor, order_);" REPLACE "moves_.commit(0, order_);"
  CAUGHT_BY "AlongTimes.KeepsTheOrderOfWhatItCommitsInALongHistory")
mutant(NAME along_times_ignores_versions FILE checker/engines/along_times/timetable.cpp TESTS ${tests}
  FIND "if (updates == 0) return false;" REPLACE "return false;"
  CAUGHT_BY "AlongTimes.FollowsVersionsWhereTheClocksSayNothing")
mutant(NAME text_reads_take_any_base_for_the_only_one FILE ${part}/text_reads.cpp TESTS ${tests}
  FIND "} else if (std::exchange(found, at->second)) {" REPLACE "} else if (std::exchange(found, at->second) && text.empty()) {"
  CAUGHT_BY "TextReads.*")
mutant(NAME counting_ignores_negative_additions FILE ${part}/counting.cpp TESTS ${tests}
  FIND "number(history.value(op)) < 0; };" REPLACE "number(history.value(op)) < -1; };"
  CAUGHT_BY "Counting.*")
mutant(NAME fifo_order_takes_every_dequeue_for_an_empty_one FILE ${part}/fifo_order.cpp TESTS ${tests}
  FIND "one_is_empty ? b : b + 1" REPLACE "one_is_empty || a < b ? b : b + 1"
  CAUGHT_BY "FifoOrder.*")
