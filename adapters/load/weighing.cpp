// Settles doubt by judging both ways.
//
// An unknown outcome allows all that the other outcomes allow. So a violation that stays when every doubtful operation is unknown stays
// under every reading. For a model that holds there is no such single test, and the combinations are too many. Clio gives all words
// the same meaning, and then changes one word at a time. adapters/table/doubt_rules.cpp says which meanings can reject a file.
// Tested by tests/adapters/doubts_test.cpp.
#include "adapters/load/weighing.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <span>

#include "adapters/load/asked_durations.hpp"
#include "adapters/load/assumptions.hpp"
#include "adapters/table/advice.hpp"
#include "adapters/table/doubts.hpp"
#include "checker/check.hpp"
#include "checker/history/user_object.hpp"

namespace clio {
namespace {

using table::Doubt;

/// Whether verdicts depend on some words.
enum class Dependence : std::uint8_t { none, possible, certain };

class Weigher {
 public:
  Weigher(const ReadOptions& options, const ReadAgain& read)
      : options_(options), asked_(options.asked.value_or(ReadOptions::Asked())), read_(read) {}

  /// Takes the verdicts that the other readings are compared with.
  /// Lifetime: borrows `history`.
  void start_from(const History& history) {
    first_ = &history;
    for (const Verdict& verdict : trial_verdicts(history, asked_.models, asked_)) {
      if (verdict.answer != Answer::unknown) (verdict.answer == Answer::satisfied ? satisfied_ : violated_).push_back(verdict.model);
      is_undecided_ = is_undecided_ || (verdict.answer == Answer::unknown && verdict.applies);
    }
  }

  [[nodiscard]] bool has_violation() const { return !violated_.empty(); }

  /// Moves a word to the front that changes a verdict by itself, if it finds one.
  Dependence dependence_on(std::span<Doubt> doubts) {
    constexpr std::size_t kSingleWordsMax = 4;
    Dependence found = is_undecided_ && !doubts.empty() ? Dependence::possible : Dependence::none;
    for (const Doubt::Meaning meaning : {Doubt::Meaning::unknown, Doubt::Meaning::ok, Doubt::Meaning::no, Doubt::Meaning::fail}) {
      const Dependence together = trial(doubts, meaning);
      found = std::max(found, together);
      const bool covers_each = meaning == Doubt::Meaning::unknown && together == Dependence::none;
      for (std::size_t i = 0; i < std::min(doubts.size(), kSingleWordsMax) && !covers_each; ++i) {
        if (trial(doubts.subspan(i, 1), meaning) != Dependence::certain) continue;
        std::swap(doubts.front(), doubts[i]);
        return Dependence::certain;
      }
      if (found == Dependence::certain) break;
    }
    return found;
  }

  /// The mapping that gives the words this meaning. A word that cannot have it gets the one before it in Doubt::Meaning.
  static table::Mapping mapping_for(std::span<const Doubt> doubts, Doubt::Meaning meaning) {
    table::Mapping mapping;
    for (const Doubt& doubt : doubts) {
      const Doubt::Meaning nearest = *std::prev(doubt.meanings.upper_bound(meaning));
      if (nearest == doubt.assumed()) continue;
      for (auto& entry : doubt.mapping(nearest)) mapping.push_back(std::move(entry));
    }
    return mapping;
  }

  [[nodiscard]] LoadedOrErrors read_with(const table::Mapping& mapping) const {
    std::vector<Doubt> remaining;
    ReadOptions other = table::with_mapping(options_, mapping);
    other.doubts = &remaining;
    other.rereading = nullptr;
    return read_(other);
  }

 private:
  [[nodiscard]] HistoryOrErrors history_with(const table::Mapping& mapping, const Doubt& doubt) const {
    const bool is_one_table = options_.rereading != nullptr && !first_->header().user;  // not joined, and not converted for a script
    if (is_one_table && doubt.reinterpret) return doubt.reinterpret(*first_, mapping);
    LoadedOrErrors loaded = read_with(mapping);
    return loaded ? HistoryOrErrors(std::move(loaded->history)) : Unexpected(std::move(loaded).error());
  }

  Dependence trial(std::span<const Doubt> doubts, Doubt::Meaning meaning) {
    const bool excuses = meaning == Doubt::Meaning::unknown;
    const std::vector<const Model*>& models = excuses ? violated_ : satisfied_;
    const table::Mapping mapping = mapping_for(doubts, meaning);
    if (mapping.empty() || models.empty()) return Dependence::none;
    const auto [entry, is_new] = trials_.try_emplace(mapping, Dependence::possible);
    if (!is_new || gave_up_) return entry->second;
    const HistoryOrErrors other = history_with(mapping, doubts.front());
    // An error is no success if the log contradicts that, as a rollback after the commit does.
    const bool is_refuted = meaning == Doubt::Meaning::ok && doubts.size() == 1 && !doubts.front().only_empty_reads;
    if (!other) return entry->second = is_refuted ? Dependence::none : Dependence::possible;
    for (const Verdict& verdict : trial_verdicts(*other, models, asked_)) {
      if (verdict.answer == (excuses ? Answer::satisfied : Answer::violated) || !verdict.applies)
        return entry->second = Dependence::certain;
      gave_up_ = gave_up_ || verdict.answer == Answer::unknown;
    }
    return entry->second = gave_up_ ? Dependence::possible : Dependence::none;
  }

