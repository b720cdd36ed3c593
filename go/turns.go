package clio

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"syscall"
	"time"
)

var (
	errFound   = errors.New("the search in this process has an answer")
	errTimeout = errors.New("the timeout was reached in the model's steps")
)

// firstTurn is how long the search in this process has before the program starts. Tests shorten it.
var firstTurn = func(operations int) time.Duration {
	return 50*time.Millisecond + time.Duration(operations)*10*time.Microsecond
}

// turns shares the time between the program and the search in this process, which gets two thirds.
type turns struct {
	search   *search // nil if there is none, or no longer
	answer   Answer
	began    time.Time
	searched time.Duration

	ctx      context.Context // it has no deadline, which a step could see pass before ctx.Err() does
	timeout  time.Duration
	timer    *time.Timer // cancels ctx; nil without a timeout
	deadline time.Time
}

// extend leaves the model at least a fifth of the timeout, to check or explain a verdict.
func (t *turns) extend() {
	if t.timer != nil && time.Until(t.deadline) < t.timeout/5 && t.timer.Stop() {
		t.timer.Reset(t.timeout / 5)
	}
}

func (t *turns) take(length time.Duration) {
	if t.search == nil || t.answer != Unknown {
		return
	}
	if t.answer = t.search.turn(t.ctx, length); t.search.gaveUp {
		t.search = nil
	}
}

// questions reads what the program asks. The search takes its turns while the program computes.
type questions struct {
	*turns
	from *os.File
}

func (q questions) Read(into []byte) (int, error) {
	for {
		if due := 2*(time.Since(q.began)-q.searched) - q.searched; due > 10*time.Millisecond && q.answer == Unknown {
			before := time.Now()
			if q.take(due); q.answer != Unknown {
				return 0, errFound
			}
			q.searched += time.Since(before)
		}
		if count, err := q.from.Read(into); !errors.Is(err, syscall.EAGAIN) {
			return count, err
		}
	}
}

// run runs the program, and once more if the search in this process is faster: the program then asks for its answer.
func (s *modelServer) run(arguments []string, history []byte, timeout time.Duration) (response, error) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	if s.ctx, s.timeout, s.deadline = ctx, timeout, time.Now().Add(timeout); timeout > 0 {
		s.timer = time.AfterFunc(timeout, cancel)
		defer s.timer.Stop()
	}
	if s.take(firstTurn(len(s.rows))); s.answer == Unknown {
		if result, err := s.runOnce(arguments, history); err != errFound {
			return result, err
		}
	}
	s.extend()
	return s.runOnce(arguments, history)
}

// runOnce answers the program until its check ends. A failure of the model comes before the check's exit status.
func (s *modelServer) runOnce(arguments []string, history []byte) (response, error) {
	s.began = time.Now()
	result, err := runCheck(arguments, history, s)
	for i := 0; i < len(s.traces) && err == nil; i++ {
		err = s.checkUnchanged(s.traces[i])
	}
	return result, err
}

// found replies to the question `found`, which names so many operations and so many returns.
func (s *modelServer) found(reply []byte, operations, returns int) ([]byte, error) {
	for _, row := range s.rows {
		if row.Return != never {
			returns--
		}
	}
	whole := operations == len(s.rows) && returns == 0
	if !whole && s.search != nil && s.answer == Unknown { // the program has its verdict, and explains it
		s.search = nil
		s.extend()
	}
	if !whole || s.answer == Unknown {
		return append(reply, '?'), nil
	}
	if s.search.violated != nil {
		return s.replyViolated(reply, s.search.violated)
	}
	reply = append(reply, "order"...)
	for _, part := range s.search.parts {
		state := 0
		for _, choice := range part.choices {
			row := part.operationAt(choice.call)
			var err error
			if state, err = s.stepAgain(state, row); err != nil {
				return nil, err
			}
			reply = withNumber(withNumber(reply, row.line), state)
		}
	}
	return reply, nil
}

// replyViolated first checks that no state has changed, which could make a correct history look wrong. It also repeats the steps
// that led furthest, and tries the open operations there.
func (s *modelServer) replyViolated(reply []byte, part *partSearch) ([]byte, error) {
	wrong, state, taken := part.operationAt(part.furthest), 0, map[int]bool{}
	err := part.checkViolation()
	if err != nil {
		return nil, err
	}
	for _, call := range part.deepest {
		if state, err = s.stepAgain(state, part.operationAt(call)); err != nil {
			return nil, err
		}
		taken[call] = true
	}
	for call := 1; call < part.furthest; call++ {
		if open := part.operationAt(call); part.list[call].done != 0 && !taken[call] {
			if after, err := s.step(state, open.number); err != nil {
				return nil, err
			} else if after >= 0 && open == wrong {
				return nil, s.changedItsMind(wrong)
			}
		}
	}
	if reply = append(reply, "rejected"...); len(wrong.rejecting) < rejectionsMax {
		reply = append(reply, "-only"...)
	}
	reply = withNumber(reply, wrong.line)
	for _, state := range wrong.rejecting {
		reply = withNumber(reply, s.numberOfState(*state))
	}
	return reply, nil
}

// stepAgain makes a step that the model has accepted before.
func (s *modelServer) stepAgain(state int, operation *searchedOperation) (int, error) {
	after, err := s.step(state, operation.number)
	if err == nil && after < 0 {
		err = s.changedItsMind(operation)
	}
	return after, err
}

func (s *modelServer) changedItsMind(operation *searchedOperation) error {
	return fmt.Errorf("the model has both accepted and rejected %s after the same steps; Init and Step must be deterministic "+
		"and must not modify a state", shortened(s.words(operation.Operation)))
}

func withNumber(reply []byte, number int) []byte {
	return strconv.AppendInt(append(reply, ' '), int64(number), 10)
}
