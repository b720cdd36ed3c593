#pragma once

#include <cstdint>
#include <exception>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "src/store/hand/explore.hpp"
#include "src/store/hand/transitions.hpp"

namespace clio::store {

/// A state of explore() is a row of words: these, then the hosts, then the messages in ascending order.
enum Word : std::uint8_t { kPast, kDecided, kCrashes, kTimeouts, kWaits, kIsolations, kHosts };

/// What the clients have seen, and what they can ask next.
struct Past {
  HandClients clients;
  Time now = 0;
  bool acceptable = true;
  std::vector<std::pair<Step, std::uint32_t>> requests;  ///< with their numbers; the node is still to be chosen

  /// The step for a move that begins an operation.
  [[nodiscard]] Step request_of(Transitions::Move move) const;
};

/// What all threads of a search share. It borrows the first three members.
struct SearchSpace {
  /// Whether a message that only causes answers arrives at once, and counts as no step.
  enum class Answers : std::uint8_t { eager, as_steps };

  const RunConfig& config;
  const Bounds& bounds;
  const std::function<bool(const RunResult&)>& acceptable;
  const Answers answers;
  Transitions::Shared transitions{*config.protocol, config.protocol_options()};
  SharedNumbers<Past> pasts = {};
  SharedCache<std::uint32_t> pasts_after = {};  ///< by a past and an outcome
};

/// The successors of some states, in an order that does not depend on the numbers of hosts and messages.
struct Expansion {
  struct Successor {
    std::uint32_t origin = 0;  ///< the place of the state among those that were expanded
    Transitions::Move move;
    std::uint32_t transition = 0;  ///< counts the moves up to this one, including those without an effect
    std::uint32_t hash = 0;
    /// In `words`, the state is followed by the messages that the move has added to it, in the order in which they were sent.
    std::uint32_t begin = 0, added = 0, end = 0;
    Exploration::End verdict = Exploration::End::confirmed;
  };
  std::vector<Successor> successors;
  std::vector<std::uint32_t> words;
  std::uint32_t transitions = 0;
  std::exception_ptr error;  ///< what a script has thrown after the last of the successors
};

/// Computes and judges the states that follow from a state. Each thread needs its own.
class Successors {
 public:
  /// `space` must outlive this object.
  explicit Successors(SearchSpace& space) : space_(space) {}

  [[nodiscard]] std::vector<std::uint32_t> first_state();
  /// Precondition: each message of the states has its rank.
  [[nodiscard]] Expansion expand(std::span<const RowNumbers::Row> states);

  [[nodiscard]] Transitions& transitions() { return transitions_; }
  [[nodiscard]] const Past& past(std::uint32_t number) { return pasts_[number]; }
  /// The memory use without that of the SearchSpace.
  [[nodiscard]] std::size_t bytes() const { return transitions_.bytes() + pasts_after_.bytes(); }

 private:
  using Move = Transitions::Move;

  void expand_state();
  void follow(Move move, std::optional<Word> bound = {});
  void arrive(Move move, const Transitions::Outcome& outcome, std::optional<Word> bound);
  [[nodiscard]] Exploration::End verdict_on_row(const Transitions::Outcome& outcome);
  [[nodiscard]] bool is_idle_redirection(Move move, const Transitions::Outcome& outcome);
  [[nodiscard]] bool is_useless(RowNumbers::Row row, std::uint32_t message);
  void update_messages(const Transitions::Outcome& outcome);
  [[nodiscard]] std::uint32_t past_after(std::uint32_t before, Move move, const Transitions::Outcome& outcome);
  [[nodiscard]] std::uint32_t number_of(const HandClients& clients, Time now);
  [[nodiscard]] Past past_of(const HandClients& clients, Time now);
  [[nodiscard]] std::vector<Step> steps_for(Session client, Access access, std::int64_t value) const;

  SearchSpace& space_;
  const RunConfig& config_ = space_.config;
  const Bounds& bounds_ = space_.bounds;
  Transitions transitions_{space_.transitions};
  const std::size_t size_ = transitions_.first().size();  ///< of the cluster
  SharedNumbers<Past>::View pasts_{space_.pasts};
  SharedCache<std::uint32_t>::View pasts_after_{space_.pasts_after};

  Expansion made_;
  std::uint32_t origin_ = 0;
  RowNumbers::Row state_;
  std::vector<std::uint32_t> ranked_;  ///< the messages of state_, by rank
  std::vector<std::uint32_t> row_, added_, untried_;
};

}  // namespace clio::store
