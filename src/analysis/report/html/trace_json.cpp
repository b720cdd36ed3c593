// The long tables are written as text: a tree of them would take ten times the memory and the time.
//
// Tested by tests/analysis/report/long_trace_test.cpp, and in a browser by tests/browser.
#include "src/analysis/report/html/trace_json.hpp"

#include <algorithm>
#include <charconv>
#include <nlohmann/json.hpp>

#include "src/analysis/report/json.hpp"

namespace clio {
namespace {

/// Appends rows of integers. kNever is null.
class TraceTable {
 public:
  TraceTable(std::string& json, std::string_view name) : json_(json) { json_.append(",\"").append(name).append("\":["); }

  template <class... Cells>
  void row(Cells... cells) {
    char text[sizeof...(Cells) * 21 + 2] = {',', '['};
    char* end = text + 2;
    for (const Time cell : {static_cast<Time>(cells)...}) {
      end = cell == kNever ? std::copy_n("null", 4, end) : std::to_chars(end, end + 20, cell).ptr;
      *end++ = ',';
    }
    end[-1] = ']';
    json_.append(json_.back() == '[' ? text + 1 : text, end);
  }

 private:
  std::string& json_;
};

/// `fields` names the cells of a row, with spaces between them.
template <class Row, class Write>
void add_trace_table(std::string& json, std::string_view name, std::string_view fields, const std::vector<Row>& rows, const Write& write) {
  json.append(",\"").append(name).append("Fields\":\"").append(fields) += '"';
  TraceTable table(json, name);
  for (const Row& row : rows) write(table, row);
  json += ']';
}

}  // namespace

std::string trace_json(const Trace& trace) {
  using Tree = nlohmann::ordered_json;
  const auto time = [](Time at) { return at == kNever ? Tree(nullptr) : Tree(at); };
  Tree missed = Tree::array();
  for (const Trace::Missed& m : trace.missed) {
    missed.push_back({{"read", m.read},
                      {"write", m.write},
                      {"message", m.message},
                      {"acknowledged", time(m.acknowledged)},
                      {"answered", time(m.answered)},
                      {"applied", time(m.applied)}});
  }
  Tree tree{{"named", trace.named}, {"microsecond", trace.microsecond}, {"missed", missed}};
  tree.update({{"ofServers", trace.of_servers}, {"from", trace.from}, {"until", trace.until}, {"faults", Tree::array()}});
  for (const Trace::Fault& f : trace.faults) {
    tree["faults"].push_back({{"from", f.from},
                              {"until", time(f.until)},
                              {"text", trace.texts[f.text]},
                              {"label", trace.texts[f.label]},
                              {"because", trace.texts[f.because]},
                              {"kind", trace.texts[f.kind]},
                              {"nodes", f.nodes},
                              {"round", f.round},
                              {"line", f.line},
                              {"endLine", f.end_line}});
  }
  if (const auto& runs = trace.compared_with) tree["comparedWith"] = {{"survey", runs->has_survey}, {"runs", runs->passing_runs}};
  tree["nodes"] = trace.nodes;
  tree["texts"] = trace.texts;
  tree["bodies"] = trace.bodies;
  std::string json = json_line(tree);
  json.pop_back();
  add_trace_table(json, "messages",
                  "from to number sent arrived lost text because body line arrivalLine binary quiet senderRestart receiverRestart",
                  trace.messages, [](TraceTable& table, const Trace::Message& m) {
                    table.row(m.from, m.to, m.number, m.sent, m.arrived, m.lost, m.text, m.because, m.body, m.line, m.arrival_line,
                              m.is_binary, m.is_heartbeat, m.sender_restart, m.receiver_restart);
                  });
  add_trace_table(json, "exchanges", "operation node time answer text body line session request", trace.exchanges,
                  [](TraceTable& table, const Trace::Exchange& e) {
                    table.row(e.operation, e.node, e.at, e.answer, e.text, e.body, e.line, e.session, e.request);
                  });
  add_trace_table(json, "notes", "node time what operation text line leads quoted unusual label precededBy body", trace.notes,
                  [](TraceTable& table, const Trace::Note& n) {
                    table.row(n.node, n.at, n.what, n.operation, n.text, n.line, n.leads, n.is_quoted, n.unusual, n.label, n.preceded_by,
                              n.body);
                  });
  add_trace_table(json, "gaps", "part from until firstLine lastLine count", trace.gaps,
                  [](TraceTable& table, const Trace::Gap& g) { table.row(g.part, g.from, g.until, g.first_line, g.last_line, g.count); });
  json += '}';
  return json;
}

}  // namespace clio
