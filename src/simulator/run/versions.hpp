#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "src/simulator/run/fault.hpp"

namespace clio::run {

enum class RollBack : std::uint8_t { never, while_mixed, always };
[[nodiscard]] std::string_view name_of(RollBack roll_back);

/// Which version each node runs, and which moves are allowed (docs/changes.md). Versions count from 0, the oldest. At most two run at a
/// time, and they are neighbours.
class Versions {
 public:
  struct Rules {
    NodeSet nodes = {};  ///< those that have versions
    std::size_t count = 0;
    RollBack roll_back = RollBack::never;
    bool finalizes = false;
  };

  Versions() = default;
  explicit Versions(const Rules& rules) : rules_(rules) {}

  [[nodiscard]] NodeSet nodes() const { return rules_.nodes; }
  /// The version of its next start.
  [[nodiscard]] std::size_t of(Node node) const { return next_[index(node)]; }
  [[nodiscard]] bool have_been_mixed() const { return have_been_mixed_; }
  /// Whether all nodes ran the newest version at some moment.
  [[nodiscard]] bool have_been_newest() const { return have_been_newest_; }

  /// Empty if the upgrade, rollback or finalize may begin now. The last one has no node.
  [[nodiscard]] std::string_view why_not(Fault::Kind kind, Node node = kNobody) const;
  /// An allowed upgrade or rollback. While an upgrade `lingers`, nodes also go back, and the last old node stays unless all may return.
  [[nodiscard]] std::optional<Fault::Kind> some_move(Node node, bool lingers, Random& random) const;

  /// Precondition: it is allowed. Returns the version that the node gets, or that is finalized.
  std::size_t begin(Fault::Kind kind, Node node = kNobody);
  void finalized(std::size_t version);
  /// Returns whether it last ran another version.
  bool started(Node node);

 private:
  /// The nodes that run this version, or will at their next start.
  [[nodiscard]] NodeSet nodes_with(std::size_t version) const;

  Rules rules_;
  std::array<std::size_t, kNodesMax> next_{}, last_started_{};
  std::size_t lowest_ = 0;  ///< no node goes back from here, because its finalize was tried
  std::size_t finalized_ = 0;
  bool have_been_mixed_ = false;
  bool have_been_newest_ = false;
};

}  // namespace clio::run
