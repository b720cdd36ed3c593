# The gate's conclusion: each mutant lets a run or a case pass that must not.
mutant(NAME gate_passes_a_violation TESTS clio_gate_tests FILE src/testing/gate/run.cpp
  FIND "if (!broken.empty()) return find(Grade::violated, violated_text(broken));" REPLACE ""
  CAUGHT_BY "GateRun.SaysTheWorstThatIsFound")
mutant(NAME gate_passes_a_run_without_updates TESTS clio_gate_tests FILE src/testing/gate/run.cpp
  FIND "run.ok > 0 && only_failed_updates(*run.history)" REPLACE "false"
  CAUGHT_BY "GateRun.SaysTheWorstThatIsFound")
mutant(NAME gate_passes_servers_that_stay_down TESTS clio_gate_tests FILE src/testing/gate/run.cpp
  FIND "if (one.expect.available && takes_own(Grade::not_available)) return;" REPLACE ""
  CAUGHT_BY "GateRun.IsNotAvailableOrBreaksAnInvariantWhereTheStoreSaysSo")
mutant(NAME gate_passes_a_server_that_exits TESTS clio_gate_tests FILE src/testing/gate/run.cpp
  FIND ": takes_own(Grade::server_exited)) {" REPLACE ": false) {"
  CAUGHT_BY "GateRun.FailsIfAServerExits")
mutant(NAME gate_passes_an_undecided_model TESTS clio_gate_tests FILE src/testing/gate/run.cpp
  FIND "if (!open.empty()) return find(" REPLACE "if (false) return find("
  CAUGHT_BY "GateRun.SaysTheWorstThatIsFound")
mutant(NAME gate_passes_an_untested_promise TESTS clio_gate_tests FILE src/testing/gate/results/checks.cpp
  FIND "why && !one_.canary" REPLACE "false"
  CAUGHT_BY "Coverage.ACaseThatMissesANeedIsNotJudged" FEW)
mutant(NAME gate_excuses_a_case_of_quiet_runs TESTS clio_gate_tests FILE src/testing/gate/results/result.cpp
  FIND " || !has_served" REPLACE ""
  CAUGHT_BY "Coverage.QuietRunsPassOnlyBesideOneThatDidSomething")
mutant(NAME gate_forgets_missing_answers TESTS clio_gate_tests FILE adapters/lint/gaps.cpp
  FIND " && code != needs::kAllAnswers.code" REPLACE ""
  CAUGHT_BY "Coverage.AGapOfOneRunIsClosedByAnother")
