// The only file that instantiates the heavy templates of Boost.Graph.
//
// Breadth-first search and Dijkstra's algorithm run on a model of Boost's IncidenceGraph that asks the caller for edges. Depth-first
// algorithms hold the edges of many vertices at once, so they run on a stored graph. Tested by tests/checker/history/graph_test.cpp.

#include "checker/graph/graph.hpp"

#include <algorithm>
#include <boost/graph/adjacency_list.hpp>
#include <boost/graph/biconnected_components.hpp>
#include <boost/graph/breadth_first_search.hpp>
#include <boost/graph/compressed_sparse_row_graph.hpp>
#include <boost/graph/dijkstra_shortest_paths_no_color_map.hpp>
#include <boost/graph/strong_components.hpp>
#include <boost/graph/topological_sort.hpp>
#include <boost/pending/disjoint_sets.hpp>
#include <boost/property_map/function_property_map.hpp>
#include <limits>
#include <utility>

namespace clio::graph {
namespace {

constexpr Vertex kNoVertex = std::numeric_limits<Vertex>::max();
using VertexIndex = boost::typed_identity_property_map<Vertex>;

template <class Value>
auto by_vertex(std::vector<Value>& values) {
  return boost::make_iterator_property_map(values.begin(), VertexIndex());
}

/// One search of an implicit graph, as Boost's IncidenceGraph. It has no more edges once the goal is reached, which ends the search
/// without the cost of an exception.
struct Search {
  using vertex_descriptor = Vertex;
  using edge_descriptor = Edge;
  using out_edge_iterator = Edges::const_iterator;
  using degree_size_type = std::size_t;
  using directed_category = boost::directed_tag;
  using edge_parallel_category = boost::allow_parallel_edge_tag;
  using traversal_category = boost::incidence_graph_tag;

  const Implicit& graph;
  Vertex start = 0, goal = kNoVertex;
  mutable bool arrived = false;
  mutable Edges out = {};    // of the vertex that is being examined
  mutable Edges taken = {};  // every edge that reached a vertex first, or more cheaply than before

