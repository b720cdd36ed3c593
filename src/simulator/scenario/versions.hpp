#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "src/simulator/scenario/fault.hpp"

namespace clio::run {

enum class RollBack : std::uint8_t { never, while_mixed, always };
[[nodiscard]] std::string_view name_of(RollBack roll_back);

/// Tracks which version each node runs, and which version changes are allowed (docs/changes.md). Version 0 is the oldest. At most two
/// versions run at a time, and they are consecutive.
class Versions {
 public:
  struct Rules {
    NodeSet nodes = {};  ///< the nodes that can change their version
    std::size_t count = 0;
    RollBack roll_back = RollBack::never;
    bool finalizes = false;
  };

  Versions() = default;
  explicit Versions(const Rules& rules) : rules_(rules) {}

  [[nodiscard]] NodeSet nodes() const { return rules_.nodes; }
  /// Returns the version that the node runs at its next start.
  [[nodiscard]] std::size_t of(Node node) const { return next_[index(node)]; }
  [[nodiscard]] bool have_been_mixed() const { return have_been_mixed_; }
  /// True if all nodes have run the newest version at the same time.
  [[nodiscard]] bool have_been_newest() const { return have_been_newest_; }

  /// Returns the reason why this upgrade, rollback or finalize is not allowed now, or an empty string if it is. A finalize needs no `node`.
  [[nodiscard]] std::string_view why_not(Fault::Kind kind, Node node = kNobody) const;
  /// Chooses an allowed version change for the node, if there is one. Normally this is an upgrade. Set `lingers` to keep the cluster on
  /// mixed versions: the result may then be a rollback, and the last node on the old version is upgraded only if it can be rolled back
  /// later.
  [[nodiscard]] std::optional<Fault::Kind> some_move(Node node, bool lingers, Random& random) const;

  /// Begins a change, and returns the node's new version or the version being finalized. Precondition: the change is allowed.
  std::size_t begin(Fault::Kind kind, Node node = kNobody);
  void finalized(std::size_t version);
  /// Records that the node has started. Returns true if its version differs from that of its previous start.
  bool started(Node node);

 private:
  /// Returns the nodes that run this version, or that will run it when they are next started.
  [[nodiscard]] NodeSet nodes_with(std::size_t version) const;

  Rules rules_;
  std::array<std::size_t, kNodesMax> next_{}, last_started_{};
  std::size_t lowest_ = 0;  ///< the newest version that Clio has tried to finalize; no node may be rolled back below it
  std::size_t finalized_ = 0;
  bool have_been_mixed_ = false;
  bool have_been_newest_ = false;
};

}  // namespace clio::run
