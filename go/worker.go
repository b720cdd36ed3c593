// A worker is a `clio check-worker` process, which runs one check after another (src/apps/cli/check_worker.cpp has the protocol).
// Each concurrent check has its own worker. A worker exits when its requests are closed, so it never outlives this process.

package clio

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"time"
)

// idleWorkers holds no goroutines, which a test's leak detector would report.
var idleWorkers = make(chan *worker, 16)

var errNoResponse = errors.New("gave no verdict: it has crashed, or it is not Clio, or it is older than this module")

// inherited is what a worker gets from this process when it starts. A test may change any of it between two checks.
type inherited struct {
	environment string
	directory   os.FileInfo
}

func currentlyInherited() inherited {
	directory, _ := os.Stat(".") // nil equals no directory, so the worker is not reused
	return inherited{environment: strings.Join(os.Environ(), "\x00"), directory: directory}
}

type worker struct {
	inherited
	command                     *exec.Cmd
	requests, responses, stderr *os.File
	lines                       *bufio.Reader
}

// A response is the result of one `clio check`.
type response struct {
	status         int
	stdout, stderr []byte
}

// runCheck runs `clio check` with this standard input. The model is nil unless it is written in Go.
func runCheck(arguments []string, stdin []byte, model *modelServer) (response, error) {
	current := currentlyInherited()
	if w := idleWorker(current); w != nil {
		if result, err := w.check(arguments, stdin, model); !errors.Is(err, errNoResponse) { // Ctrl-C may have ended an idle worker
			return result, err
		}
	}
	w := &worker{inherited: current, lines: bufio.NewReader(nil)}
	if err := w.start(); err != nil {
		w.close()
		return response{}, err
	}
	return w.check(arguments, stdin, model)
}

func idleWorker(current inherited) *worker {
	select {
	case w := <-idleWorkers:
		if w.environment == current.environment && os.SameFile(w.directory, current.directory) {
			return w
		}
		w.stop()
	default:
	}
	return nil
}

func (w *worker) start() error {
	path, err := program()
	if err != nil {
		return err
	}
	if w.stderr, err = os.CreateTemp("", "clio-*"); err != nil {
		return err
	}
	os.Remove(w.stderr.Name())
	var stdin, stdout *os.File
	if stdin, w.requests, err = pipe(0); err != nil {
		return err
	}
	defer stdin.Close()
	if w.responses, stdout, err = pipe(10 * time.Millisecond); err != nil {
		return err
	}
	defer stdout.Close()
	w.command = exec.Command(path, "check-worker")
	w.command.Stdin, w.command.Stdout, w.command.Stderr = stdin, stdout, w.stderr
	w.command.Env = append(os.Environ(), "CLIO_MODEL_SEARCHES=1")
	return w.command.Start()
}

func (w *worker) close() {
	w.requests.Close()
	w.responses.Close()
	w.stderr.Close()
}

func (w *worker) stop() {
	w.close()
	w.command.Process.Kill()
	w.command.Wait()
}

// check makes the worker idle after a complete response. Otherwise it stops the worker, also if Step ends the goroutine, as t.Fatal does.
func (w *worker) check(arguments []string, stdin []byte, model *modelServer) (response, error) {
	release := w.stop
	defer func() { release() }()
	result, err := w.exchange(arguments, stdin, model)
	switch err {
	case nil:
		release = w.makeIdle
	case errNoResponse:
		said, _ := io.ReadAll(io.NewSectionReader(w.stderr, 0, 1<<16))
		release = w.close
		w.stop()
		err = fmt.Errorf("%s %w (%v)\n%s", w.command.Path, err, w.command.ProcessState, said)
	}
	return result, err
}

func (w *worker) makeIdle() {
	w.lines.Reset(nil) // lets go of the model
	select {
	case idleWorkers <- w:
	default:
		w.stop()
	}
}

func (w *worker) exchange(arguments []string, stdin []byte, model *modelServer) (response, error) {
	words := strings.Join(arguments, "\x00") + "\x00"
	if strings.Count(words, "\x00") != len(arguments) {
		return response{}, fmt.Errorf("found a NUL byte in the arguments %q", arguments)
	}
	if _, err := fmt.Fprintf(w.requests, "%d %d\n%s", len(words), len(stdin), words); err != nil {
		return response{}, errNoResponse
	}
	if _, err := w.requests.Write(stdin); err != nil {
		return response{}, errNoResponse
	}
	if model == nil {
		w.lines.Reset(questions{&turns{}, w.responses})
	} else {
		w.lines.Reset(questions{&model.turns, w.responses})
	}
	for {
		line, err := w.lines.ReadBytes('\n')
		switch {
		case err == errFound:
			return response{}, err
		case err == nil && bytes.HasPrefix(line, []byte("exit ")):
			return w.readResponse(string(line))
		case err != nil || model == nil:
			return response{}, errNoResponse
		}
		reply, err := model.replyTo(string(line[:len(line)-1]))
		if err != nil {
			return response{}, err
		}
		if _, err := w.requests.Write(append(reply, '\n')); err != nil {
			return response{}, errNoResponse
		}
	}
}

func (w *worker) readResponse(header string) (response, error) {
	var status int
	var stdoutBytes, stderrBytes uint32
	if _, err := fmt.Sscanf(header, "exit %d %d %d\n", &status, &stdoutBytes, &stderrBytes); err != nil {
		return response{}, errNoResponse
	}
	text := make([]byte, int(stdoutBytes)+int(stderrBytes))
	if _, err := io.ReadFull(w.lines, text); err == errFound {
		return response{}, err
	} else if err != nil {
		return response{}, errNoResponse
	}
	return response{status: status, stdout: text[:stdoutBytes], stderr: text[stdoutBytes:]}, nil
}
