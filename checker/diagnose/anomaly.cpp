// Which name people give to a cycle. Names describe what a client saw, so most of them look at the reading that the contradiction hangs on
// and at how the newer write had come before it. A session guarantee names its own violation. Tested by tests/checker/evidence/anomaly_test.cpp and
// tests/checker/evidence/anomaly_table_test.cpp.

#include "checker/diagnose/anomaly.hpp"

#include <algorithm>
#include <vector>

#include "checker/models/judged_as.hpp"
#include "checker/objects/small.hpp"
#include "checker/history/read_of_scan.hpp"

namespace clio {
namespace {

using Trail = std::vector<std::size_t>;
using Why = Link::Why;

class Namer {
 public:
  Namer(const Case& at, const Contradiction& contradiction)
      : case_(at), model_(at.core().model()), it_(contradiction), cycle_(contradiction.cycle) {
    // Of either way, the one in which something was missed.
    if (!has(cycle_, Relation::anti_dependency) && has(it_.other, Relation::anti_dependency)) cycle_ = it_.other;
    if (overwrites_unseen(it_.other)) cycle_ = it_.other;  // the first cycle only rules out the other order of the two writes
    std::copy_if(cycle_.begin(), cycle_.end(), std::back_inserter(derived_),
                 [&](std::size_t i) { return is(i, Relation::anti_dependency) || link(i).why == Why::overtaken; });
    if (!case_.core().over_transactions()) return;
    if (has(cycle_, Relation::anti_dependency))
      std::erase_if(derived_, [&](std::size_t i) { return !is(i, Relation::anti_dependency); });
    else if (!derived_.empty())
      derived_.erase(derived_.begin() + 1, derived_.end());
  }

  [[nodiscard]] Anomaly name() const {
    const Anomaly of_items = name_of_items();
    if (!has_miss_of_scan()) return of_items;
    switch (of_items) {
      case Anomaly::non_repeatable_read: return has_two_scans() ? Anomaly::predicate_many_preceders : Anomaly::phantom;
      case Anomaly::fractured_read: return has_two_scans() ? Anomaly::predicate_many_preceders : of_items;
      case Anomaly::write_skew:
      case Anomaly::read_skew:
      case Anomaly::other_cycle: return Anomaly::phantom;
      default: return of_items;
    }
  }

  [[nodiscard]] std::optional<Phenomenon> phenomenon() const {
    if (!has_miss_of_scan()) return it_.phenomenon;
    if (it_.phenomenon == Phenomenon::g2_item) return Phenomenon::g2;
    if (it_.phenomenon == Phenomenon::g2_item_process) return Phenomenon::g2_process;
    return it_.phenomenon == Phenomenon::g2_item_realtime ? Phenomenon::g2_realtime : it_.phenomenon;
  }

 private:
  /// The reads that the cycle hangs on.
  [[nodiscard]] std::vector<OpId> reads() const {
    std::vector<OpId> reads;
    for (const std::size_t i : with_reasons(it_.links, cycle_)) {
      if (link(i).read) reads.push_back(case_.read(*link(i).read).op);
    }
    return reads;
  }
  [[nodiscard]] bool has_miss_of_scan() const {
    const std::vector<OpId> all = reads();
    return std::any_of(all.begin(), all.end(), [&](OpId read) { return is_miss_of_scan(case_.core().history(), read); });
  }
  [[nodiscard]] bool has_two_scans() const {
    const History& history = case_.core().history();
    std::vector<OpId> all = reads();
    std::erase_if(all, [&](OpId read) { return !is_read_of_scan(history, read); });
    return std::any_of(all.begin(), all.end(), [&](OpId read) { return !are_of_one_scan(history, all.front(), read); });
  }

