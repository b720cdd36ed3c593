// Simulates one atomic object. Each request takes effect at one moment between its call and its response; a timed-out one may do so a
// little later, or never. Then one fault changes an answer or an effect. Only verdicts of the checker are used here, no explanations.
//
// Two different faults can give the very same history, and no explanation can be right about both. Such a history counts for one of them
// and is marked `ambiguous` for the other:
//  1. A stale read, or the only read of a doubled append, shows the value of an update that failed just then. It counts as a dirty read.
//  2. A lost write leaves a linearizable history once one of the reads that miss it is removed. It counts as a stale read.
//  3. A stale or dirty read is right if a pending update took effect early, and then one later read is stale. It counts for that read.
//  4. Either of two appends of the same element can be the lost one. It counts for neither.
// Rules 2 to 4 allow a timed-out request no longer delay than the simulation does. Histories that are merely hard to explain are kept.
#include "tests/checker/evidence/planted_faults.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <string>

#include "checker/check.hpp"
#include "tests/oracle/dice.hpp"

namespace clio::test {
namespace {

class FaultyRun {
 public:
  FaultyRun(const FaultyStore& store, std::uint64_t seed) : store_(store), dice_(seed) {
    schedule();
    execute();
  }

  std::optional<FaultyHistory> planted() && {
    if (!plant()) return std::nullopt;
    const std::vector<Request> recorded = by_call(requests_);
    FaultyHistory result{.history = build(recorded)};
    if (linearizable(result.history)) return std::nullopt;
    for (std::size_t i = 0; i < recorded.size(); ++i) {
      if (recorded[i].culprit) result.culprits.push_back(id_at<OpId>(i));
      if (recorded[i].doubled) result.doubled = id_at<OpId>(i);
    }
    result.ambiguous = ambiguous();
    return result;
  }

 private:
  using State = std::vector<std::int64_t>;  // a register holds at most one element; a set is sorted
  using Positions = std::vector<std::size_t>;

  static constexpr int kClients = 5;
  static constexpr Time kDurationMax = 60;  // of a request that is answered
  static constexpr Time kPauseMax = 40;
  static constexpr Time kDelayMax = 150;  // from the call of a timed-out request to its effect, and from an append to its retry
  static constexpr Time kJustBefore = 30;
  static constexpr std::size_t kLagMax = 4;  // of a stale read, in changes of its key

  struct Request {
    Kind kind = Kind::read;
    Status status = Status::ok;
    int process = 0;
    std::size_t key = 0;
    std::int64_t value = 0, expected = 0;
    Time call = 0, effect = 0, response = 0;
    bool arrives = true;  // false: it has no effect
    bool retry = false;   // the second copy of an append, which no client records
    bool culprit = false, doubled = false;
    State found = {};  // the state of its key just before its effect

    [[nodiscard]] bool matches() const { return kind != Kind::cas || found == State{expected}; }
    [[nodiscard]] bool applied() const { return kind != Kind::read && arrives && matches(); }
    [[nodiscard]] bool answered_read() const { return kind == Kind::read && status == Status::ok; }
    [[nodiscard]] bool acknowledged() const { return kind != Kind::read && status == Status::ok && matches() && !retry; }

    /// The state of its key if it takes effect.
    [[nodiscard]] State after() const {
      if (kind == Kind::read || !matches()) return found;
      if (kind == Kind::write || kind == Kind::cas) return {value};
      State state = found;
      if (kind != Kind::append) std::erase(state, value);
      if (kind != Kind::remove) state.push_back(value);
      if (kind == Kind::add) std::ranges::sort(state);
      return state;
    }
  };

  [[nodiscard]] bool appends() const { return store_.object == Object::list || store_.object == Object::text; }

  // The correct store.

  Kind random_kind() {
    if (dice_.chance(50)) return Kind::read;
    if (appends()) return Kind::append;
    if (store_.object == Object::set) return dice_.chance(65) ? Kind::add : Kind::remove;
    return store_.with_cas && dice_.chance(50) ? Kind::cas : Kind::write;
  }

