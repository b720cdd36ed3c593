#pragma once

#include <bit>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <string>
#include <string_view>

namespace clio::run {

/// Microseconds. Absolute times count from the start of a run (simulator) or from an arbitrary point of a monotonic clock (TCP runtime).
using Time = std::int64_t;
inline constexpr Time kMillisecond = 1000, kSecond = 1'000'000;
/// A time that is earlier than every real time, including negative times. Adding an interval to it does not overflow.
inline constexpr Time kLongAgo = std::numeric_limits<Time>::min() / 4;

/// Identifies a node: a replica or the membership manager. Nodes are numbered consecutively from 0, and a run has at most 64.
enum class Node : std::uint32_t {};
inline constexpr Node kNobody{0xFFFFFFFFu};
inline constexpr std::size_t kNodesMax = 64;
[[nodiscard]] constexpr std::size_t index(Node node) { return static_cast<std::size_t>(node); }
[[nodiscard]] constexpr Node node_at(std::size_t index) { return static_cast<Node>(index); }
[[nodiscard]] inline std::string node_name(Node node) { return "n" + std::to_string(index(node)); }

/// Identifies a client, which sends one request at a time. Sessions are numbered consecutively from 0.
enum class Session : std::uint32_t {};
[[nodiscard]] constexpr std::size_t index(Session session) { return static_cast<std::size_t>(session); }
[[nodiscard]] constexpr Session session_at(std::size_t index) { return static_cast<Session>(index); }

using Key = std::uint32_t;

/// The operations of a register.
enum class Operation : std::uint8_t { read, write, cas };
[[nodiscard]] constexpr std::string_view name_of(Operation operation) {
  return operation == Operation::read ? "read" : operation == Operation::write ? "write" : "cas";
}

/// An idempotence token that identifies a request. A session numbers its operations from 1, and a retry keeps its number.
struct Token {
  Session session{};
  std::uint64_t request = 0;

  friend auto operator<=>(const Token&, const Token&) = default;
  template <class Self, class Fields>
  static void fields(Self& self, Fields& f) {
    f("session", self.session), f("request", self.request);
  }
};

/// A set of nodes, stored as a bit mask.
class NodeSet {
 public:
  constexpr NodeSet() = default;
  /// The nodes 0 to `count` - 1.
  static constexpr NodeSet first(std::size_t count) { return NodeSet(count >= 64 ? ~std::uint64_t{0} : (std::uint64_t{1} << count) - 1); }
  static constexpr NodeSet from_bits(std::uint64_t bits) { return NodeSet(bits); }

  constexpr void insert(Node node) { bits_ |= bit(node); }
  constexpr void erase(Node node) { bits_ &= ~bit(node); }
  constexpr void clear() { bits_ = 0; }
  [[nodiscard]] constexpr bool contains(Node node) const { return index(node) < kNodesMax && (bits_ & bit(node)) != 0; }
  [[nodiscard]] constexpr std::size_t size() const { return static_cast<std::size_t>(std::popcount(bits_)); }
  [[nodiscard]] constexpr bool empty() const { return bits_ == 0; }
  [[nodiscard]] constexpr std::uint64_t bits() const { return bits_; }
  [[nodiscard]] constexpr NodeSet without(Node node) const { return NodeSet(bits_ & ~bit(node)); }
  [[nodiscard]] constexpr NodeSet with(Node node) const { return NodeSet(bits_ | bit(node)); }
  [[nodiscard]] constexpr NodeSet without(NodeSet other) const { return NodeSet(bits_ & ~other.bits_); }
  [[nodiscard]] constexpr NodeSet with(NodeSet other) const { return NodeSet(bits_ | other.bits_); }
  /// Returns the node at index `place` in ascending order. Precondition: place < size().
  [[nodiscard]] constexpr Node at(std::size_t place) const {
    Iterator node = begin();
    while (place-- > 0) ++node;
    return *node;
  }
  [[nodiscard]] constexpr NodeSet intersected(NodeSet other) const { return NodeSet(bits_ & other.bits_); }
  friend constexpr bool operator==(NodeSet, NodeSet) = default;

  class Iterator {
   public:
    constexpr explicit Iterator(std::uint64_t bits) : bits_(bits) {}
    constexpr Node operator*() const { return node_at(static_cast<std::size_t>(std::countr_zero(bits_))); }
    constexpr Iterator& operator++() {
      bits_ &= bits_ - 1;
      return *this;
    }
    friend constexpr bool operator==(Iterator, Iterator) = default;

   private:
    std::uint64_t bits_;
  };
  [[nodiscard]] constexpr Iterator begin() const { return Iterator(bits_); }
  [[nodiscard]] constexpr Iterator end() const { return Iterator(0); }

 private:
  constexpr explicit NodeSet(std::uint64_t bits) : bits_(bits) {}
  static constexpr std::uint64_t bit(Node node) { return std::uint64_t{1} << (static_cast<std::uint32_t>(node) & 63u); }
  std::uint64_t bits_ = 0;
};

[[nodiscard]] constexpr std::size_t majority(std::size_t nodes) { return nodes / 2 + 1; }

}  // namespace clio::run
