package clio_test

import (
	"container/list"
	"fmt"
	"math"
	"math/rand"
	"reflect"
	"strings"
	"testing"
	"time"

	"clio"
)

type request struct {
	key   int
	write bool
	value int
}

var register = clio.Model{
	Init: func() any { return 0 },
	Step: func(state, input, output any) (bool, any) {
		if in := input.(request); in.write {
			return true, in.value
		}
		return output == state, state
	},
	DescribeOperation: func(input, output any) string {
		if in := input.(request); in.write {
			return fmt.Sprintf("put(%d)", in.value)
		}
		return fmt.Sprintf("get() -> %d", output)
	},
}

func put(client, value int, call, done int64) clio.Operation {
	return clio.Operation{ClientId: client, Input: request{write: true, value: value}, Call: call, Return: done}
}

func get(client, value int, call, done int64) clio.Operation {
	return clio.Operation{ClientId: client, Input: request{}, Output: value, Call: call, Return: done}
}

func TestAViolationIsToldInTheModelsWords(t *testing.T) {
	history := clio.Operations(register, []clio.Operation{put(0, 7, 0, 5), get(1, 0, 6, 9)})
	expectFailure(t, history, "linearizable", "Process 1 saw get() -> 0 (line 2), but the model rejects that operation: the model's state is 7.")
	clio.Require(t, history, "sequential")
	if verdict, _ := clio.Check(history, "sequential"); strings.Contains(verdict.Explanation, "warning") {
		t.Error(verdict.Explanation)
	}
}

func TestLinearizabilityOnlyLooksAtClosedIntervals(t *testing.T) {
	clio.Require(t, clio.Operations(register, []clio.Operation{put(0, 7, -9, 5), get(0, 0, 5, 9)}), "linearizable")
	overlapping := clio.Operations(register, []clio.Operation{put(0, 7, 0, math.MaxInt64), get(0, 0, 5, 9), get(0, 7, 10, 11)})
	clio.Require(t, overlapping, "linearizable")
	expectFailure(t, overlapping, "sequential", "client 0 calls get() -> 0 at 5, before its previous operation has returned")
}

// queue has a slice as its state, which == cannot compare. An input of 0 dequeues.
var queue = clio.Model{
	Init: func() any { return []int{} },
	Step: func(state, input, output any) (bool, any) {
		elements := state.([]int)
		if input != 0 {
			return true, append(append([]int{}, elements...), input.(int))
		}
		if len(elements) == 0 {
			return output == 0, elements
		}
		return output == elements[0], elements[1:]
	},
}

// hasOrder tries all orders.
func hasOrder(model clio.Model, state any, left []clio.Operation, precedes func(a, b clio.Operation) bool) bool {
next:
	for i, first := range left {
		others := append(append([]clio.Operation{}, left[:i]...), left[i+1:]...)
		for _, other := range others {
			if precedes(other, first) {
				continue next
			}
		}
		if ok, after := model.Step(state, first.Input, first.Output); ok && hasOrder(model, after, others, precedes) {
			return true
		}
	}
	return len(left) == 0
}

func TestVerdictsAgreeWithTryingAllOrders(t *testing.T) { bothWays(t, agreeWithTryingAllOrders) }

func agreeWithTryingAllOrders(t *testing.T) {
	random := rand.New(rand.NewSource(1))
	seen := map[string]int{}
	for round := 0; round < 150; round++ {
		var operations []clio.Operation
		var free [3]int64
		model := []clio.Model{register, queue}[round%2]
		for len(operations) < 7 {
			client, value := random.Intn(3), random.Intn(3)
			call := free[client] + 1 + random.Int63n(3)
			free[client] = call + random.Int63n(6)
			operation := []func(int, int, int64, int64) clio.Operation{put, get}[random.Intn(2)](client, value, call, free[client])
			if in := operation.Input.(request); round%2 == 1 {
				operation.Input, operation.Output = in.value, value
			}
			operations = append(operations, operation)
		}
		for name, precedes := range map[string]func(a, b clio.Operation) bool{
			"linearizable": func(a, b clio.Operation) bool { return a.Return < b.Call },
			"sequential":   func(a, b clio.Operation) bool { return a.Return < b.Call && a.ClientId == b.ClientId },
		} {
			expected := map[bool]clio.Answer{true: clio.Satisfied, false: clio.Violated}[hasOrder(model, model.Init(), operations, precedes)]
			if verdict, err := clio.Check(clio.Operations(model, operations), name); err != nil || verdict.Answer != expected {
				t.Fatalf("round %d, %s: expected %s of %+v, found %v, %v", round, name, expected, operations, verdict, err)
			}
			seen[name+string(expected)]++
		}
	}
	if len(seen) != 4 {
		t.Errorf("expected both answers of both models, found %v", seen)
	}
}

