# The validator of the orders of processes.
set(views checker/validate/views.cpp)

mutant(NAME views_believe_any_source TESTS clio_evidence_tests FILE ${views}
  FIND "if (!source_fits(id_at<OpId>(i)))" REPLACE "if (false)"
  CAUGHT_BY "Views.*")
mutant(NAME views_may_leave_reads_unexplained TESTS clio_evidence_tests FILE ${views}
  FIND "&& !explained_[i]" REPLACE "&& false"
  CAUGHT_BY "Views.*")
mutant(NAME views_may_be_two_for_a_process TESTS clio_evidence_tests FILE ${views}
  FIND "&& model_.agreed_by != Agreement::each_read" REPLACE "&& false"
  CAUGHT_BY "Views.*")
mutant(NAME views_ignore_what_others_read TESTS clio_evidence_tests FILE ${views}
  FIND "if (!source_placed(before))" REPLACE "if (false)"
  CAUGHT_BY "Views.*")
mutant(NAME views_ignore_session_order TESTS clio_evidence_tests FILE ${views}
  FIND "if (!placed(before) && !walked_[index(before)])" REPLACE "if (false)"
  CAUGHT_BY "Views.*")
mutant(NAME views_let_reads_return_old_writes TESTS clio_evidence_tests FILE ${views}
  FIND "own_read(op) && last != source(op)" REPLACE "false"
  CAUGHT_BY "Views.*")
mutant(NAME views_ignore_the_agreed_order TESTS clio_evidence_tests FILE ${views}
  FIND "!keeps_agreed_order(view)" REPLACE "false"
  CAUGHT_BY "Views.*")
mutant(NAME views_ignore_what_a_read_must_see TESTS clio_evidence_tests FILE ${views}
  FIND "if (!sees_nothing_newer(op))" REPLACE "if (false)"
  CAUGHT_BY "Views.*")
mutant(NAME views_hide_own_writes TESTS clio_evidence_tests FILE ${views}
  FIND "if (model_.sees == Visibility::session) see(op)" REPLACE "if (false) see(op)"
  CAUGHT_BY "Views.*")
mutant(NAME views_hide_earlier_reads TESTS clio_evidence_tests FILE ${views}
  FIND "if (model_.sees == Visibility::read_then_session) see(from)" REPLACE "if (false) see(from)"
  CAUGHT_BY "Views.*")
mutant(NAME views_mix_up_two_guarantees TESTS clio_evidence_tests FILE ${views}
  FIND "see(writes_before ? op : source(op))" REPLACE "see(op)"
  CAUGHT_BY "Views.*")
mutant(NAME views_cut_the_causal_past_short TESTS clio_evidence_tests FILE ${views}
  FIND "{previous_[index(op)], source(op)}" REPLACE "{previous_[index(op)]}"
  CAUGHT_BY "Views.*")