  /// As if the reads of scans were reads of single keys.
  [[nodiscard]] Anomaly name_of_items() const {
    const bool transactions = case_.core().over_transactions();
    const bool by_versions = case_.spans() != nullptr && has(cycle_, Relation::write_order);
    if (by_versions && !transactions && derived_.empty()) return Anomaly::version_regression;
    const bool forbids_the_future = is_session_guarantee(model_) || (has(cycle_, Relation::real_time) && !model_.needs_times);
    if (forbids_the_future && derived_.empty() && has(cycle_, Relation::reads_from)) return Anomaly::future_read;
    if (transactions && derived_.empty())
      return has(cycle_, Relation::reads_from) ? Anomaly::circular_information_flow : Anomaly::dirty_write;
    switch (model_.sees) {
      case Visibility::session: return Anomaly::read_your_writes_violation;
      case Visibility::read_then_session: return Anomaly::non_monotonic_read;
      case Visibility::session_then_read: return Anomaly::monotonic_writes_violation;
      case Visibility::read_then_session_then_read: return Anomaly::writes_follow_reads_violation;
      case Visibility::causal:
      case Visibility::arbitrated_before:
      case Visibility::prefix:
      case Visibility::snapshot:
      case Visibility::adjacent:
      case Visibility::read_earlier:
      case Visibility::nothing: break;
    }
    if (derived_.empty())
      return has(cycle_, Relation::real_time) || cycle_.size() == 2 ? Anomaly::future_read : Anomaly::circular_causality;
    if (transactions ? lost_update()
                     : all(derived_, [&](std::size_t i) { return case_.write(case_.read(*link(i).read).by, link(i).place).has_value(); }))
      return Anomaly::lost_update;
    if (derived_.size() == 1) return one_reading(derived_.front());
    return transactions ? several_transactions() : several_operations();
  }

  [[nodiscard]] const Link& link(std::size_t i) const { return it_.links[i]; }
  [[nodiscard]] bool is(std::size_t i, Relation relation) const { return link(i).relation == relation; }
  [[nodiscard]] static bool all(const Trail& trail, auto property) { return std::all_of(trail.begin(), trail.end(), property); }
  [[nodiscard]] bool has(const Trail& trail, Relation relation) const {
    return std::any_of(trail.begin(), trail.end(), [&](std::size_t i) { return is(i, relation); });
  }
  [[nodiscard]] bool in_process(std::size_t i) const { return case_.process(link(i).from) == case_.process(link(i).to); }

  /// Two transactions that write the place which one of them read without seeing the other.
  [[nodiscard]] bool lost_update() const {
    if (cycle_.size() != 2 || !is(derived_.front(), Relation::anti_dependency)) return false;
    const Link& missed = link(derived_.front());
    const std::size_t other = cycle_[0] == derived_.front() ? cycle_[1] : cycle_[0];
    return (is(other, Relation::anti_dependency) || is(other, Relation::write_order)) && case_.write(missed.from, missed.place).has_value();
  }

  /// A transaction read a register, missed another transaction's write of it, and overwrote that write. False if the transaction had ended
  /// before that write began.
  [[nodiscard]] bool overwrites_unseen(const Trail& cycle) const {
    const History& history = case_.core().history();
    if (!history.transactional() || history.object() != Object::register_ || cycle.size() != 2 || !has(cycle, Relation::write_order)) return false;
    const Link& missed = link(is(cycle[0], Relation::anti_dependency) ? cycle[0] : cycle[1]);
    if (missed.relation != Relation::anti_dependency || !case_.write(missed.from, missed.place)) return false;
    return !history.timed() || !in_real_time_order(history, missed.op_from, missed.op_to);
  }

