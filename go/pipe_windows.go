package clio

import (
	"os"
	"time"
)

// Clio does not run on Windows. This lets packages that import the module compile there.
func pipe(time.Duration) (read, write *os.File, err error) { return os.Pipe() }
