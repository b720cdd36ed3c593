// Finds the element that a read of a list or text gets wrong.
//
// A text is a list once it is cut into the write that it begins with and the appended pieces. Nothing is told if the rest can be cut in
// several ways. If several writes can be the beginning, the read has to be wrong with each of them, and the latest is told.
//
// Each read is first compared with the updates: by counting each value, and by the order of the values that were appended once. Where
// values repeat, first_misfit() finds the place, and says which single mistake would explain the read. Then reads are compared with each
// other.
//
// Tested by tests/checker/evidence/element_story_test.cpp.

#include <algorithm>
#include <iterator>
#include <ranges>
#include <unordered_map>

#include "checker/engines/elements.hpp"
#include "checker/explain/objects/element_teller.hpp"
#include "checker/explain/objects/first_misfit.hpp"
#include "checker/explain/objects/text_pieces.hpp"
#include "checker/models/judged_as.hpp"

namespace clio {
namespace {

class ListTeller : ElementTeller {
 public:
  explicit ListTeller(const ViolatedKey& key) : ElementTeller(key), initial_(history_.initial(history_.key(key.operations.front()))) {
    if (!is_text()) return;
    heads_.add(string_of(initial_), initial_);
    for (const auto& [id, it] : elements_) {
      if (it.puts.size() > 0 || !it.puts.failed().empty()) pieces_.add(string_of(id), id);
      if (it.writes.size() > 0 || !it.writes.failed().empty()) heads_.add(string_of(id), id);
    }
  }

  [[nodiscard]] std::optional<Story> tell() const {
    std::map<OpId, Cut> cuts;  // of the reads that have only one
    for (const OpId read : core_reads_.by_end()) {
      Parsed parsed = parse(read);
      if (std::optional<Story> told = parsed.fault ? std::move(parsed.fault) : against_updates(parsed.cuts)) return at_first_read(*told);
      if (parsed.cuts.size() == 1) cuts.emplace(read, std::move(parsed.cuts.front()));
    }
    return model_ == kRegular ? std::nullopt : between_reads(cuts);
  }

 private:
  static constexpr std::size_t kMatchedMax = 16;  // in a core with more reads, first_misfit() runs only on those known to be wrong

  /// A read, cut into the write that it begins with (kNoOp: the initial value) and the elements after that.
  struct Cut {
    OpId read{}, base = kNoOp;
    std::vector<ValueId> elements;
    [[nodiscard]] ListRead list() const { return {.read = read, .base = base, .elements = elements}; }
  };
  struct Parsed {
    std::vector<Cut> cuts = {};       ///< the likeliest last
    std::optional<Story> fault = {};  ///< set if the read cannot be cut at all
  };
  using Counts = std::unordered_map<ValueId, std::size_t>;

  [[nodiscard]] bool is_text() const { return history_.object() == Object::text; }
  [[nodiscard]] std::string_view string_of(ValueId id) const { return *history_.values().entry(id).as_string(); }
  [[nodiscard]] bool after_base(OpId base, OpId op) const { return base == kNoOp || before(base, op); }
  /// Whether the model demands this visibility. The strong models demand all kinds; a session guarantee demands only its own.
  [[nodiscard]] bool demands(Visibility sees) const {
    return model_.sees == sees || model_.sees == Visibility::arbitrated_before || model_.sees == Visibility::causal;
  }

  /// Whether the model lets two reads show different elements at one place.
  [[nodiscard]] bool may_fork() const { return judged_as_plain_lists(model_, history_); }

  // ---- From a read to its elements

  [[nodiscard]] Parsed parse(OpId read) const {
    if (is_text()) return parse_text(read);
    std::vector<ValueId> elements = elements_of(read);
    if (elements.size() < shown_by(history_, read).size()) return {.fault = foreign(read, shown_by(history_, read)[elements.size()])};
    return {.cuts = {{.read = read, .elements = std::move(elements)}}};
  }

  /// An acknowledged write between `base` and the read, or kNoOp.
  [[nodiscard]] OpId overwriter(OpId base, OpId read) const {
    const std::span<const OpId> writes = last_few(writes_.before(read));
    const auto found = std::ranges::find_if(std::views::reverse(writes), [&](OpId write) { return after_base(base, write); });
    return found == writes.rend() ? kNoOp : *found;
  }

