// The clock, files and sockets.
#pragma once

#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <ctime>
#include <string>
#include <string_view>

#include "tests/raft/numbers.hpp"

namespace raftkv {

/// Returns the monotonic time. All times in this program are in milliseconds.
inline Number now() {
  timespec time{};
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000 + time.tv_nsec / 1'000'000;
}

inline void write_all(int file, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written = write(file, bytes.data(), bytes.size());
    if (written < 0) std::abort();
    bytes.remove_prefix(written);
  }
}

/// Writes one log message to standard output.
template <class... Arguments>
void say(const char* format, Arguments... arguments) {
  char line[200];
  std::snprintf(line, sizeof line, format, arguments...);
  write_all(STDOUT_FILENO, std::string(line) + '\n');
}

/// Moves the first complete line from `buffer` to `line`. Returns false if there is none.
inline bool take_line(std::string& buffer, std::string& line) {
  const std::size_t end = buffer.find('\n');
  if (end == std::string::npos) return false;
  line = buffer.substr(0, end);
  buffer.erase(0, end + 1);
  return true;
}

/// Appends input to `buffer`. Returns false at end of file, on an error and on a timeout.
inline bool read_more(int file, std::string& buffer) {
  char bytes[16384];
  errno = 0;
  const ssize_t count = read(file, bytes, sizeof bytes);
  if (count > 0) buffer.append(bytes, count);
  return count > 0;
}

inline std::string content_of(const std::string& path) {
  std::string content;
  const int file = open(path.c_str(), O_RDONLY);
  if (file < 0) return content;
  while (read_more(file, content)) {
  }
  close(file);
  return content;
}

inline sockaddr_in loopback(Number port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(static_cast<std::uint16_t>(port));
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  return address;
}

/// Connects to a local port. Returns the socket, or -1 if the connection fails immediately.
inline int dial(Number port, int flags) {
  const int socket = ::socket(AF_INET, SOCK_STREAM | flags, 0), on = 1;
  setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  const sockaddr_in address = loopback(port);
  if (connect(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0 || errno == EINPROGRESS) return socket;
  close(socket);
  return -1;
}

}  // namespace raftkv
