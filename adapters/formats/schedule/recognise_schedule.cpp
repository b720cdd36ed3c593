// Tells a schedule from the lecture's notation, which has steps such as w1(x)1 too.
//
// Tested by tests/adapters/schedule_test.cpp.
#include "adapters/formats/schedule/schedule.hpp"
#include "adapters/formats/schedule/steps.hpp"
#include "base/text/plain_text.hpp"

namespace clio {
namespace schedule {
namespace {

/// What the first steps of a text have shown.
class Recogniser {
 public:
  /// Takes a step. Nothing while the answer is open.
  std::optional<bool> look_at(LineCursor& cursor) {
    LineCursor whole = cursor;
    const std::optional<Step> head = take_head(cursor);
    const bool has_bracket = cursor.take('[') || cursor.take('(');
    if (!head || has_bracket != head->has_key()) return false;
    if (head->ends()) return steps_ > 0;
    if (!has_bracket) return std::nullopt;
    ++steps_;
    if (const Result<Step, std::string> step = take_step(whole)) {
      // In the lecture's notation, w1(5) writes 5.
      has_values_ = has_values_ || step->value || LineCursor(step->key).integer();
      accesses_ += step->does == Step::Does::erase ? 0 : 1;
      cursor = whole;
    } else {  // the reader names what is wrong inside of a step
      has_values_ = true;
      while (!cursor.at_end() && !cursor.take(']') && !cursor.take(')')) (void)cursor.word("])");
    }
    constexpr std::size_t kEnough = 32;  // the text may be cut off in a later step
    return accesses_ >= kEnough && lacks_values() ? std::optional(true) : std::nullopt;
  }

  [[nodiscard]] bool lacks_values() const { return accesses_ > 0 && !has_values_; }

 private:
  std::size_t steps_ = 0, accesses_ = 0;
  bool has_values_ = false;
};

}  // namespace
}  // namespace schedule

bool recognises_schedule(std::string_view beginning) {
  schedule::Recogniser recogniser;
  for (const std::string_view line : lines_of(beginning)) {
    LineCursor cursor(line);
    schedule::take_label(cursor);
    while (schedule::has_further_step(cursor)) {
      if (const std::optional<bool> answer = recogniser.look_at(cursor)) return *answer;
    }
  }
  return recogniser.lacks_values();
}

bool resembles_schedule(std::string_view beginning) {
  std::size_t bare_steps = 0;
  for (const std::string_view line : lines_of(beginning)) {
    LineCursor cursor(line);
    bool has_values = false;
    while (schedule::has_further_step(cursor)) {
      LineCursor ahead = cursor;
      const Result<schedule::Step, std::string> step = schedule::take_step(ahead);
      if (!step) {
        (void)cursor.word(",;");
        continue;
      }
      cursor = ahead;
      has_values = has_values || step->value;
      if (step->has_key() && !step->value && !LineCursor(step->key).integer()) ++bare_steps;
    }
    if (has_values) break;  // further lines may be the other processes of a program for `clio outcomes`
  }
  return bare_steps > 1;
}

}  // namespace clio
