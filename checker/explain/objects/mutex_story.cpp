// Locks: released by a process that did not hold it, acquired again by its holder, or held by two processes at once.
//
// A process certainly holds the lock from the return of its k-th acknowledged acquire until the call of its k-th release, whether that
// was acknowledged or timed out. One sweep finds two such holds that overlap. O(n log n).
// Tested by tests/checker/evidence/planted_objects_test.cpp and transcript_test.cpp.

#include <map>

#include "checker/explain/objects/key_teller.hpp"

namespace clio {
namespace {

class MutexTeller : public KeyTeller {
 public:
  using KeyTeller::KeyTeller;

  [[nodiscard]] std::optional<Story> story() const {
    std::map<ProcessId, std::vector<OpId>> sessions;
    for (const OpId op : of_key([&](OpId other) { return !failed(other); })) sessions[history_.process(op)].push_back(op);
    std::vector<Fault> faults;
    std::vector<Hold> holds;
    for (const auto& [owner, session] : sessions) follow(session, faults, holds);
    find_overlaps(std::move(holds), faults);
    if (faults.empty()) return std::nullopt;
    const auto told_in_core = [&](const Fault& fault) {
      return in_core(fault.op) && (kind(fault.op) == Kind::release || in_core(fault.other));
    };
    const Fault fault = *std::ranges::min_element(faults, [&](const Fault& a, const Fault& b) {
      return told_in_core(a) != told_in_core(b) ? told_in_core(a) : earlier_in_program(history_, a.op, b.op);
    });
    if (!fault.counts.empty()) return once_too_often(fault);
    if (kind(fault.op) == Kind::release) return released_unheld(fault);
    return history_.process(fault.op) == history_.process(fault.other) ? acquired_again(fault) : held_twice(fault);
  }

 private:
  struct Hold {
    OpId acquire{};
    OpId release = kNoOp;
  };
  /// `op` must not have succeeded, because of `other`: the holder's acquire, or the process's own last release, if it has one.
  struct Fault {
    OpId op{};
    OpId other = kNoOp;
    OpId release = kNoOp;     // the end of the other hold
    std::string counts = {};  // set if the process did the opposite between `other` and `op`; then only the counts show the fault
  };

  /// Adds the first fault that one process shows by itself, and its holds until then. Afterwards nobody knows what the process holds.
  void follow(const std::vector<OpId>& session, std::vector<Fault>& all_faults, std::vector<Hold>& holds) const {
    const Timeline acquires(order_, session, [&](OpId op) { return kind(op) == Kind::acquire; });
    const Timeline releases(order_, session, [&](OpId op) { return kind(op) == Kind::release; });
    std::vector<Fault> faults;
    for (const OpId op : acquires.by_end()) {
      stop_if_spent(&budget_);
      if (!ok(op)) break;
      const std::span<const OpId> earlier = acquires.before(op);
      if (earlier.size() > releases.not_after(op)) faults.push_back({op, earlier.back()});
    }
    for (const OpId op : releases.by_end()) {
      const std::span<const OpId> earlier = releases.before(op);
      if (ok(op) && earlier.size() >= acquires.not_after(op)) faults.push_back({op, earlier.empty() ? kNoOp : earlier.back()});
    }
    const auto first =
        std::ranges::min_element(faults, [&](const Fault& a, const Fault& b) { return earlier_in_program(history_, a.op, b.op); });
    for (std::size_t i = 0; i < acquires.size(); ++i) {
      const OpId op = acquires.by_end()[i];
      if (!ok(op) || (first != faults.end() && !earlier_in_program(history_, op, first->op))) break;
      holds.push_back({op, i < releases.size() ? releases.by_begin()[i] : kNoOp});
    }
    if (first == faults.end()) return;
    const bool acquired = kind(first->op) == Kind::acquire;
    const Timeline &same = acquired ? acquires : releases, &opposite = acquired ? releases : acquires;
    const auto between = [&](OpId op) {
      return earlier_in_program(history_, first->other, op) && earlier_in_program(history_, op, first->op);
    };
    if (first->other != kNoOp && std::any_of(opposite.by_begin().begin(), opposite.by_begin().end(), between)) {
      first->counts = std::string("it had ") + (acquired ? "acquired" : "released") + " the lock " +
                      how_often(same.before(first->op).size()) + " before, and " + (acquired ? "released" : "acquired") + " it only " +
                      how_often(opposite.not_after(first->op));
    }
    all_faults.push_back(*first);
  }