// The types of another package with Porcupine's field names.
type (
	theirKind  bool
	theirEvent struct {
		Kind  theirKind
		Value interface{}
		Id    int
		_     struct{}
	}
	theirOperation struct {
		ClientId      int
		Input, Output interface{}
		Call, Return  int64
		_             struct{}
	}
	theirModel struct {
		Partition      func([]theirOperation) [][]theirOperation
		PartitionEvent func([]theirEvent) [][]theirEvent
		Init           func() interface{}
		Step           func(state, input, output interface{}) (bool, interface{})
	}
	theirChoices struct{ model theirModel }
)

func (c *theirChoices) ToModel() theirModel { return c.model }

var byKey = theirModel{
	Init: register.Init,
	Step: register.Step,
	Partition: func(history []theirOperation) [][]theirOperation {
		parts := make([][]theirOperation, 2)
		for _, operation := range history {
			key := operation.Input.(request).key
			parts[key] = append(parts[key], operation)
		}
		return parts
	},
	PartitionEvent: func(history []theirEvent) [][]theirEvent {
		parts := make([][]theirEvent, 2)
		for _, event := range history {
			parts[event.Id%2] = append(parts[event.Id%2], event)
		}
		return parts
	},
}

func TestAnotherPackagesModelAndOperationsWork(t *testing.T) {
	write := theirOperation{Input: request{write: true, value: 7}, Call: 0, Return: 1}
	read := theirOperation{Input: request{key: 1}, Output: 0, Call: 2, Return: 3}
	clio.Require(t, clio.Operations(&byKey, []theirOperation{write, read}), "linearizable")
	clio.Require(t, clio.Operations(theirChoices{byKey}, []theirOperation{write, read}), "linearizable")
	read.Input = request{key: 0}
	expectFailure(t, clio.Operations(byKey, []theirOperation{write, read}), "linearizable", "is violated")
	untimed := []theirOperation{{Input: request{key: 1}, Output: 0}, {Input: request{}, Output: 0}}
	expectFailure(t, clio.Operations(byKey, untimed), "sequential", "requires times that determine their order")
}

func TestEventsKeepTheirOrderAcrossParts(t *testing.T) {
	events := func(readId int) []theirEvent {
		return []theirEvent{{Value: request{write: true, value: 7}}, {Kind: true}, {Id: readId, Value: request{}}, {Id: readId, Kind: true, Value: 0}}
	}
	clio.Require(t, clio.Events(byKey, events(1)), "linearizable", "sequential")
	expectFailure(t, clio.Events(byKey, events(2)), "linearizable", "is violated")
	expectFailure(t, clio.Events(byKey, events(2)[:3]), "linearizable", "the call with Id 2 has no return")
}

func TestARecordedUnknownOperationMayHappenLaterOrNever(t *testing.T) {
	for values, holds := range map[[2]int]bool{{0, 0}: true, {0, 7}: true, {7, 0}: false, {0, 8}: false} {
		recorder := clio.ModelRecorder{Model: byKey}
		recorder.Invoke(0, request{write: true, value: 8}).Fail()
		recorder.Invoke(0, request{write: true, value: 7}).Unknown(nil)
		for _, value := range values {
			recorder.Invoke(0, request{}).Ok(value)
		}
		if verdict, err := clio.Check(&recorder, "linearizable"); err != nil || (verdict.Answer == clio.Satisfied) != holds {
			t.Errorf("%v: %v, %v", values, verdict, err)
		}
		recorder.Invoke(0, request{})
		expectFailure(t, &recorder, "linearizable", "is not completed")
	}
}

