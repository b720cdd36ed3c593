package clio

import "os"

// Clio does not run on Windows. This lets packages that import the module compile there.
var pipe = os.Pipe
