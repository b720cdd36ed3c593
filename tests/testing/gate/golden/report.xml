<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="clio">
  <testsuite name="store" tests="2" failures="0" errors="1" skipped="0" time="12.300000">
    <testcase classname="store" name="runs everything that is asked" time="0.000000">
      <error type="interrupted" message="FAILED: 3 of 8 cases failed and 3 cases inconclusive (507 runs); interrupted by SIGINT"/>
    </testcase>
    <testcase classname="store" name="is no weaker than its base" time="0.000000"/>
    <system-out>FAILED: 3 of 8 cases failed and 3 cases inconclusive (507 runs); interrupted by SIGINT
</system-out>
  </testsuite>
  <testsuite name="quorum / mixed / all" tests="9" failures="0" errors="0" skipped="0" time="0.000000">
    <testcase classname="quorum / mixed / all" name="keeps linearizable" time="0.000000"/>
    <testcase classname="quorum / mixed / all" name="keeps its invariants" time="0.000000"/>
    <testcase classname="quorum / mixed / all" name="answers everything once healed" time="0.000000"/>
    <testcase classname="quorum / mixed / all" name="runs the same under the same seed" time="0.000000"/>
    <testcase classname="quorum / mixed / all" name="runs every seed" time="0.000000"/>
    <testcase classname="quorum / mixed / all" name="can be run" time="0.000000"/>
    <testcase classname="quorum / mixed / all" name="ends within its limit" time="0.000000"/>
    <testcase classname="quorum / mixed / all" name="does something" time="0.000000"/>
    <testcase classname="quorum / mixed / all" name="is decided within the limits" time="0.000000"/>
    <system-out>100 runs: 100 passed
available 99.2%, latency p50 319 us, p99 12.3 ms, 4.2 messages per operation
least staleness bound: 0
</system-out>
  </testsuite>
  <testsuite name="async-primary-backup / mixed / all" tests="9" failures="1" errors="0" skipped="0" time="0.000000">
    <testcase classname="async-primary-backup / mixed / all" name="keeps linearizable" time="0.000000">
      <failure type="violated" message="linearizable is violated in 3 of 100 runs, first under seed 17">seed 17: linearizable is violated: stale read
P2 found no value in k0 at n3, 80 us after n1 had acknowledged the write of 1.
cause: n3 was one version behind (0 instead of 1).
meanwhile: clog of n3, during the read
simulator: Asynchronous replication: n3 applied the write of 1 only 110 us after it had answered.

  P1: W(k0)1
  P2:           R(k0)-

key k0, lines 4 and 7 of clio-gate/runs/async/17/history.jsonl
shrunk from 200 operations and 5 faults to 2 operations and 1 fault
  1. t=100 n1 received W(k0)1
  2. t=120 n1 acknowledged it
  3. t=200 n3 answered the read
  4. t=310 n3 applied the write
replay: clio record --protocol async-primary-backup --seed 17 --ops 2 -o history.jsonl
</failure>
    </testcase>
    <testcase classname="async-primary-backup / mixed / all" name="keeps its invariants" time="0.000000"/>
    <testcase classname="async-primary-backup / mixed / all" name="answers everything once healed" time="0.000000"/>
    <testcase classname="async-primary-backup / mixed / all" name="runs the same under the same seed" time="0.000000"/>
    <testcase classname="async-primary-backup / mixed / all" name="runs every seed" time="0.000000"/>
    <testcase classname="async-primary-backup / mixed / all" name="can be run" time="0.000000"/>
    <testcase classname="async-primary-backup / mixed / all" name="ends within its limit" time="0.000000"/>
    <testcase classname="async-primary-backup / mixed / all" name="does something" time="0.000000"/>
    <testcase classname="async-primary-backup / mixed / all" name="is decided within the limits" time="0.000000"/>
    <system-out>100 runs: 97 passed and 3 violated
