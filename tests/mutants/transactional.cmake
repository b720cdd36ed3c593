# Rows over transactions: what each polynomial row must see, and what conflicts, sources and the search over them rest on.
set(folder checker/engines/transactional)
set(theories "Theories.*:Table/SmallHistories.*")

mutant(NAME transactions_read_committed_forgets_a_place_read_again TESTS clio_transactional_tests FILE ${folder}/read_committed.cpp
  FIND "if (const std::uint32_t next = next_.at(t_.read(read).place, reader); next != ReadsByPlace::kNone) see(next);
      }
      for" REPLACE "}
      for"
  CAUGHT_BY "${theories}")
mutant(NAME transactions_read_atomic_forgets_sessions TESTS clio_transactional_tests FILE ${folder}/read_atomic.cpp
  FIND "if (last != kNoTxnNode && last >= session_begin) constraints_.see(last, read);" REPLACE ""
  CAUGHT_BY "${theories}")
mutant(NAME transactions_read_atomic_lets_reads_differ TESTS clio_transactional_tests FILE ${folder}/read_atomic.cpp
  FIND "constraints_.see(other, read);" REPLACE ""
  CAUGHT_BY "${theories}")
mutant(NAME transactions_causal_past_forgets_initial_reads TESTS clio_transactional_tests FILE ${folder}/causal_past.cpp
  FIND "write != kNoTxnNode) constraints.see(write, read);" REPLACE "false) constraints.see(write, read);"
  CAUGHT_BY "${theories}")
mutant(NAME transactions_graph_forgets_versions TESTS clio_transactional_tests FILE ${folder}/order_graph.cpp
  FIND "for (const Version& version : versions_) link(version.earlier, version.later);" REPLACE ""
  CAUGHT_BY "${theories}")
mutant(NAME transactions_lets_unknown_ones_precede TESTS clio_transactional_tests FILE ${folder}/transactions.cpp
  FIND "if (!last) {" REPLACE "if (false) {"
  CAUGHT_BY "Transactions.*:${theories}")
mutant(NAME transactions_core_lacks_what_overwrote_a_source TESTS clio_transactional_tests FILE ${folder}/accesses.cpp
  FIND "last != kNoOp) add_alone(last);" REPLACE "false) add_alone(last);"
  CAUGHT_BY "Accesses.*")
mutant(NAME transactions_take_overwritten_writes_for_sources TESTS clio_transactional_tests FILE ${folder}/register_accesses.cpp
  FIND "if (!own && tables_.final[index(writer)]) consider(writer);" REPLACE "if (!own) consider(writer);"
  CAUGHT_BY "Accesses.*:Table/*")

# One order that explains everything.
set(orders "OrdersAgreement.*")
mutant(NAME orders_overwrite_what_is_still_to_be_read TESTS clio_transactional_tests FILE ${folder}/orders.cpp
  FIND "} else if (reader != n) {" REPLACE "} else if (false) {"
  CAUGHT_BY "${orders}")
mutant(NAME orders_take_reads_back_and_count_them_all_the_same TESTS clio_transactional_tests FILE ${folder}/orders.cpp
  FIND "held_[read.place].next_reader = readers_begin_[held_[read.place].readers];" REPLACE "static_cast<void>(read);"
  CAUGHT_BY "${orders}")
mutant(NAME orders_let_writers_of_a_place_meet TESTS clio_transactional_tests FILE ${folder}/orders.cpp
  FIND "if (begun_[place] != kNoTxnNode && visit" REPLACE "if (false && visit"
  CAUGHT_BY "${orders}")
mutant(NAME orders_forget_real_time TESTS clio_transactional_tests FILE ${folder}/orders.cpp
  FIND "if (!done(earlier) && visit" REPLACE "if (false && visit"
  CAUGHT_BY "${orders}")
mutant(NAME orders_forget_versions TESTS clio_transactional_tests FILE ${folder}/orders.cpp
  FIND "  list_versions();
  list_readers();" REPLACE "  list_readers();"
  CAUGHT_BY "${orders}")
mutant(NAME orders_blame_one_circle_of_several TESTS clio_transactional_tests FILE ${folder}/order_choices.cpp
  FIND "if (solver.blames(switches[i])) fewer" REPLACE "if (i == 0) fewer"
  CAUGHT_BY "${orders}:OrderSteps.*")
mutant(NAME transactions_ignore_the_guess_of_time TESTS clio_transactional_tests FILE ${folder}/guesses.cpp
  FIND "return 10 * certain >= accesses.read_count() &&" REPLACE "return false &&"
  CAUGHT_BY "TransactionalStages.*")
mutant(NAME transactions_take_the_unambiguous_part_for_the_whole TESTS clio_transactional_tests FILE ${folder}/transactional.cpp
  FIND "finding.answer != Answer::satisfied || derived.unambiguous()" REPLACE "true"
  CAUGHT_BY "TransactionalStages.*")
mutant(NAME likelihood_ignores_versions TESTS clio_transactional_tests FILE checker/engines/likelihood.cpp
  FIND "if (!history.columns().version.empty()) list_versions();" REPLACE ""
  CAUGHT_BY "Likelihood.*")

# The version order.
mutant(NAME versions_of_early_reads_are_trusted TESTS clio_evidence_tests FILE checker/history/versions.cpp
  FIND "history_.response(read) <= history_.call(update.op)" REPLACE "history_.response(read) <= history_.call(update.op) && false"
  CAUGHT_BY "RealVersions.ACorrectStoreSatisfiesEveryModel")
mutant(NAME versions_of_stale_reads_are_ignored TESTS clio_evidence_tests FILE checker/history/versions.cpp
  FIND " && !misses_a_versioned_change(read)" REPLACE ""
  CAUGHT_BY "RealVersions.AnUpdateThatChangesSomethingDoes")
mutant(NAME versions_do_not_order_writes TESTS clio_oracle_tests FILE ${folder}/transactions.cpp
  FIND "if (history().header().version_order) spans_.emplace(*this);" REPLACE ""
  CAUGHT_BY "VersionOrder.EnginesAgreeWithTheReference")
mutant(NAME versions_leave_no_room_for_timed_out_writes TESTS clio_oracle_tests FILE ${folder}/register_accesses.cpp
  FIND "tables_.final[index(writer)]) consider(writer);
        return found < 2;" REPLACE "tables_.final[index(writer)] && !relations_.optional(writer)) consider(writer);
        return found < 2;"
  CAUGHT_BY "VersionOrder.EnginesAgreeWithTheReference")
