# The door to Boost.Graph.
set(file checker/graph/graph.cpp)

mutant(NAME searches_never_return_to_their_start FILE ${file} TESTS clio_history_tests
  FIND "if (edge.to == search.goal) tree_edge(edge, search);" REPLACE ""
  CAUGHT_BY "Graph.FindsTheShortestCycle")
mutant(NAME cycles_keep_the_path_that_leads_to_them FILE ${file} TESTS clio_history_tests
  FIND "walk.erase(walk.begin(), std::find(walk.begin(), walk.end(), last));" REPLACE ""
  CAUGHT_BY "Graph.FollowsAFunctionIntoItsCycle")
