#pragma once

#include "src/simulator/tracer/process.hpp"

// Reports fatal signals to Command::signalled.
namespace clio::tracer {

/// Call this when the stopped thread is about to receive a potentially fatal signal, whether or not the program has a handler for it.
void note_deadly_signal(Kernel& kernel, Thread& thread, int signal);

/// Reports which signal, if any, caused the process to die. This need not be the last signal: if a SIGSEGV handler calls abort(), the cause
/// is SIGSEGV. Call this just before the process terminates. `signal` is the signal that is killing it, or 0 for a normal exit.
void tell_cause_of_death(Kernel& kernel, Process& process, int signal);

}  // namespace clio::tracer
