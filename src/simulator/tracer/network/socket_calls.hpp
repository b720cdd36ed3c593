#pragma once

#include <string>
#include <string_view>

#include "src/simulator/tracer/network/socket.hpp"

namespace clio::tracer {

/// Registers the calls that create, bind, connect and configure sockets.
void add_socket_calls(CallTable& table, Wire& wire);
/// Registers the calls that send and receive.
void add_message_calls(CallTable& table);

/// The socket of the call's first argument. Throws Failure.
[[nodiscard]] Socket& socket_of(Call& call);
[[nodiscard]] std::string get_socket_name(const Call& call, Address from, int size);
/// Copies the sockaddr `name` into the program's memory at `to`, as getsockname(2) does. `size` points to a socklen_t that gives the
/// buffer's size on entry, and receives the sockaddr's full length. Does nothing if `to` is null.
void put_socket_name(const Call& call, Address to, Address size, std::string_view name);

}  // namespace clio::tracer
