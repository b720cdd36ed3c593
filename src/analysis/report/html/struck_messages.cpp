// Tested by tests/analysis/report/story_test.cpp.
#include "src/analysis/report/html/struck_messages.hpp"

#include <algorithm>
#include <set>

namespace clio {
namespace {

using How = StruckMessage::How;

constexpr double kSlowerThanUsual = 4;
constexpr Time kDeliveryMax = 2000;  // in microseconds: a copy arrives once the program that caused it has yielded

double delay_of(const Trace::Message& message) { return static_cast<double>(message.arrived) - static_cast<double>(message.sent); }

std::vector<StruckMessage> all_struck(const Trace& trace) {
  const double slow = kSlowerThanUsual * usual_delay(trace);
  std::set<std::size_t> lines;
  std::vector<StruckMessage> all;
  for (std::size_t i = 0; i < trace.messages.size(); ++i) {
    const Trace::Message& message = trace.messages[i];
    const bool is_copy = !lines.insert(message.line).second || message.line == message.arrival_line;
    if (message.is_handshake) continue;
    if (message.lost || is_copy) {
      all.push_back({i, message.lost ? How::lost : How::repeated});
    } else if (message.arrived != kNever && delay_of(message) > slow) {
      all.push_back({i, How::late});
    }
  }
  return all;
}

}  // namespace

bool is_hit_by(const MessageWindow& window, const Trace& trace, const StruckMessage& struck) {
  const Trace::Message& message = trace.messages[struck.message];
  const bool is_retransmitted = window.how == How::lost && struck.how == How::late;
  if (message.from != window.from || message.to != window.to || (window.how != struck.how && !is_retransmitted)) return false;
  const Time at = ((window.is_of_arrival ? message.arrived : message.sent) - trace.from) / trace.microsecond;
  return window.at <= at && at < window.until + (window.is_of_arrival ? kDeliveryMax : 0);
}

std::vector<StruckMessage> struck_messages(const Trace& trace, std::span<const MessageWindow> windows) {
  const std::vector<StruckMessage> all = windows.empty() ? std::vector<StruckMessage>() : all_struck(trace);
  std::vector<StruckMessage> found;
  for (const MessageWindow& window : windows) {
    std::set<std::size_t> lines;  // the copies of a message share its line
    StruckMessage first;
    for (const StruckMessage& one : all) {
      if (is_hit_by(window, trace, one) && lines.insert(trace.messages[one.message].line).second) first = one;
    }
    for (std::size_t i = 0; i < trace.messages.size() && window.how == How::late && !lines.empty(); ++i) {
      if (is_hit_by(window, trace, {i, How::late}))
        lines.insert(trace.messages[i].line);  // a short delay does not show which message it has hit
    }
    if (lines.size() == 1) found.push_back(first);
  }
  const auto arrival = [&](const StruckMessage& one) { return trace.messages[one.message].arrival_line; };
  std::ranges::sort(found, [&](const StruckMessage& a, const StruckMessage& b) { return arrival(a) < arrival(b); });
  return found;
}

double usual_delay(const Trace& trace) {
  std::vector<double> delays;
  for (const Trace::Message& message : trace.messages) {
    if (!message.lost && message.arrived != kNever) delays.push_back(delay_of(message));
  }
  std::ranges::sort(delays);
  return delays.empty() ? 0 : delays[delays.size() / 4];
}

}  // namespace clio
