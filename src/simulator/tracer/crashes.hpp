#pragma once

#include "src/simulator/tracer/process.hpp"

// Reports fatal signals to Command::signalled.
namespace clio::tracer {

/// Call this when the stopped thread is about to receive a potentially fatal signal, whether or not the program has a handler for it.
void note_deadly_signal(Kernel& kernel, Thread& thread, int signal);

/// Reports the earliest signal that the process did not recover from, if any. Call this just before the process terminates. `signal` is the
/// signal that is killing the process, or 0 if it exits normally.
void tell_cause_of_death(Kernel& kernel, Process& process, int signal);

}  // namespace clio::tracer
