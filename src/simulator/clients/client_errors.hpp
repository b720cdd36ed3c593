#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <string>
#include <string_view>

namespace clio {

/// Splits a client's standard error into lines, and withholds the last lines until Clio knows whether the client works. The purpose is to
/// show the error message of a broken client command only once, rather than once per session.
class ClientErrors {
 public:
  static constexpr std::size_t kHeldBackMax = 20;  ///< lines
  static constexpr std::size_t kLineMax = 4096;    ///< in bytes; a longer line is reported in pieces

  /// `tell` receives each line without colour codes. Other control characters are kept.
  explicit ClientErrors(std::function<void(const std::string& line)> tell) : tell_(std::move(tell)) {}

  void take(std::string_view bytes);
  /// Call this when the client has exited. Flushes the last line, even if it has no line break.
  void finish();
  /// Reports the buffered lines, and from now on reports each line immediately.
  void pass_on();

 private:
  void line_over();

  std::function<void(const std::string& line)> tell_;
  bool passing_on_ = false;
  std::string line_;  ///< the current, incomplete line
  std::deque<std::string> held_back_;
  std::size_t dropped_ = 0;  ///< the number of older lines that were dropped from `held_back_`
};

}  // namespace clio
