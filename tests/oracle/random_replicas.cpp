// Each operation runs at one instant on one of three replicas. An update reaches each other replica at a later instant, or never. A replica
// answers by replaying the updates that have reached it, in the order of their arrival or in an order that all replicas share.
// Tested by asynchronous_agreement_test.cpp, which asks that no verdict is rare.

#include "tests/oracle/random_replicas.hpp"

#include <algorithm>
#include <array>
#include <limits>

#include "adapters/formats/native/call_line.hpp"
#include "adapters/objects/shipped.hpp"
#include "tests/oracle/reference_asynchronous.hpp"
#include "tests/oracle/simulated_object.hpp"

namespace clio::oracle {
namespace {

constexpr std::size_t kReplicaCount = 3;

class ReplicatedRun {
 public:
  ReplicatedRun(Dice& dice, const ReplicaWorkload& workload) : dice_(dice), workload_(workload) {
    plan_.object = workload.object;
    plan_.timed = dice.chance(85);
    if (plan_.timed && dice.chance(15)) plan_.uncertainty = dice.between(1, 2);
    if ((plan_.object == Object::register_ || plan_.object == Object::counter) && dice.chance(15)) plan_.initial = 1;
    distinct_ = dice.chance(50);
    keys_ = dice.chance(25) ? 2 : 1;
    longest_ = dice.between(0, 8);
    unknown_percent_ = dice.chance(50) ? 0 : 25;
    failed_percent_ = dice.chance(70) ? 0 : 15;
    delta_min_ = dice.chance(50) ? 0 : -2;
    bound_ = dice.between(0, 6);
    slow_updates_ = dice.chance(35);
    free_at_.resize(slow_updates_ ? 6 : 1 + dice.below(4));
    for (Time& time : free_at_) time = dice.between(0, 4);
  }

  History history() {
    ask_all();
    run_store();
    for (std::size_t changes = dice_.chance(55) ? 0 : 1 + dice_.below(3); changes > 0; --changes) {
      change_answer(dice_, plan_, plan_.steps[dice_.below(plan_.steps.size())], distinct_ ? static_cast<int>(plan_.steps.size()) : 2);
    }
    if (plan_.timed && dice_.chance(10)) move_times_to_the_limits();
    History history = history_of(plan_);
    if (plan_.object == Object::counter && workload_.script.empty() && dice_.chance(15)) history = with_huge_deltas(history);
    if (!workload_.script.empty()) history = native::as_calls(history, object_named_or_built_in(workload_.script)).value();
    if (workload_.script == "tally" && dice_.chance(40)) history = with_answered_sums(history);
    history = with_final_marks(std::move(history), marked_);
    return plan_.timed && dice_.chance(95) ? with_staleness(std::move(history), bound_) : std::move(history);
  }

 private:
  struct Update {
    Step step;
    std::array<Time, kReplicaCount> arrival{};
    Time rank = 0;
  };

  [[nodiscard]] static bool only_reads(Kind kind) { return kind == Kind::read || kind == Kind::contains; }

  Step& ask(Kind kind, int key, Time not_before) {
    const std::size_t process = !slow_updates_ ? dice_.below(free_at_.size()) : only_reads(kind) ? 0 : 1 + dice_.below(5);
    const int number = static_cast<int>(plan_.steps.size()) + 1;
    Step step{.kind = kind, .process = static_cast<int>(process), .key = key};
    const bool names_another = kind == Kind::remove || kind == Kind::contains;
    step.value = static_cast<int>(!distinct_ ? dice_.between(1, 2) : names_another ? dice_.between(1, std::min(number, 4)) : number);
    if (kind == Kind::erase || (kind == Kind::write && !distinct_ && dice_.chance(10))) step.value = 0;
    if (plan_.object == Object::counter) step.value = static_cast<int>(dice_.between(delta_min_, 3));
    if (kind == Kind::cas) step.expected = static_cast<int>(dice_.between(0, distinct_ ? number : 2));
    step.call = std::max(free_at_[process], not_before);
    step.response = step.call + dice_.between(0, dice_.chance(15) ? 2 * longest_ : longest_);
    if (slow_updates_) step.response = step.call + (only_reads(kind) ? dice_.between(0, 1) : dice_.between(8, 16));
    free_at_[process] = step.response + dice_.between(0, 3);  // 0: the next call touches
    if (dice_.chance(only_reads(kind) ? unknown_percent_ / 5 : unknown_percent_)) {
      step.status = Status::unknown;
    } else if (dice_.chance(failed_percent_)) {
      step.status = Status::fail;
    }
    return plan_.steps.emplace_back(step);
  }