func TestAWrongModelGivesNoVerdict(t *testing.T) { bothWays(t, giveNoVerdictForAWrongModel) }

func giveNoVerdictForAWrongModel(t *testing.T) {
	operations := []clio.Operation{put(0, 7, 0, 5), get(1, 0, 6, 9)}
	changing := clio.Model{
		Init: func() any { return map[int]int{} },
		Step: func(state, _, _ any) (bool, any) { state.(map[int]int)[0]++; return true, state },
	}
	expectFailure(t, clio.Operations(changing, operations), "linearizable", "Step has changed an earlier state")
	changing.Equal, changing.Hash = reflect.DeepEqual, func(any) uint64 { return 0 }
	expectFailure(t, clio.Operations(changing, operations), "linearizable", "Step has changed an earlier state")
	changing = clio.Model{
		Init: func() any { return list.New() },
		Step: func(state, input, _ any) (bool, any) { state.(*list.List).PushBack(input); return true, state },
	}
	expectFailure(t, clio.Operations(changing, operations), "linearizable", "Step has changed an earlier state")
	silent := clio.Model{Init: register.Init, Step: func(_, _, _ any) (bool, any) { panic(nil) }}
	expectFailure(t, clio.Operations(silent, operations), "linearizable", "the model panicked")
	dropping := register
	dropping.Partition = func(all []clio.Operation) [][]clio.Operation { return [][]clio.Operation{all[:1]} }
	expectFailure(t, clio.Operations(dropping, operations), "linearizable", "omitted 1 of 2 operations")
	dropping.Partition = func(all []clio.Operation) [][]clio.Operation { return [][]clio.Operation{all[:1], all[:1]} }
	expectFailure(t, clio.Operations(dropping, operations), "linearizable", "omitted 1 of 2 operations")
	panicking := clio.Model{Init: register.Init, Step: func(_, _, output any) (bool, any) { return true, output.(string) }}
	expectFailure(t, clio.Operations(panicking, operations), "linearizable", "the model panicked at {key:0 write:true value:7}", "model_test.go")
	expectFailure(t, clio.Operations(clio.Model{}, operations), "linearizable", "needs the functions Init and Step")
	expectFailure(t, clio.Operations(operations, register), "linearizable", "expected a struct with Init and Step")
	expectFailure(t, clio.Operations(register, []clio.Event{{}}), "linearizable", "has no field Input")
	expectFailure(t, clio.Operations(register, []clio.Operation{}), "linearizable", "no operations")
	expectFailure(t, clio.Operations(register, []clio.Operation{put(0, 7, 5, 4)}), "linearizable", "returns at 4, before its call at 5")
}

func TestAStateMayHaveCycles(t *testing.T) {
	type ring struct {
		value int
		next  map[int]*ring
	}
	ringOf := func(value int) any {
		state := &ring{value: value}
		state.next = map[int]*ring{0: state, 1: {next: map[int]*ring{0: state}}}
		return state
	}
	model := clio.Model{
		Init: func() any { return ringOf(0) },
		Step: func(state, input, output any) (bool, any) {
			ok, value := register.Step(state.(*ring).value, input, output)
			return ok, ringOf(value.(int))
		},
	}
	clio.Require(t, clio.Operations(model, []clio.Operation{put(0, 7, 0, 5), get(1, 7, 6, 9)}), "linearizable")
	expectFailure(t, clio.Operations(model, []clio.Operation{put(0, 7, 0, 5), get(1, 0, 6, 9)}), "linearizable", "is violated")
}

func TestUnknownFailsTheTest(t *testing.T) {
	operations := []clio.Operation{{ClientId: 0, Input: 0, Output: -1, Call: 2, Return: 3}}
	for client := 1; client < 30; client++ { // 29! states, and the dequeue fits none
		operations = append(operations, clio.Operation{ClientId: client, Input: client, Return: 1})
	}
	t.Setenv("TMPDIR", t.TempDir())
	test := &observedTest{}
	clio.Options{Timeout: 50 * time.Millisecond}.Require(test, clio.Operations(queue, operations), "linearizable")
	if !strings.HasPrefix(test.failure, "clio check -m linearizable: unknown") || strings.Contains(test.failure, "pipe:") {
		t.Error(test.failure)
	}
}
