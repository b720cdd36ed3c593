# Each mutant lets a swarm look less hard than it says, or lets a server's own complaint pass.
mutant(NAME assertions_are_not_heard TESTS clio_gate_tests FILE src/gate/run.cpp
  FIND "asserts_first ? !one.expect.breaks_invariant &&" REPLACE "asserts_first ? false &&"
  CAUGHT_BY "GateRun.FailsIfAServerBreaksAnAssertion")
mutant(NAME rare_moments_are_hit_like_common_ones TESTS clio_search_tests FILE src/run/aimer.cpp
  FIND "hash_of_words(what) * 8 +" REPLACE "hash_of(what) * 8 +"
  CAUGHT_BY "Aiming.PrefersRareLinesWhateverTheirNumbers")
mutant(NAME aimed_faults_are_not_recorded TESTS clio_search_tests FILE src/run/fault_runner.cpp
  FIND "i < planned_ || begun_[i]" REPLACE "i < planned_"
  CAUGHT_BY "Swarm.WritesAimedFaultsIntoAScenarioThatRepeatsTheRun")
mutant(NAME a_swarm_draws_what_is_given TESTS clio_search_tests FILE src/run/world.cpp
  FIND "if (!fixed.contains(name)) setting = value;" REPLACE "setting = value;"
  CAUGHT_BY "Swarm.DrawsTheSettingsThatAreNotFixed")