  std::int64_t random_value() {
    if (store_.object == Object::register_) return dice_.between(0, 4);
    if (store_.object == Object::set) return dice_.between(0, 11);
    return dice_.chance(20) ? dice_.between(0, 4) : next_element_++;
  }

  void schedule() {
    const std::int64_t count = dice_.between(100, 300);
    const std::size_t keys = 1 + dice_.below(3);
    std::array<Time, kClients> free_at{};
    std::array<int, kClients> timeouts{};  // a client goes on as a new process after each
    while (std::ssize(requests_) < count) {
      const auto client = static_cast<std::size_t>(std::ranges::min_element(free_at) - free_at.begin());
      Request request{.kind = random_kind(), .process = static_cast<int>(client) + kClients * timeouts[client], .key = dice_.below(keys)};
      if (request.kind != Kind::read) request.value = random_value();
      if (request.kind == Kind::cas) request.expected = random_value();
      request.call = free_at[client] + dice_.between(1, kPauseMax);
      request.response = request.call + dice_.between(4, kDurationMax);
      if (dice_.chance(5)) {
        request.status = Status::unknown;
        request.arrives = dice_.chance(50);
        request.response = request.call + kDelayMax;
        ++timeouts[client];
      } else if (request.kind != Kind::read && dice_.chance(6)) {
        request.status = Status::fail;
        request.arrives = false;
      }
      request.effect = dice_.between(request.call + 1, request.response - 1);
      free_at[client] = std::min(request.response, request.call + kDurationMax);
      requests_.push_back(request);
    }
  }

  /// Sorts the requests by their effects, and gives each the state that it finds.
  void execute() {
    std::ranges::stable_sort(requests_, [](const Request& a, const Request& b) { return a.effect < b.effect; });
    std::array<State, 3> states;
    for (Request& request : requests_) {
      request.found = states[request.key];
      if (request.applied()) states[request.key] = request.after();
    }
  }

  // The faults. Each sets `faulty_`, and returns false if it finds no place.

  template <class Predicate>
  [[nodiscard]] Positions where(Predicate wanted) const {
    Positions positions;
    for (std::size_t i = 0; i < requests_.size(); ++i) {
      if (wanted(requests_[i])) positions.push_back(i);
    }
    return positions;
  }

  template <class Predicate>
  bool choose(Predicate wanted) {
    const Positions positions = where(wanted);
    if (!positions.empty()) faulty_ = positions[dice_.below(positions.size())];
    return !positions.empty();
  }

  bool plant() {
    switch (store_.fault) {
      case StoreFault::stale_read: return plant_stale_read();
      case StoreFault::lost_write: return plant_lost_write();
      case StoreFault::doubled_append: return plant_doubled_append();
      case StoreFault::dirty_read: return plant_dirty_read();
    }
    return false;
  }

  bool plant_stale_read() {
    if (!choose([](const Request& request) { return request.answered_read(); })) return false;
    Request& read = requests_[faulty_];
    const Positions changes = where(
        [&](const Request& other) { return &other < &read && other.key == read.key && other.applied() && other.after() != other.found; });
    if (changes.empty()) return false;
    read.found = requests_[changes[changes.size() - 1 - dice_.below(std::min(kLagMax, changes.size()))]].found;
    read.culprit = true;
    return true;
  }

  bool plant_lost_write() {
    if (!choose([](const Request& request) { return request.acknowledged() && request.after() != request.found; })) return false;
    requests_[faulty_].arrives = false;
    requests_[faulty_].culprit = true;
    execute();
    return reads_that_miss().size() >= 2;
  }

