# The shortcuts by which `clio outcomes` allows outcomes without deciding each.
set(shortcuts checker/outcomes/shortcuts.cpp)

mutant(NAME outcomes_move_reads_past_each_other TESTS clio_outcomes_tests FILE ${shortcuts}
  FIND "moved.place = std::max(earliest, fits->first);" REPLACE "moved.place = 0;"
  CAUGHT_BY "Outcomes*")
mutant(NAME outcomes_forget_that_reads_are_causes TESTS clio_outcomes_tests FILE ${shortcuts}
  FIND "group.insert(group.end(), causes.begin(), causes.end());" REPLACE ""
  CAUGHT_BY "Outcomes*")
mutant(NAME outcomes_let_each_process_choose_sources TESTS clio_outcomes_tests FILE ${shortcuts}
  FIND "(has_causes && !relations.all_distinct())" REPLACE "false"
  CAUGHT_BY "Outcomes*")
