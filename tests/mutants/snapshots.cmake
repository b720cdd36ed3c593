# Each mutant lets a branch of a snapshot differ from the plain run.
mutant(NAME files_are_not_put_back TESTS clio_tracer_tests FILE src/simulator/tracer/snapshot/saved_files.cpp
  FIND "if (found == present.end() || found->second != bytes)" REPLACE "if (found == present.end())"
  CAUGHT_BY "Branching.GivesTheBytesOfThePlainRunHoweverManyBranchesCameBefore" FEW)
mutant(NAME a_copy_has_no_locks TESTS clio_tracer_tests FILE src/simulator/tracer/snapshot/open_files.cpp
  FIND "if (set_lock(parked, file.descriptor, lock) != 0)" REPLACE "if (lock.range.l_len < 0)"
  CAUGHT_BY "Branching.GivesTheBytesOfThePlainRunHoweverManyBranchesCameBefore")
mutant(NAME a_shorter_fault_has_the_same_past TESTS clio_servers_tests FILE src/simulator/swarm/same_past.cpp
  FIND "until = std::min({until, one[i].until, std::exchange(other[i].until, one[i].until)});" REPLACE "other[i].until = one[i].until;"
  CAUGHT_BY "SamePast.EndsAtTheFirstCallOrFaultThatDiffers")
