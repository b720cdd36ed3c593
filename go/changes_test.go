package clio_test

import (
	"math"
	"math/rand"
	"reflect"
	"sort"
	"strings"
	"testing"

	"clio"
)

// queueOf is the model `queue` with another type of state. `with` returns the state that holds these elements.
func queueOf[State any](init func() State, elements func(State) []int, with func(State, []int) State, add func([]int, int) []int) clio.Model {
	return clio.Model{
		Init: func() any { return init() },
		Step: func(state, input, output any) (bool, any) {
			old := elements(state.(State))
			if input != 0 {
				return true, with(state.(State), add(old, input.(int)))
			}
			if len(old) == 0 {
				return output == 0, state
			}
			return output == old[0], with(state.(State), old[1:])
		},
	}
}

func appendInPlace(elements []int, x int) []int { return append(elements, x) }
func appendToCopy(elements []int, x int) []int  { return append(append([]int{}, elements...), x) }

func sliceQueue(init func() []int, add func([]int, int) []int) clio.Model {
	return queueOf(init, func(s []int) []int { return s }, func(_, next []int) []int { return next }, add)
}

// queueHistory is correct unless `broken` is set. Its operations overlap, so that a search has to go back.
func queueHistory(seed int64, broken bool) []clio.Operation {
	random := rand.New(rand.NewSource(seed))
	var operations []clio.Operation
	var held []int
	for i := 1; i <= 14; i++ {
		operation := clio.Operation{ClientId: i % 4, Input: i, Call: int64(10*i - random.Intn(20)), Return: int64(10*i + random.Intn(20))}
		if i > 7 {
			operation.Input, operation.Output = 0, held[i-8]
		}
		held = append(held, i)
		operations = append(operations, operation)
	}
	if broken {
		operations[13].Output = -1
	}
	return operations
}

// withComparisons returns the model as it is, with Equal, and with Equal and a Hash that misses every change.
func withComparisons(model clio.Model) []clio.Model {
	all := []clio.Model{model, model, model}
	all[1].Equal, all[2].Equal = reflect.DeepEqual, reflect.DeepEqual
	all[2].Hash = func(any) uint64 { return 0 }
	return all
}

func TestAChangedStateIsNamedAndNeverGivesAWrongVerdict(t *testing.T) {
	type box struct{ elements []int }
	unbox := func(b *box) []int { return b.elements }
	overwrite := func(b *box, next []int) *box {
		b.elements = next
		return b
	}
	sharedArray, sharedBox := make([]int, 0, 16), &box{}
	models := map[string]clio.Model{
		"append":               sliceQueue(func() []int { return nil }, appendInPlace),
		"append to Init's own": sliceQueue(func() []int { return sharedArray }, appendInPlace),
		"append in a new box":  queueOf(func() *box { return &box{} }, unbox, func(_ *box, next []int) *box { return &box{next} }, appendInPlace),
		"pointer":              queueOf(func() *box { return &box{} }, unbox, overwrite, appendToCopy),
		"Init's own pointer":   queueOf(func() *box { return sharedBox }, unbox, overwrite, appendToCopy),
		"map": queueOf(func() map[int][]int { return map[int][]int{} }, func(m map[int][]int) []int { return m[0] },
			func(m map[int][]int, next []int) map[int][]int {
				m[0] = next
				return m
			}, appendToCopy),
	}
	bothWays(t, func(t *testing.T) {
		for name, model := range models {
			for variant, model := range withComparisons(model) {
				named := false
				for round := 0; round < 8; round++ {
					broken, consistency := round == 0, "linearizable"
					if round == 1 {
						consistency = "sequential"
					}
					sharedBox.elements = nil
					t.Setenv("TMPDIR", t.TempDir())
					verdict, err := clio.Check(clio.Operations(model, queueHistory(int64(round), broken)), consistency)
					if err != nil && strings.Contains(err.Error(), "slices.Clone") {
						named = true
					} else if broken || verdict.Answer != clio.Satisfied {
						t.Errorf("%s, variant %d, round %d: %s, %v", name, variant, round, verdict.Answer, err)
					}
				}
				if !named {
					t.Errorf("%s, variant %d: the change was never named", name, variant)
				}
			}
		}
	})
}

func TestACorrectModelIsNotAccused(t *testing.T) {
	type odd struct {
		elements []int
		nan      map[float64]float64
		function func()
		self     *odd
	}
	newOdd := func(_ *odd, elements []int) *odd {
		state := &odd{elements: elements, nan: map[float64]float64{math.NaN(): math.NaN()}, function: func() {}}
		state.self = state
		return state
	}
	type cached struct{ elements, sorted []int }
	read := func(c *cached) []int {
		c.sorted = append([]int{-1}, c.elements...)
		sort.Ints(c.sorted)
		return c.elements
	}
	caching := queueOf(func() *cached { return &cached{} }, read, func(_ *cached, next []int) *cached { return &cached{elements: next} }, appendToCopy)
	caching.Equal = func(a, b any) bool { return reflect.DeepEqual(read(a.(*cached)), read(b.(*cached))) }
	hashing := caching
	hashing.Hash = func(state any) uint64 { return uint64(len(read(state.(*cached)))) }
	models := append(withComparisons(queue), caching, hashing,
		queueOf(func() *odd { return newOdd(nil, nil) }, func(o *odd) []int { return o.elements }, newOdd, appendToCopy),
		sliceQueue(func() []int { return nil }, func(s []int, x int) []int { return append(s[:len(s):len(s)], x) }))
	bothWays(t, func(t *testing.T) {
		clio.SearchPartsInParallel(t)
		for i, model := range models {
			model.Partition = func(all []clio.Operation) [][]clio.Operation { return [][]clio.Operation{all, all} }
			for round, expected := range []clio.Answer{clio.Satisfied, clio.Violated, clio.Satisfied, clio.Violated} {
				history := clio.Operations(model, queueHistory(int64(round), expected == clio.Violated))
				if verdict, err := clio.Check(history, "linearizable"); err != nil || verdict.Answer != expected {
					t.Errorf("model %d, round %d: %s, %v", i, round, verdict.Answer, err)
				}
			}
		}
	})
}

// Both orders of 6 and 7 are written to the same array. Equal then takes the second order, which is the right one, for the first.
// The history is too long for the program to validate a violation.
func TestAnAppendThatOverwritesAnotherStateIsNamed(t *testing.T) {
	var operations []clio.Operation
	add := func(input, output int) {
		call := int64(2 * len(operations))
		operations = append(operations, clio.Operation{Input: input, Output: output, Call: call, Return: call + 1})
	}
	for x := 1; x <= 300; x++ {
		add(x, 0)
	}
	operations[5].Return = operations[6].Return
	for x := 1; x <= 5; x++ {
		add(0, x)
	}
	add(0, 7)
	model := sliceQueue(func() []int { return nil }, appendInPlace)
	model.Equal = reflect.DeepEqual
	expectFailure(t, clio.Operations(model, operations), "linearizable", "append(slices.Clone(queue), x)")
	clio.Require(t, clio.Operations(queue, operations), "linearizable")
}
