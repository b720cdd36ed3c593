#include "checker/graph/graph.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

namespace clio::graph {
namespace {

using Numbers = std::vector<std::uint32_t>;

/// Labels each edge with its position.
Edges labelled(Edges edges) {
  for (std::uint32_t i = 0; i < edges.size(); ++i) edges[i].label = i;
  return edges;
}

Numbers labels_of(const Edges& edges) {
  Numbers labels;
  for (const Edge& edge : edges) labels.push_back(edge.label);
  return labels;
}

Implicit implicit_graph(std::size_t vertices, const Edges& edges) {
  return {vertices, [edges](Vertex from, Edges& out) {
            std::copy_if(edges.begin(), edges.end(), std::back_inserter(out), [&](const Edge& edge) { return edge.from == from; });
          }};
}

/// 0 -> 1 -> 2 -> 3 -> 1, and 2 -> 1. Vertex 4 stands alone.
Edges two_cycles() { return labelled({{0, 1}, {1, 2}, {2, 3}, {3, 1}, {2, 1}}); }

TEST(Graph, ListsWhatIsReachableBreadthFirst) {
  EXPECT_EQ(reachable(implicit_graph(5, {{0, 2}, {0, 1}, {2, 3}, {3, 0}, {4, 0}}), 0), (Numbers{0, 2, 1, 3}));
}

TEST(Graph, FindsShortestPathsByTheirEdges) {
  const Implicit graph = implicit_graph(5, two_cycles());
  EXPECT_EQ(labels_of(shortest_path(graph, 0, 3)), (Numbers{0, 1, 2}));
  EXPECT_EQ(labels_of(shortest_path(graph, 1, 1)), (Numbers{1, 4}));
  EXPECT_TRUE(shortest_path(graph, 0, 4).empty());
  EXPECT_TRUE(shortest_path(graph, 3, 0).empty());
  EXPECT_TRUE(shortest_path(graph, 0, 0).empty());
}

TEST(Graph, PrefersEarlierEdgesAmongEquallyShortPaths) {
  EXPECT_EQ(labels_of(shortest_path(implicit_graph(4, labelled({{0, 2}, {0, 1}, {1, 3}, {2, 3}, {2, 3}})), 0, 3)), (Numbers{0, 3}));
}

TEST(Graph, PrefersLowerVerticesAmongEquallyCheapPaths) {
  EXPECT_EQ(labels_of(cheapest_path(implicit_graph(4, labelled({{0, 2}, {0, 1}, {1, 3}, {2, 3}})), 0, 3)), (Numbers{1, 2}));
}

TEST(Graph, AsksForNoEdgesOnceItHasArrived) {
  Vertex last = 0;
  const Implicit chain{100, [&](Vertex from, Edges& out) { out.push_back({last = from, (from + 1) % 100}); }};
  EXPECT_EQ(shortest_path(chain, 0, 5).size(), 5u);
  EXPECT_EQ(last, 4u);
  EXPECT_EQ(cheapest_path(chain, 0, 7).size(), 7u);
  EXPECT_EQ(last, 6u);
}

TEST(Graph, FollowsAFunctionIntoItsCycle) {
  const Numbers next{3, 2, 3, 1, 4};
  const auto follow = [&](Vertex at) { return next[at]; };
  EXPECT_EQ(cycle_reached(5, 0, follow), (Numbers{3, 1, 2}));
  EXPECT_EQ(cycle_reached(5, 2, follow), (Numbers{2, 3, 1}));
  EXPECT_EQ(cycle_reached(5, 4, follow), Numbers{4});
}

TEST(Graph, SortsTopologicallyCloseToThePreferredOrder) {
  EXPECT_EQ(topological_order(4, Numbers{2, 0, 3, 1}, Edges{{2, 1}, {0, 3}}), (Numbers{2, 0, 3, 1}));
  EXPECT_EQ(topological_order(4, Numbers{0, 1, 2, 3}, Edges{{2, 0}}), (Numbers{1, 2, 0, 3}));
  EXPECT_EQ(topological_order(4, Numbers{0, 1}, Edges{{1, 2}, {2, 0}}), (Numbers{1, 2, 0}));
  EXPECT_EQ(topological_order(5, Numbers{0, 4}, two_cycles()), std::nullopt);
  EXPECT_EQ(topological_order(0, {}, {}), Numbers{});
}

TEST(Graph, FindsTheShortestCycle) {
  const Cycles cycles(5, two_cycles());
  EXPECT_EQ(labels_of(cycles.shortest_through(3)), (Numbers{3, 1, 2}));
  EXPECT_TRUE(cycles.shortest_through(0).empty());
  EXPECT_EQ(labels_of(cycles.shortest(5)), (Numbers{1, 4}));
}

TEST(Graph, TriesOnlySoManyVerticesForAShorterCycle) {
  const Cycles cycles(4, labelled({{0, 1}, {1, 2}, {2, 1}, {3, 3}}));
  EXPECT_EQ(labels_of(cycles.shortest(2)), (Numbers{1, 2}));
  EXPECT_EQ(labels_of(cycles.shortest(3)), Numbers{3});
}

TEST(Graph, GroupsConnectedVerticesAndBiconnectedEdges) {
  const Edges edges{{0, 1}, {1, 2}, {2, 0}, {3, 2}, {4, 5}};
  const Numbers root = connected_components(7, edges);
  EXPECT_EQ(root, (Numbers{root[0], root[0], root[0], root[0], root[4], root[4], 6}));
  EXPECT_NE(root[0], root[4]);
  const Numbers block = biconnected_components(7, edges);
  EXPECT_EQ(block, (Numbers{block[0], block[0], block[0], block[3], block[4]}));
  EXPECT_NE(block[0], block[3]);
}

TEST(Graph, FindsPathsAsCheapAsBellmanFordDoes) {
  constexpr std::uint32_t kVertices = 8, kFar = 1000;
  std::mt19937 random(1);
  const auto below = [&](std::uint32_t end) { return static_cast<std::uint32_t>(random() % end); };
  for (int round = 0; round < 500; ++round) {
    Edges edges(below(24));
    for (Edge& edge : edges) edge = {.from = below(kVertices), .to = below(kVertices), .weight = below(5)};
    Numbers least(kVertices, kFar);
    least[0] = 0;
    for (std::uint32_t pass = 0; pass < kVertices; ++pass) {
      for (const Edge& edge : edges) least[edge.to] = std::min(least[edge.to], least[edge.from] + edge.weight);
    }
    for (Vertex goal = 1; goal < kVertices; ++goal) {
      std::uint32_t at = 0, weight = 0;
      for (const Edge& edge : cheapest_path(implicit_graph(kVertices, edges), 0, goal)) {
        ASSERT_EQ(edge.from, at);
        at = edge.to;
        weight += edge.weight;
      }
      ASSERT_EQ(at == goal ? weight : kFar, least[goal]) << "round " << round;
    }
  }
}

TEST(Graph, IsNotLimitedByTheDepthOfTheStack) {
  constexpr std::uint32_t kLength = 1'000'000;
  Edges edges;
  for (Vertex v = 0; v + 1 < kLength; ++v) edges.push_back({v, v + 1});
  EXPECT_EQ(topological_order(kLength, Numbers{0}, edges).value().size(), kLength);
  edges.push_back({kLength - 1, 0});
  EXPECT_EQ(Cycles(kLength, edges).shortest(1).size(), kLength);
}

}  // namespace
}  // namespace clio::graph
