# Each mutant lets a swarm look less hard than it says, or lets a server's own complaint pass.
mutant(NAME assertions_are_not_heard TESTS clio_gate_tests FILE src/testing/gate/run.cpp
  FIND "asserts_first ? !one.expect.breaks_invariant &&" REPLACE "asserts_first ? false &&"
  CAUGHT_BY "GateRun.FailsIfAServerBreaksAnAssertion")
mutant(NAME heartbeats_are_steps TESTS clio_search_tests FILE src/simulator/faults/signs.cpp
  FIND "return differs || is_reply;" REPLACE "return true;"
  CAUGHT_BY "Signs.TellHeartbeatsFromRequestsAndTheirReplies")
mutant(NAME rounds_ignore_new_leaders TESTS clio_search_tests FILE src/simulator/swarm/rounds.cpp
  FIND "await_steps(now, round_.steps_after_election);" REPLACE "await_steps(now, round_.steps_left);"
  CAUGHT_BY "PlayedRounds.EndAFewStepsAfterALeaderAppears" FEW)
mutant(NAME a_swarm_draws_what_is_given TESTS clio_search_tests FILE src/simulator/swarm/fault_profile.cpp
  FIND "if (!fixed.contains(name)) setting = value;" REPLACE "setting = value;"
  CAUGHT_BY "Swarm.DrawsTheSettingsThatAreNotFixed")
mutant(NAME seeds_of_one_start_count_as_independent TESTS clio_gate_tests FILE src/testing/gate/results/result.cpp
  FIND "!= known.start_of(seed)) ++alike->starts;" REPLACE "!= seed) ++alike->starts;"
  CAUGHT_BY "Bugs.CountStartsAndNotTheSeedsThatShareThem")
mutant(NAME power_failures_have_no_account TESTS clio_gate_tests FILE src/simulator/swarm/fault_profile.cpp
  FIND "if (has_power_failures(all)) effects.try_emplace(kPowerFailures);" REPLACE ""
  CAUGHT_BY "Accounts.NameEachKindOfFaultThatNeverCame")