  Kind any_kind() {
    if (workload_.growing) return dice_.chance(55) ? Kind::add : Kind::read;
    return random_kind(dice_, plan_.object);
  }

  void mark_last() { marked_.push_back(id_at<OpId>(plan_.steps.size() - 1)); }

  void ask_all() {
    const bool queue = plan_.object == Object::queue;
    const std::size_t count = workload_.steps_min + dice_.below(workload_.steps_max - workload_.steps_min + 1);
    const std::size_t closing = dice_.chance(10) ? 0 : std::min(count - 2, static_cast<std::size_t>(keys_) + dice_.below(3));
    Time end = 0;
    while (plan_.steps.size() < count - closing) {
      const Step& step = ask(any_kind(), static_cast<int>(dice_.between(0, keys_ - 1)), 0);
      end = std::max(end, step.response);
      if ((only_reads(step.kind) || step.kind == Kind::dequeue) && dice_.chance(8)) mark_last();  // most of these are early
    }
    end += dice_.chance(15) ? dice_.between(-1, 1) : dice_.between(2, 8);
    for (int key = 0; plan_.steps.size() < count; key = (key + 1) % keys_) {
      if (const Kind kind = any_kind(); !only_reads(kind) && dice_.chance(25)) {
        ask(kind, key, end).status = Status::unknown;  // it may take effect between the final reads
        continue;
      }
      const bool one_element = plan_.object == Object::set && !workload_.growing && dice_.chance(25);
      ask(queue ? Kind::dequeue : one_element ? Kind::contains : Kind::read, key, end);
      mark_last();
    }
  }

  /// The steps that take effect, in the order of their instants.
  std::vector<std::pair<Time, std::size_t>> instants() {
    std::vector<std::pair<Time, std::size_t>> found;
    for (std::size_t i = 0; i < plan_.steps.size(); ++i) {
      const Step& step = plan_.steps[i];
      if (step.status == Status::fail ? dice_.chance(90) : step.status == Status::unknown && dice_.chance(30)) continue;
      const Time latest = step.status == Status::unknown ? step.call + 20 : slow_updates_ ? step.call : step.response;
      const bool before_its_call = step.status == Status::unknown && dice_.chance(15);  // as a wrong clock would have it
      found.emplace_back(before_its_call ? step.call - dice_.between(1, 10) : dice_.between(step.call, latest), i);
    }
    std::ranges::sort(found);
    return found;
  }

  Simulated held_at(std::size_t replica, int key, Time instant, bool shared_order) {
    std::vector<Update> arrived = updates_;
    std::erase_if(arrived, [&](const Update& update) { return update.step.key != key || update.arrival[replica] > instant; });
    std::ranges::stable_sort(arrived, [&](const Update& a, const Update& b) {
      return shared_order ? a.rank < b.rank : a.arrival[replica] < b.arrival[replica];
    });
    Simulated held = initially_simulated(plan_);
    for (Update& update : arrived) answer(dice_, plan_, update.step, held);
    return held;
  }

