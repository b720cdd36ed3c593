// A breadth-first search through the states of a run by hand.
//
// A state is the hosts, what the clients have seen, what is left of the bounds, and the set of all messages sent so far. Delivering a
// message does not take it out of the set. So one state stands for every choice of lost, late and duplicated messages, and neither loss nor
// duplication needs a step or a bound. (Lamport's specifications of Paxos model the network in the same way.)
//
// Threads compute and judge the successors of a level's states, a chunk at a time (successors.cpp). The calling thread adds them in the
// order of their chunks, so the states and the first failure are the same for any number of threads.
//
// Tested by tests/store/explore_test.cpp.
#include "src/store/hand/explore.hpp"

#include <algorithm>
#include <atomic>
#include <deque>
#include <unordered_set>
#include <utility>

#include "checker/support/assert.hpp"
#include "checker/support/object_pool.hpp"
#include "checker/support/ordered_work.hpp"
#include "src/store/hand/hand_run.hpp"
#include "src/store/hand/successors.hpp"

namespace clio::store {
namespace {

using Move = Transitions::Move;
using End = Exploration::End;

constexpr std::size_t kPastBytes = 2048;

/// A step of a schedule, before it is known where its message is in flight.
struct Planned {
  Step step;
  std::string bytes;
};

class Search {
 public:
  Search(const RunConfig& config, const Bounds& bounds, SearchSpace::Answers answers,
         const std::function<bool(const RunResult&)>& acceptable)
      : space_{config, bounds, acceptable, answers} {
    for (const std::vector<Access>& accesses : bounds.clients) result_.succeeded.emplace_back(accesses.size());
    const std::vector<std::uint32_t> first = own_.first_state();
    states_.add(first, RowNumbers::hash_of(first));
    origins_.emplace_back();
    note_past(first[kPast]);
    if (own_.transitions().breaks_invariant(own_.transitions().first())) result_.end = End::broken;
  }

  Exploration run(const std::function<bool(const Exploration&)>& go_on, unsigned jobs) {
    for (std::size_t begin = 0; begin < states_.size() && result_.end == End::confirmed;) {
      if (begin > 0) ++result_.depth;
      result_.cut_by_steps = result_.depth >= space_.bounds.steps;
      if (result_.cut_by_steps) break;
      expand_level(std::exchange(begin, states_.size()), go_on, jobs);
    }
    return counted();
  }

  /// The way to the newest state.
  [[nodiscard]] std::vector<Planned> schedule() {
    std::vector<Planned> steps;
    for (auto state = static_cast<std::uint32_t>(states_.size() - 1); state != 0; state = origins_[state].first) {
      const auto& [before, move] = origins_[state];
      Planned planned;
      planned.step.what = move.what;
      if (begins_operation(move.what)) planned.step = own_.past(states_[before][kPast]).request_of(move);
      planned.step.node = node_at(move.node);
      planned.step.crash = move.crash;
      if (move.what == Step::What::timer) planned.step.nth = move.item + 1;
      if (move.what == Step::What::deliver) {
        const Transitions::Message& message = own_.transitions().message(move.item);
        planned.step.node = message.from;
        planned.step.to = message.to;
        planned.bytes = message.bytes;
      }
      steps.push_back(std::move(planned));
    }
    std::ranges::reverse(steps);
    return steps;
  }

 private:
  const Exploration& counted() {
    result_.states = states_.size();
    result_.histories = met_pasts_.size();
    result_.bytes = states_.bytes() + origins_.size() * sizeof(origins_[0]) + space_.transitions.bytes() + space_.pasts.bytes(kPastBytes) +
                    space_.pasts_after.bytes() + bytes_of_workers_;
    return result_;
  }

  /// Expands the states from `begin` to the newest.
  void expand_level(std::size_t begin, const std::function<bool(const Exploration&)>& go_on, unsigned jobs) {
    std::vector<RowNumbers::Row> level;  // the threads cannot read states_ while it grows
    for (std::size_t state = begin; state < states_.size(); ++state) level.push_back(states_[static_cast<std::uint32_t>(state)]);
    // A state has about as many successors as words, and each is as long as the state.
    constexpr std::size_t kWordsOfChunk = 200'000, kStatesOfChunkMax = 128;
    const std::size_t longest = std::ranges::max(level, {}, std::ranges::size).size();
    const std::size_t states = std::clamp<std::size_t>(kWordsOfChunk / (longest * longest), 1, kStatesOfChunkMax);
    const std::size_t chunks = (level.size() + states - 1) / states;
    std::atomic<bool> has_ended = false;
    const auto expand = [&](std::size_t chunk) {
      std::unique_ptr<Successors> worker = workers_.borrow();
      const std::size_t bytes = worker->bytes(), first = chunk * states;
      Expansion expansion = worker->expand(std::span(level).subspan(first, std::min(states, level.size() - first)));
      bytes_of_workers_ += worker->bytes() - bytes;
      workers_.give_back(std::move(worker));
      return expansion;
    };
    const auto take = [&](const Expansion& expansion) {
      if (!has_ended && !go_on(counted())) result_.end = End::stopped;
      if (result_.end == End::confirmed) add(expansion, std::exchange(begin, begin + states));
      has_ended = result_.end != End::confirmed;
    };
    in_order_while<Expansion>(
        static_cast<unsigned>(std::min<std::size_t>(jobs, chunks)), [&](std::size_t chunk) { return chunk < chunks && !has_ended; }, expand,
        take);
  }

