#pragma once

#include <string>
#include <string_view>

#include "src/simulator/tracer/network/socket.hpp"

namespace clio::tracer {

/// The calls that make, name, connect and configure sockets.
void add_socket_calls(CallTable& table, Wire& wire);
/// The calls that send and receive.
void add_message_calls(CallTable& table);

/// The socket of the call's first argument. Throws Failure.
[[nodiscard]] Socket& socket_of(Call& call);
/// Reads a sockaddr from the program.
[[nodiscard]] std::string get_socket_name(const Call& call, Address from, int size);
/// Writes a sockaddr to the program, cut to the socklen_t at `size`, which then gets the whole length. Does nothing if `to` is null.
void put_socket_name(const Call& call, Address to, Address size, std::string_view name);

}  // namespace clio::tracer
