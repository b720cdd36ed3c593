#pragma once

#include "src/simulator/tracer/process.hpp"

// Tells Command::signalled of deadly signals.
namespace clio::tracer {

/// The stopped thread is about to take this signal, with or without a handler.
void note_deadly_signal(Kernel& kernel, Thread& thread, int signal);

/// The process is about to exit, or to die of `signal` if that is not 0. Tells of the first deadly signal that it has not survived.
void tell_cause_of_death(Kernel& kernel, Process& process, int signal);

}  // namespace clio::tracer
