package clio

import (
	"os"
	"reflect"
	"testing"
	"time"
)

// SkipFirstTurn starts the program at once, until the test ends.
func SkipFirstTurn(t *testing.T) {
	usual := firstTurn
	t.Cleanup(func() { firstTurn = usual })
	firstTurn = func(int) time.Duration { return 0 }
}

// IdleWorkers returns the processes that wait for a check.
func IdleWorkers() (processes []*os.Process) {
	for i := len(idleWorkers); i > 0; i-- {
		w := <-idleWorkers
		processes = append(processes, w.command.Process)
		idleWorkers <- w
	}
	return processes
}

// StopIdleWorkers makes the next check start a process.
func StopIdleWorkers() {
	for len(idleWorkers) > 0 {
		(<-idleWorkers).stop()
	}
}

// SearchPartsInParallel treats every model as one of Porcupine's, until the test ends.
func SearchPartsInParallel(t *testing.T) {
	usual := isPorcupines
	t.Cleanup(func() { isPorcupines = usual })
	isPorcupines = func(reflect.Type) bool { return true }
}
