// Tested by tests/analysis/report/story_test.cpp.
#include "src/analysis/report/html/struck_messages.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <tuple>

namespace clio {
namespace {

using How = StruckMessage::How;
using Link = std::pair<std::uint32_t, std::uint32_t>;

constexpr std::size_t kShownMax = 3, kListedShownMax = 4;
constexpr double kSlowerThanUsual = 4;
constexpr Time kDeliveryMax = 2000;  // in microseconds: a copy arrives once the program that caused it has yielded

double delay_of(const Trace::Message& message) { return static_cast<double>(message.arrived) - static_cast<double>(message.sent); }

bool is_among(const Trace::Message& message, std::span<const std::size_t> lines) {
  return std::find(lines.begin(), lines.end(), message.line) != lines.end();
}

std::vector<Time> changes_of_leader(const Trace& trace) {
  std::vector<Time> times;
  for (const Trace::Note& note : trace.notes) {
    if (note.leads == 1) times.push_back(note.at);
  }
  return times;
}

/// By message: true if a newer message of its link arrived first.
std::vector<bool> overtaken_messages(const Trace& trace) {
  std::vector<bool> overtaken(trace.messages.size());
  std::map<Link, Time> first_arrival;
  for (std::size_t i = trace.messages.size(); i-- > 0;) {
    const Trace::Message& message = trace.messages[i];
    if (message.lost || message.is_handshake) continue;
    Time& of_newer = first_arrival.try_emplace({message.from, message.to}, kNever).first->second;
    overtaken[i] = of_newer < message.arrived;
    of_newer = std::min(of_newer, message.arrived);
  }
  return overtaken;
}

std::vector<StruckMessage> all_struck(const Trace& trace, Time failed_at, std::span<const MessageWindow> windows) {
  const std::vector<bool> overtaken = overtaken_messages(trace);
  const std::vector<Time> changes = changes_of_leader(trace);
  const double slow = kSlowerThanUsual * usual_delay(trace);
  std::set<std::size_t> lines;
  std::vector<StruckMessage> all;
  for (std::size_t i = 0; i < trace.messages.size(); ++i) {
    const Trace::Message& message = trace.messages[i];
    const bool is_copy = !lines.insert(message.line).second || message.line == message.arrival_line;
    const auto delays_it = [&](const MessageWindow& window) { return is_hit_by(window, trace, {i, How::late}); };
    const bool is_delayed = !is_copy && message.arrived != kNever && std::any_of(windows.begin(), windows.end(), delays_it);
    if (message.is_handshake || (message.lost || is_delayed ? message.sent : message.arrived) > failed_at) continue;
    const auto change = std::upper_bound(changes.begin(), changes.end(), message.sent);
    const bool crosses_change = change != changes.end() && *change < message.arrived;
    const bool crosses_restart = message.sender_restart != 0 || message.receiver_restart != 0;
    if (message.lost || is_copy) {
      all.push_back({i, message.lost ? How::lost : How::repeated});
    } else if (delay_of(message) > slow && (is_delayed || overtaken[i] || crosses_change || crosses_restart)) {
      all.push_back({i, How::late});
    }
  }
  return all;
}

std::vector<StruckMessage> hit_by_windows(const Trace& trace, const std::vector<StruckMessage>& all, std::span<const MessageWindow> windows,
                                          std::span<const std::size_t> carriers) {
  std::map<std::size_t, StruckMessage> by_message;
  for (const MessageWindow& window : windows) {
    std::vector<StruckMessage> hit;
    std::copy_if(all.begin(), all.end(), std::back_inserter(hit), [&](const StruckMessage& one) { return is_hit_by(window, trace, one); });
    if (hit.size() == 1) hit.front().is_needed = window.is_needed;
    for (const StruckMessage& one : hit) by_message.emplace(one.message, one);
  }
  std::set<std::pair<Link, std::string_view>> repeated;  // with the body
  std::vector<StruckMessage> hit;
  for (const auto& [place, one] : by_message) {
    const Trace::Message& message = trace.messages[place];
    if (one.how != How::repeated || repeated.emplace(Link{message.from, message.to}, trace.bodies[message.body]).second) hit.push_back(one);
  }
  std::stable_partition(hit.begin(), hit.end(),
                        [&](const StruckMessage& one) { return one.is_needed || is_among(trace.messages[one.message], carriers); });
  hit.resize(std::min(hit.size(), kListedShownMax));
  return hit;
}

/// Returns at most one message for each link and kind of fault, because a sender usually repeats what did not arrive.
std::vector<StruckMessage> most_telling(const Trace& trace, std::vector<StruckMessage> all, std::span<const std::size_t> carriers) {
  const auto rank = [&](const StruckMessage& one) {
    const Trace::Message& message = trace.messages[one.message];
    return std::tuple(is_among(message, carriers), one.how != How::lost, message.arrived, message.sent);
  };
  const auto is_heartbeat = [&](const StruckMessage& one) { return trace.messages[one.message].is_heartbeat; };
  all.erase(std::remove_if(all.begin(), all.end(), is_heartbeat), all.end());
  std::stable_sort(all.begin(), all.end(), [&](const StruckMessage& a, const StruckMessage& b) { return rank(a) > rank(b); });
  const bool has_carrier = !all.empty() && std::get<0>(rank(all.front()));
  std::set<std::pair<Link, How>> told;
  std::vector<StruckMessage> some;
  for (const StruckMessage& one : all) {
    const Trace::Message& message = trace.messages[one.message];
    if (has_carrier && one.how == How::lost && !std::get<0>(rank(one))) continue;  // a crash or a partition loses many others
    if (some.size() < kShownMax && told.emplace(Link{message.from, message.to}, one.how).second) some.push_back(one);
  }
  return some;
}

std::optional<std::size_t> next_log_line(const Trace& trace, const Trace::Message& message, Time failed_at) {
  for (std::size_t i = 0; i < trace.notes.size() && trace.notes[i].at <= failed_at; ++i) {
    const Trace::Note& note = trace.notes[i];
    if (note.node == message.to && note.line > message.arrival_line && trace.texts[note.what] == "logged") return i;
  }
  return std::nullopt;
}

}  // namespace

bool is_hit_by(const MessageWindow& window, const Trace& trace, const StruckMessage& struck) {
  const Trace::Message& message = trace.messages[struck.message];
  const bool is_retransmitted = window.how == How::lost && struck.how == How::late;
  if (message.from != window.from || message.to != window.to || (window.how != struck.how && !is_retransmitted)) return false;
  const Time at = ((window.is_of_arrival ? message.arrived : message.sent) - trace.from) / trace.microsecond;
  return window.at <= at && at < window.until + (window.is_of_arrival ? kDeliveryMax : 0);
}

std::vector<std::size_t> likely_carriers(const History& history, const FollowedValues& followed, const Trace& trace) {
  constexpr std::size_t kLinesMax = 64;
  std::vector<std::size_t> lines;
  lines.reserve(followed.carriers.size());
  for (const FollowedValues::Carrier& carrier : followed.carriers) lines.push_back(carrier.line);
  for (const Trace::Message& message : trace.messages) {
    const auto is_in_progress = [&](OpId update) {
      return history.status(update) == Status::ok && history.call(update) <= message.sent && message.sent <= history.response(update);
    };
    if (!message.lost || message.is_heartbeat || lines.size() >= kLinesMax) continue;
    if (std::any_of(followed.updates.begin(), followed.updates.end(), is_in_progress)) lines.push_back(message.line);
  }
  return lines;
}

StruckMessages struck_messages(const Trace& trace, Time failed_at, std::span<const MessageWindow> windows,
                               std::span<const std::size_t> carriers) {
  const std::vector<StruckMessage> all = all_struck(trace, failed_at, windows);
  std::vector<StruckMessage> shown = hit_by_windows(trace, all, windows, carriers);
  const bool has_listed = !shown.empty();
  for (const StruckMessage& one : most_telling(trace, all, carriers)) {
    const bool is_shown = std::any_of(shown.begin(), shown.end(), [&](const StruckMessage& other) { return other.message == one.message; });
    if (!is_shown && (!has_listed || is_among(trace.messages[one.message], carriers))) shown.push_back(one);
  }
  for (StruckMessage& one : shown) one.next_log = next_log_line(trace, trace.messages[one.message], failed_at);
  const auto is_earlier = [&](const StruckMessage& a, const StruckMessage& b) {
    return trace.messages[a.message].arrival_line < trace.messages[b.message].arrival_line;
  };
  std::sort(shown.begin(), shown.end(), is_earlier);
  const std::size_t others = all.size() - shown.size();
  return {std::move(shown), others};
}

double usual_delay(const Trace& trace) {
  std::vector<double> delays;
  for (const Trace::Message& message : trace.messages) {
    if (!message.lost && message.arrived != kNever) delays.push_back(delay_of(message));
  }
  std::sort(delays.begin(), delays.end());
  return delays.empty() ? 0 : delays[delays.size() / 4];
}

}  // namespace clio
