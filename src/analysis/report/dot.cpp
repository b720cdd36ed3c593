#include "src/analysis/report/dot.hpp"

#include "checker/wording/describe.hpp"
#include "src/analysis/judgement/violations.hpp"
#include "src/support/text/palette.hpp"
#include "src/support/text/words.hpp"

namespace clio {

std::string dot_cluster(const Judgement& judgement) {
  if (!judgement.judged()) return {};
  const History& history = judgement.history();
  const std::string path = printable(judgement.path);
  std::string text;
  std::size_t number = 0;
  for (const TellingViolation& violation : telling_violations(judgement)) {
    std::vector<std::string> models;
    for (const Verdict* verdict : violation.verdicts) models.emplace_back(verdict->model->id);
    const std::string id = path + "#" + std::to_string(number++);
    const auto node = [&](OpId op) { return dot_quoted(id + "#" + std::to_string(index(judgement.in_file(op)))); };
    const DrawnOperations drawn = drawn_operations(history, *violation.verdicts.front()->model, *violation.counterexample, kDrawnOperationsMax);
    const std::string left_out = drawn.left_out.empty() ? "" : "\n" + drawn.left_out;
    text += "  subgraph " + dot_quoted("cluster " + id) + " {\n    label=" +
            dot_quoted(path + "\n" + listed(models) + " violated: " + name_of(*violation.counterexample) + left_out) +
            ";\n    tooltip=" + dot_quoted(violation.counterexample->explanation) + ";\n";
    const std::vector<OpId>& operations = drawn.operations;
    const ShortValues shown(history, operations);
    for (std::size_t i = 0, end = 0; i < operations.size(); i = end) {  // those of one transaction stand in a box
      while (end < operations.size() && history.transaction(operations[end]) == history.transaction(operations[i])) ++end;
      const bool boxed = end - i > 1;
      if (boxed) {
        text += "    subgraph " + dot_quoted("cluster " + id + "#" + std::to_string(index(judgement.in_file(operations[i]))) + " transaction") +
                " {\n    label=" + dot_quoted(describe(history, history.process(operations[i]))) + ";\n    style=dashed;\n";
      }
      for (std::size_t at = i; at < end; ++at) {
        text += "    " + node(operations[at]) + " [label=" + dot_quoted(describe(history, operations[at], shown)) +
                ", tooltip=" + dot_quoted("operation " + std::to_string(index(judgement.in_file(operations[at])))) + "];\n";
      }
      if (boxed) text += "    }\n";
    }
    for (const Edge& edge : violation.counterexample->cycle) {
      const std::string colour(colours_of(edge.relation).graph);
      text += "    " + node(edge.from) + " -> " + node(edge.to) + " [label=" + dot_quoted(name_of(edge.relation)) +
              ", tooltip=" + dot_quoted(edge.because) + ", color=" + colour + ", fontcolor=" + colour + "];\n";
    }
    text += "  }\n";
  }
  return text;
}

std::string dot_graph(std::string_view clusters) {
  std::string text = "digraph clio {\n  node [shape=box, fontname=\"monospace\"];\n  edge [fontname=\"sans-serif\", fontsize=10];\n";
  if (clusters.empty()) text += "  // nothing is violated\n";
  return text.append(clusters) + "}\n";
}

}  // namespace clio
