#pragma once

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

// Each file in this directory registers one family of system calls. Sockets and files have their own directories.

void add_time_calls(CallTable& table);
void add_futex_calls(CallTable& table);
void add_process_calls(CallTable& table);
void add_child_calls(CallTable& table);
void add_signal_calls(CallTable& table);
void add_machine_calls(CallTable& table);
void add_shared_memory_calls(CallTable& table);
void add_descriptor_calls(CallTable& table);
void add_transfer_calls(CallTable& table);
void add_pipe_calls(CallTable& table);
void add_event_calls(CallTable& table);
void add_poll_calls(CallTable& table);
void add_epoll_calls(CallTable& table);

}  // namespace clio::tracer
