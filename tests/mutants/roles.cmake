# Each mutant lets faults take more than a system of roles can bear, or lets a child make another run than was asked for.
mutant(NAME a_minority_is_counted_over_all_roles TESTS clio_servers_tests FILE src/simulator/faults/schedule_draw.cpp
  FIND "changes_.members.minority_of(group), may_be_small" REPLACE "(reachable_ - 1) / 2, may_be_small"
  CAUGHT_BY "RolesOfServers.LoseAMinorityEachAndAreCutFromEachOther")
mutant(NAME a_job_loses_the_patterns_of_fail_on TESTS clio_servers_tests FILE src/testing/record/description_json.cpp
  FIND "test.expect.fail_on = values.fail_on;" REPLACE ""
  CAUGHT_BY "Description.ReachesAChildWithBytesThatAreNoText")
