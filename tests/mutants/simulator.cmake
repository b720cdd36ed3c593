# A simulator that is kinder than a real machine passes servers with real bugs.
mutant(NAME power_failures_spare_names TESTS clio_tracer_tests FILE src/simulator/tracer/files/disk.cpp
  FIND "names_.undo(cut.disk.committed + 1);" REPLACE "{};"
  CAUGHT_BY "DiskInSimulator.NamesSurviveInTheOrderInWhichTheyChanged" FEW)
mutant(NAME writes_persist_in_order TESTS clio_tracer_tests FILE src/simulator/tracer/files/tear.cpp
  FIND "random() % 4 == 0" REPLACE "true"
  CAUGHT_BY "DiskInSimulator.AnySetOfSectorsSurvivesInAnyVersion")
mutant(NAME a_failed_sync_is_made_up_for TESTS clio_tracer_tests FILE src/simulator/tracer/files/disk.cpp
  FIND "log.undo.give_up(sync.bytes, mark);" REPLACE "(void)mark;"
  CAUGHT_BY "DiskInSimulator.ASyncThatHasFailedIsNotMadeUpForByTheNext")
mutant(NAME a_host_stays_silent_after_its_restart TESTS clio_tracer_tests FILE src/simulator/tracer/kernel.cpp
  FIND "network_->set_silent(command.host, false);" REPLACE ""
  CAUGHT_BY "SimulatedNetworkTest.AHostWithoutPowerIsSilentUntilItIsBack" FEW)

# One that is harsher accuses correct servers.
mutant(NAME a_sync_of_an_append_commits_nothing TESTS clio_tracer_tests FILE src/simulator/tracer/files/disk.cpp
  FIND "log.undo.last_in_journal(format)" REPLACE "Serial{0}"
  CAUGHT_BY "RealDisks.HaveLeftWhatTheModelAllows")
