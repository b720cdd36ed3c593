// Tested by tests/checker/evidence/version_order_test.cpp.
#include "checker/explain/version_order_story.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "checker/engines/transactional/accesses.hpp"
#include "checker/explain/explain.hpp"
#include "checker/history/bare_part.hpp"
#include "checker/history/parts.hpp"
#include "checker/models/declared_versions.hpp"
#include "checker/objects/small.hpp"
#include "checker/support/listed.hpp"
#include "checker/support/sort_and_unique.hpp"

namespace clio {
namespace {

Story story_of_shared_version(const History& history, OpId first, OpId second) {
  if (earlier_in_program(history, second, first)) std::swap(first, second);
  const Words words = Words(history, std::vector{first, second}).with_keys();
  return make_story(Anomaly::version_conflict,
                    words.event(first) + ", and " + words.event(second) +
                        ". Both were acknowledged with the same version, which indicates a split brain or a lost write",
                    second, {first, second});
}

/// `latest` is the update that the read's version names, or kNoOp for the initial value.
Story story_of_mismatch(const History& history, OpId read, OpId latest) {
  const Words words = Words(history, latest == kNoOp ? std::vector{read} : std::vector{read, latest}).with_keys();
  const bool is_own_version = versions::is_update(history, read);
  const std::string named = is_own_version ? "below that version" : "at or below that version";
  const std::string state = latest == kNoOp ? "no update " + named + " was acknowledged"
                                            : "this contradicts the latest update " + named + ": " + words.event(latest);
  Story story = make_story(Anomaly::version_mismatch, words.event(read) + ", but " + state, read, {read, latest});
  story.remarks.emplace_back("No update with an unknown outcome can explain the mismatch.");
  return story;
}

OpId last_read_among(const History& history, std::span<const OpId> operations) {
  OpId last = kNoOp;
  for (const OpId op : operations) {
    if (observes_register(history, kCausal, op) && (last == kNoOp || earlier_in_program(history, last, op))) last = op;
  }
  return last;
}

/// The last write or delete that returned before the read was called, and whose value the read did not see. Or kNoOp.
OpId last_change_before(const History& history, OpId read) {
  OpId last = kNoOp;
  for (std::size_t i = 0; i < history.size() && !history.transactional(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.key(op) != history.key(read) || !sets_register(history, op) || history.kind(op) == Kind::cas) continue;
    if (!in_real_time_order(history, op, read) || may_observe(history, read, history.value(op))) continue;
    if (last == kNoOp || earlier_in_program(history, last, op)) last = op;
  }
  return last;
}

std::string reads_among(const History& history, std::span<const OpId> operations, const Words& words) {
  constexpr std::size_t kNamedMax = 4;
  std::vector<std::string> reads;
  for (const OpId op : operations) {
    if (observes_register(history, kCausal, op) && reads.size() < kNamedMax) reads.push_back(words.event(op));
  }
  return listed(reads);
}

}  // namespace

std::optional<Story> story_of_contradictory_versions(const History& history) {
  const BaseRelations relations(history);
  const transactional::Accesses accesses(relations);
  for (const transactional::Inconsistency& found : accesses.inconsistencies()) {
    const OpId other = found.operations.front() == found.read ? found.operations.back() : found.operations.front();
    if (found.fault == transactional::Fault::version_conflict) return story_of_shared_version(history, other, found.read);
    if (found.fault == transactional::Fault::version_mismatch)
      return story_of_mismatch(history, found.read, other == found.read ? kNoOp : other);
  }
  return std::nullopt;
}

Shrunk shrink_by_versions(const History& history, const Model& model, std::vector<OpId> core, const Decide& decide, Budget& budget) {
  budget.phase("shrinking the counterexample");
  bool decided = true;
  // Sources that are not in the core cannot matter, so the core alone says what each read needs.
  const auto remove = [&](std::size_t begin, std::size_t end) {
    const SubHistory part = bare_part(history, core);
    const BaseRelations relations(part.history);
    const transactional::Accesses accesses(relations, history.transactional() ? UnknownCas::wrote : model.unknown_cas);
    std::vector<OpId> rest;
    for (std::size_t i = 0; i < core.size(); ++i) {
      if (i < begin || i >= end) rest.push_back(id_at<OpId>(i));
    }
    rest = accesses.closed(std::move(rest));
    if (rest.empty() || rest.size() == core.size()) return false;
    const Answer answer = decide(bare_part(part.history, rest).history, model, budget).answer;
    decided = decided && answer != Answer::unknown;
    if (answer != Answer::violated) return false;
    for (OpId& op : rest) op = part.origin[index(op)];
    core = std::move(rest);
    return true;
  };
  for (std::size_t chunk = (core.size() + 1) / 2; chunk > 0 && !budget.spent_now();) {
    bool removed = false;
    for (std::size_t end = core.size(); end > 0 && !budget.spent_now(); end = std::min(end - std::min(end, chunk), core.size()))
      removed = remove(end - std::min(end, chunk), end) || removed;
    if (!removed) chunk /= 2;
  }
  const bool minimal = decided && !budget.spent_now();
  return {.operations = std::move(core), .minimal = minimal, .degraded = minimal ? "" : "not minimal: " + budget.reason()};
}

Shrunk with_missed_changes(const History& history, const Model& model, Shrunk shrunk, const Decide& decide, Budget& budget) {
  const Decide decide_alone = [&](const History& part, const Model& asked, Budget& own) {
    History undeclared = with_version_order(bare_part(part, all_operations(part)).history, false);
    return decide(with_version_order(std::move(undeclared)), asked, own);  // this finds the ambiguous versions anew
  };
  std::vector<OpId> core = shrunk.operations;
  const History part = bare_part(history, core).history;
  const versions::AmbiguousReads ambiguous = versions::ambiguous_reads(part);
  if (ambiguous.empty() || decide_alone(part, model, budget).answer != Answer::satisfied) return shrunk;
  const auto lacks_version = [&](OpId op) { return versions::is_update(history, op) && !versions::of_update(history, op); };
  const bool may_lack_version = std::ranges::any_of(core, lacks_version);  // otherwise the core would not stay closed
  std::vector<OpId> reads = ambiguous.early;
  reads.insert(reads.end(), ambiguous.late.begin(), ambiguous.late.end());
  for (const OpId read : reads) {
    const OpId change = last_change_before(history, shrunk.operations[index(read)]);
    if (change != kNoOp && (may_lack_version || !lacks_version(change))) core.push_back(change);
  }
  sort_and_unique(core);
  if (decide_alone(bare_part(history, core).history, model, budget).answer != Answer::violated) return shrunk;
  return shrink_by_versions(history, model, std::move(core), decide_alone, budget);
}

std::optional<Headline> headline_by_versions(std::span<const Edge> cycle, const Words& words) {
  const auto with = [&](Relation relation) {
    return std::ranges::find_if(cycle, [&](const Edge& edge) { return edge.relation == relation; });
  };
  const auto main = with(Relation::anti_dependency) != cycle.end() ? with(Relation::anti_dependency) : with(Relation::write_order);
  if (main == cycle.end()) return std::nullopt;
  const OpId older = main->from, newer = main->to;
  Headline headline{.text = words.event(older), .blamed = older, .operations = {older, newer}};
  std::vector<std::string> reasons;
  for (std::size_t i = 1; i < cycle.size(); ++i) {
    const Edge& edge = cycle[(static_cast<std::size_t>(main - cycle.begin()) + i) % cycle.size()];
    reasons.push_back(edge.because);
    if (headline.operations.size() < kShownOperationsMax) headline.operations.push_back(edge.to);
  }
  sort_and_unique(headline.operations);
  const bool is_missed = main->relation == Relation::anti_dependency;
  if (cycle.size() == 2 && (with(Relation::real_time) != cycle.end() || with(Relation::session_order) != cycle.end())) {
    headline.text += ", " + words.after(newer, older) + " " + words.whose(newer, older) + " " + words.had_done(newer) + words.where(newer);
    if (!is_missed)
      headline.text += words.version(older).empty() || words.version(newer).empty() ? ". But " + main->because
                                                                                    : ", but the later update got the lower version";
  } else {
    headline.text += (is_missed ? ", so it missed a newer update: " : ", so this update took effect before ") + words.event(newer) +
                     ". But " + listed(reasons);
  }
  return headline;
}

Story story_of_unplaceable_updates(const History& history, std::span<const OpId> operations) {
  const Words words = Words(history, operations).with_keys();
  const OpId blamed = last_read_among(history, operations);
  if (blamed == kNoOp) return make_story(Anomaly::other_cycle, "The versions of these updates contradict their order", kNoOp, {});
  return make_story(Anomaly::other_cycle,
                    reads_among(history, operations, words) + ". No order that respects the versions explains that, " +
                        "no matter where the updates without a version are placed",
                    blamed, {});
}

Counterexample counterexample_of_final_versions(const BaseRelations& relations, const History& view, std::vector<OpId> core) {
  const History& history = relations.history();
  Counterexample found{.validated =
                           unless_refuted(validate_counterexample(view, kLinearizable, core), kEventual) == Confirmation::confirmed};
  found.degraded = found.validated ? "not minimal" : "not minimal; not validated: too many operations to try every case";
  const std::span<const OpId> on_key = relations.on_key(history.key(core.front()));
  const auto version = [&](OpId op) { return versions::of_update(history, op); };
  const OpId highest = *std::ranges::max_element(on_key, [&](OpId a, OpId b) { return version(a) < version(b); });
  const bool all_have_versions = std::ranges::all_of(on_key, [&](OpId op) { return !relations.writes(op) || version(op); });
  const auto stale = std::ranges::find_if(core, [&](OpId op) {
    if (history.kind(op) != Kind::read || !version(highest)) return false;
    const std::optional<std::int64_t> seen = versions::of_read(history, op);
    return seen ? seen < version(highest) : all_have_versions && history.value(op) != history.value(highest);
  });
  std::vector<OpId> shown = stale == core.end() ? core : std::vector{*stale, highest};
  std::erase_if(shown, [&](OpId op) { return op != highest && history.kind(op) != Kind::read; });
  const Words words = Words(history, shown).with_keys();
  const std::string sentence =
      stale != core.end()
          ? "In a final read, " + words.event(*stale) + ". But the update with the highest version should have won: " + words.event(highest)
          : "In final reads, " + reads_among(history, shown, words) + ". No order that respects the versions produces that final state";
  const Story story = stale != core.end() ? make_story(Anomaly::lost_write, sentence, highest, shown)
                                          : make_story(Anomaly::divergence, sentence, kNoOp, shown);
  if (version(highest)) core.push_back(highest);
  found.operations = transactional::Accesses(relations).closed(std::move(core));
  tell(history, story, found);
  return found;
}

}  // namespace clio
