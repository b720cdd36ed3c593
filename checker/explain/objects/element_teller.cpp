// The sentences about the elements of sets, lists and texts. set_story.cpp and list_story.cpp find the fault in a read of the core. The
// sentence is about the whole history: it counts all updates of the element, and it asks all reads of the key whether an update was lost.
//
// Tested by tests/checker/evidence/element_story_test.cpp.

#include "checker/explain/objects/element_teller.hpp"

#include <algorithm>
#include <set>

#include "checker/engines/elements.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/models/judged_as.hpp"
#include "checker/wording/describe.hpp"

namespace clio {

ElementTeller::ElementTeller(const ViolatedKey& key)
    : KeyTeller(key),
      puts_(order_, on_key_, [&](OpId op) { return is_put(op); }),
      writes_(order_, on_key_, [&](OpId op) { return kind(op) == Kind::write; }),
      core_reads_(order_, on_key_, [&](OpId op) { return is_read(history_, op) && ok(op) && in_core(op); }),
      reads_(of_key([&](OpId op) { return is_read(history_, op) && ok(op); })),
      labels_(history_, of_key([&](OpId op) { return kind(op) != Kind::read; })),
      unnamed_(element_of({})) {
  std::map<ValueId, std::vector<OpId>> updates;
  for (const OpId op : on_key_) {
    if (is_put(op) || kind(op) == Kind::remove || kind(op) == Kind::write) updates[value(op)].push_back(op);
  }
  for (const auto& [id, some] : updates) elements_.emplace_hint(elements_.end(), id, element_of(some));
  const auto returned_earlier = [&](OpId a, OpId b) { return history_.timed() && history_.response(a) < history_.response(b); };
  std::ranges::stable_sort(reads_, returned_earlier);
}

/// An empty append to a text does not count.
bool ElementTeller::is_put(OpId op) const {
  if (kind(op) != Kind::append) return kind(op) == Kind::add;
  return history_.object() != Object::text || history_.value_at(value(op)) != Value("");
}

ElementTeller::Element ElementTeller::element_of(std::span<const OpId> updates) const {
  const auto of_kind = [&](Kind wanted) { return Timeline(order_, updates, [&](OpId op) { return kind(op) == wanted; }); };
  return {Timeline(order_, updates, [&](OpId op) { return is_put(op); }), of_kind(Kind::remove), of_kind(Kind::write)};
}

const ElementTeller::Element& ElementTeller::element(ValueId id) const {
  const auto found = elements_.find(id);
  return found == elements_.end() ? unnamed_ : found->second;
}

OpId ElementTeller::only_put(ValueId id) const {
  const std::span<const OpId> puts = element(id).puts.by_begin();
  return puts.size() == 1 ? puts.front() : kNoOp;
}

std::vector<ValueId> ElementTeller::elements_of(OpId read) const {
  stop_if_spent_now(&budget_);
  std::vector<ValueId> ids;
  for (const Value& shown : shown_by(history_, read)) {
    ValueId id{};
    if (!history_.values().find(shown, id) || !elements_.contains(id)) break;
    ids.push_back(id);
  }
  return ids;
}

OpId ElementTeller::put_after(OpId update, std::span<const ValueId> shown) const {
  const auto later = std::ranges::find_if(shown, [&](ValueId id) { return only_put(id) != kNoOp && before(update, only_put(id)); });
  return later == shown.end() ? kNoOp : only_put(*later);
}

bool ElementTeller::shows(OpId read, ValueId id, Kind update) const {
  stop_if_spent(&budget_);
  if (kind(read) == Kind::contains) return history_.success(read);
  const Value wanted = history_.value_at(id);
  const Value& answer = history_.values().entry(value(read));
  if (const std::string* whole = answer.as_string()) {
    return update == Kind::write ? whole->starts_with(*wanted.as_string()) : whole->contains(*wanted.as_string());
  }
  return std::find(answer.as_array()->begin(), answer.as_array()->end(), wanted) != answer.as_array()->end();
}

// ---- Words

std::string ElementTeller::label(ValueId id) const { return whole_text(labels_(history_.value_at(id))); }

std::string ElementTeller::verb(OpId update) const { return std::string(kind(update) == Kind::write ? "written" : words_.put()); }

std::string ElementTeller::noun(OpId op) const {
  if (!is_read(history_, op)) return std::string(name_of(kind(op)));
  return model_.change == Change::settled && history_.marked_final(op) ? "final read" : "read";
}

std::string ElementTeller::name(OpId op) const {
  return process(op) + "'s " + noun(op) + (is_read(history_, op) ? words_.of_key(op, "of") : " of " + label(value(op))) + where(op);
}

std::string ElementTeller::short_name(OpId op) const { return process(op) + "'s " + noun(op) + where(op); }

std::string ElementTeller::finds(OpId read, const std::string& what) const {
  if (kind(read) == Kind::read) return name(read) + " shows " + what;
  return process(read) + " found " + what + words_.of_key(read, "in") + where(read);
}

std::string ElementTeller::misses(OpId read, const std::string& what) const {
  if (history_.object() != Object::set) return name(read) + " misses " + what;
  return process(read) + " did not find " + what + words_.of_key(read, "in") + where(read);
}

std::string ElementTeller::despite(OpId earlier, OpId read, const std::string& had_done) const {
  const std::string after = words_.after(earlier, read), itself = history_.process(earlier) == history_.process(read) ? " itself" : "";
  const std::string clause = process(earlier) + itself + " had " + had_done + words_.at_node(earlier);
  return (after == "after" ? ", though " + clause + " before" : ", " + after + " " + clause) + place(earlier);
}

// ---- Stories

void ElementTeller::prove(Story& story, OpId a, OpId b, Relation relation, const std::string& because) const {
  if (model_.change == Change::settled) return;
  const std::string fact = real_time() ? words_.returned_before(a, name(a), b, name(b)) : name(a) + " came before " + name(b);
  story.proof = with_capital(fact) + ".\nBut the results require the opposite order: " + because + ".";
  if (is_read(history_, a) && is_read(history_, b)) return;
  if (judged_over_transactions(model_, history_) && relation == Relation::reads_from) return;  // there only the last element has that edge
  story.cycle = against_order(a, b, fact, relation, because);
}

Story ElementTeller::foreign(OpId read, const Value& shown) const { return from_nobody(read, finds(read, describe(shown))); }

Story ElementTeller::unfounded(OpId read, ValueId id, const Timeline& sources) const {
  Story told = without_source(read, finds(read, label(id)), sources);
  if (told.anomaly == Anomaly::future_read && sources.size() == 1) {
    prove(told, read, sources.by_begin().front(), Relation::reads_from, "the read shows " + label(id));
  }
  return told;
}

Story ElementTeller::doubled(OpId read, ValueId id, std::size_t times) const {
  const Timeline& puts = element(id).puts;
  const std::string seen = finds(read, times == 2 ? label(id) + " twice" : std::to_string(times) + " copies of " + label(id));
  if (history_.object() == Object::set)
    return make_story(Anomaly::duplicate_elements, seen + ", but a set can contain it only once", read, {read});
  const std::size_t possible = puts.not_after(read);
  const std::string appended =
      possible == puts.size() ? "was appended " + how_often(possible) : "had been appended at most " + how_often(possible) + " by then";
  const OpId put = *std::find_if(puts.by_begin().rbegin(), puts.by_begin().rend(), [&](OpId op) { return !before(read, op); });
  return make_story(Anomaly::duplicate_elements, seen + "; it " + appended + (possible == 1 ? place(put) : ""), read, {read, put});
}

Story ElementTeller::missed(const Miss& miss) const {
  const Timeline& erasers = history_.object() == Object::set ? element(value(miss.update)).removes : writes_;
  const std::string* whole = kind(miss.read) == Kind::read ? history_.values().entry(value(miss.read)).as_string() : nullptr;
  const auto must_show = [&](OpId read) {
    if (!before(miss.update, read)) return false;
    if (whole != nullptr && !whole->empty() && history_.values().entry(value(read)).as_string()->starts_with(*whole)) return true;
    const std::size_t itself = kind(miss.update) == Kind::write ? 1 : 0;
    return erasers.not_after(read) == erasers.before(miss.update).size() + itself;
  };
  const bool eventual = model_.change == Change::settled;
  std::vector<OpId> lacking;  // the reads that miss it since it was last seen
  OpId seen = kNoOp;
  for (const OpId read : reads_) {
    if (!asks_for(read, value(miss.update)) || before(read, miss.update)) continue;
    if (read != miss.read && shows(read, value(miss.update), kind(miss.update))) {
      seen = read;
      if (!eventual) lacking.clear();
    } else if (read == miss.read || must_show(read)) {
      lacking.push_back(read);
    }
  }
  const auto own = std::ranges::find(lacking, miss.read);
  const bool for_good = own != lacking.end() && (lacking.size() > 1 || (seen == kNoOp && miss.later != kNoOp));
  if (!eventual && !for_good) return stale(miss);
  if (eventual && seen != kNoOp && own != lacking.end() && !miss.repeated &&
      (history_.marked_final(seen) || in_real_time_order(history_, lacking.back(), seen))) {
    const std::string sentence =
        name(miss.read) + " misses " + label(value(miss.update)) + ", though " + short_name(miss.update) + " was acknowledged";
    Story told = make_story(Anomaly::stale_read, sentence, miss.read, {miss.update, miss.read, seen});
    told.remarks = {last_sight(seen, miss.read)};
    return told;
  }
  Miss first = miss;
  if (!eventual && before(miss.update, miss.read)) first.read = lacking.front();
  if (first.read != miss.read) first.later = kNoOp;
  const auto position = std::ranges::find(lacking, first.read) - lacking.begin();
  Story told = lost(first, std::span(lacking).subspan(static_cast<std::size_t>(position) + 1));
  if (before(miss.update, miss.read))
    prove(told, miss.update, miss.read, Relation::anti_dependency, "the read does not show " + label(value(miss.update)));
  if (seen != kNoOp && !miss.repeated) {
    told.remarks.push_back(last_sight(seen, first.read));
    told.shown.push_back(seen);
  }
  if (std::string others = others_missing(lacking.back()); !others.empty()) told.remarks.push_back(std::move(others));
  return told;
}

Story ElementTeller::stale(const Miss& miss) const {
  const auto [read, update, later, repeated] = miss;
  const std::string what = label(value(update));
  if (!before(update, read)) {
    const std::string both = label(value(later)) + place(later) + " without " + (repeated ? "one copy of " : "") + what;
    Story told = make_story(model_ == kMonotonicWrites ? Anomaly::monotonic_writes_violation : Anomaly::order_violation,
                            finds(read, both) + ", which " + process(update) + " had " + verb(update) + " first" + place(update), read,
                            {read, update, later});
    if (!repeated) prove(told, update, later, Relation::write_order, name(read) + " shows only the later update");
    return told;
  }
  std::string sentence = misses(read, what) + despite(update, read, verb(update) + " it");
  if (kind(update) == Kind::write) sentence = finds(read, "a stale value") + despite(update, read, "written " + what);
  if (repeated)
    sentence = misses(read, "one copy of " + what) + ", most likely from " + short_name(update) + ", which had been acknowledged";
  Story told = make_story(judged_over_transactions(model_, history_) ? Anomaly::read_your_writes_violation : Anomaly::stale_read, sentence,
                          read, {read, update});
  if (!repeated) prove(told, update, read, Relation::anti_dependency, "the read does not show " + what);
  return told;
}

Story ElementTeller::lost(const Miss& miss, std::span<const OpId> later_misses) const {
  const auto [read, update, later, repeated] = miss;
  const bool removes = kind(update) == Kind::remove;
  std::string sentence = process(update) + "'s acknowledged " + noun(update) + " of " + label(value(update)) +
                         words_.of_key(update, removes ? "from" : "to") + where(update) +
                         (repeated ? " is most likely lost: " : " is lost: ") + short_name(read) +
                         (repeated  ? " has one copy too few"
                          : removes ? " still shows it"
                                    : " misses it");
  const bool by_gap = later != kNoOp && (later_misses.empty() || !before(update, read));
  if (by_gap) {
    sentence += ", but shows the later " + label(value(later)) + place(later);
  } else if (later_misses.size() == 1) {
    sentence += ", and so does another read" + place(later_misses.back());
  } else if (!later_misses.empty()) {
    sentence += ", and so do " + how_many(later_misses.size(), "later read");
  }
  const OpId last = by_gap ? later : later_misses.empty() ? kNoOp : later_misses.back();
  return make_story(Anomaly::lost_write, sentence, update, {update, read, last});
}

/// A remark if a read of a whole set or list lacks several acknowledged elements; otherwise empty.
std::string ElementTeller::others_missing(OpId read) const {
  if (history_.object() == Object::text || kind(read) != Kind::read) return {};
  std::set<Value> excused(shown_by(history_, read).begin(), shown_by(history_, read).end());
  std::vector<Value> lacking;
  for (const OpId put : puts_.before(read)) {
    const Value lacked = history_.value_at(value(put));
    if (element(value(put)).removes.none_between(put, read) && excused.insert(lacked).second) lacking.push_back(lacked);
  }
  if (lacking.size() < 2) return {};
  constexpr std::size_t kNamesMax = 30;  // columns
  const std::string names = some_of(lacking);
  return "In all, " + how_many(lacking.size(), "acknowledged element") + " are missing" + place(read) +
         (names.size() <= kNamesMax ? ": " + names : "") + ".";
}

Story ElementTeller::went_back(OpId earlier, OpId read, ValueId id) const {
  Story told = make_story(going_back(), misses(read, label(id)) + despite(earlier, read, "seen it"), read, {earlier, read, only_put(id)});
  prove(told, earlier, read, Relation::anti_dependency,
        "only the first read shows " + label(id) + ", and no operation can have removed it in between");
  return told;
}

}  // namespace clio
