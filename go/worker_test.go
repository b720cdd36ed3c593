package clio_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"clio"
)

// checkBothAnswers checks a violated and a satisfied history, each with a Recorder and with a model.
func checkBothAnswers(t *testing.T) {
	for read, expected := range []clio.Answer{clio.Violated, clio.Satisfied} {
		recorder := &clio.Recorder{}
		recorder.Invoke(0, "write", "x", 1).Ok()
		recorder.Invoke(1, "read", "x").Ok(read)
		modelled := clio.Operations(register, []clio.Operation{put(0, 1, 0, 5), get(1, read, 6, 9)})
		for _, history := range []clio.History{recorder, modelled} {
			if verdict, err := clio.Check(history, "linearizable"); err != nil || verdict.Answer != expected {
				t.Error(expected, verdict, err)
			}
		}
	}
}

func TestADescriptorIsTheCallersOwn(t *testing.T) {
	readable, writable, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer readable.Close()
	writable.WriteString("P1: W(x)1\nP2:        R(x)0\n")
	writable.Close()
	path := fmt.Sprintf("/dev/fd/%d", readable.Fd())
	if verdict, err := clio.Check(clio.File(path), "linearizable"); err != nil || verdict.Answer != clio.Violated {
		t.Error(verdict, err)
	}
}

func TestOneProcessServesManyChecksAndSurvivesBadOnes(t *testing.T) {
	clio.StopIdleWorkers()
	checkBothAnswers(t)
	first := clio.IdleWorkers()
	if verdict, err := clio.Check(clio.File("worker_test.go"), "linearizabel"); err == nil {
		t.Error(verdict)
	}
	checkBothAnswers(t)
	if last := clio.IdleWorkers(); len(last) != 1 || last[0] != first[0] {
		t.Error(first, last)
	}
}

func TestAWorkerThatHasDiedIsReplaced(t *testing.T) {
	clio.StopIdleWorkers()
	for _, signal := range []os.Signal{os.Interrupt, os.Kill} {
		checkBothAnswers(t)
		clio.IdleWorkers()[0].Signal(signal)
	}
	checkBothAnswers(t)
}

func TestGoroutinesGetTheirOwnAnswers(t *testing.T) {
	var checks sync.WaitGroup
	for i := 0; i < 20; i++ {
		checks.Add(1)
		go func() {
			defer checks.Done()
			checkBothAnswers(t)
		}()
	}
	checks.Wait()
}

func TestAPathIsRelativeToTheCurrentDirectory(t *testing.T) {
	checkBothAnswers(t)
	before, _ := os.Getwd()
	defer os.Chdir(before)
	if err := os.Chdir(filepath.Join("..", "docs", "examples")); err != nil {
		t.Fatal(err)
	}
	if verdict, err := clio.Check(clio.File("stale_read.jsonl"), "linearizable"); err != nil || verdict.Answer != clio.Violated {
		t.Error(verdict, err)
	}
}

func TestAnExplanationHasNoJSON(t *testing.T) {
	verdict, _ := clio.Check(staleRead(), "linearizable")
	if !strings.HasPrefix(verdict.Explanation, "  2 operations") || strings.Contains(verdict.Explanation, "schema") {
		t.Error(verdict.Explanation)
	}
}
