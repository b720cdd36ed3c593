# Regular, bounded-staleness and eventual, and linearizability of growing sets.
set(random Oracle/RandomAsynchronousHistories.AreJudgedAsDefined)

mutant(NAME marked_reads_are_final_beside_a_write FILE checker/history/final_reads.cpp
  FIND "!precedes_in_time(history, write, read)" REPLACE "history.call(read) < history.call(write)"
  CAUGHT_BY "${random}/Registers")
mutant(NAME failed_cas_delays_final_reads FILE checker/history/final_reads.cpp
  FIND "(kind != Kind::cas || history.success(op))" REPLACE "true"
  CAUGHT_BY "${random}/Registers")
mutant(NAME keys_need_no_final_read FILE checker/asynchronous/asynchronous.cpp
  FIND "Answer::satisfied && !finals.unread.empty()" REPLACE "Answer::satisfied && false"
  CAUGHT_BY "${random}/Registers" FEW)
mutant(NAME linearizable_queues_lose_nothing FILE checker/asynchronous/asynchronous.cpp
  FIND "history.object() != Object::queue" REPLACE "true"
  CAUGHT_BY "${random}/Queues")
mutant(NAME reads_may_come_from_nowhere FILE checker/asynchronous/asynchronous.cpp
  FIND "explained.answer == Answer::violated ? explained : both(converged, explained)" REPLACE "converged"
  CAUGHT_BY "${random}/Counters")
mutant(NAME staleness_moves_updates_too FILE checker/asynchronous/changed_histories.cpp
  FIND "!is_read(history, id_at<OpId>(i))" REPLACE "false"
  CAUGHT_BY "${random}/Registers")
mutant(NAME unknown_updates_lose_their_calls FILE checker/asynchronous/changed_histories.cpp
  FIND "call(op) <= *first ? 0 : rank(call(op))" REPLACE "0"
  CAUGHT_BY "AsynchronousRareHistories.*")
mutant(NAME final_reads_need_not_agree FILE checker/asynchronous/questions.cpp
  FIND "validate::reads_agree(view_, reads)" REPLACE "true"
  CAUGHT_BY "${random}/Registers")
mutant(NAME regular_reads_must_agree FILE checker/asynchronous/questions.cpp
  FIND "blamed <= 1" REPLACE "true"
  CAUGHT_BY "${random}/Texts")
mutant(NAME sweep_takes_touching_for_ordered FILE checker/asynchronous/sweep.cpp
  FIND "proof.source) >= latest_call" REPLACE "proof.source) > latest_call"
  CAUGHT_BY "${random}/Registers")
mutant(NAME sweep_misses_a_lost_element FILE checker/asynchronous/sweep.cpp
  FIND "required == required_" REPLACE "true"
  CAUGHT_BY "${random}/Sets")
mutant(NAME unknown_dequeues_excuse_nothing FILE checker/asynchronous/queues.cpp
  FIND "static_cast<std::int64_t>(core.size())" REPLACE "std::int64_t{0}"
  CAUGHT_BY "${random}/Queues")
mutant(NAME explanations_use_other_reads FILE checker/asynchronous/changed_histories.cpp
  FIND "history.status(op) != Status::ok || !is_read(history, op)" REPLACE "true"
  CAUGHT_BY "AsynchronousCounterexamples.*")
mutant(NAME growing_set_may_shrink FILE checker/engines/linearizable/growing_set.cpp
  FIND "size_ == shown.size()" REPLACE "true"
  CAUGHT_BY "${random}/GrowingSets")
mutant(NAME growing_set_ignores_returned_adds FILE checker/engines/linearizable/growing_set.cpp
  FIND "now_ > relations_.settled(*lacking)" REPLACE "false"
  CAUGHT_BY "${random}/GrowingSets")
mutant(NAME read_proofs_end_updates_early FILE checker/validate/read_proofs.cpp
  FIND "latest_end(history_, by_end_[ended_]) < now_" REPLACE "latest_end(history_, by_end_[ended_]) <= now_"
  CAUGHT_BY "${random}/Counters")
mutant(NAME sets_of_one_size_agree FILE checker/validate/read_proofs.cpp
  FIND "sorted(read) == *first" REPLACE "sorted(read).size() == first->size()"
  CAUGHT_BY "AsynchronousRareHistories.*")