  /// The reads that are called after the lost update has returned, and take effect before it is overwritten.
  [[nodiscard]] Positions reads_that_miss() const {
    const Request& lost = requests_[faulty_];
    Positions reads;
    for (std::size_t i = faulty_ + 1; i < requests_.size(); ++i) {
      const Request& later = requests_[i];
      if (later.key != lost.key) continue;
      if (later.applied() && !appends() && (store_.object == Object::register_ || later.value == lost.value)) break;
      if (later.answered_read() && later.call > lost.response) reads.push_back(i);
    }
    return reads;
  }

  bool plant_doubled_append() {
    if (!choose([](const Request& request) { return request.applied(); })) return false;
    Request retry = requests_[faulty_];
    retry.retry = true;
    if (dice_.chance(50)) retry.effect += dice_.between(1, kDelayMax);
    requests_[faulty_].doubled = true;
    requests_.insert(requests_.begin() + static_cast<std::ptrdiff_t>(faulty_) + 1, retry);
    execute();
    const Positions reads = reads_of_the_retry();
    Time first_response = kNever;
    for (const std::size_t read : reads) first_response = std::min(first_response, requests_[read].response);
    for (const std::size_t read : reads) requests_[read].culprit = requests_[read].call <= first_response;
    return !reads.empty();
  }

  [[nodiscard]] Positions reads_of_the_retry() const {
    const Request& retry = *std::ranges::find_if(requests_, [](const Request& request) { return request.retry; });
    return where([&](const Request& read) { return &read > &retry && read.key == retry.key && read.answered_read(); });
  }

  /// The store applies an update, a read sees it, and the store rolls it back before the next update.
  bool plant_dirty_read() {
    if (!choose([](const Request& it) { return it.status == Status::fail && it.kind != Kind::remove && it.after() != it.found; }))
      return false;
    const Request& failed = requests_[faulty_];
    const auto next_update = std::find_if(requests_.begin() + static_cast<std::ptrdiff_t>(faulty_), requests_.end(),
                                          [&](const Request& other) { return other.key == failed.key && other.applied(); });
    const Time rolled_back = next_update == requests_.end() ? kNever : next_update->effect;
    if (!choose([&](const Request& read) {
          return read.answered_read() && &read > &failed && read.effect < rolled_back && failed_just_then(failed, read);
        }))
      return false;
    requests_[faulty_].found = failed.after();
    requests_[faulty_].culprit = true;
    return true;
  }

  [[nodiscard]] static bool failed_just_then(const Request& update, const Request& read) {
    return update.status == Status::fail && update.key == read.key && update.call < read.response &&
           read.call <= update.response + kJustBefore;
  }

  // The rules at the top of this file.

  [[nodiscard]] bool ambiguous() const {
    const Request& faulty = requests_[faulty_];
    const auto later_read = [&](const Request& it) { return it.answered_read() && it.key == faulty.key && it.response > faulty.response; };
    switch (store_.fault) {
      case StoreFault::stale_read: return looks_dirty(faulty) || one_is_to_blame(where(later_read));
      case StoreFault::dirty_read: return one_is_to_blame(where(later_read));
      case StoreFault::lost_write: return one_is_to_blame(reads_that_miss()) || (appends() && twin_may_be_lost());
      case StoreFault::doubled_append: {
        const Positions reads = reads_of_the_retry();
        return reads.size() == 1 && looks_dirty(requests_[reads[0]]) && requests_[reads[0]].found.back() == faulty.value;
      }
    }
    return false;
  }

  /// Whether a dirty read gives this answer too: a failed update turns a state that the key had during the read into it.
  [[nodiscard]] bool looks_dirty(const Request& read) const {
    for (Request failed : requests_) {
      if (!failed_just_then(failed, read) || failed.kind == Kind::remove) continue;
      for (const Request& other : requests_) {
        if (other.key != read.key || other.culprit || other.response < read.call || other.call > read.response) continue;
        failed.found = other.found;
        if (failed.found != read.found && failed.after() == read.found) return true;
      }
      if (failed.kind == Kind::write && failed.after() == read.found) return true;
    }
    return false;
  }