  [[nodiscard]] Parsed parse_text(OpId read) const {
    stop_if_spent_now(&budget_);
    const std::string_view whole = string_of(value(read));
    std::vector<Cut> cuts;
    std::optional<Cut> overwritten;
    bool overwritten_has_sources = false;
    std::optional<ValueId> unwritten;
    std::optional<std::size_t> reached;
    for (const auto& [head, length] : heads_.prefixes_of(whole)) {
      const TextPieces::Split split = pieces_.split(whole.substr(length));
      reached = std::max(reached.value_or(0), length + split.reached);
      if (split.ways == 0) continue;
      const std::span<const OpId> writes = element(head).writes.by_begin();
      std::vector<OpId> bases(writes.begin(), writes.end());
      std::erase_if(bases, [&](OpId write) { return before(read, write); });
      if (head == initial_) bases.insert(bases.begin(), kNoOp);
      if (bases.empty()) unwritten = head;
      for (const OpId base : bases) {
        Cut cut{.read = read, .base = base, .elements = split.pieces};
        if (overwriter(base, read) != kNoOp) {
          const bool sources = split.ways == 1 && has_sources(cut);
          if (sources || !overwritten_has_sources) overwritten = std::move(cut);
          overwritten_has_sources = overwritten_has_sources || sources;
        } else if (split.ways > 1) {
          return {};
        } else {
          cuts.push_back(std::move(cut));
        }
      }
    }
    // An old text is likelier than a piece from the future.
    if (overwritten_has_sources && std::ranges::none_of(cuts, [&](const Cut& cut) { return has_sources(cut); })) cuts.clear();
    if (!cuts.empty()) return {.cuts = std::move(cuts)};
    if (overwritten) {
      const OpId write = overwriter(overwritten->base, read);
      Story told = missed({.read = read, .update = write, .later = put_after(write, overwritten->elements)});
      if (overwritten->base != kNoOp) told.shown.push_back(overwritten->base);
      return {.fault = std::move(told)};
    }
    if (unwritten) return {.fault = unfounded(read, *unwritten, element(*unwritten).writes)};
    if (!reached) return {};
    return {.fault = no_piece(read, pieces_.up_to_next_piece(whole.substr(*reached)))};
  }

  /// Whether each piece has an append, perhaps a failed one, that did not come after the read.
  [[nodiscard]] bool has_sources(const Cut& cut) const {
    return std::ranges::all_of(cut.elements, [&](ValueId id) {
      const Timeline& puts = element(id).puts;
      return puts.not_after(cut.read) > 0 || (!puts.failed().empty() && !before(cut.read, puts.failed().front()));
    });
  }

  /// A part of a text that is no whole piece: a torn append, or something foreign.
  [[nodiscard]] Story no_piece(OpId read, std::string_view part) const {
    const std::span<const OpId> puts = puts_.by_begin();
    const auto torn = std::ranges::find_if(std::views::reverse(puts), [&](OpId put) {
      return !before(read, put) && (string_of(value(put)).starts_with(part) || string_of(value(put)).ends_with(part));
    });
    const Value shown{std::string(part)};
    if (torn == puts.rend()) return foreign(read, shown);
    return make_story(Anomaly::thin_air_read, finds(read, words_.text(shown)) + ", which is only a part of " + name(*torn), read,
                      {read, *torn});
  }

  // ---- One read and the updates

  [[nodiscard]] std::optional<Story> against_updates(const std::vector<Cut>& cuts) const {
    std::optional<Story> told;
    for (std::size_t i = 0; i < cuts.size(); ++i) {
      std::optional<Story> next = against_updates(cuts[i]);
      if (!next) return std::nullopt;
      const bool other_pieces = told && cuts[i].elements != cuts[i - 1].elements;
      if (other_pieces && told->explanation != next->explanation) return std::nullopt;
      told = std::move(next);
    }
    return told;
  }

  [[nodiscard]] std::optional<Story> against_updates(const Cut& cut) const {
    stop_if_spent(&budget_);
    Counts counts;
    for (const ValueId id : cut.elements) ++counts[id];
    std::optional<Story> told = surplus(cut, counts);
    if (!told && (!may_fork() || demands(Visibility::session_then_read))) told = misplaced(cut);
    const std::optional<Miss> miss = told ? std::nullopt : missing(cut, counts);
    const auto repeats = [&](ValueId id) { return element(id).puts.size() + element(id).puts.failed().size() > 1; };
    const bool repeated = (miss && miss->repeated) || std::ranges::any_of(cut.elements, repeats);
    if (repeated && real_time() && model_.change != Change::settled && (told || miss || core_reads_.size() <= kMatchedMax)) {
      if (std::optional<Story> likelier = one_mistake(cut, counts)) return likelier;
    }
    if (miss) return miss->repeated && model_.change != Change::settled ? stale(*miss) : missed(*miss);
    return told;
  }

