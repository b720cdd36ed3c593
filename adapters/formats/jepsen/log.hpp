#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "adapters/edn/lexer.hpp"
#include "adapters/events/pairing.hpp"
#include "adapters/formats/jepsen/event.hpp"
#include "adapters/formats/jepsen/nemesis.hpp"
#include "checker/history/history.hpp"

namespace clio::jepsen {

/// What is known of an operation from its completion.
enum class Outcome : std::uint8_t { open, ok, fail, info };

/// An operation of a client: its invocation and its completion, as far as the file has them.
struct Recorded {
  enum class By : std::uint8_t { number, name, nobody };
  std::int64_t process = 0;  ///< its number; a name's position in Log::names; where nobody is named, a number of its own
  By by = By::number;
  bool called = true;    ///< false: there is no invocation, and `asked` is what was answered
  bool element = false;  ///< `answered` is one of several values that a drain returned
  bool repeats = false;  ///< `answered` is the same text as `asked`
  bool final = false;    ///< it is a final read, if it is a read or a dequeue
  Function function = Function::none;
  Outcome outcome = Outcome::open;
  Error error = Error::none;
  bool error_is_code = false, has_error = false;
  std::uint32_t line = 0, line_completed = 0;    ///< where the events begin
  std::uint32_t called_at = 0, returned_at = 0;  ///< 1-based positions among the events of the file; 0: before all of them
  Time call = 0, response = 0;                   ///< :time of the two events; after hand_out_times() what the history says
  Span name, key;                                ///< :f and :key of the invocation
  Span asked, answered;                          ///< :value of the two events
};

/// A member of an event that only a user's object has a use for: a further argument, or the answer in :result.
struct FurtherMember {
  std::uint32_t position = 0;  ///< of the event
  std::string name;
  Span value;
};

/// A file's operations, in order of their first events.
struct Log {
  std::vector<Recorded> operations;
  std::vector<std::string> names;      ///< of processes that have one
  std::size_t events = 0;              ///< of clients
  std::size_t events_timed = 0;        ///< of these, with a :time
  std::size_t minus_ones = 0;          ///< of these, with -1
  Time earliest = kNever, latest = 0;  ///< :time of clients' events, where one has any
  bool called = true;                  ///< false: no operation has an invocation, and nothing is known of real time
  bool sorted = true;                  ///< events stand in the order of their times
  bool ties = false;                   ///< and some call comes at the time of an earlier answer
  std::uint32_t index_line = 0;        ///< where an :index is no greater than the one before; 0: nowhere
  bool drained = false;                ///< some operations are parts of one drain (drains.hpp)
  bool says_final = false;             ///< some event says whether it is a final read
  bool indexed = false;                ///< some event has an :index
  std::optional<TimeUnit> time_unit;   ///< where the file shows it: by a fraction, or by the name of the member
  Nemesis nemesis;                     ///< what it did
  std::vector<std::string> notes;      ///< for the history's header
  std::vector<FurtherMember> members;  ///< by position
  CodedNotes coded_notes = {};         ///< as in Header
  // Only the deprecated read_log() fills these two.
  std::vector<Annotation> annotations = {};
  bool processes = true;  ///< false: no event names a process

  [[nodiscard]] bool timed() const { return events != 0 && events == events_timed; }
};

/// Makes operations of events, which events/pairing.hpp pairs.
///
/// A process has one open operation at most. Its first completions may lack their invocations, as where a file begins within a run or has
/// completions alone. Where events name no process, a completion belongs to the only operation that runs, or to the only one that did what
/// it says. Events of :nemesis, and of whoever has a name and does nothing that clients do, become annotations.
class LogBuilder {
 public:
  /// `text` is what the spans of events lie in. Precondition: it is UTF-8 and outlives the builder.
  LogBuilder(std::string_view text, edn::Syntax syntax, std::size_t errors_max) : text_(text), syntax_(syntax), errors_max_(errors_max) {}

  void take(const Event& event);
  void pass() { ++position_; }  ///< by an event that is wrong in itself
  void error(std::size_t line, std::string message) { errors_.push_back({line, std::move(message)}); }
  [[nodiscard]] std::size_t error_count() const { return errors_.size(); }
  [[nodiscard]] bool full() const { return errors_max_ != 0 && errors_.size() >= errors_max_; }
  [[nodiscard]] std::uint32_t positions() const { return position_; }  ///< events so far

  /// The log, or the errors in the order of their lines. The builder is spent afterwards.
  [[nodiscard]] Result<Log, std::vector<InputError>> finish() &&;

  [[nodiscard]] std::string field_text(std::string_view name) const;  ///< :name or "name"

 private:
  struct Process {
    Recorded::By by;
    std::int64_t number;  ///< or the name's position
  };

  [[nodiscard]] bool is_client(const Event& event);
  void annotate(const Event& event);
  Process process_of(const Event& event);
  void invoke(const Event& event, const Process& process);
  void complete(const Event& event, const Process& process);
  void mark_drained(const Process& process);
  void complete_uncalled(const Event& event, const Process& process);
  Recorded& begin(const Event& event, const Process& process);
  void end(Recorded& recorded, const Event& event);
  [[nodiscard]] bool same_function(const Recorded& recorded, const Event& event) const;
  [[nodiscard]] std::string about_unpaired(const Event& event, const Process& process, events::Fault fault) const;
  events::ByProcess& pairing_of(const Process& process) { return process.by == Recorded::By::name ? named_ : numbered_; }
  void settle_mixtures();
  void take_out_who_is_no_client();
  [[nodiscard]] std::string whose(const Event& event) const;
  [[nodiscard]] std::string type_text(const Event& event) const;

  std::string_view text_;
  edn::Syntax syntax_;
  std::size_t errors_max_;
  std::vector<InputError> errors_;
  Log log_;
  std::uint32_t position_ = 0;
  std::optional<std::int64_t> last_index_;
  Time last_time_ = 0, last_answer_ = 0;
  bool answered_ = false;
  std::size_t first_with_process_ = 0, first_without_process_ = 0, first_without_type_ = 0;  ///< lines
  std::int64_t greatest_process_ = -1;
  bool invoked_ = false;
  std::map<std::string, std::uint32_t, std::less<>> name_ids_;
  static constexpr events::Rules kRules{.busy = events::Rules::Busy::refused, .orphan = events::Rules::Orphan::allowed_at_first};
  events::ByProcess numbered_{kRules}, named_{kRules};
  events::ByContent without_process_{kRules};
  std::set<std::pair<Recorded::By, std::int64_t>> draining_;     ///< processes whose drain consists of dequeues that they record
  std::map<std::string, std::size_t, std::less<>> not_clients_;  ///< names taken for a nemesis, with a line
};

}  // namespace clio::jepsen