  /// Whether removing one of these reads is enough. Removing more reads never hurts, so halving finds it.
  [[nodiscard]] bool one_is_to_blame(std::span<const std::size_t> reads) const {
    if (reads.empty() || !linearizable_without(reads)) return false;
    return reads.size() == 1 || one_is_to_blame(reads.first(reads.size() / 2)) || one_is_to_blame(reads.subspan(reads.size() / 2));
  }

  [[nodiscard]] bool twin_may_be_lost() const {
    const Request& lost = requests_[faulty_];
    const Positions twins =
        where([&](const Request& it) { return !it.culprit && it.acknowledged() && it.key == lost.key && it.value == lost.value; });
    return std::ranges::any_of(twins, [&](std::size_t twin) { return linearizable_without(std::array{twin}); });
  }

  /// Judges the faulty key. Requests that timed out long before the fault get their true outcome.
  [[nodiscard]] bool linearizable_without(std::span<const std::size_t> removed) const {
    const Request& faulty = requests_[faulty_];
    std::vector<Request> rest;
    for (std::size_t i = 0; i < requests_.size(); ++i) {
      if (requests_[i].key != faulty.key || std::ranges::contains(removed, i)) continue;
      Request& request = rest.emplace_back(requests_[i]);
      if (request.status == Status::unknown && request.response < faulty.call)
        request.status = request.applied() ? Status::ok : Status::fail;
    }
    return linearizable(build(by_call(std::move(rest))));
  }

  [[nodiscard]] static bool linearizable(const History& history) {
    return check(history, kLinearizable, {.explain = false}).answer == Answer::satisfied;
  }

  // What the clients record.

  [[nodiscard]] static std::vector<Request> by_call(std::vector<Request> requests) {
    std::erase_if(requests, [](const Request& request) { return request.retry; });
    std::ranges::stable_sort(requests, [](const Request& a, const Request& b) { return a.call < b.call; });
    return requests;
  }

  [[nodiscard]] Value answer(const State& state) const {
    if (store_.object == Object::register_) return state.empty() ? Value() : Value(state.front());
    if (store_.object != Object::text) return {Value::Array(state.begin(), state.end())};
    std::string text;
    for (const std::int64_t element : state) text += "x " + std::to_string(element) + " y";
    return {std::move(text)};
  }

  [[nodiscard]] History build(const std::vector<Request>& requests) const {
    const bool text = store_.object == Object::text;
    HistoryBuilder builder({.name = "planted", .object = store_.object, .initial = text ? Value("") : Value()});
    builder.set_timed(true);
    std::uint32_t line = 1;  // the header
    for (const Request& request : requests) {
      Operation operation{.kind = request.kind,
                          .status = request.status,
                          .success = request.status != Status::ok || request.matches(),
                          .process = builder.process(request.process),
                          .key = builder.key(Value("k" + std::to_string(request.key))),
                          .call = request.call,
                          .response = request.status == Status::unknown ? kNever : request.response,
                          .line = ++line};
      if (request.answered_read()) operation.value = builder.moved_value(answer(request.found));
      if (request.kind != Kind::read) operation.value = builder.value(text ? answer({request.value}) : Value(request.value));
      if (request.kind == Kind::cas) operation.expected = builder.value(request.expected);
      builder.add(operation);
    }
    return *std::move(builder).build();
  }

  FaultyStore store_;
  oracle::Dice dice_;
  std::vector<Request> requests_;  // in the order of their effects
  std::size_t faulty_ = 0;         // the wrong read, the lost update or the doubled append
  std::int64_t next_element_ = 5;  // smaller elements of lists and texts are repeated
};

}  // namespace

std::optional<FaultyHistory> faulty_history(const FaultyStore& store, std::uint64_t seed) { return FaultyRun(store, seed).planted(); }

}  // namespace clio::test