  /// One reading missed a newer write. The way from that write to the reading says how it could have known; the way from its source to the
  /// newer write, why that is newer.
  [[nodiscard]] Anomaly one_reading(std::size_t derived) const {
    const Trail rest = rest_of(cycle_, derived);
    return is(derived, Relation::anti_dependency) ? missed(rest, link(derived).path, link(derived).place)
                                                  : missed(link(derived).path, rest, link(derived).place);
  }
  [[nodiscard]] Anomaly missed(const Trail& known, const Trail& newer, transactional::Place place) const {
    const Link& first = link(known.front());
    if (known.size() == 1 && first.relation == Relation::reads_from)
      return first.place == place ? Anomaly::non_repeatable_read : Anomaly::fractured_read;
    if (known.size() == 1 && first.relation != Relation::write_order && in_process(known.front()))
      return Anomaly::read_your_writes_violation;
    const bool went_back = known.size() == 2 && first.relation == Relation::reads_from && in_process(known.back());
    if (went_back && !has(newer, Relation::reads_from)) return Anomaly::non_monotonic_read;
    if (model_.extends == Base::real_time && on_one_key()) return went_back ? Anomaly::non_monotonic_read : Anomaly::stale_read;
    if (has(known, Relation::real_time)) return Anomaly::stale_read;
    const auto fact = [&](std::size_t i) { return is(i, Relation::session_order) || is(i, Relation::reads_from); };
    if (!all(known, fact))
      return case_.core().over_transactions() ? Anomaly::read_skew : crossed_on_one_key() ? Anomaly::divergence : Anomaly::other_cycle;
    if (model_.extends == Base::session_order) return Anomaly::monotonic_writes_violation;  // pram: a write's process and its reader
    return Anomaly::causality_violation;
  }

  [[nodiscard]] Anomaly several_transactions() const {
    if (cycle_.size() == 2) return Anomaly::write_skew;
    const bool apart = it_.phenomenon == Phenomenon::g_nonadjacent || it_.phenomenon == Phenomenon::g_nonadjacent_process;
    if (apart && !has(cycle_, Relation::write_order)) return Anomaly::long_fork;
    return has(cycle_, Relation::real_time) ? Anomaly::stale_read : Anomaly::other_cycle;
  }

  [[nodiscard]] Anomaly several_operations() const {
    const auto reader = [&](std::size_t i) { return case_.process(case_.read(*link(i).read).by); };
    if (all(derived_, [&](std::size_t i) { return reader(i) == reader(derived_.front()); }) && crossed_on_one_key())
      return Anomaly::non_monotonic_read;
    if (model_.extends == Base::real_time && on_one_key()) return Anomaly::stale_read;
    if (crossed_on_one_key() || crossed_writers()) return Anomaly::divergence;
    // Whether the reading's source precedes the newer write by facts alone.
    const auto missed_unseen = [&](std::size_t i) { return all(link(i).path, [&](std::size_t on) { return !link(on).concluded(); }); };
    if (all(derived_, [&](std::size_t i) { return is(i, Relation::anti_dependency) && missed_unseen(i); })) {
      return has(cycle_, Relation::reads_from) ? Anomaly::long_fork : Anomaly::store_buffering;
    }
    return Anomaly::other_cycle;
  }
  [[nodiscard]] bool crossed_on_one_key() const { return has(cycle_, Relation::write_order) && on_one_key(); }
  [[nodiscard]] bool on_one_key() const {
    const History& history = case_.core().history();
    const auto key = [&](std::size_t i) { return history.key(case_.operations(link(i).from).front()); };
    return all(cycle_, [&](std::size_t i) { return key(i) == key(cycle_.front()); });
  }
  /// Writes of several keys whose orders, as read, do not fit the orders of their writers (2+2W).
  [[nodiscard]] bool crossed_writers() const {
    const auto writes = [&](int event) {
      const OpId op = case_.operations(event).front();
      return case_.write(event, static_cast<transactional::Place>(case_.core().history().key(op))).has_value();
    };
    return all(cycle_, [&](std::size_t i) {
      return is(i, Relation::write_order) || (is(i, Relation::session_order) && writes(link(i).from) && writes(link(i).to));
    });
  }

  const Case& case_;
  const Model& model_;
  const Contradiction& it_;
  Trail cycle_;    // that which names it
  Trail derived_;  // links of the cycle that follow from a reading's answer
};

}  // namespace

Anomaly anomaly_of(const Case& at, const Contradiction& contradiction) { return Namer(at, contradiction).name(); }

std::optional<Phenomenon> phenomenon_of(const Case& at, const Contradiction& contradiction) { return Namer(at, contradiction).phenomenon(); }

}  // namespace clio
