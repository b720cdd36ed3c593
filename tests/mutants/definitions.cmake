# Each of these makes a definition too lenient, or too strict.
set(folder checker/engines/transactional)

mutant(NAME guarantees_read_their_own_future FILE checker/engines/causal/source_search.cpp
  FIND "late.possible() && e < events.size()" REPLACE "false"
  CAUGHT_BY "Definitions.*" FEW)
mutant(NAME transactions_read_their_own_future FILE ${folder}/theory.cpp
  FIND "if (late.is_late(write, read))" REPLACE "if (false)"
  CAUGHT_BY "Definitions.*")
mutant(NAME linearizable_reorders_a_process FILE checker/engines/linearizable/own_order.cpp
  FIND "if (keeps_own_order(relations, order))" REPLACE "if (true)"
  CAUGHT_BY "Definitions.*")
mutant(NAME own_order_takes_its_guess_for_a_proof FILE checker/engines/linearizable/own_order.cpp
  FIND "if (finding.answer == Answer::satisfied) return finding;" REPLACE "if (finding.answer != Answer::unknown) return finding;"
  CAUGHT_BY "Definitions.*:OwnOrder.*")
mutant(NAME staleness_reorders_the_updates_of_a_process FILE checker/engines/linearizable/own_order.cpp
  FIND "if (!keeps_its_place(relations.history(), op)) return true;" REPLACE "if (relations.history().header().only_real_time) return true;"
  CAUGHT_BY "OwnOrder.*")
mutant(NAME stacks_let_stays_cross FILE checker/engines/linearizable/own_order_of_values.cpp
  FIND "if (a_is_put_first && overlap) return order(b.take, a.take);" REPLACE "if (a_is_put_first && overlap) return true;"
  CAUGHT_BY "OwnOrder.*")
mutant(NAME lists_show_only_their_last_appender FILE ${folder}/list_accesses.cpp
  FIND "next < position[index(read.source)]" REPLACE "false"
  CAUGHT_BY "Definitions.*")
mutant(NAME plain_lists_need_no_single_order FILE ${folder}/growing_rows.cpp
  FIND "order.add_list_orders();" REPLACE "{}"
  CAUGHT_BY "Definitions.*")
mutant(NAME appends_may_stand_anywhere FILE ${folder}/misplaced_appends.cpp
  FIND "place(op) < place(furthest)" REPLACE "false"
  CAUGHT_BY "Definitions.*")
mutant(NAME serial_orders_never_read_the_future FILE checker/engines/late_sources.cpp
  FIND "last.is_in_future_of(relations, op)" REPLACE "false"
  CAUGHT_BY "FutureReads.*")
mutant(NAME eventual_ignores_what_a_cas_found FILE checker/asynchronous/asynchronous.cpp
  FIND "if (!relations.has_cas()) return kNoOp;" REPLACE "return kNoOp;"
  CAUGHT_BY "Definitions.*")