  /// An element that the read shows more often than it can have been appended.
  [[nodiscard]] std::optional<Story> surplus(const Cut& cut, const Counts& counts) const {
    for (const ValueId id : cut.elements) {
      const std::size_t possible = element(id).puts.not_after(cut.read);
      if (possible == 0) return unfounded(cut.read, id, element(id).puts);
      if (counts.at(id) > possible) return doubled(cut.read, id, counts.at(id));
    }
    return std::nullopt;
  }

  /// Two updates that the read shows in the wrong order.
  [[nodiscard]] std::optional<Story> misplaced(const Cut& cut) const {
    std::map<std::size_t, OpId> latest;  // by lane, of the updates so far
    if (cut.base != kNoOp) latest[order_.lane(cut.base)] = cut.base;
    for (const ValueId id : cut.elements) {
      const OpId put = only_put(id);
      if (put == kNoOp) continue;
      OpId& late = latest.try_emplace(order_.lane(put), put).first->second;
      if (before(put, late)) {
        const std::string both = label(value(late)) + place(late) + " before " + label(id);
        Story told = make_story(model_ == kMonotonicWrites ? Anomaly::monotonic_writes_violation : Anomaly::order_violation,
                                finds(cut.read, both) + ", which " + process(put) + " had appended first" + place(put), cut.read,
                                {put, late, cut.read});
        prove(told, put, late, Relation::write_order, name(cut.read) + " shows them in reverse order");
        return told;
      }
      if (earlier_in_program(history_, late, put)) late = put;
    }
    return std::nullopt;
  }

  /// An acknowledged append that the read lacks, though it came before the read or before an append that the read shows.
  [[nodiscard]] std::optional<Miss> missing(const Cut& cut, const Counts& counts) const {
    std::vector<OpId> limits;
    if (demands(Visibility::session)) limits.push_back(cut.read);
    std::map<std::size_t, OpId> latest;  // by lane
    for (const ValueId id : cut.elements) {
      if (const OpId put = only_put(id); put != kNoOp) latest[order_.lane(put)] = put;
    }
    for (const auto& [lane, put] : latest) {
      if (demands(Visibility::session_then_read) || (core_reads_.size() == 1 && !may_fork())) limits.push_back(put);
    }
    for (const OpId limit : limits) {
      if (!after_base(cut.base, limit)) continue;
      const std::span<const OpId> earlier = puts_.before(limit);
      const std::size_t overwritten = cut.base == kNoOp ? 0 : std::min(earlier.size(), puts_.before(cut.base).size());
      Counts left = counts;
      OpId found = kNoOp;  // the first; one in the core is preferred
      for (const OpId put : earlier.subspan(overwritten)) {
        if (!after_base(cut.base, put)) continue;
        if (std::size_t& shown = left[value(put)]; shown > 0) {
          --shown;
        } else if (found == kNoOp || (in_core(put) && !in_core(found))) {
          found = put;
        }
      }
      if (found == kNoOp) continue;
      const OpId later = put_after(found, cut.elements);
      if (later != kNoOp || limit == cut.read)
        return Miss{.read = cut.read, .update = found, .later = later, .repeated = has_value(cut, found)};
    }
    return std::nullopt;
  }

  /// Whether the read has the value of the append anywhere, also as a part of other pieces.
  [[nodiscard]] bool has_value(const Cut& cut, OpId append) const {
    if (is_text()) return string_of(value(cut.read)).contains(string_of(value(append)));
    return std::ranges::contains(cut.elements, value(append));
  }

  // ---- Repeated values

  [[nodiscard]] std::optional<Misfit> misfit_of(const Cut& cut, const LeftOut& left_out = {}) const {
    stop_if_spent_now(&budget_);
    return first_misfit(order_, puts_, cut.list(), left_out);
  }

