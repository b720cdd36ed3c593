#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

namespace clio::along_times {

/// Stores many versions of one large array of numbers. The versions differ in only a few slots, so they are stored as a tree of changes.
/// One version is loaded at a time, and may be changed tentatively (a *trial*). The cost of switching versions depends only on the number
/// of changes between them.
class Trail {
 public:
  using Version = std::uint32_t;  ///< version 0 is the initial array
  struct Change {
    std::uint32_t slot, before, after;
  };

  explicit Trail(std::vector<std::uint32_t> slots) : slots_(std::move(slots)), nodes_(1) {}

  [[nodiscard]] std::uint32_t operator[](std::uint32_t slot) const { return slots_[slot]; }

  /// Changes the loaded version tentatively.
  void set(std::uint32_t slot, std::uint32_t value) { trial_.push_back({slot, std::exchange(slots_[slot], value), value}); }
  [[nodiscard]] std::span<const Change> trial() const { return trial_; }
  /// Undoes all tentative changes except the first `kept`.
  void undo_to(std::size_t kept) {
    for (; trial_.size() > kept; trial_.pop_back()) slots_[trial_.back().slot] = trial_.back().before;
  }

  /// Returns the version that results from applying `changes` to `version`.
  [[nodiscard]] Version extend(Version version, std::span<const Change> changes) {
    for (const Change& change : changes) {
      nodes_.push_back({change, version});
      version = newest();
    }
    return version;
  }
  /// Undoes the tentative changes and loads `version`. Returns the number of changes between it and the previously loaded version.
  std::size_t load(Version version) {
    undo_to(0);
    std::size_t undone = 0;
    redo_.clear();
    // A parent has a lower number than its child, so step back from the higher version until the two meet.
    for (Version to = version; loaded_ != to;) {
      if (loaded_ > to) {
        slots_[nodes_[loaded_].change.slot] = nodes_[loaded_].change.before;
        loaded_ = nodes_[loaded_].parent;
        ++undone;
      } else {
        redo_.push_back(std::exchange(to, nodes_[to].parent));
      }
    }
    for (auto node = redo_.rbegin(); node != redo_.rend(); ++node) slots_[nodes_[*node].change.slot] = nodes_[*node].change.after;
    loaded_ = version;
    return undone + redo_.size();
  }
  /// Loads `version` and discards all newer versions.
  void go_back_to(Version version) {
    load(version);
    nodes_.resize(version + 1);
  }
  /// Loads `version`, makes it version 0 and discards all other versions.
  void begin_with(Version version) {
    load(version);
    nodes_.resize(1);
    loaded_ = 0;
  }
  /// Returns the nearest ancestor of `version` that is not newer than `limit`. That may be `version` itself.
  [[nodiscard]] Version ancestor(Version version, Version limit) const {
    while (version > limit) version = nodes_[version].parent;
    return version;
  }
  /// Calls visit(change) for each change that led to `version`, the last change first.
  template <class Visit>
  void each_change(Version version, Visit visit) const {
    for (; version != 0; version = nodes_[version].parent) visit(nodes_[version].change);
  }

  [[nodiscard]] Version newest() const { return static_cast<Version>(nodes_.size() - 1); }
  /// The memory used, including the space that the tree needs when it next grows.
  [[nodiscard]] std::size_t bytes() const { return 2 * nodes_.capacity() * sizeof(Node) + slots_.capacity() * sizeof(std::uint32_t); }

 private:
  struct Node {
    Change change;
    Version parent;
  };
  std::vector<std::uint32_t> slots_;
  std::vector<Node> nodes_;
  std::vector<Change> trial_;
  std::vector<Version> redo_;
  Version loaded_ = 0;
};

}  // namespace clio::along_times
