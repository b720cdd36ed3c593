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

/// The name of the error that is recorded for a request that got no reply.
inline constexpr const char* kTimeoutError = "net-timeout";
/// How long Clio waits for a silent node to reply again after the faults have healed.
inline constexpr Micros kSilenceMax = 30 * kSecond;

/// Runs the clients of a workload and records their history. The history uses the runtime's clock, in nanoseconds. A member function that
/// takes a `done` callback calls it once, possibly before returning.
class Workers {
 public:
  /// The arguments must outlive the returned object. Precondition: refusal(test) is `nullopt`.
  [[nodiscard]] static std::unique_ptr<Workers> make(Runtime& runtime, const Test& test, Network& network, Journal& journal,
                                                     Mistakes& mistakes);
  /// If the workload cannot run with these options or this scenario, returns the reason and how to fix it.
  [[nodiscard]] static std::optional<std::string> refusal(const Test& test);
  virtual ~Workers() = default;

  /// Opens the clients and sends any set-up requests. Only the broadcast workload has one (`topology`). If the set-up fails, a Mistake is
  /// recorded and `done` is called with false.
  virtual void set_up(std::function<void(bool)> done) = 0;
  /// Sends the set-up requests to a restarted node. There is no timeout, so `done` may never be called.
  virtual void set_up_again(std::size_t node, std::function<void()> done) = 0;
  /// Invokes operations for Test::duration(), starting now. Calls `done` when that time is over and all operations have completed.
  virtual void run_main_phase(std::function<void()> done) = 0;
  [[nodiscard]] virtual bool has_final_phase() const = 0;
  /// Runs the final operations. The caller must have healed all faults and waited for recovery.
  virtual void run_final_phase(std::function<void()> done) = 0;
  /// Returns the nodes whose last request timed out. The result is empty if no node has replied to any request.
  [[nodiscard]] virtual std::vector<std::size_t> silent_nodes() = 0;
  /// Retries a request to one of the silent_nodes() until the node replies. The retries are not recorded in the history. If the node has
  /// not replied after kSilenceMax, the mistake "went-silent" is reported. The caller must have healed all faults.
  virtual void await_reply(std::size_t node, std::function<void()> done) = 0;

  /// Adds the start or end of a fault to the history, as two :info events. `f` is their :f, without the colon. `asked` is the :value of the
  /// first event and `done` that of the second, as EDN.
  virtual void note_nemesis(std::string_view f, std::string_view asked, std::string_view done) = 0;
  /// Returns the text of history.edn so far.
  [[nodiscard]] virtual const std::string& history() const = 0;
  /// Returns the main phase's operations in invocation order. Each `id` is the line number of the invocation in the history.
  [[nodiscard]] virtual const std::vector<run::Invoked>& invoked() const = 0;
};

}  // namespace clio::maelstrom