  /// Under session order only two holds without an end exclude each other.
  void find_overlaps(std::vector<Hold> holds, std::vector<Fault>& faults) const {
    if (!real_time()) std::erase_if(holds, [](const Hold& hold) { return hold.release != kNoOp; });
    std::ranges::stable_sort(holds, [&](const Hold& a, const Hold& b) {
      return real_time() ? settled(history_, a.acquire) < settled(history_, b.acquire) : earlier_in_program(history_, a.acquire, b.acquire);
    });
    const auto until = [&](const Hold& hold) { return hold.release == kNoOp ? kNever : history_.call(hold.release); };
    const auto outlasts = [&](const Hold& hold, const Hold& other) {
      return hold.release == kNoOp || before(other.acquire, hold.release) || before(other.acquire, hold.acquire);
    };
    const Hold* longest = nullptr;
    for (const Hold& hold : holds) {
      if (longest != nullptr && history_.process(longest->acquire) != history_.process(hold.acquire) && outlasts(*longest, hold) &&
          outlasts(hold, *longest)) {
        faults.push_back({hold.acquire, longest->acquire, longest->release});
      }
      if (longest == nullptr || until(hold) > until(*longest)) longest = &hold;
    }
  }

  /// "m", or "the lock" if it has no name.
  [[nodiscard]] std::string lock(OpId op) const {
    const Value& name = history_.key_name(history_.key(op));
    if (name.as_string() != nullptr) return words_.text(name);
    return name.as_int() != nullptr && history_.key_count() > 1 ? "lock " + words_.text(name) : "the lock";
  }
  /// "P2 acquired m at n1 (line 7)".
  [[nodiscard]] std::string act(OpId op) const {
    return process(op) + (kind(op) == Kind::acquire ? " acquired " : " released ") + lock(op) + where(op);
  }

  [[nodiscard]] Story held_twice(const Fault& fault) const {
    const std::string holder = process(fault.other), intruder = process(fault.op);
    Story story{.anomaly = Anomaly::double_success, .blamed = fault.op, .shown = {fault.op, fault.other}};
    story.explanation = real_time() ? act(fault.op) + " while " + holder + " still held it" + place(fault.other) + "."
                                    : act(fault.other) + ", and so did " + intruder + where(fault.op) + ". Neither released it.";
    const std::string kept = fault.release == kNoOp
                                 ? holder + " never released it"
                                 : holder + " released it" + place(fault.release) + " only after " + intruder + " had acquired it";
    const std::string waited = intruder + " had not released it when " + holder + " acquired it";
    if (fault.release != kNoOp) story.shown.push_back(fault.release);
    story.proof = as_steps({act(fault.other), "The lock was not free for " + intruder + " afterwards: " + kept,
                            intruder + " cannot have held the lock before " + holder + " either: " + waited});
    story.cycle = each_first(fault.other, fault.op, waited, kept);
    return story;
  }

  [[nodiscard]] Story once_too_often(const Fault& fault) const {
    const Anomaly anomaly = kind(fault.op) == Kind::acquire ? Anomaly::double_success : Anomaly::order_violation;
    return make_story(anomaly, act(fault.op) + " once too often: " + fault.counts, fault.op, {fault.op});
  }

  [[nodiscard]] Story acquired_again(const Fault& fault) const {
    const std::string sentence = act(fault.op) + " a second time, while still holding it" + place(fault.other);
    return make_story(Anomaly::double_success, sentence, fault.op, {fault.op, fault.other});
  }

  [[nodiscard]] Story released_unheld(const Fault& fault) const {
    const std::string why =
        fault.other == kNoOp ? " without having acquired it" : ", although it had already released the lock" + place(fault.other);
    return make_story(Anomaly::order_violation, act(fault.op) + why, fault.op, {fault.op, fault.other});
  }
};

}  // namespace

std::optional<Story> story_of_mutex(const ViolatedKey& key) { return MutexTeller(key).story(); }

}  // namespace clio