available 99.2%, latency p50 319 us, p99 12.3 ms, 4.2 messages per operation
least staleness bound: 12.5ms (seed 40, process 2 R(k0)-, op 5)
</system-out>
  </testsuite>
  <testsuite name="quorum-one / mixed / all" tests="4" failures="0" errors="0" skipped="0" time="0.000000">
    <testcase classname="quorum-one / mixed / all" name="is caught at linearizable" time="0.000000"/>
    <testcase classname="quorum-one / mixed / all" name="runs the same under the same seed" time="0.000000"/>
    <testcase classname="quorum-one / mixed / all" name="runs every seed" time="0.000000"/>
    <testcase classname="quorum-one / mixed / all" name="can be run" time="0.000000"/>
    <system-out>4 runs: 4 passed
expected violation of linearizable (seed 4)
available 99.2%, latency p50 319 us, p99 12.3 ms, 4.2 messages per operation
least staleness bound: 0
</system-out>
  </testsuite>
  <testsuite name="quorum-late / mixed / all" tests="4" failures="1" errors="0" skipped="0" time="0.000000">
    <testcase classname="quorum-late / mixed / all" name="is caught at linearizable" time="0.000000">
      <failure type="not-caught" message="the canary survives: linearizable was never violated in 100 runs"/>
    </testcase>
    <testcase classname="quorum-late / mixed / all" name="runs the same under the same seed" time="0.000000"/>
    <testcase classname="quorum-late / mixed / all" name="runs every seed" time="0.000000"/>
    <testcase classname="quorum-late / mixed / all" name="can be run" time="0.000000"/>
    <system-out>100 runs: 100 passed
expected violation of linearizable (never)
available 99.2%, latency p50 319 us, p99 12.3 ms, 4.2 messages per operation
least staleness bound: 0
</system-out>
  </testsuite>
  <testsuite name="causal / mixed / all" tests="9" failures="0" errors="1" skipped="0" time="0.000000">
    <testcase classname="causal / mixed / all" name="keeps causal" time="0.000000">
      <error type="undecided" message="causal could not be decided in 1 of 100 runs">seed 8: causal was not decided: the time limit of 10 s was reached
a model could not be decided: clio-gate/runs/causal/8
replay: clio check -m causal clio-gate/runs/causal/8/history.jsonl
</error>
    </testcase>
    <testcase classname="causal / mixed / all" name="keeps pram" time="0.000000"/>
    <testcase classname="causal / mixed / all" name="keeps its invariants" time="0.000000"/>
    <testcase classname="causal / mixed / all" name="answers everything once healed" time="0.000000"/>
    <testcase classname="causal / mixed / all" name="runs the same under the same seed" time="0.000000"/>
    <testcase classname="causal / mixed / all" name="runs every seed" time="0.000000"/>
    <testcase classname="causal / mixed / all" name="can be run" time="0.000000"/>
    <testcase classname="causal / mixed / all" name="ends within its limit" time="0.000000"/>
    <testcase classname="causal / mixed / all" name="does something" time="0.000000"/>
    <system-out>100 runs: 99 passed and 1 undecided
available 99.2%, latency p50 319 us, p99 12.3 ms, 4.2 messages per operation
least staleness bound: at least 3ms (seed 2)
</system-out>
  </testsuite>
  <testsuite name="multi-paxos / mixed / all" tests="9" failures="1" errors="0" skipped="0" time="0.000000">
    <testcase classname="multi-paxos / mixed / all" name="keeps linearizable" time="0.000000"/>
    <testcase classname="multi-paxos / mixed / all" name="keeps its invariants" time="0.000000"/>
    <testcase classname="multi-paxos / mixed / all" name="answers everything once healed" time="0.000000">
      <failure type="not-available" message="not every request got a response after the faults were healed. This happened in 2 of 100 runs, for example under seed 30">seed 30: 3 operations were not answered within 5 s once the faults had healed
