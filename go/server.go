package clio

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
	"runtime/debug"
	"strconv"
	"strings"
	"unicode/utf8"
)

// wordsMax is how many bytes of a state or an operation an explanation shows.
const wordsMax = 200

// A modelServer answers the program's questions about a model (docs/formats/model-pipe.md). It numbers states and operations, and
// gives equal ones the same number, which lets the program's search skip what it has seen.
type modelServer struct {
	model              *model
	states, operations numbering
	traces             []*trace // by state
	rows               []row
	turns
}

type inputAndOutput struct{ input, output any }

func newModelServer(m *model) *modelServer {
	s := &modelServer{model: m, turns: turns{answer: Unknown}}
	s.operations = numbering{hash: hasher{addresses: true}.of, equal: reflect.DeepEqual}
	s.states = numbering{hash: m.Hash, equal: m.Equal}
	if m.Equal == nil {
		s.states = numbering{hash: hasher{addresses: true, targets: true}.of, equal: reflect.DeepEqual}
	} else if m.Hash == nil {
		s.states.hash = hasher{targets: true}.of
	}
	s.numberOfState(trace{state: m.Init()})
	return s
}

func (s *modelServer) numberOfState(t trace) int {
	number := s.states.numberOf(t.state)
	if number == len(s.traces) {
		kept := t
		kept.contents = s.states.values[number].hash
		if s.model.Hash != nil && s.model.Equal != nil {
			kept.contents = s.contentsOf(t.state)
		}
		s.traces = append(s.traces, &kept)
	}
	return number
}

func (s *modelServer) numberOf(operation Operation) int {
	return s.operations.numberOf(inputAndOutput{operation.Input, operation.Output})
}

// words describes an operation. A description that panics must not hide the verdict.
func (s *modelServer) words(operation Operation) string {
	return described(func() string { return s.model.DescribeOperation(operation.Input, operation.Output) })
}

func described(describe func() string) (text string) {
	defer func() {
		if failure := recover(); failure != nil {
			text = fmt.Sprintf("(its description panicked: %v)", failure)
		}
	}()
	return describe()
}

func (s *modelServer) replyTo(line string) ([]byte, error) {
	words := strings.Split(line, " ")
	numbers := make([]int, len(words)-1)
	for i, word := range words[1:] {
		var err error
		if numbers[i], err = strconv.Atoi(word); err != nil {
			return nil, fmt.Errorf("invalid request %q from the clio program: %w", line, err)
		}
	}
	return s.reply(make([]byte, 0, 8*len(numbers)), words[0], numbers)
}

func (s *modelServer) reply(reply []byte, question string, numbers []int) ([]byte, error) {
	switch {
	case question == "state" && len(numbers) == 1:
		return quoted(shortened(described(func() string { return s.model.DescribeState(s.states.values[numbers[0]].value) }))), nil
	case question == "operation" && len(numbers) == 1:
		operation := s.operations.values[numbers[0]].value.(inputAndOutput)
		return quoted(shortened(s.words(Operation{Input: operation.input, Output: operation.output}))), nil
	case question == "found" && len(numbers) == 2:
		return s.found(reply, numbers[0], numbers[1])
	case question != "step" || len(numbers) < 2:
		return nil, fmt.Errorf("the clio program sent the request %q, which this version of the module does not support", question)
	}
	for i, operation := range numbers[1:] {
		after, err := s.step(numbers[0], operation)
		switch {
		case err == errChanged || err == errTimeout || err != nil && i == 0:
			return nil, err
		case err != nil: // the program only guesses that it will need this step
			reply = append(reply, "? "...)
		case after < 0:
			reply = append(reply, "- "...)
		default:
			reply = append(strconv.AppendInt(reply, int64(after), 10), ' ')
		}
	}
	return reply[:len(reply)-1], nil
}

// step returns the number of the next state, or -1 if the model rejects the operation.
func (s *modelServer) step(state, number int) (after int, err error) {
	before, operation := s.states.values[state], s.operations.values[number].value.(inputAndOutput)
	const unfinished = -2
	after = unfinished
	defer func() {
		if failure := recover(); after == unfinished { // before Go 1.21, panic(nil) recovers nil
			words := s.words(Operation{Input: operation.input, Output: operation.output})
			err = fmt.Errorf("the model panicked at %s: %v\n%s", shortened(words), failure, debug.Stack())
		}
	}()
	ok, next, cancelled := s.model.step(s.ctx, before.value, operation.input, operation.output)
	if cancelled {
		return 0, errTimeout
	}
	if err := s.checkUnchanged(s.traces[state]); err != nil || !ok {
		return -1, err
	}
	known := len(s.traces)
	result := s.numberOfState(trace{state: next, from: s.traces[state], operation: number})
	if result < known && result != state && s.model.Hash != nil { // a known state may be equal only because it has changed
		return result, s.checkUnchanged(s.traces[result])
	}
	return result, nil
}

// shortened keeps both ends of a long text, since states mostly grow at their end.
func shortened(text string) string {
	if len(text) <= wordsMax {
		return text
	}
	head, tail := wordsMax/2, len(text)-wordsMax/2
	for i := 0; i < utf8.UTFMax && !utf8.RuneStart(text[head]); i++ {
		head--
	}
	for i := 0; i < utf8.UTFMax && !utf8.RuneStart(text[tail]); i++ {
		tail++
	}
	return text[:head] + "..." + text[tail:]
}

// quoted returns the JSON of a string, or of a result of plain.
func quoted(value any) []byte {
	var line bytes.Buffer
	encoder := json.NewEncoder(&line)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(value) // these values are always encoded
	return bytes.TrimSuffix(line.Bytes(), []byte("\n"))
}
