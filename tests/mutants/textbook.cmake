# The models of schedules against their brute force, and the pictures against the reference.

mutant(NAME textbook_forgets_that_reads_conflict_with_writes TESTS clio_textbook_tests FILE checker/textbook/conflicts.cpp
  FIND "for (const std::size_t write : recent) add_conflict(key.steps[write], op);" REPLACE ""
  CAUGHT_BY "ModelsOfSchedules.*")
mutant(NAME textbook_forgets_who_writes_last TESTS clio_textbook_tests FILE checker/textbook/views.cpp
  FIND "for (const OpId write : final_writes) add_step(Kind::read, write, write);" REPLACE ""
  CAUGHT_BY "ModelsOfSchedules.*")
mutant(NAME pictures_name_every_model_of_the_same_fault TESTS clio_stories_tests FILE src/analysis/judgement/violations.cpp
  FIND "is_alike(t) && shows(t, *verdict, history)" REPLACE "is_alike(t)"
  CAUGHT_BY "Pictures.*")
