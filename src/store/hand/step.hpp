#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "src/store/core/types.hpp"

namespace clio::store {

/// A step-by-step run has at most this many replicas, clients and steps.
inline constexpr std::size_t kHandNodesMax = 7, kHandClientsMax = 9, kHandStepsMax = 2000;

/// One event of a step-by-step run. Scenario files and the playground's URLs contain steps as text (docs/formats/scenario.md):
///
///     write c0 n0 7      propose c0 n0 7     read c1 n2      give-up c1
///     write c0 n0 7 k1      read c1 n2 k1      cas c0 n0 null 7 k1      write c0 n0 7 crash n0 1
///     deliver prepare n0 n1      drop accept n0 n2 2      duplicate held n1 n0
///     timer n0      crash n0      restart n0      isolate n0      reconnect n0      wait
struct Step {
  enum class What : std::uint8_t {
    write,      ///< `client` sends `node` a request to store `value`
    propose,    ///< `client` proposes `value` to `node` for consensus; recorded as a compare-and-set from null
    read,       ///< `client` sends `node` a read request
    give_up,    ///< `client` stops waiting; the outcome is unknown
    deliver,    ///< a message reaches the node `to`, or is lost if that node is down
    drop,       ///< a message is lost
    duplicate,  ///< a copy of a message is put in flight
    timer,      ///< the `nth` timer of `node` fires, in the order in which they are due
    crash,      ///< `node` loses everything that it has not synced, and the clients that are waiting for it give up
    restart,
    isolate,  ///< `node` is disconnected from the membership manager
    reconnect,
    wait,  ///< time passes until the manager creates a new view, or a generous timeout expires
    cas    ///< `client` sends `node` a request to store `value` if the key has the value `expected`
  };
  /// `node` crashes during the step, just before it syncs a record for the `sync`-th time. If it syncs fewer, it crashes after the step.
  struct Crash {
    Node node{};
    std::uint8_t sync = 0;  ///< 0: no node crashes
    friend bool operator==(const Crash&, const Crash&) = default;
  };
  What what = What::wait;
  Node node{};  ///< for deliver, drop and duplicate, the message's sender
  Node to{};
  Session client{};
  Key key = 0;  ///< for write, cas and read; the text omits key 0
  std::int64_t value = 0;
  std::string message = {};  ///< the message's name, as in traces
  std::size_t nth = 1;       ///< selects among the messages in flight with this name, sender and receiver (1 is the oldest), or a timer
  Value expected = {};
  Crash crash = {Node{}, 0};

  friend bool operator==(const Step&, const Step&) = default;
};

[[nodiscard]] constexpr bool begins_operation(Step::What what) {
  return what == Step::What::write || what == Step::What::propose || what == Step::What::cas || what == Step::What::read;
}

/// True if a step can contain this word as the name of a message.
[[nodiscard]] bool is_message_name(std::string_view word);
[[nodiscard]] std::string text_of(const Step& step);
/// Parses a step. Returns `nullopt` if the text is not a valid step. kStepForms lists the valid forms, for use in an error message.
[[nodiscard]] std::optional<Step> step_in(std::string_view text);
inline constexpr std::string_view kStepForms =
    "write c0 n0 7, propose c0 n0 7, cas c0 n0 6 7, read c0 n0, give-up c0, deliver NAME n0 n1, drop NAME n0 n1, duplicate NAME n0 n1, "
    "timer n0, "
    "crash n0, restart n0, isolate n0, reconnect n0, or wait";

}  // namespace clio::store