  /// The story if the read is right but for one surplus element, one missing append, or its end.
  [[nodiscard]] std::optional<Story> one_mistake(const Cut& cut, const Counts& counts) const {
    const std::optional<Misfit> misfit = misfit_of(cut);
    if (!misfit) return std::nullopt;
    if (misfit->place == cut.elements.size()) return missed_among_equals(cut, misfit->overdue);
    const ValueId id = cut.elements[misfit->place];
    const bool too_many = counts.at(id) > element(id).puts.not_after(cut.read);
    const OpId overdue = misfit->overdue;
    const bool due = overdue != kNoOp && (before(overdue, cut.read) || put_after(overdue, cut.elements) != kNoOp);
    if (!too_many && due && !misfit_of(cut, {.append = overdue})) return missed_among_equals(cut, overdue);
    if (misfit_of(cut, {.place = misfit->place})) return std::nullopt;
    const std::string seen = finds(cut.read, label(id)) + " at a position that no append can explain; most likely ";
    const std::span<const OpId> refused = element(id).puts.failed();
    const auto dirty = std::ranges::find_if(std::views::reverse(refused), [&](OpId append) {
      return !before(cut.read, append) && (overdue == kNoOp || !before(overdue, append));
    });
    if (dirty != refused.rend() && (misfit->twin == kNoOp || history_.response(*dirty) >= history_.call(misfit->twin))) {
      if (element(id).puts.not_after(cut.read) == 0) return std::nullopt;
      return make_story(Anomaly::aborted_read, seen + "it comes from " + short_name(*dirty) + ", which failed", cut.read,
                        {*dirty, cut.read});
    }
    if (misfit->twin == kNoOp || (too_many && only_put(id) != kNoOp)) return std::nullopt;
    Story told =
        make_story(Anomaly::duplicate_elements, seen + short_name(misfit->twin) + " was applied twice", cut.read, {misfit->twin, cut.read});
    if (too_many) {
      told.explanation = doubled(cut.read, id, counts.at(id)).explanation;
      told.remarks = {"Most likely " + short_name(misfit->twin) + " was applied twice."};
    }
    return told;
  }

  /// Several appends have this value, so a later read may show it although this append was lost. It counts as lost if the last read
  /// can be explained without it, and a second read or a later element shows the same gap.
  [[nodiscard]] Story missed_among_equals(const Cut& cut, OpId append) const {
    const Miss miss{.read = cut.read, .update = append, .later = put_after(append, cut.elements), .repeated = has_value(cut, append)};
    if (!miss.repeated && only_put(value(append)) != kNoOp) return missed(miss);
    std::vector<OpId> others;
    std::ranges::copy_if(reads_, std::back_inserter(others), [&](OpId read) {
      return read != cut.read && before(append, read) && (continues(read, cut.read) || continues(cut.read, read));
    });
    if (others.empty()) return miss.later == kNoOp ? stale(miss) : lost(miss, {});
    const auto same_gap = [&](OpId read, const LeftOut& left_out) {
      const std::vector<Cut> cuts = parse(read).cuts;
      return std::ranges::any_of(cuts, [&](const Cut& other) {
        if (other.base != cut.base) return false;
        const std::optional<Misfit> gap = misfit_of(other, left_out);
        return gap ? gap->overdue != kNoOp && value(gap->overdue) == value(append) : left_out.append != kNoOp;
      });
    };
    if (same_gap(others.back(), {})) return lost(miss, std::span(others).last(1));
    const OpId second = others[0];
    return same_gap(second, {}) && same_gap(others.back(), {.append = append}) ? lost(miss, std::span(&second, 1)) : stale(miss);
  }

  // ---- Several reads

  /// Whether the answer of `read` begins with that of `other`.
  [[nodiscard]] bool continues(OpId read, OpId other) const {
    stop_if_spent(&budget_);
    if (is_text()) return string_of(value(read)).starts_with(string_of(value(other)));
    const Value::Array &longer = shown_by(history_, read), &shorter = shown_by(history_, other);
    return shorter.size() <= longer.size() && std::equal(shorter.begin(), shorter.end(), longer.begin());
  }

