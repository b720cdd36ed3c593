#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "src/testing/maelstrom/journal.hpp"
#include "src/testing/maelstrom/mistakes.hpp"
#include "src/testing/maelstrom/network.hpp"

namespace clio::maelstrom {

/// The outcome of a call that got no answer.
inline constexpr const char* kTimeoutError = "net-timeout";
/// How long a node may take to reply again once the faults have healed.
inline constexpr Micros kSilenceMax = 30 * kSecond;

/// The clients of a workload, and the history of what they saw. Times in the history are the runtime's, in nanoseconds. Each `done` is
/// called once, perhaps at once.
class Workers {
 public:
  /// It borrows all that it is given. Precondition: !refusal(test).
  [[nodiscard]] static std::unique_ptr<Workers> make(Runtime& runtime, const Test& test, Network& network, Journal& journal,
                                                     Mistakes& mistakes);
  /// Why the workload cannot run with these options or this scenario, and what to type.
  [[nodiscard]] static std::optional<std::string> refusal(const Test& test);
  virtual ~Workers() = default;

  /// Opens the clients and tells the nodes what comes before the first operation: broadcast's topology. If `done` gets false, a mistake
  /// says why.
  virtual void set_up(std::function<void(bool)> done) = 0;
  /// Tells the same to a node that was restarted. There is no time limit, so `done` may never be called.
  virtual void set_up_again(std::size_t node, std::function<void()> done) = 0;
  /// Invokes operations from now on for Test::duration(). Calls `done` when that time is over and all have completed.
  virtual void run_main_phase(std::function<void()> done) = 0;
  [[nodiscard]] virtual bool has_final_phase() const = 0;
  /// The final operations. The caller has healed all faults and waited.
  virtual void run_final_phase(std::function<void()> done) = 0;
  /// The nodes whose last request timed out, if any node has answered one.
  [[nodiscard]] virtual std::vector<std::size_t> silent_nodes() = 0;
  /// Repeats a request to such a node until it replies, outside the history. After kSilenceMax, that is the mistake "went-silent".
  /// The caller has healed all faults.
  virtual void await_reply(std::size_t node, std::function<void()> done) = 0;

  /// Adds the two :info events of the nemesis. `f` is a keyword's name; the values are EDN.
  virtual void note_nemesis(std::string_view f, std::string_view asked, std::string_view done) = 0;
  /// history.edn so far.
  [[nodiscard]] virtual const std::string& history() const = 0;
  /// The main phase's calls. The i-th is the i-th invocation of the history, and its id is its line there.
  [[nodiscard]] virtual const std::vector<run::Invoked>& invoked() const = 0;
};

}  // namespace clio::maelstrom
