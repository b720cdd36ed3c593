// Linearizability is local (Herlihy and Wing 1990): a history is linearizable exactly when each key's operations are. So this engine judges key by key.
//
// First zones take all keys that they decide, at once. The keys that remain are judged one by one, the largest first, on as many threads as the budget
// grants. Nobody knows how long a search takes, so each key gets a turn, and those left over get another, longer one: a violation is found however long
// other keys would take. It ends the work. Which key is blamed does not depend on the threads: keys are numbered in the order in which they are
// taken up, and a violation only calls off the keys after it.
//
// Tested by tests/checker/linearizable/.

#include <algorithm>
#include <atomic>
#include <optional>

#include "checker/engines/engine.hpp"
#include "checker/engines/linearizable/attempt.hpp"
#include "checker/engines/linearizable/methods.hpp"
#include "checker/engines/linearizable/own_order.hpp"
#include "checker/engines/linearizable/zones.hpp"
#include "checker/objects/searching_object.hpp"
#include "checker/support/first_false.hpp"
#include "checker/support/name_list.hpp"

namespace clio {
namespace {

using linearizable::KeyFinding;
using linearizable::ZonesFinding;

/// The keys that zones do not decide.
class Searched {
 public:
  Searched(const BaseRelations& relations, Budget& budget, Path path, std::vector<KeyId> keys)
      : relations_(relations), budget_(budget), path_(path), keys_(std::move(keys)), findings_(keys_.size()), turns_(keys_.size()) {
    for (std::size_t i = 0; i < turns_.size(); ++i) turns_[i] = i;
    std::stable_sort(turns_.begin(), turns_.end(),
                     [&](std::size_t a, std::size_t b) { return relations_.on_key(keys_[a]).size() > relations_.on_key(keys_[b]).size(); });
  }

  /// Without an `effort` the turns grow without end.
  void judge(std::optional<Effort> effort) {
    constexpr std::uint64_t kFirstTurn = 1 << 11;  // steps, and so many times as many for each operation
    constexpr std::uint64_t kStepsOfOperation = 8, kLonger = 4;
    budget_.phase("linearizability, key by key", keys_.size());
    std::vector<std::size_t> left = turns_;
    for (std::uint64_t round = 1; !left.empty() && violated_ == nullptr && !budget_.spent_now(); round *= kLonger) {
      std::vector<std::uint8_t> over(left.size());  // the turn alone
      const std::size_t first_violated = first_false(left.size(), budget_.jobs(), [&](std::size_t i) {
        KeyFinding& finding = findings_[left[i]];
        const KeyId key = keys_[left[i]];
        const std::uint64_t longest = longest_turn(key, effort);
        const std::uint64_t steps = left.size() == 1 ? longest : std::min(longest, round * (kFirstTurn + kStepsOfOperation * relations_.on_key(key).size()));
        Budget turn(budget_, steps);
        finding = linearizable::decide_key(relations_, key, left.size() == 1 && !effort ? budget_ : turn, path_);
        over[i] = finding.answer == Answer::unknown && turn.turn_over() && steps < longest;
        if (over[i] == 0) budget_.advance(++done_);
        return finding.answer != Answer::violated;
      });
      if (first_violated < left.size()) violated_ = &findings_[left[first_violated]];
      std::size_t i = 0;
      std::erase_if(left, [&](std::size_t) { return over[i++] == 0; });
    }
    for (const std::size_t key : left) {
      if (violated_ == nullptr) findings_[key] = KeyFinding::unknown(budget_.reason());
    }
  }

  [[nodiscard]] const KeyFinding* violated() const { return violated_; }
  [[nodiscard]] const std::vector<KeyId>& keys() const { return keys_; }
  [[nodiscard]] const std::vector<KeyFinding>& findings() const { return findings_; }  ///< by position in keys()

 private:
  [[nodiscard]] std::uint64_t longest_turn(KeyId key, std::optional<Effort> effort) const {
    constexpr std::uint64_t kBrief = 1 << 13, kBriefOfOperation = 32;
    if (!effort) return ~std::uint64_t{0};
    const std::uint64_t brief = kBrief + kBriefOfOperation * relations_.on_key(key).size();
    const std::uint64_t of_all_keys = relations_.history().object() == Object::user ? 1 << 17 : 1 << 20;  // a step calls a script many times
    return *effort == Effort::brief ? brief : 2 * brief + of_all_keys / keys_.size();
  }

