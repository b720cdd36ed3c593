#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <string>
#include <string_view>

namespace clio {

/// What a client writes to standard error, line by line. Its last lines are held back until it is known to work or not; so where none
/// works, people see once why, and not once for each session.
class ClientErrors {
 public:
  static constexpr std::size_t kHeldBackMax = 20;  ///< lines
  static constexpr std::size_t kLineMax = 4096;    ///< bytes; a longer line is told in pieces

  /// `tell` gets each line without its colours. Other control characters stay.
  explicit ClientErrors(std::function<void(const std::string& line)> tell) : tell_(std::move(tell)) {}

  void take(std::string_view bytes);
  /// The client has ended. Its last line needs no line end.
  void finish();
  /// Tells what was held back, and from now on everything as it comes.
  void pass_on();

 private:
  void line_over();

  std::function<void(const std::string& line)> tell_;
  bool passing_on_ = false;
  std::string line_;  ///< not complete
  std::deque<std::string> held_back_;
  std::size_t dropped_ = 0;  ///< lines before these
};

}  // namespace clio