  /// Adds the new states up to the first that fails. `first` is the first of the states that were expanded.
  void add(const Expansion& expansion, std::size_t first) {
    constexpr std::size_t kPrefetched = 8;
    const RowNumbers::Row words = expansion.words;
    for (std::size_t i = 0; i < expansion.successors.size(); ++i) {
      if (i + kPrefetched < expansion.successors.size()) states_.prefetch(expansion.successors[i + kPrefetched].hash);
      const Expansion::Successor& next = expansion.successors[i];
      if (!states_.add(words.subspan(next.begin, next.added - next.begin), next.hash).second) continue;
      origins_.emplace_back(first + next.origin, next.move);
      note_past(words[next.begin + kPast]);
      for (const std::uint32_t message : words.subspan(next.added, next.end - next.added)) {
        if (std::uint32_t& rank = own_.transitions().message(message).rank; rank == 0) rank = ++ranked_messages_;
      }
      if (next.verdict == End::confirmed) continue;
      result_.end = next.verdict;
      result_.transitions += next.transition;
      return;
    }
    result_.transitions += expansion.transitions;
    if (expansion.error) std::rethrow_exception(expansion.error);
  }

  void note_past(std::uint32_t number) {
    if (!met_pasts_.insert(number).second) return;
    const HandClients& clients = own_.past(number).clients;
    for (std::size_t i = 0; i < result_.succeeded.size(); ++i) {
      for (std::size_t place = 0; place < clients.finished(session_at(i)); ++place) {
        if (clients.has_succeeded(session_at(i), place)) result_.succeeded[i][place] = true;
      }
    }
  }

  SearchSpace space_;
  Successors own_{space_};
  ObjectPool<Successors> workers_{[this] { return std::make_unique<Successors>(space_); }};
  std::atomic<std::size_t> bytes_of_workers_ = 0;
  RowNumbers states_;  ///< in the order of the search, so also its queue
  std::deque<std::pair<std::uint32_t, Move>> origins_;
  std::unordered_set<std::uint32_t> met_pasts_;
  std::uint32_t ranked_messages_ = 0;
  Exploration result_;
};

void must_take(HandRun& run, const Step& step) {
  const std::string objection = run.take(step);
  CLIO_ASSERT(objection.empty());
}

/// Takes the planned steps. A message is duplicated before it arrives if a later step needs it again.
void play(HandRun& run, const std::vector<Planned>& plan) {
  for (auto planned = plan.begin(); planned != plan.end(); ++planned) {
    Step step = planned->step;
    if (step.what == Step::What::deliver) {
      const auto is_it = [&](const HandRun::Message& one) {
        return one.from == step.node && one.to == step.to && one.bytes == planned->bytes;
      };
      const auto needs_it = [&](const Planned& one) {
        return one.step.what == step.what && is_it({.from = one.step.node, .to = one.step.to, .bytes = one.bytes});
      };
      const std::vector<HandRun::Message>& in_flight = run.in_flight();
      const auto position = static_cast<std::size_t>(std::ranges::find_if(in_flight, is_it) - in_flight.begin());
      CLIO_ASSERT(position < in_flight.size());
      if (std::count_if(in_flight.begin(), in_flight.end(), is_it) == 1 && std::any_of(planned + 1, plan.end(), needs_it)) {
        must_take(run, run.step_on(position, Step::What::duplicate));
      }
      step = run.step_on(position, Step::What::deliver);
      step.crash = planned->step.crash;
    }
    must_take(run, step);
  }
}

/// A client is seen to be stuck once the network is empty. The messages in flight arrive if it stays stuck then, and else are lost.
std::vector<Step> steps_until_stuck(const RunConfig& config, const std::vector<Planned>& plan) {
  constexpr std::size_t kDeliveriesMax = 20;
  for (const Step::What what : {Step::What::deliver, Step::What::drop}) {
    HandRun run(config);
    play(run, plan);
    for (std::size_t count = 0; run.stuck().empty() && !run.in_flight().empty(); ++count) {
      if (what == Step::What::deliver && count == kDeliveriesMax) break;
      must_take(run, run.step_on(0, what));
    }
    if (what == Step::What::drop || !run.stuck().empty()) return run.steps();
  }
  return {};
}

}  // namespace

Exploration explore(const RunConfig& config, const Bounds& bounds, const std::function<bool(const RunResult&)>& acceptable,
                    const std::function<bool(const Exploration&)>& go_on, unsigned jobs) {
  // The eager search sees far fewer states and misses no failure, but it does not know which schedule is shortest.
  Exploration eager = Search(config, bounds, SearchSpace::Answers::eager, acceptable).run(go_on, jobs);
  if (eager.end == End::confirmed || eager.end == End::stopped) return eager;
  Search search(config, bounds, SearchSpace::Answers::as_steps, acceptable);
  Exploration result = search.run(go_on, jobs);
  if (result.end == End::stuck) {
    result.steps = steps_until_stuck(config, search.schedule());
  } else if (result.end != End::confirmed && result.end != End::stopped) {
    HandRun run(config);
    play(run, search.schedule());
    result.steps = run.steps();
  }
  return result;
}

}  // namespace clio::store
