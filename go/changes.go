// Notices a model that changes a state. Both searches come back to earlier states, so a change could give a wrong verdict.
//
// A Step can change a state that it was not given: two appends to one slice may write the same element. So each state keeps a hash
// of its first contents, and all of them are compared before a verdict counts.

package clio

import (
	"errors"
	"reflect"
	"time"
)

var errChanged = errors.New("the model's Step has changed an earlier state; it must copy a state before writing or appending to it, " +
	"as in append(slices.Clone(queue), x), maps.Clone(m) or next := *pointer. " +
	"If only a cache has changed, move it out of the state, or give each state its own cache and define an Equal that ignores it")

// A trace is a state and the steps that led to it.
type trace struct {
	state     any
	contents  uint64 // the hash that the state had when it was new
	from      *trace // nil for a result of Init
	operation int    // the number of the operation that led here
}

// isImmutable is true for numbers, strings and structs of them.
func isImmutable(value reflect.Value) bool {
	if value.Kind() != reflect.Struct {
		return value.Kind() <= reflect.Complex128 || value.Kind() == reflect.String
	}
	for i := 0; i < value.NumField(); i++ {
		if !isImmutable(value.Field(i)) {
			return false
		}
	}
	return true
}

// contentsOf does not use the model's Hash, which may miss a change. Without Equal, it is the hash that numbers the states.
func (s *modelServer) contentsOf(state any) uint64 {
	return hasher{addresses: s.model.Equal == nil, targets: true}.of(state)
}

// checkUnchanged returns errChanged if the state has changed. The model's Equal may excuse a change, such as a filled cache:
// it compares the state with a copy, which is made by repeating the steps from Init.
func (s *modelServer) checkUnchanged(t *trace) (err error) {
	if isImmutable(reflect.ValueOf(t.state)) || s.contentsOf(t.state) == t.contents {
		return nil
	}
	if s.model.Equal == nil {
		return errChanged
	}
	err = errChanged // also if the model panics at a step that it has accepted before
	defer func() { _ = recover() }()
	var path []int
	for at := t; at.from != nil; at = at.from {
		path = append(path, at.operation)
	}
	rebuilt, ok := s.model.Init(), true
	for i := len(path) - 1; i >= 0 && ok; i-- {
		operation := s.operations.values[path[i]].value.(inputAndOutput)
		ok, rebuilt, _ = s.model.step(s.ctx, rebuilt, operation.input, operation.output)
		if s.ctx.Err() != nil {
			return errTimeout
		}
	}
	// A copy that shows the same change shares memory with the state, through Init or an input. Then Equal proves nothing.
	if !ok || s.contentsOf(rebuilt) == s.contentsOf(t.state) || !s.model.Equal(rebuilt, t.state) {
		return errChanged
	}
	t.contents = s.contentsOf(t.state)
	return nil
}

// checkViolation checks all states of a search that found no order. If the model has Equal, the search has not hashed their
// contents: that is slow, and other goroutines may be writing to a cache. So it runs once more, alone and with hashes.
func (p *partSearch) checkViolation() (err error) {
	mutable := !isImmutable(reflect.ValueOf(p.current.state))
	for _, visit := range p.visits {
		mutable = mutable || !isImmutable(reflect.ValueOf(visit.state))
	}
	if !mutable {
		return nil
	}
	err = errChanged // also if the model panics only in the second run
	defer func() { _ = recover() }()
	if !p.hashesContents {
		p.hashesContents = true
		p.start()
	}
	for p.answer == Unknown {
		if p.server.ctx.Err() != nil {
			return errTimeout
		}
		p.run(p.server.ctx, time.Now().Add(slice))
	}
	if p.answer != Violated {
		return errChanged
	}
	for _, visit := range p.visits {
		if err := p.server.checkUnchanged(visit.trace); err != nil {
			return err
		}
	}
	return p.server.checkUnchanged(p.current)
}
