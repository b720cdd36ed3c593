package clio

import (
	"context"
	"errors"
	"fmt"
	"path"
	"reflect"
)

// A Model is the sequential specification of a system: it describes what a single correct server would do. Its fields match those of
// Porcupine's Model. Only Init and Step are required.
type Model struct {
	// Init returns the state before any operation.
	Init func() any
	// Step reports whether the output is valid for the input in this state, and returns the next state.
	// It must not modify its arguments: copy a map or slice first, even before append. The check fails if Clio detects a modified state.
	Step func(state, input, output any) (bool, any)

	// Partition splits a history into parts that share no state, such as the operations on each key. Each part starts from Init.
	Partition func(history []Operation) [][]Operation
	// PartitionEvent does the same for Events.
	PartitionEvent func(history []Event) [][]Event

	// Equal compares states. If it is nil, maps and slices are compared by their contents, and everything else as with ==.
	Equal func(state1, state2 any) bool
	// Hash must return the same value for equal states. If it is nil, Equal is only called on states with the same contents, which may slow
	// the search down.
	Hash func(state any) uint64

	// DescribeOperation and DescribeState format operations and states for explanations.
	DescribeOperation func(input, output any) string
	DescribeState     func(state any) string

	// StepContext replaces Step for slow steps. It should return when the context is done, for example after Options.Timeout.
	StepContext func(ctx context.Context, state, input, output any) (bool, any)
}

// An Operation is an input and its output, with the times of its call and return. Intervals are closed: two operations are concurrent even
// if their intervals only share an endpoint.
type Operation struct {
	ClientId int
	Input    any
	Call     int64
	Output   any
	Return   int64
	Metadata any // Clio only passes it to Partition
}

// EventKind distinguishes calls from returns.
type EventKind bool

// The kinds of events.
const (
	CallEvent   EventKind = false
	ReturnEvent EventKind = true
)

// An Event is a call with its input, or a return with its output. Both events of an operation have the same Id.
type Event struct {
	ClientId int
	Kind     EventKind
	Value    any
	Id       int
	Metadata any
}

// model is a user's model in one form, whichever package's struct it came in.
type model struct {
	Model
	partition, partitionEvent reflect.Value // their parameters are of that package's types
	parallel                  bool          // parts may be searched at the same time, as Porcupine does with its models
}

// step asks the model. What a cancelled StepContext has returned means nothing.
func (m *model) step(ctx context.Context, state, input, output any) (ok bool, next any, cancelled bool) {
	if m.StepContext == nil {
		ok, next = m.Step(state, input, output)
		return ok, next, false
	}
	ok, next = m.StepContext(ctx, state, input, output)
	return ok, next, ctx.Err() != nil
}

// Tests replace it, because the module does not depend on Porcupine.
var isPorcupines = func(model reflect.Type) bool { return path.Base(model.PkgPath()) == "porcupine" }

// modelOf reads the fields of a Model, of Porcupine's Model, or of its NondeterministicModel.
func modelOf(given any) (*model, error) {
	fields := reflect.Indirect(reflect.ValueOf(given))
	if fields.Kind() != reflect.Struct {
		return nil, fmt.Errorf("the model is a %T; expected a struct with Init and Step, such as clio.Model", given)
	}
	pointer := reflect.New(fields.Type())
	pointer.Elem().Set(fields)
	if convert := pointer.MethodByName("ToModel"); convert.IsValid() {
		fields = convert.Call(nil)[0]
	}
	m := &model{partition: functionIn(fields, "Partition"), partitionEvent: functionIn(fields, "PartitionEvent")}
	m.parallel = isPorcupines(fields.Type())
	for name, target := range map[string]any{
		"Init": &m.Init, "Step": &m.Step, "StepContext": &m.StepContext, "Equal": &m.Equal, "Hash": &m.Hash,
		"DescribeOperation": &m.DescribeOperation, "DescribeState": &m.DescribeState,
	} {
		function, target := functionIn(fields, name), reflect.ValueOf(target).Elem()
		if !function.IsValid() {
			continue
		}
		if !function.CanConvert(target.Type()) {
			return nil, fmt.Errorf("the model's %s is a %s; expected %s", name, function.Type(), target.Type())
		}
		target.Set(function.Convert(target.Type()))
	}
	if m.Init == nil || m.Step == nil && m.StepContext == nil {
		return nil, errors.New("the model needs the functions Init and Step")
	}
	if m.DescribeOperation == nil {
		m.DescribeOperation = func(input, output any) string { return fmt.Sprintf("%+v -> %+v", input, output) }
	}
	if m.DescribeState == nil {
		m.DescribeState = func(state any) string {
			if text, ok := state.(string); ok {
				return fmt.Sprintf("%q", text)
			}
			return fmt.Sprintf("%+v", state)
		}
	}
	return m, nil
}

// functionIn returns the zero Value if the field is missing or nil.
func functionIn(fields reflect.Value, name string) reflect.Value {
	if field := fields.FieldByName(name); field.IsValid() && !field.IsZero() {
		return field
	}
	return reflect.Value{}
}

// converted copies a slice of structs into a slice of another package's structs, field by field. Only ClientId and Metadata may be missing.
func converted(from reflect.Value, to reflect.Type) (reflect.Value, error) {
	if from.Kind() != reflect.Slice || from.Type().Elem().Kind() != reflect.Struct {
		return from, fmt.Errorf("found a %s; expected a slice such as %s", from.Kind(), to)
	}
	if from.Type() == to {
		return from, nil
	}
	result := reflect.MakeSlice(to, from.Len(), from.Len())
	for _, target := range reflect.VisibleFields(to.Elem()) {
		source, found := from.Type().Elem().FieldByName(target.Name)
		if !target.IsExported() || !found && (target.Name == "ClientId" || target.Name == "Metadata") {
			continue
		}
		if !found || !source.Type.AssignableTo(target.Type) && source.Type.Kind() != target.Type.Kind() || !source.Type.ConvertibleTo(target.Type) {
			return from, fmt.Errorf("%s has no field %s of type %s", from.Type().Elem(), target.Name, target.Type)
		}
		for i := 0; i < from.Len(); i++ {
			value := from.Index(i).FieldByIndex(source.Index)
			if source.Type != target.Type {
				value = value.Convert(target.Type)
			}
			result.Index(i).FieldByIndex(target.Index).Set(value)
		}
	}
	return result, nil
}

// partsOf applies a model's partition function, which may be the zero Value, to a slice of anybody's operations or events.
func partsOf[T Operation | Event](history any, partition reflect.Value) ([][]T, error) {
	all := reflect.ValueOf(history)
	var lengths []int
	if partition.IsValid() {
		whole, err := converted(all, partition.Type().In(0))
		if err != nil {
			return nil, err
		}
		split := partition.Call([]reflect.Value{whole})[0]
		all = reflect.MakeSlice(split.Type().Elem(), 0, whole.Len()) // converting thousands of parts one by one is slow
		for i := 0; i < split.Len(); i++ {
			all, lengths = reflect.AppendSlice(all, split.Index(i)), append(lengths, split.Index(i).Len())
		}
	}
	own, err := converted(all, reflect.TypeOf([]T{}))
	if err != nil {
		return nil, err
	}
	rest := own.Interface().([]T)
	if !partition.IsValid() {
		return [][]T{rest}, nil
	}
	parts := make([][]T, len(lengths))
	for i, length := range lengths {
		parts[i], rest = rest[:length], rest[length:]
	}
	return parts, nil
}