  void run_store() {
    const bool linearizable = dice_.chance(20), one_master = linearizable || dice_.chance(50),
               shared_order = !one_master && dice_.chance(50);
    const unsigned loss_percent = !linearizable && dice_.chance(30) ? 25 : 0;
    const std::array<Time, kReplicaCount> lag{0, dice_.between(1, 6), dice_.between(1, 14)};
    sums_.resize(plan_.steps.size());
    for (const auto& [instant, i] : instants()) {
      Step& step = plan_.steps[i];
      const bool at_master = linearizable || (one_master && !only_reads(step.kind));
      const std::size_t replica = at_master ? 0 : dice_.below(kReplicaCount);
      Simulated held = held_at(replica, step.key, instant, shared_order);
      answer(dice_, plan_, step, held);
      if (plan_.object == Object::counter) sums_[i] = held.front();
      if (only_reads(step.kind) || !step.success) continue;
      Update update{.step = step, .rank = instant + dice_.between(0, 8)};
      if (step.kind == Kind::cas) update.step.kind = Kind::write;
      for (std::size_t to = 0; to < kReplicaCount; ++to) {
        update.arrival[to] = instant + (one_master ? lag[to] : to == replica ? 0 : dice_.between(0, 8));
        if (dice_.chance(loss_percent)) update.arrival[to] = kNever;
      }
      updates_.push_back(update);
    }
  }

  /// Moves the times to the lower end of their range, or to the upper end, or stretches them over all of it.
  void move_times_to_the_limits() {
    Time first = kNever, last = 0;
    for (const Step& step : plan_.steps) {
      first = std::min(first, step.call);
      last = std::max(last, step.response);
    }
    const Wide lowest = std::numeric_limits<Time>::min(), highest = kNever - 1;
    const Wide scale = dice_.chance(50) ? 1 : (highest - lowest) / (last - first + 1);
    const Wide origin = dice_.chance(50) ? lowest - first * scale : highest - last * scale;
    for (Step& step : plan_.steps) {
      step.call = static_cast<Time>(origin + step.call * scale);
      step.response = static_cast<Time>(origin + step.response * scale);
    }
    // The method `fifo` takes a dequeue for one that never returns if its response and the uncertainty add up to kNever.
    plan_.uncertainty = plan_.object == Object::queue ? 0 : static_cast<Time>(std::min(plan_.uncertainty * scale, highest));
    bound_ = static_cast<Time>(dice_.chance(15) ? highest : std::min(bound_ * scale, highest));
  }

  [[nodiscard]] static std::vector<OpId> all_of(const History& history) {
    std::vector<OpId> all;
    for (std::size_t i = 0; i < history.size(); ++i) all.push_back(id_at<OpId>(i));
    return all;
  }

  /// Multiplies every number. Each delta fits 64 bits, but a sum may not; a read then returns it wrapped around.
  [[nodiscard]] History with_huge_deltas(const History& history) {
    const std::int64_t factor = std::numeric_limits<std::int64_t>::max() / (dice_.chance(50) ? 3 : 32);
    Header header = history.header();
    header.initial = Value(plan_.initial * factor);
    const auto multiply = [&](Operation& op, HistoryBuilder& builder) {
      op.value = builder.value(static_cast<std::int64_t>(Wide{*history.value_at(op.value).as_int()} * factor));
      op.expected = kNull;
    };
    return retold(history, all_of(history), header, multiply).history;
  }

  /// Lets each ok add answer the sum at its replica.
  [[nodiscard]] History with_answered_sums(const History& history) const {
    std::size_t next = 0;
    const auto add_answer = [&](Operation& op, HistoryBuilder& builder) {
      const std::size_t i = next++;
      const bool answers = plan_.steps[i].kind == Kind::add && op.status == Status::ok;
      op.expected = builder.value(history.value_at(op.expected));
      op.value = builder.value(answers ? Value(sums_[i]) : history.value_at(op.value));
      op.success = op.success || answers;
    };
    return retold(history, all_of(history), history.header(), add_answer).history;
  }

  Dice& dice_;
  const ReplicaWorkload& workload_;
  bool distinct_ = false;
  bool slow_updates_ = false;  // several reads overlap one update, which is where regular and linearizable differ
  int keys_ = 1;
  Time longest_ = 0, bound_ = 0;
  unsigned unknown_percent_ = 0, failed_percent_ = 0;
  std::int64_t delta_min_ = 0;
  std::vector<Time> free_at_;  // by process
  Plan plan_;
  std::vector<OpId> marked_;
  std::vector<int> sums_;  // by step: what a counter held after it
  std::vector<Update> updates_;
};

}  // namespace

History random_replicated_history(Dice& dice, const ReplicaWorkload& workload) { return ReplicatedRun(dice, workload).history(); }

}  // namespace clio::oracle