not every request got a response after the faults were healed: clio-gate/runs/multi-paxos/30
replay: clio record --protocol multi-paxos --seed 30 -o history.jsonl
</failure>
    </testcase>
    <testcase classname="multi-paxos / mixed / all" name="runs the same under the same seed" time="0.000000"/>
    <testcase classname="multi-paxos / mixed / all" name="runs every seed" time="0.000000"/>
    <testcase classname="multi-paxos / mixed / all" name="can be run" time="0.000000"/>
    <testcase classname="multi-paxos / mixed / all" name="ends within its limit" time="0.000000"/>
    <testcase classname="multi-paxos / mixed / all" name="does something" time="0.000000"/>
    <testcase classname="multi-paxos / mixed / all" name="is decided within the limits" time="0.000000"/>
    <system-out>100 runs: 98 passed and 2 not-available
available 99.2%, latency p50 319 us, p99 12.3 ms, 4.2 messages per operation
least staleness bound: no bound (seed 30, process 1 R(k1)7, op 9)
</system-out>
  </testsuite>
  <testsuite name="mystore" tests="6" failures="0" errors="5" skipped="0" time="0.000000">
    <testcase classname="mystore" name="keeps sequential" time="0.000000">
      <error type="not-judged" message="no run could be checked"/>
    </testcase>
    <testcase classname="mystore" name="runs every seed" time="0.000000">
      <error type="not-judged" message="not every seed was run: the gate ended after 3 runs"/>
    </testcase>
    <testcase classname="mystore" name="can be run" time="0.000000">
      <error type="not-run" message="the run could not be executed or left no readable output in 1 of 3 runs, for example under seed 3">seed 3: the command exited with status 1; runs/mystore/seed-3/output.txt has what it said
output:
  connecting to [::1]:7000
  connection refused
the run could not be executed or left no readable output: clio-gate/runs/mystore/seed-3
replay: clio-gate/runs/mystore/seed-3/repro.sh
</error>
    </testcase>
    <testcase classname="mystore" name="ends within its limit" time="0.000000">
      <error type="cut-short" message="the run reached a limit before it finished. This happened in 1 of 3 runs"/>
    </testcase>
    <testcase classname="mystore" name="does something" time="0.000000">
      <error type="nothing-done" message="no write succeeded in 1 of 3 runs"/>
    </testcase>
    <testcase classname="mystore" name="is decided within the limits" time="0.000000"/>
    <system-out>3 runs: 1 nothing-done, 1 cut-short and 1 not-run; ended early
</system-out>
  </testsuite>
  <testsuite name="primary-backup / mixed / all" tests="9" failures="0" errors="9" skipped="0" time="0.000000">
    <testcase classname="primary-backup / mixed / all" name="keeps linearizable" time="0.000000">
      <error type="not-judged" message="there was no run"/>
    </testcase>
    <testcase classname="primary-backup / mixed / all" name="keeps its invariants" time="0.000000">
      <error type="not-judged" message="there was no run"/>
    </testcase>
    <testcase classname="primary-backup / mixed / all" name="answers everything once healed" time="0.000000">
      <error type="not-judged" message="there was no run"/>
    </testcase>
    <testcase classname="primary-backup / mixed / all" name="runs the same under the same seed" time="0.000000">
      <error type="not-judged" message="there was no run"/>
    </testcase>
    <testcase classname="primary-backup / mixed / all" name="runs every seed" time="0.000000">
      <error type="not-judged" message="there was no run"/>
    </testcase>
    <testcase classname="primary-backup / mixed / all" name="can be run" time="0.000000">
      <error type="not-judged" message="there was no run"/>
    </testcase>
    <testcase classname="primary-backup / mixed / all" name="ends within its limit" time="0.000000">
      <error type="not-judged" message="there was no run"/>
    </testcase>
    <testcase classname="primary-backup / mixed / all" name="does something" time="0.000000">
      <error type="not-judged" message="there was no run"/>
    </testcase>
    <testcase classname="primary-backup / mixed / all" name="is decided within the limits" time="0.000000">
      <error type="not-judged" message="there was no run"/>
    </testcase>
    <system-out>0 runs: not run
</system-out>
  </testsuite>
</testsuites>
