// Messages have the same shape if they differ only in their numbers, or, if they are binary, have the same size. A shape is periodic if
// it comes at a steady pace that the clients' calls do not explain. A message of such a shape is a heartbeat if it repeats the one
// before, or keeps the pace and differs only in what has changed every time, such as a counter. A sender may also name its message a
// heartbeat.
//
// Tested by tests/analysis/report/story_test.cpp.
#include "src/analysis/report/html/heartbeats.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <tuple>
#include <unordered_map>

#include "src/support/text/line_words.hpp"
#include "src/support/text/masked_line.hpp"

namespace clio {
namespace {

/// The last two are what the included store's nodes say all the time.
bool is_named_heartbeat(std::string_view text) {
  const std::string_view name = text.substr(0, text.find_first_of(" {"));
  return name == "heartbeat" || name == "heartbeat_ok" || name == "follows" || name == "word";
}

/// A hash of the places at which two messages of one shape differ.
std::uint64_t places_of_changes(std::string_view one, std::string_view other, bool is_binary) {
  std::uint64_t hash = 0;
  for (std::size_t at = 0; is_binary && at < std::min(one.size(), other.size()); at += 2) {
    if (one.substr(at, 2) != other.substr(at, 2)) hash = 31 * hash + at + 1;
  }
  LineWords words(one), others(other);
  for (std::size_t place = 1; !is_binary && words.next(); ++place) {
    if (!others.next() || words.word() != others.word()) hash = 31 * hash + place;
  }
  return hash;
}

void mark_periodic(Trace& trace, const std::vector<Time>& calls) {
  constexpr std::size_t kShapeBytesMax = 300, kBeatsMin = 2;
  struct Last {
    std::string_view content;
    Time sent = 0, pace = 0;
    std::uint64_t changes = 0;
    std::size_t counted = 0;  ///< how often in a row it has changed in that way
  };
  std::map<std::tuple<std::uint32_t, std::uint32_t, bool, std::uint64_t>, Last> lasts;  // by link, loss and shape
  std::unordered_map<std::uint64_t, std::size_t> beats;                                 // by shape
  std::vector<std::uint64_t> shapes;
  for (Trace::Message& message : trace.messages) {
    const std::string_view content = message.body != 0 ? trace.bodies[message.body] : trace.texts[message.text];
    const std::uint64_t shape = shapes.emplace_back(message.is_binary ? content.size() : pattern_hash(content.substr(0, kShapeBytesMax)));
    const auto [entry, is_first] = lasts.try_emplace({message.from, message.to, message.lost, shape});
    Last& last = entry->second;
    const Time pace = is_first ? 0 : message.sent / 2 - last.sent / 2;  // halved, so that no trace can overflow it
    const bool is_steady = pace > 2000 * trace.microsecond && std::abs(pace - last.pace) < pace / 10;
    const bool repeats = !is_first && content == last.content;
    const auto calls_between = std::ranges::upper_bound(calls, message.sent) - std::ranges::upper_bound(calls, last.sent);
    if (is_steady && (calls_between == 0 || (repeats && calls_between > 1 && std::abs(pace - last.pace) < pace / 200))) ++beats[shape];
    const std::uint64_t changes = is_steady && !repeats ? places_of_changes(content, last.content, message.is_binary) : 0;
    const std::size_t counted = changes != 0 && changes == last.changes && calls_between == 0 ? last.counted + 1 : 0;
    message.is_heartbeat = repeats || counted > kBeatsMin;
    last = {content, message.sent, pace, changes, counted};
  }
  for (std::size_t i = 0; i < shapes.size(); ++i) {
    Trace::Message& message = trace.messages[i];
    const bool is_unknown = trace.named && message.body == 0;  // the page has left its body out
    message.is_heartbeat = message.is_heartbeat && beats[shapes[i]] >= kBeatsMin && !is_unknown;
  }
}

/// A node answers in order. So after a real request, it owes as many messages as it has got since its last. What it sends right after the
/// request may be an answer too.
void keep_answers(Trace& trace) {
  struct Link {
    std::size_t unanswered = 0, owed = 0;
    Time answers_until = -kNever;
  };
  std::vector<std::tuple<std::size_t, Trace::Message*, bool>> steps;  // a line of the trace, its message, and whether that is real
  for (Trace::Message& message : trace.messages) {
    if (message.is_handshake) continue;
    steps.emplace_back(message.line, &message, !message.is_heartbeat);
    if (!message.lost && message.arrived != kNever) steps.emplace_back(message.arrival_line, &message, !message.is_heartbeat);
  }
  std::ranges::sort(steps);
  std::map<std::pair<std::uint32_t, std::uint32_t>, Link> links;  // by the node that answers, and the one that asks
  for (const auto& [line, message, is_real] : steps) {
    if (line != message->line) {
      Link& link = links[{message->to, message->from}];
      ++link.unanswered;
      if (is_real) link = {link.unanswered, link.unanswered, message->arrived + 20'000 * trace.microsecond};
    } else if (Link& link = links[{message->from, message->to}]; link.owed > 0) {
      message->is_heartbeat = false;
      if (!message->lost) link.unanswered = --link.owed;
    } else {
      link.unanswered = 0;
      if (message->sent <= link.answers_until) message->is_heartbeat = false;
    }
  }
}

}  // namespace

void find_heartbeats(Trace& trace, const History& history) {
  std::vector<Time> calls;
  for (std::size_t i = 0; i < history.size() && history.timed(); ++i) calls.push_back(history.call(id_at<OpId>(i)));
  std::ranges::sort(calls);
  mark_periodic(trace, calls);
  keep_answers(trace);
  for (Trace::Message& message : trace.messages)
    message.is_heartbeat = message.is_heartbeat || is_named_heartbeat(trace.texts[message.text]);
}

}  // namespace clio
