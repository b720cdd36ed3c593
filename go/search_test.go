package clio_test

import (
	"context"
	"math"
	"math/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"clio"
)

// bothWays runs the test once as users do, and once with the program's searches going first.
func bothWays(t *testing.T, test func(t *testing.T)) {
	t.Run("this process first", test)
	t.Run("the program first", func(t *testing.T) {
		clio.SkipFirstTurn(t)
		test(t)
	})
}

// overlappingAppends has so many orders that a search through the pipe takes a hundred times as long as one in this process.
func overlappingAppends(clients, first int) []clio.Operation {
	var operations []clio.Operation
	for client := 1; client <= clients; client++ {
		operations = append(operations, clio.Operation{ClientId: client, Input: client, Return: 1})
	}
	return append(operations, clio.Operation{Input: 0, Output: first, Call: 2, Return: 3})
}

func TestTheSearchInThisProcessDecidesWhatThePipeMakesSlow(t *testing.T) {
	bothWays(t, func(t *testing.T) {
		options := clio.Options{Flags: []string{"--json"}}
		verdict, err := options.Check(clio.Operations(queue, overlappingAppends(8, -1)), "linearizable")
		if err != nil || verdict.Answer != clio.Violated || !strings.Contains(verdict.Explanation, `"method":"the model's search"`) ||
			!strings.Contains(verdict.Explanation, "The model rejects this operation in states such as [1 2 3 4 5 6 7 8]") {
			t.Error(verdict, err)
		}
	})
}

func TestAScriptMayStartTheProgram(t *testing.T) {
	script := filepath.Join(t.TempDir(), "clio")
	if err := os.WriteFile(script, []byte("#!/bin/sh\n\"${REAL_CLIO:-clio}\" \"$@\"\nexit $?\n"), 0o700); err != nil {
		t.Fatal(err)
	}
	t.Setenv("REAL_CLIO", os.Getenv("CLIO"))
	t.Setenv("CLIO", script)
	clio.SkipFirstTurn(t)
	expectFailure(t, clio.Operations(queue, overlappingAppends(8, -1)), "linearizable", "is violated")
}

func TestTheProgramDecidesWhatThePlainSearchCannot(t *testing.T) {
	operations := []clio.Operation{get(0, 7, 2, 3)}
	for client := 1; client < 60; client++ { // 2^59 sets of reads, which the program does not tell apart
		operations = append(operations, get(client, 0, 0, 1))
	}
	expectFailure(t, clio.Operations(register, operations), "linearizable", "Process 0 saw get() -> 7", "the model's state is 0")
}

func TestBothSearchesGiveTheSameVerdictsWithUnknownOperationsAndParts(t *testing.T) {
	answers := map[int]clio.Answer{}
	bothWays(t, func(t *testing.T) {
		random, seen := rand.New(rand.NewSource(2)), map[clio.Answer]bool{}
		clio.SearchPartsInParallel(t)
		for round := 0; round < 60; round++ {
			recorder := &clio.ModelRecorder{Model: byKey}
			for client := 0; client < 8; client++ {
				key, value := random.Intn(2), random.Intn(2)
				switch call := recorder.Invoke(client, request{key, client%3 != 2, value}); client % 3 {
				case 0:
					call.Unknown(nil)
				default:
					call.Ok(value)
				}
			}
			verdict, err := clio.Check(recorder, "linearizable")
			if earlier, found := answers[round]; err != nil || found && earlier != verdict.Answer {
				t.Fatal(round, earlier, verdict, err)
			}
			answers[round], seen[verdict.Answer] = verdict.Answer, true
		}
		if len(seen) != 2 || seen[clio.Unknown] {
			t.Error(seen)
		}
	})
}

func TestAChangedStateLateInALongHistoryGivesNoVerdict(t *testing.T) {
	set := clio.Model{ // an input of 0 takes 1 out, without a copy; -1 looks for it
		Init: func() any { return map[any]bool{1: true} },
		Step: func(state, input, _ any) (bool, any) {
			if input == 0 {
				delete(state.(map[any]bool), 1)
			}
			return input != -1 || state.(map[any]bool)[1], state
		},
	}
	var operations []clio.Operation
	for time := int64(0); time < 200; time += 2 {
		operations = append(operations, clio.Operation{Input: 5, Call: time, Return: time + 1})
	}
	operations = append(operations, clio.Operation{Input: 0, Call: 200, Return: 203}, clio.Operation{ClientId: 1, Input: -1, Call: 201, Return: 202})
	expectFailure(t, clio.Operations(set, operations), "linearizable", "Step has changed an earlier state")
}

func TestAnEmptyPartDoesNotEndTheSearch(t *testing.T) {
	model := queue
	model.Partition = func(all []clio.Operation) [][]clio.Operation { return [][]clio.Operation{nil, all} }
	verdict, err := clio.Options{Flags: []string{"--json"}}.Check(clio.Operations(model, overlappingAppends(8, -1)), "linearizable")
	if err != nil || !strings.Contains(verdict.Explanation, `"method":"the model's search"`) {
		t.Error(verdict, err)
	}
}

func TestTheHighestTimesAreNotMerged(t *testing.T) {
	operations := []clio.Operation{put(0, 7, 0, math.MaxInt64-2), get(1, 0, math.MaxInt64-1, math.MaxInt64)}
	expectFailure(t, clio.Operations(register, operations), "linearizable", "expected at most")
}

func TestAFindingDoesNotCountForAPartOfTheHistory(t *testing.T) {
	history := clio.Operations(register, []clio.Operation{put(0, 7, 0, 5), get(1, 7, 6, 7), get(2, 0, 8, 9)})
	if verdict, err := (clio.Options{Flags: []string{"--to=6"}}).Check(history, "linearizable"); err != nil || verdict.Answer != clio.Satisfied {
		t.Error(verdict, err)
	}
}

func TestTheTimeoutCancelsAStepAndItsAnswerDoesNotCount(t *testing.T) {
	for _, accepts := range []bool{true, false} {
		for _, consistency := range []string{"linearizable", "sequential"} {
			waiting := clio.Model{Init: register.Init, StepContext: func(ctx context.Context, state, _, _ any) (bool, any) {
				if _, has := ctx.Deadline(); has {
					t.Error("a step that gives up at the deadline would seem to reject")
				}
				<-ctx.Done()
				return accepts, state
			}}
			history := clio.Operations(waiting, []clio.Operation{put(0, 7, 0, 5)})
			if verdict, err := (clio.Options{Timeout: 50 * time.Millisecond}).Check(history, consistency); err != nil || verdict.Answer != clio.Unknown {
				t.Error(consistency, verdict, err)
			}
		}
	}
}