  const ReadOptions& options_;
  ReadOptions::Asked asked_;
  const ReadAgain& read_;
  const History* first_ = nullptr;
  std::vector<const Model*> satisfied_, violated_;
  std::map<table::Mapping, Dependence> trials_;
  bool is_undecided_ = false;  // of the reader's own reading
  bool gave_up_ = false;       // a trial has reached a limit, and further ones would only cost time
};

}  // namespace

std::vector<Verdict> trial_verdicts(const History& history, const std::vector<const Model*>& models, const ReadOptions::Asked& asked) {
  CheckOptions checking{.limits = asked.limits, .explain = false, .keep_witnesses = false};
  // Steps instead of time, so that a file is accepted or rejected on every machine alike.
  constexpr double kStepsASecond = 1 << 21, kSecondsMax = 1e9;
  const double seconds = std::chrono::duration<double>(asked.limits.time.value_or(std::chrono::seconds(1))).count();
  checking.limits.search_steps = static_cast<std::uint64_t>(kStepsASecond * std::clamp(seconds, 1.0, kSecondsMax)) + 16 * history.size();
  checking.limits.time = checking.limits.search_time = std::nullopt;
  checking.limits.jobs = 1;
  if (asked.forbids_future_reads) checking.future_reads = FutureReads::forbidden;
  const std::optional<History> part = asked.part ? asked.part(history) : std::nullopt;
  return models.empty() ? classify(part ? *part : history, checking) : check(part ? *part : history, models, checking);
}

bool verdicts_differ(const History& one, const History& other, const ReadOptions::Asked& asked) {
  const std::vector<Verdict> first = trial_verdicts(one, asked.models, asked), second = trial_verdicts(other, asked.models, asked);
  const auto contradict = [](const Verdict& a, const Verdict& b) {
    return a.model == b.model && a.answer != b.answer && a.answer != Answer::unknown && b.answer != Answer::unknown;
  };
  return std::find_first_of(first.begin(), first.end(), second.begin(), second.end(), contradict) != first.end();
}

LoadedOrErrors read_and_weigh(const ReadOptions& options, const ReadAgain& read_file) {
  const ReadAgain read = [&](const ReadOptions& with) { return with_mapped_commits(read_file(with), with); };
  if (options.doubts != nullptr) return read(options);
  std::vector<Doubt> doubts;
  ReadOptions listing = options;
  listing.doubts = &doubts;
  LoadedOrErrors loaded = read(listing);
  std::vector<Doubt> unweighed;
  listing.doubts = &unweighed;
  if (const auto question = loaded ? question_about_assumptions(*loaded, listing, read) : std::nullopt)
    return Unexpected(std::vector{*question});
  std::ranges::stable_sort(doubts, [](const Doubt& a, const Doubt& b) { return a.rows < b.rows; });  // errors are rare
  const auto others = std::ranges::stable_partition(doubts, [](const Doubt& doubt) { return doubt.suggests_outcome; }).begin();
  std::vector<Doubt> suspects(doubts.begin(), others);  // with only the meanings that there is evidence for
  for (Doubt& doubt : suspects) {
    doubt.meanings = doubt.indicated;
    doubt.meanings.insert({doubt.assumed(), Doubt::Meaning::unknown});
  }
  if (options.asked || !loaded ? doubts.empty() : suspects.empty()) return loaded;

  const auto ask = [&] {
    const auto is_first = [&](const Doubt& doubt) {
      return doubt.line == suspects.front().line && doubt.column == suspects.front().column;
    };
    std::iter_swap(doubts.begin(), std::find_if(doubts.begin(), others, is_first));
    const auto end = std::stable_partition(others, doubts.end(), [&](const Doubt& doubt) { return doubt.column == doubts.front().column; });
    return Unexpected(std::vector{table::question_about(std::span(doubts).first(static_cast<std::size_t>(end - doubts.begin())), options)});
  };
  Weigher weigher(options, read);
  if (!loaded) {  // perhaps only because a word for success was taken for an error
    const table::Mapping successes = Weigher::mapping_for(doubts, Doubt::Meaning::ok);
    if (successes.empty() || !weigher.read_with(successes)) return loaded;
    InputError error = table::question_about(doubts, options);
    const InputError& obstacle = loaded.error().front();
    error.message +=
        table::choice("If the value does mean an error, first fix line " + std::to_string(obstacle.line) + ": " + obstacle.message);
    error.kind = obstacle.kind;
    return Unexpected(std::vector{error});
  }
  const bool needs_proof = std::ranges::any_of(suspects, std::mem_fn(&Doubt::needs_proof));
  if (needs_proof && !options.asked) return ask();  // a converted file may later be asked anything
  try {
    weigher.start_from(loaded->history);
    Dependence dependence = weigher.dependence_on(suspects);
    const bool may_hide_a_read = std::ranges::any_of(suspects, std::mem_fn(&Doubt::only_empty_reads));
    if (dependence == Dependence::certain || (dependence == Dependence::possible && (needs_proof || may_hide_a_read))) return ask();
    if (options.asked) dependence = weigher.dependence_on(doubts);
    // The file may have a true violation and a false one, and the explanation must show the true one.
    const table::Mapping excused = Weigher::mapping_for(suspects, Doubt::Meaning::unknown);
    if (options.asked && options.asked->explains && weigher.has_violation() && !excused.empty()) loaded = weigher.read_with(excused);
    if (loaded && dependence != Dependence::none)
      loaded->history = with_reader_note(loaded->history, table::warning_about(doubts, dependence == Dependence::certain, options));
  } catch (const UserObjectError& failure) {
    return Unexpected(std::vector{InputError{.message = failure.what()}});
  }
  return loaded;
}

}  // namespace clio
