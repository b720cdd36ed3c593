#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "src/store/core/types.hpp"

namespace clio::store {

/// A run by hand has at most this many replicas, clients and steps.
inline constexpr std::size_t kHandNodesMax = 7, kHandClientsMax = 9, kHandStepsMax = 2000;

/// One thing that happens in a run by hand. Scenarios and links hold steps as text (docs/formats/scenario.md):
///
///     write c0 n0 7      propose c0 n0 7     read c1 n2      give-up c1
///     deliver prepare n0 n1      drop accept n0 n2 2      duplicate held n1 n0
///     timer n0      crash n0      restart n0      isolate n0      reconnect n0      wait
struct Step {
  enum class What : std::uint8_t {
    write,      ///< `client` asks `node` to store `value`
    propose,    ///< the same where a value is decided once: a compare-and-set from nothing
    read,       ///< `client` asks `node`
    give_up,    ///< `client` stops waiting; the outcome is unknown
    deliver,    ///< a message reaches `to`; it is lost if that node is down
    drop,       ///< it is lost
    duplicate,  ///< it is in flight once more
    timer,      ///< the earliest timer of `node` fires
    crash,      ///< `node` loses all but what it has synced, and the clients that wait for it give up
    restart,
    isolate,  ///< `node` and the manager no longer hear each other
    reconnect,
    wait  ///< time passes until the manager makes a new view, or has had ample time to
  };
  What what = What::wait;
  Node node{};  ///< of a message: its sender
  Node to{};
  Session client{};
  std::int64_t value = 0;
  std::string message = {};  ///< the message's name, as in traces
  std::size_t nth = 1;       ///< among the messages in flight with this name, sender and receiver; 1 is the oldest

  friend bool operator==(const Step&, const Step&) = default;
};

[[nodiscard]] std::string text_of(const Step& step);
/// Empty if the text is no step; kStepForms then helps.
[[nodiscard]] std::optional<Step> step_in(std::string_view text);
inline constexpr std::string_view kStepForms =
    "write c0 n0 7, propose c0 n0 7, read c0 n0, give-up c0, deliver NAME n0 n1, drop NAME n0 n1, duplicate NAME n0 n1, timer n0, "
    "crash n0, restart n0, isolate n0, reconnect n0, or wait";

}  // namespace clio::store
