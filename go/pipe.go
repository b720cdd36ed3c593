//go:build !windows

package clio

import (
	"os"
	"syscall"
	"time"
)

// pipe is os.Pipe without Go's poller, whose wakeups would double the cost of a question.
// Unless the timeout is 0, a read that has waited so long fails with EAGAIN. Only sockets can do that.
func pipe(timeout time.Duration) (read, write *os.File, err error) {
	var ends [2]int
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	if timeout == 0 {
		err = syscall.Pipe(ends[:])
	} else {
		ends, err = syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM, 0)
	}
	if err != nil {
		return nil, nil, os.NewSyscallError("pipe", err)
	}
	syscall.CloseOnExec(ends[0])
	syscall.CloseOnExec(ends[1])
	if limit := syscall.NsecToTimeval(timeout.Nanoseconds()); timeout != 0 {
		_ = syscall.SetsockoptTimeval(ends[0], syscall.SOL_SOCKET, syscall.SO_RCVTIMEO, &limit) // without it, reads only wait longer
	}
	return os.NewFile(uintptr(ends[0]), "|0"), os.NewFile(uintptr(ends[1]), "|1"), nil
}
