// Finds the element that a read of a set gets wrong. The elements of a set are independent, so each is judged alone: a read has to agree
// with an earlier add, remove or read of the element unless an opposite update can lie between the two.
//
// If an element is added and removed several times, real time says more: first_wrong_read() finds the first read that nothing explains. If
// a second read is wrong too, and both are right without one update, that update was lost.
//
// Tested by tests/checker/evidence/element_story_test.cpp.

#include <algorithm>
#include <iterator>
#include <ranges>

#include "checker/engines/elements.hpp"
#include "checker/explain/objects/element_sweep.hpp"
#include "checker/explain/objects/element_teller.hpp"

namespace clio {
namespace {

class SetTeller : ElementTeller {
 public:
  explicit SetTeller(const ViolatedKey& key) : ElementTeller(key) {}

  [[nodiscard]] std::optional<Story> tell() const {
    if (std::optional<Fault> fault = certain_fault()) {
      std::optional<Story> likelier = fault->id ? by_sweep(*fault->id, &fault->story) : std::nullopt;
      return likelier ? likelier : fault->story;
    }
    for (const auto& [id, it] : elements_) {
      const bool named = std::any_of(it.removes.by_begin().begin(), it.removes.by_begin().end(), [&](OpId op) { return in_core(op); });
      if (std::optional<Story> told = named ? by_sweep(id, nullptr) : std::nullopt) return told;
    }
    return std::nullopt;
  }

 private:
  struct Fault {
    Story story;
    std::optional<ValueId> id = {};  ///< the element, if other reads of it may change the story
  };

  [[nodiscard]] std::optional<Fault> certain_fault() const {
    for (const OpId read : core_reads_.by_end()) {
      if (std::optional<Fault> fault = against_updates(read)) return fault;
    }
    for (const OpId read : core_reads_.by_end()) {
      for (const OpId earlier : last_few(core_reads_.before(read))) {
        if (std::optional<Fault> fault = against_read(earlier, read)) return fault;
      }
    }
    return std::nullopt;
  }

  /// What the read found, sorted.
  [[nodiscard]] std::vector<ValueId> found_by(OpId read) const {
    stop_if_spent(&budget_);
    if (kind(read) == Kind::contains) return std::vector<ValueId>(history_.success(read) ? 1 : 0, value(read));
    std::vector<ValueId> found = elements_of(read);
    std::ranges::sort(found);
    return found;
  }

  /// One of the `updates` before the read that none of the `opposite` ones can have undone, or kNoOp.
  [[nodiscard]] OpId in_force(const Timeline& updates, const Timeline& opposite, OpId read) const {
    OpId found = kNoOp;
    for (const OpId update : last_few(updates.before(read))) {
      if (opposite.none_between(update, read) && (found == kNoOp || !in_core(found))) found = update;
    }
    return found;
  }

  [[nodiscard]] std::optional<Fault> against_updates(OpId read) const {
    const std::vector<ValueId> found = found_by(read);
    const bool whole = kind(read) == Kind::read;
    if (whole && found.size() < shown_by(history_, read).size()) return Fault{foreign(read, shown_by(history_, read)[found.size()])};
    if (const auto twice = std::ranges::adjacent_find(found); twice != found.end()) {
      return Fault{doubled(read, *twice, static_cast<std::size_t>(std::count(twice, found.end(), *twice)))};
    }
    for (const ValueId id : found) {
      const Element& it = element(id);
      if (it.puts.not_after(read) == 0) return Fault{unfounded(read, id, it.puts)};
      if (const OpId remove = in_force(it.removes, it.puts, read); remove != kNoOp) return Fault{still_there(read, remove), id};
    }
    OpId add = kNoOp;  // the earliest that is missing; one in the core is preferred
    const auto look_for = [&](ValueId id, const Element& it) {
      const OpId other = std::ranges::binary_search(found, id) ? kNoOp : in_force(it.puts, it.removes, read);
      if (other != kNoOp && (add == kNoOp || (in_core(other) != in_core(add) ? in_core(other) : before(other, add)))) add = other;
    };
    if (whole) {
      for (const auto& [id, it] : elements_) look_for(id, it);
    } else {
      look_for(value(read), element(value(read)));
    }
    if (add == kNoOp) return std::nullopt;
    return Fault{missed({.read = read, .update = add, .later = put_after(add, found)}), value(add)};
  }

  [[nodiscard]] Story still_there(OpId read, OpId remove) const {
    const std::string what = label(value(remove));
    Story told = make_story(Anomaly::stale_read, finds(read, what) + despite(remove, read, "removed it"), read, {remove, read});
    prove(told, remove, read, Relation::anti_dependency, "the read shows " + what + ", and no operation can have added it in between");
    return told;
  }

  [[nodiscard]] Story came_back(OpId earlier, OpId read, ValueId id) const {
    return make_story(going_back(), finds(read, label(id)) + despite(earlier, read, "found it absent"), read, {earlier, read});
  }

  [[nodiscard]] std::optional<Fault> against_read(OpId earlier, OpId read) const {
    const std::vector<ValueId> old = found_by(earlier), now = found_by(read);
    std::vector<ValueId> changed;
    std::ranges::set_symmetric_difference(old, now, std::back_inserter(changed));
    for (const ValueId id : changed) {
      if (!asks_for(earlier, id) || !asks_for(read, id)) continue;
      const bool vanished = std::ranges::binary_search(old, id);
      if (!(vanished ? element(id).removes : element(id).puts).none_between(earlier, read)) continue;
      Story told = vanished ? went_back(earlier, read, id) : came_back(earlier, read, id);
      if (!vanished) told.remarks = {"No operation can have added the element between the two reads."};
      return Fault{std::move(told), id};
    }
    return std::nullopt;
  }

