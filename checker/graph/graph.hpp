#pragma once

// The one door to Boost.Graph. Vertices are the numbers 0 .. vertices-1. No function recurses, so graphs may be deep.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

namespace clio::graph {

using Vertex = std::uint32_t;

struct Edge {
  Vertex from = 0, to = 0;
  std::uint32_t label = 0;   ///< the caller's name for the edge
  std::uint32_t weight = 1;  ///< only cheapest_path() reads it
  friend bool operator==(const Edge&, const Edge&) = default;
};
using Edges = std::vector<Edge>;

/// A directed graph that is never stored. A search asks for the edges of each vertex that it reaches, once.
struct Implicit {
  std::size_t vertices = 0;
  std::function<void(Vertex from, Edges& out)> add_edges;  ///< appends the edges that leave `from`
};

/// The vertices that `from` leads to, in breadth-first order, starting with `from` itself. O(vertices + edges).
[[nodiscard]] std::vector<Vertex> reachable(const Implicit& graph, Vertex from);
/// A path with the fewest edges; empty if there is none. With `from == to` it is a cycle. Earlier edges win ties. O(vertices + edges).
[[nodiscard]] Edges shortest_path(const Implicit& graph, Vertex from, Vertex to);
/// A path of least weight; empty if there is none. Lower vertices win ties. Precondition: `from != to`, and weights add up to less than
/// 2^32. O(vertices + edges log vertices).
[[nodiscard]] Edges cheapest_path(const Implicit& graph, Vertex from, Vertex to);
/// Follows `next` until a vertex repeats, and returns that cycle, starting with the repeated vertex. O(vertices).
[[nodiscard]] std::vector<Vertex> cycle_reached(std::size_t vertices, Vertex from, const std::function<Vertex(Vertex)>& next);

/// The `preferred` vertices and all that they lead to, in an order that their edges follow; nothing if they lead to a cycle. A vertex
/// leaves its place in `preferred` only to move behind one that leads to it. O(vertices + edges).
[[nodiscard]] std::optional<std::vector<Vertex>> topological_order(std::size_t vertices, std::span<const Vertex> preferred,
                                                                   std::span<const Edge> edges);

/// The cycles of a directed graph. Construction finds the strongly connected components in O(vertices + edges); searches stay within one.
class Cycles {
 public:
  Cycles(std::size_t vertices, std::span<const Edge> edges);

  /// A shortest cycle that starts at the vertex. Empty, in O(1), if the vertex is on no cycle.
  [[nodiscard]] Edges shortest_through(Vertex vertex) const;
  /// The shortest of the cycles through the first `starts_max` vertices that are on one; empty if there is no cycle.
  [[nodiscard]] Edges shortest(std::size_t starts_max) const;

 private:
  Implicit cyclic_;  // only the edges that are on a cycle
};

/// For each vertex of an undirected graph, one vertex that stands for its connected component. Nearly O(vertices + edges).
[[nodiscard]] std::vector<Vertex> connected_components(std::size_t vertices, std::span<const Edge> edges);
/// The biconnected component of each edge of an undirected graph, numbered from 0. Two edges share one if they are on a common simple
/// cycle. Parallel edges are allowed, loops are not. O(vertices + edges).
[[nodiscard]] std::vector<std::uint32_t> biconnected_components(std::size_t vertices, std::span<const Edge> edges);

}  // namespace clio::graph
