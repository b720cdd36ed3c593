// The events of a Jepsen history, paired.
//
// Invariant: an operation is open from its :invoke to the next event of its process; there is at most one open operation of a process.
// Cost: constant for each event. Memory: 136 bytes an operation.
// Tested by tests/adapters/jepsen_events_test.cpp, jepsen_history_test.cpp, malformed_test.cpp and tests/fuzz/.
#include "adapters/formats/jepsen/log.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

#include "adapters/formats/jepsen/values.hpp"
#include "adapters/load/refused.hpp"

namespace clio::jepsen {
namespace {

using edn::Lexer;
using edn::Syntax;
using edn::Token;

constexpr std::size_t kSampleOperations = 4096;  // after so many the number of the rest is estimated

std::uint32_t line_number(std::size_t line) {
  return static_cast<std::uint32_t>(std::min<std::size_t>(line, std::numeric_limits<std::uint32_t>::max()));
}

/// A form as the text of an annotation: of a string and a name what it says, of anything else how it is written.
std::string text_of(const Span& span, std::string_view text, Syntax syntax) {
  if (span.absent()) return {};
  Lexer lexer(span.of(text), syntax);
  switch (lexer.next()) {
    case Token::nil: return {};
    case Token::string:
    case Token::keyword: return std::string(lexer.text());
    default: return std::string(span.of(text));
  }
}

/// The form of an :f, with its colon or quotes.
bool names_final_read(std::string_view name) {
  constexpr std::size_t kLength = 10;
  return name.size() > kLength && name.size() <= kLength + 2 &&
         (name.substr(1, kLength) == "final-read" || name.substr(1, kLength) == "read-final");
}

/// Whether a client may have done this: an operation of an object, or a transaction, whose :f may be missing.
bool may_be_clients(const Event& event) {
  return event.function == Function::none ? !event.value.absent() : event.function != Function::other;
}

}  // namespace

std::string LogBuilder::field_text(std::string_view name) const {
  return syntax_ == Syntax::edn ? ":" + std::string(name) : Value(std::string(name)).to_json();
}

std::string LogBuilder::type_text(const Event& event) const {
  static constexpr std::array<std::string_view, 4> kNames{"invoke", "ok", "fail", "info"};
  return field_text(kNames[static_cast<std::size_t>(*event.type)]);
}

std::string LogBuilder::whose(const Event& event) const {
  return event.process       ? "process " + std::to_string(*event.process)
         : event.who.empty() ? std::string("no process")
                             : "process " + event.who;
}

/// A client with a name does what clients do; its open operation may end in any way.
bool LogBuilder::is_client(const Event& event) {
  if (event.who.empty()) return true;
  if (event.who.contains("nemesis")) return false;
  if (may_be_clients(event) || (event.type && *event.type != Type::info)) return true;
  const auto known = name_ids_.find(event.who);
  if (known != name_ids_.end() && named_.running(known->second) != events::kNoOperation) return true;
  not_clients_.try_emplace(event.who, event.line);
  return false;
}

void LogBuilder::take(const Event& event) {
  ++position_;
  if (event.index) {
    if (last_index_ && *event.index <= *last_index_ && log_.index_line == 0) log_.index_line = line_number(event.line);
    last_index_ = event.index;
    log_.indexed = true;
  }
  if (event.time && *event.time == kNever)
    return error(event.line, "found the time " + std::to_string(kNever) + "; expected a smaller integer");
  const Time before = last_time_;
  if (event.time) last_time_ = *event.time;
  if (!is_client(event)) return annotate(event);
  if (!event.trouble.empty()) return error(event.line, event.trouble);
  if (!event.type && event.function == Function::none && event.value.absent())
    return error(event.line, "found an event without " + field_text("type") + "; expected a type on every event");
  if (!event.type && first_without_type_ == 0) first_without_type_ = event.line;
  std::size_t& first = event.process || !event.who.empty() ? first_with_process_ : first_without_process_;
  if (first == 0) first = event.line;
  if (event.process) greatest_process_ = std::max(greatest_process_, *event.process);
  ++log_.events;
  if (event.time) {
    ++log_.events_timed;
    if (*event.time == -1) ++log_.minus_ones;
    if (log_.events_timed == 1) log_.latest = *event.time;
    log_.earliest = std::min(log_.earliest, *event.time);
    log_.latest = std::max(log_.latest, *event.time);
    const bool invokes = event.type == Type::invoke;
    if (*event.time < before) log_.sorted = false;
    if (invokes && answered_ && last_answer_ == *event.time) log_.ties = true;
    if (!invokes) answered_ = true, last_answer_ = *event.time;
  }
  const Process process = process_of(event);
  if (event.type == Type::invoke)
    invoke(event, process);
  else
    complete(event, process);
}

void LogBuilder::annotate(const Event& event) {
  const std::string function = text_of(event.name, text_, syntax_), value = text_of(event.value, text_, syntax_),
                    node = text_of(event.node, text_, syntax_);
  log_.nemesis.take({.begins = event.type == Type::invoke,
                     .time = event.time.value_or(last_time_),
                     .position = static_cast<Time>(position_),
                     .function = function,
                     .value = value,
                     .node = node.empty() ? Value() : Value(node)});
}

LogBuilder::Process LogBuilder::process_of(const Event& event) {
  if (event.process) return {Recorded::By::number, *event.process};
  if (event.who.empty()) return {Recorded::By::nobody, 0};
  auto known = name_ids_.find(event.who);
  if (known == name_ids_.end()) {
    known = name_ids_.emplace(event.who, static_cast<std::uint32_t>(log_.names.size())).first;
    log_.names.push_back(event.who);
  }
  return {Recorded::By::name, known->second};
}

/// Adds an operation that begins with the event.
Recorded& LogBuilder::begin(const Event& event, const Process& process) {
  const auto position = static_cast<std::int64_t>(log_.operations.size());
  if (position == kSampleOperations && !event.name.absent()) {  // too much costs addresses, growing by doubling costs memory
    const double rest = static_cast<double>(text_.size()) / static_cast<double>(event.name.begin);
    log_.operations.reserve(static_cast<std::size_t>(kSampleOperations * rest * 1.1));
  }
  Recorded& recorded = log_.operations.emplace_back();
  recorded.process = process.by == Recorded::By::nobody ? position : process.number;
  recorded.by = process.by;
  recorded.function = event.function;
  recorded.line = line_number(event.line);
  recorded.called_at = position_;
  recorded.call = event.time.value_or(0);
  recorded.name = event.name;
  recorded.key = event.key;
  recorded.asked = event.value;
  recorded.final = event.final.value_or(false) || names_final_read(event.name.of(text_));
  log_.says_final = log_.says_final || event.final.has_value() || recorded.final;
  return recorded;
}

void LogBuilder::end(Recorded& recorded, const Event& event) {
  const Type type = event.type.value_or(Type::ok);
  recorded.outcome = type == Type::ok ? Outcome::ok : type == Type::fail ? Outcome::fail : Outcome::info;
  recorded.error = event.error;
  recorded.error_is_code = event.error_is_code;
  recorded.has_error = event.has_error;
  recorded.line_completed = line_number(event.line);
  recorded.returned_at = position_;
  recorded.response = event.time.value_or(0);
  recorded.answered = event.value;
  recorded.final = recorded.final || event.final.value_or(false);
  log_.says_final = log_.says_final || event.final.has_value();
  recorded.repeats = event.value.of(text_) == recorded.asked.of(text_);  // now, while both are near
}

void LogBuilder::invoke(const Event& event, const Process& process) {
  invoked_ = true;
  const auto position = static_cast<std::uint32_t>(log_.operations.size());
  if (position + 1 >= index(kNoOp)) return error(event.line, "found more than 4294967294 operations; expected fewer in one history");
  if (process.by == Recorded::By::nobody) {
    if (without_process_.invoke(position).fault != events::Fault::none) {
      return error(event.line, "found more than " + std::to_string(events::ByContent::kRunningMax) +
                                   " concurrent operations without a process; expected " + field_text("process") + " on each event");
    }
  } else if (const events::Match match = pairing_of(process).invoke(process.number, position); match.fault != events::Fault::none) {
    Recorded& open = log_.operations[match.operation];
    if (open.function == Function::drain && (event.function == Function::dequeue || event.function == Function::pop)) {
      open.outcome = Outcome::fail;  // of itself it took out nothing
      draining_.emplace(process.by, process.number);
    } else {
      error(event.line, whose(event) + " invokes an operation while its operation in line " + std::to_string(open.line) +
                            " has not completed; expected " + field_text("ok") + ", " + field_text("fail") + " or " + field_text("info") +
                            " first");
    }
  }
  begin(event, process);
}

bool LogBuilder::same_function(const Recorded& recorded, const Event& event) const {
  const bool by_name = event.function == Function::other || event.function == Function::call;
  return recorded.function == event.function && (!by_name || recorded.name.of(text_) == event.name.of(text_));
}

std::string LogBuilder::about_unpaired(const Event& event, const Process& process, events::Fault fault) const {
  const std::string found = "found " + (event.type ? type_text(event) : "an event") + " from " + whose(event) + ", which ";
  if (process.by != Recorded::By::nobody) return found + "has no running operation; expected " + field_text("invoke") + " first";
  if (fault == events::Fault::ambiguous)
    return found + "matches several of the running operations; expected " + field_text("process") + " on each event";
  return found + "matches none of the " + std::to_string(without_process_.running()) + " running operations; expected its " +
         field_text("invoke") + " first";
}

void LogBuilder::complete(const Event& event, const Process& process) {
  const auto fits = [&](std::uint32_t position) {
    const Recorded& recorded = log_.operations[position];
    return same_function(recorded, event) &&
           (without_process_.running() == 1 || event.function == Function::read || recorded.asked.of(text_) == event.value.of(text_));
  };
  const events::Match match =
      process.by == Recorded::By::nobody ? without_process_.complete(fits) : pairing_of(process).complete(process.number);
  if (event.function == Function::drain && draining_.erase({process.by, process.number}) != 0) {
    if (event.type == Type::ok) mark_drained(process);
    return;
  }
  if (match.fault != events::Fault::none) return error(event.line, about_unpaired(event, process, match.fault));
  if (match.operation == events::kNoOperation) return complete_uncalled(event, process);
  Recorded& recorded = log_.operations[match.operation];
  if (!same_function(recorded, event)) {
    const auto named = [&](const Span& name) { return name.absent() ? "no " + field_text("f") : shown(name.of(text_)); };
    return error(event.line, "found " + (event.type ? type_text(event) : "an event") + " with " + named(event.name) + "; expected " +
                                 named(recorded.name) + ", which " + whose(event) + " invoked in line " + std::to_string(recorded.line));
  }
  if (!event.key.absent() && event.key.of(text_) != recorded.key.of(text_)) {
    const std::string called = text_of(recorded.key, text_, syntax_), completed = text_of(event.key, text_, syntax_);
    if (called.empty() && !completed.empty()) log_.members.push_back({position_, "key", event.key});
    if (!called.empty() && !completed.empty() && called != completed) {
      return error(event.line, "found the key " + shown(event.key.of(text_)) + "; expected " + shown(recorded.key.of(text_)) +
                                   ", the key that " + whose(event) + " used in the invocation in line " + std::to_string(recorded.line));
    }
  }
  end(recorded, event);
}

/// The dequeues that a process has recorded since it began to drain are final.
void LogBuilder::mark_drained(const Process& process) {
  for (auto recorded = log_.operations.rbegin(); recorded != log_.operations.rend(); ++recorded) {
    if (recorded->by != process.by || recorded->process != process.number) continue;
    if (recorded->function == Function::drain) return;
    recorded->final = true;
  }
}

/// It may have been called at any time since its process last answered.
void LogBuilder::complete_uncalled(const Event& event, const Process& process) {
  if (log_.operations.size() + 1 >= index(kNoOp))
    return error(event.line, "found more than 4294967294 operations; expected fewer in one history");
  Recorded& recorded = begin(event, process);
  recorded.called = false;
  recorded.called_at = 0;
  end(recorded, event);
}

/// What only a file of completions alone may leave out.
void LogBuilder::settle_mixtures() {
  if (invoked_ && first_without_type_ != 0)
    error(first_without_type_, "found an event without " + field_text("type") + "; expected a type on every event");
  if (first_with_process_ == 0 || first_without_process_ == 0) return;
  if (invoked_) {
    const std::size_t later = std::max(first_with_process_, first_without_process_),
                      earlier = std::min(first_with_process_, first_without_process_);
    error(later, later == first_with_process_ ? "found an event with " + field_text("process") + ", but the event in line " +
                                                    std::to_string(earlier) + " has none; expected processes on all events or on none"
                                              : "found an event without " + field_text("process") + ", but the event in line " +
                                                    std::to_string(earlier) + " has one; expected processes on all events or on none");
    return;
  }
  const std::int64_t free = greatest_process_ < std::numeric_limits<std::int64_t>::max() / 2 ? greatest_process_ + 1 : 0;
  for (Recorded& recorded : log_.operations) {
    if (recorded.by == Recorded::By::nobody) recorded.process += free;
  }
}

/// Somebody with a name of whose operations Clio knows none, where it knows those of others, is another nemesis.
void LogBuilder::take_out_who_is_no_client() {
  if (log_.names.empty()) return;
  const auto known = [](const Recorded& recorded) { return recorded.function != Function::other; };
  std::vector<bool> client(log_.names.size(), false);
  bool others = false;
  for (const Recorded& recorded : log_.operations) {
    others |= known(recorded);
    if (recorded.by == Recorded::By::name && known(recorded)) client[static_cast<std::size_t>(recorded.process)] = true;
  }
  if (!others) return;
  const auto is_none = [&](const Recorded& recorded) {
    return recorded.by == Recorded::By::name && !client[static_cast<std::size_t>(recorded.process)];
  };
  for (const Recorded& recorded : log_.operations) {
    if (!is_none(recorded)) continue;
    not_clients_.try_emplace(log_.names[static_cast<std::size_t>(recorded.process)], recorded.line);
    const std::string function = text_of(recorded.name, text_, syntax_);
    log_.nemesis.take({.begins = true,
                       .time = recorded.call,
                       .position = recorded.called_at,
                       .function = function,
                       .value = text_of(recorded.asked, text_, syntax_),
                       .node = {}});
    if (recorded.outcome == Outcome::open) continue;
    log_.nemesis.take({.begins = false,
                       .time = recorded.response,
                       .position = recorded.returned_at,
                       .function = function,
                       .value = text_of(recorded.answered, text_, syntax_),
                       .node = {}});
  }
  std::erase_if(log_.operations, is_none);
}

Result<Log, std::vector<InputError>> LogBuilder::finish() && {
  if (!full()) settle_mixtures();
  if (!errors_.empty()) {
    // A fault comes last; what it says is nearer to the beginning of the trouble than what follows from it.
    std::ranges::stable_sort(errors_, [](const InputError& a, const InputError& b) { return a.line < b.line; });
    return refused(std::move(errors_), errors_max_);
  }
  take_out_who_is_no_client();
  for (const auto& [name, line] : not_clients_) {
    add_reader_note(log_, "the process " + shown(name) + " performs no client operations (first in line " + std::to_string(line) +
                              ") and is treated as a nemesis");
  }
  log_.called = invoked_ || log_.operations.empty();
  return std::move(log_);
}

}  // namespace clio::jepsen
