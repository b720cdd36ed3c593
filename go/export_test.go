package clio

import (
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

// SearchPartsInParallel treats every model as one of Porcupine's, until the test ends.
func SearchPartsInParallel(t *testing.T) {
	usual := isPorcupines
	t.Cleanup(func() { isPorcupines = usual })
	isPorcupines = func(reflect.Type) bool { return true }
}