  const BaseRelations& relations_;
  Budget& budget_;
  Path path_;
  std::vector<KeyId> keys_;
  std::vector<KeyFinding> findings_;
  std::vector<std::size_t> turns_;  // positions in keys_, largest key first
  std::atomic<std::size_t> done_{0};
  const KeyFinding* violated_ = nullptr;
};

/// All keys' orders, in KeyId order.
std::vector<OpId> joined(std::span<const KeyId> zoned, ZonesFinding zones, const Searched& searched) {
  if (searched.keys().empty()) return std::move(zones.witness);
  std::vector<OpId> witness;
  std::size_t z = 0;
  for (std::size_t s = 0; s <= searched.keys().size(); ++s) {
    const bool last = s == searched.keys().size();
    for (; z < zoned.size() && (last || zoned[z] < searched.keys()[s]); ++z) {
      witness.insert(witness.end(), zones.witness.begin() + zones.begin[z], zones.witness.begin() + zones.begin[z + 1]);
    }
    if (!last) witness.insert(witness.end(), searched.findings()[s].witness.begin(), searched.findings()[s].witness.end());
  }
  return witness;
}

Finding finding_of_model(const BaseRelations& relations, SearchingObject::Found found) {
  constexpr const char* kMethod = "the model's search";
  if (found.first_wrong == kNoOp) return Finding::satisfied(kMethod, std::move(found.order));
  const auto of_key = relations.on_key(relations.history().key(found.first_wrong));
  std::vector<OpId> core(of_key.begin(), of_key.end());
  std::sort(core.begin(), core.end());
  Finding finding = Finding::violated(kMethod, std::move(core));
  finding.first_wrong = found.first_wrong;
  return finding;
}

Finding decide_by_real_time(const BaseRelations& relations, Budget& budget, Path path, std::optional<Effort> effort) {
  if (relations.history().empty()) return Finding::satisfied("no operations");
  if (!relations.history().timed()) return Finding::unknown("none", "the history has no times");
  if (std::optional<SearchingObject::Found> found = found_by_the_model(relations.history())) return finding_of_model(relations, *std::move(found));
  std::vector<KeyId> zoned, others;
  for (std::size_t k = 0; k < relations.history().key_count(); ++k) {
    const KeyId key = id_at<KeyId>(k);
    if (relations.on_key(key).empty()) continue;
    (linearizable::goes_to_zones(relations, key, path) ? zoned : others).push_back(key);
  }
  std::string methods(zoned.empty() ? "" : linearizable::method_names().front());
  ZonesFinding zones = linearizable::zones(relations, zoned, budget);
  if (zones.core) return Finding::violated(methods, std::move(*zones.core));

  Searched searched(relations, budget, path, std::move(others));
  searched.judge(effort);
  if (const KeyFinding* violated = searched.violated()) {
    Finding finding = Finding::violated(violated->method, violated->core);
    finding.first_wrong = violated->first_wrong;
    return finding;
  }
  for (const KeyFinding& finding : searched.findings()) {
    if (finding.answer == Answer::unknown) return Finding::unknown(finding.method, finding.reason);
    add_names(methods, finding.method);
  }
  return Finding::satisfied(methods.empty() ? "no operations" : methods, joined(zoned, std::move(zones), searched));
}

Finding decide_key_by_key(const BaseRelations& relations, Budget& budget, Path path, std::optional<Effort> effort) {
  Finding finding = decide_by_real_time(relations, budget, path, effort);
  if (finding.answer != Answer::satisfied || !linearizable::own_order_may_matter(relations)) return finding;
  return linearizable::keep_own_order(relations, std::move(finding), budget, effort);
}

}  // namespace

Finding attempt_linearizable(const BaseRelations& relations, Budget& budget, Effort effort) {
  return decide_key_by_key(relations, budget, Path::automatic, effort);
}

Finding decide_linearizable(const BaseRelations& relations, Budget& budget, Path path) {
  if (path != Path::guess) return decide_key_by_key(relations, budget, path == Path::search ? Path::automatic : path, std::nullopt);
  Finding finding = attempt_linearizable(relations, budget, Effort::brief);
  return finding.answer == Answer::violated ? Finding::unknown(std::move(finding.engine), "the heuristics found no witness") : finding;
}

}  // namespace clio
