// Tested by tests/store/client_errors_test.cpp.
#include "src/simulator/clients/client_errors.hpp"

#include <utility>

#include "base/text/terminal_escapes.hpp"

namespace clio {

void ClientErrors::take(std::string_view bytes) {
  for (const char c : bytes) {
    if (c != '\n') line_ += c;
    if (c == '\n' || line_.size() == kLineMax) line_over();
  }
}

void ClientErrors::finish() {
  if (!line_.empty()) line_over();
}

void ClientErrors::line_over() {
  std::string line = without_escapes(std::exchange(line_, {}));
  if (passing_on_) return tell_(line);
  held_back_.push_back(std::move(line));
  if (held_back_.size() <= kHeldBackMax) return;
  held_back_.pop_front();
  ++dropped_;
}

void ClientErrors::pass_on() {
  passing_on_ = true;
  if (dropped_ > 0) tell_("(" + std::to_string(dropped_) + " earlier lines omitted)");
  for (const std::string& line : std::exchange(held_back_, {})) tell_(line);
  dropped_ = 0;
}

}  // namespace clio