  /// Once a list has a surplus element, all later reads show it. Finds the first of them by bisection, and returns its story instead.
  [[nodiscard]] Story at_first_read(Story told) const {
    if (told.anomaly != Anomaly::duplicate_elements && told.anomaly != Anomaly::aborted_read) return told;
    const auto length = [&](OpId read) { return is_text() ? string_of(value(read)).size() : shown_by(history_, read).size(); };
    const auto story_of = [&](OpId read) {
      const Parsed parsed = parse(read);
      std::optional<Story> its = parsed.fault ? parsed.fault : against_updates(parsed.cuts);
      return its && its->anomaly == told.anomaly ? its : std::nullopt;
    };
    std::vector<OpId> earlier(reads_.begin(), std::ranges::find(reads_, told.blamed) + 1);
    std::erase_if(earlier, [&](OpId read) { return !continues(told.blamed, read); });
    std::vector<OpId> by_length = earlier;
    std::ranges::stable_sort(by_length, [&](OpId a, OpId b) { return length(a) < length(b); });
    const auto shortest = std::ranges::partition_point(by_length, [&](OpId read) { return !story_of(read); });
    if (shortest == by_length.end()) return told;
    return story_of(*std::ranges::find_if(earlier, [&](OpId read) { return length(read) >= length(*shortest); })).value_or(told);
  }

  [[nodiscard]] std::optional<Story> between_reads(const std::map<OpId, Cut>& cuts) const {
    std::map<OpId, const Cut*> longest;  // by base
    for (const auto& [read, cut] : cuts) {
      const Cut*& other = longest.try_emplace(cut.base, &cut).first->second;
      const auto [left, right] = std::ranges::mismatch(other->elements, cut.elements);
      if (left != other->elements.end() && right != cut.elements.end()) {
        if (may_fork()) return std::nullopt;
        return forked(*other, cut, static_cast<std::size_t>(right - cut.elements.begin()));
      }
      if (right != cut.elements.end()) other = &cut;
    }
    if (!demands(Visibility::read_then_session)) return std::nullopt;
    for (const auto& [read, cut] : cuts) {
      for (const OpId earlier : last_few(core_reads_.before(read))) {
        const auto old = cuts.find(earlier);
        if (old == cuts.end()) continue;
        if (std::optional<Story> told = behind(old->second, cut)) return told;
      }
    }
    return std::nullopt;
  }

  /// A read that shows less than an earlier one, or an older write. Precondition: reads with the same base do not fork.
  [[nodiscard]] std::optional<Story> behind(const Cut& old, const Cut& cut) const {
    if (old.base != cut.base) {
      if (old.base == kNoOp || !after_base(cut.base, old.base)) return std::nullopt;
      return make_story(going_back(),
                        finds(cut.read, "a stale value") + despite(old.read, cut.read, "seen the newer " + label(value(old.base))),
                        cut.read, {cut.base, old.base, old.read, cut.read});
    }
    if (old.elements.size() <= cut.elements.size()) return std::nullopt;
    const ValueId id = old.elements[cut.elements.size()];
    if (only_put(id) != kNoOp && !has_value(cut, only_put(id))) return went_back(old.read, cut.read, id);
    return make_story(
        going_back(),
        name(cut.read) + " returned too few elements" + despite(old.read, cut.read, "seen one more element (" + label(id) + ")"), cut.read,
        {old.read, cut.read});
  }

  /// Two reads that show different elements at one place.
  [[nodiscard]] Story forked(const Cut& a, const Cut& b, std::size_t at) const {
    const ValueId x = a.elements[at], y = b.elements[at];
    const std::string position = at > 0            ? " after " + label(a.elements[at - 1])
                                 : a.base != kNoOp ? " after " + label(value(a.base))
                                                   : " first";
    const OpId later = earlier_in_program(history_, a.read, b.read) ? b.read : a.read, first = only_put(x), second = only_put(y);
    Story told = make_story(Anomaly::divergence,
                            finds(a.read, label(x)) + position + ", but " + short_name(b.read) + " shows " + label(y) + " at that position",
                            later, {a.read, b.read, first, second});
    const auto only = [&](OpId read, ValueId one, ValueId other) {
      return name(read) + " shows " + label(one) + " with no " + label(other) + " before it";
    };
    told.cycle = each_first(first, second, only(a.read, x, y), only(b.read, y, x));
    return told;
  }

  ValueId initial_;
  TextPieces heads_, pieces_;  // of a text: what it can begin with, and what was appended
};

}  // namespace

std::optional<Story> story_of_list(const ViolatedKey& key) { return ListTeller(key).tell(); }

}  // namespace clio