  // ---- Elements with several updates, under real time

  /// `certain`: the story that was found without the sweep, or null. Returns nothing if the sweep has no better one.
  [[nodiscard]] std::optional<Story> by_sweep(ValueId id, const Story* certain) const {
    const Element& it = element(id);
    const std::size_t updates = it.puts.size() + it.puts.failed().size() + it.removes.size();
    if (model_ != kLinearizable || updates < 2) return std::nullopt;
    std::vector<Presence> operations;
    for (const OpId read : reads_) {
      if (asks_for(read, id)) operations.push_back({read, shows(read, id, Kind::add)});
    }
    const std::vector<Presence> reads = operations;
    for (const OpId add : it.puts.by_begin()) operations.push_back({add, true});
    for (const OpId remove : it.removes.by_begin()) operations.push_back({remove, false});
    const auto wrong_without = [&](OpId op) { return first_wrong_read(history_, operations, op, budget_); };
    const OpId read = wrong_without(kNoOp);
    if (read == kNoOp) return std::nullopt;
    const bool present = shows(read, id, Kind::add);
    const std::span<const OpId> missed_updates = last_few((present ? it.removes : it.puts).before(read));
    if (const OpId second = wrong_without(read); second != kNoOp && shows(second, id, Kind::add) == present) {
      for (auto update = missed_updates.rbegin(); update != missed_updates.rend(); ++update) {
        const OpId next = wrong_without(*update);
        if (next == kNoOp || before(second, next)) return lost({.read = read, .update = *update}, std::span(&second, 1));
      }
    }
    if (std::optional<Story> told = present ? dirty(read, id) : std::nullopt) return told;
    const auto other =
        std::ranges::find_if(std::views::reverse(reads), [&](Presence one) { return one.present != present && before(one.op, read); });
    const OpId earlier = other == reads.rend() ? kNoOp : other->op;
    if (earlier != kNoOp && wrong_without(earlier) == kNoOp) {
      if (std::optional<Story> told = present ? std::nullopt : dirty(earlier, id)) return told;
      if (const OpId update = likely_missed(earlier, id); update != kNoOp) return behind(earlier, id, update, kNoOp);
    }
    if (certain != nullptr && std::ranges::contains(certain->shown, read)) return std::nullopt;
    return behind(read, id, missed_updates.empty() ? kNoOp : missed_updates.back(), earlier);
  }

  /// The last update before the read, if only a very late effect of an older timed-out update can excuse missing it. Otherwise kNoOp.
  [[nodiscard]] OpId likely_missed(OpId read, ValueId id) const {
    const bool present = shows(read, id, Kind::add);
    const Element& it = element(id);
    const std::span<const OpId> updates = (present ? it.removes : it.puts).before(read);
    if (updates.empty()) return kNoOp;
    const std::span<const OpId> opposite = (present ? it.puts : it.removes).by_begin();
    const auto out_of_the_way = [&](OpId op) {
      const bool old_timeout = history_.status(op) == Status::unknown && history_.call(op) < history_.call(updates.back());
      return old_timeout || before(op, updates.back()) || before(read, op);
    };
    return std::ranges::all_of(opposite, out_of_the_way) ? updates.back() : kNoOp;
  }

  /// A read that shows the element right after a failed add of it: no acknowledged add of any element lies between the two.
  [[nodiscard]] std::optional<Story> dirty(OpId read, ValueId id) const {
    const std::span<const OpId> refused = element(id).puts.failed();
    const auto add = std::ranges::find_if(std::views::reverse(refused), [&](OpId op) { return !before(read, op); });
    if (add == refused.rend()) return std::nullopt;
    const std::span<const OpId> adds = last_few(puts_.before(read));
    if (std::ranges::any_of(adds, [&](OpId op) { return history_.response(*add) < history_.call(op); })) return std::nullopt;
    return make_story(Anomaly::aborted_read, finds(read, label(id)) + ", most likely from " + short_name(*add) + ", which failed", read,
                      {*add, read});
  }

  /// `update` and the read `earlier` came before the wrong read and disagree with it. Tells of the later one. Either may be kNoOp.
  [[nodiscard]] std::optional<Story> behind(OpId read, ValueId id, OpId update, OpId earlier) const {
    if (update == kNoOp && earlier == kNoOp) return std::nullopt;
    const bool present = shows(read, id, Kind::add);
    const Timeline& excuses = present ? element(id).puts : element(id).removes;
    const bool by_update = update != kNoOp && (earlier == kNoOp || excuses.none_between(update, read) || before(earlier, update));
    Story told = !by_update ? (present ? came_back(earlier, read, id) : went_back(earlier, read, id))
                 : present  ? still_there(read, update)
                            : stale({.read = read, .update = update});
    if (excuses.none_between(by_update ? update : earlier, read)) return told;
    told.proof.clear();
    told.cycle.clear();
    told.remarks = {std::string("No order of the element's ") + (present ? "adds" : "removes") +
                    " explains both this read and the other reads."};
    return told;
  }
};

}  // namespace

std::optional<Story> story_of_set(const ViolatedKey& key) { return SetTeller(key).tell(); }

}  // namespace clio