  [[nodiscard]] Edges path() const {
    Edges edges;
    Vertex at = goal;
    for (auto edge = taken.rbegin(); edge != taken.rend() && (edges.empty() || at != start); ++edge) {
      if (edge->to != at) continue;
      edges.push_back(*edge);
      at = edge->from;
    }
    std::reverse(edges.begin(), edges.end());
    return edges;
  }
};

std::pair<Edges::const_iterator, Edges::const_iterator> out_edges(Vertex from, const Search& search) {
  search.out.clear();
  if (!search.arrived) search.graph.add_edges(from, search.out);
  return {search.out.begin(), search.out.end()};
}
Vertex source(const Edge& edge, const Search&) { return edge.from; }
Vertex target(const Edge& edge, const Search&) { return edge.to; }
// Boost requires these two, but its searches need not call them.
[[maybe_unused]] std::size_t num_vertices(const Search& search) { return search.graph.vertices; }
[[maybe_unused]] std::size_t out_degree(Vertex from, const Search& search) {
  const auto [begin, end] = out_edges(from, search);
  return static_cast<std::size_t>(end - begin);
}

struct BreadthFirstVisitor : boost::default_bfs_visitor {
  static void tree_edge(const Edge& edge, const Search& search) {
    if (search.arrived) return;
    search.taken.push_back(edge);
    search.arrived = edge.to == search.goal;
  }
  static void non_tree_edge(const Edge& edge, const Search& search) {
    if (edge.to == search.goal) tree_edge(edge, search);  // closes a cycle through the start
  }
};

struct DijkstraVisitor : boost::default_dijkstra_visitor {
  static void examine_vertex(Vertex vertex, const Search& search) { search.arrived = search.arrived || vertex == search.goal; }
  static void edge_relaxed(const Edge& edge, const Search& search) { search.taken.push_back(edge); }
};

Search breadth_first(const Implicit& graph, Vertex from, Vertex to) {
  Search search{.graph = graph, .start = from, .goal = to};
  boost::queue<Vertex> queue;
  boost::breadth_first_visit(search, from, queue, BreadthFirstVisitor(), boost::two_bit_color_map<VertexIndex>(graph.vertices));
  return search;
}

using Stored = boost::compressed_sparse_row_graph<boost::directedS, boost::no_property, Edge, boost::no_property, Vertex, std::uint32_t>;

/// Keeps the order of the edges that leave a vertex.
Stored stored(std::size_t vertices, std::span<const Edge> edges) {
  std::vector<std::pair<Vertex, Vertex>> ends;
  ends.reserve(edges.size());
  for (const Edge& edge : edges) ends.emplace_back(edge.from, edge.to);
  return {boost::edges_are_unsorted_multi_pass, ends.begin(), ends.end(), edges.data(), static_cast<Vertex>(vertices)};
}

}  // namespace

std::vector<Vertex> reachable(const Implicit& graph, Vertex from) {
  const Search search = breadth_first(graph, from, kNoVertex);
  std::vector<Vertex> found{from};
  for (const Edge& edge : search.taken) found.push_back(edge.to);
  return found;
}

Edges shortest_path(const Implicit& graph, Vertex from, Vertex to) { return breadth_first(graph, from, to).path(); }

Edges cheapest_path(const Implicit& graph, Vertex from, Vertex to) {
  // A distance is a weight in the upper half and the vertex in the lower half, so ties never depend on Boost's heap.
  using Distance = std::uint64_t;
  constexpr Distance kInfinite = std::numeric_limits<Distance>::max();
  const auto length = [](const Edge& edge) { return Distance{edge.weight} << 32 | edge.to; };
  const auto extend = [](Distance distance, Distance edge) { return (distance >> 32 << 32) + edge; };
  std::vector<Distance> distances(graph.vertices, kInfinite);
  distances[from] = 0;
  const Search search{.graph = graph, .start = from, .goal = to};
  boost::dijkstra_shortest_paths_no_color_map_no_init(search, from, boost::dummy_property_map(), by_vertex(distances),
                                                      boost::make_function_property_map<Edge, Distance>(length), VertexIndex(),
                                                      std::less<>(), extend, kInfinite, Distance{0}, DijkstraVisitor());
  return search.path();
}

std::vector<Vertex> cycle_reached(std::size_t vertices, Vertex from, const std::function<Vertex(Vertex)>& next) {
  Vertex last = from;
  std::vector<Vertex> walk = reachable({vertices, [&](Vertex at, Edges& out) { out.push_back({at, last = next(at)}); }}, from);
  walk.erase(walk.begin(), std::find(walk.begin(), walk.end(), last));
  return walk;
}

std::optional<std::vector<Vertex>> topological_order(std::size_t vertices, std::span<const Vertex> preferred, std::span<const Edge> edges) {
  const Stored graph = stored(vertices, edges);
  std::vector<boost::default_color_type> colors(vertices, boost::white_color);
  std::vector<Vertex> order;  // made from its end
  try {
    for (auto root = preferred.rbegin(); root != preferred.rend(); ++root) {
      if (colors[*root] != boost::white_color) continue;
      boost::depth_first_visit(graph, *root, boost::topo_sort_visitor(std::back_inserter(order)), by_vertex(colors));
    }
  } catch (const boost::not_a_dag&) {
    return std::nullopt;
  }
  std::reverse(order.begin(), order.end());
  return order;
}

Cycles::Cycles(std::size_t vertices, std::span<const Edge> edges) {
  std::vector<std::uint32_t> component(vertices);
  boost::strong_components(stored(vertices, edges), by_vertex(component));
  Edges within;
  std::copy_if(edges.begin(), edges.end(), std::back_inserter(within), [&](const Edge& e) { return component[e.from] == component[e.to]; });
  cyclic_ = {vertices, [graph = stored(vertices, within)](Vertex from, Edges& out) {
               for (auto [edge, end] = boost::out_edges(from, graph); edge != end; ++edge) out.push_back(graph[*edge]);
             }};
}

Edges Cycles::shortest_through(Vertex vertex) const {
  Edges out;
  cyclic_.add_edges(vertex, out);
  return out.empty() ? out : shortest_path(cyclic_, vertex, vertex);
}

Edges Cycles::shortest(std::size_t starts_max) const {
  Edges best;
  for (Vertex start = 0; start < cyclic_.vertices && starts_max > 0; ++start) {
    Edges cycle = shortest_through(start);
    if (cycle.empty()) continue;
    --starts_max;
    if (best.empty() || cycle.size() < best.size()) best = std::move(cycle);
  }
  return best;
}

std::vector<Vertex> connected_components(std::size_t vertices, std::span<const Edge> edges) {
  std::vector<Vertex> ranks(vertices), parents(vertices);
  boost::disjoint_sets sets(by_vertex(ranks), by_vertex(parents));
  for (Vertex vertex = 0; vertex < vertices; ++vertex) sets.make_set(vertex);
  for (const Edge& edge : edges) sets.union_set(edge.from, edge.to);
  for (Vertex vertex = 0; vertex < vertices; ++vertex) parents[vertex] = sets.find_set(vertex);
  return parents;
}

std::vector<std::uint32_t> biconnected_components(std::size_t vertices, std::span<const Edge> edges) {
  using Position = boost::property<boost::edge_index_t, std::uint32_t>;
  boost::adjacency_list<boost::vecS, boost::vecS, boost::undirectedS, boost::no_property, Position> graph(vertices);
  for (std::uint32_t i = 0; i < edges.size(); ++i) boost::add_edge(edges[i].from, edges[i].to, i, graph);
  std::vector<std::uint32_t> components(edges.size());
  boost::biconnected_components(graph, boost::make_iterator_property_map(components.begin(), boost::get(boost::edge_index, graph)));
  return components;
}

}  // namespace clio::graph
