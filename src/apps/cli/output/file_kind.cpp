// What a file holds, told by its first kilobytes: only for deciding whether it may be replaced, so a file that is not surely of a kind is
// not of that kind.
//
// Tested by tests/apps/cli/output_file_test.cpp.
#include "src/apps/cli/output/file_kind.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>

#include "adapters/format.hpp"
#include "checker/models/catalogue.hpp"
#include "src/analysis/report/anomaly_rows.hpp"

namespace clio {
namespace {

using Extensions = std::span<const std::string_view>;

constexpr std::array<std::string_view, 2> kPage{".html", ".htm"};
constexpr std::array<std::string_view, 2> kGraph{".dot", ".gv"};
constexpr std::array<std::string_view, 1> kJunit{".xml"};
constexpr std::array<std::string_view, 1> kCertificate{".cert"};
constexpr std::array<std::string_view, 1> kSvg{".svg"};
constexpr std::array<std::string_view, 2> kTikz{".tex", ".tikz"};
constexpr std::array<std::string_view, 1> kCharts{".json"};
constexpr std::array<std::string_view, 1> kDrawing{".txt"};
constexpr std::array<std::string_view, 1> kTrace{".trace"};
constexpr std::array<std::string_view, 1> kVerdicts{".json"};
constexpr std::array<std::string_view, 2> kAnomalies{".csv", ".jsonl"};

constexpr std::array kDerived{Derived::page, Derived::graph,  Derived::junit,   Derived::certificate, Derived::svg,
                              Derived::tikz, Derived::charts, Derived::drawing, Derived::trace,       Derived::anomalies};

char small(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }

bool begins_with(std::string_view text, std::string_view word) {
  return text.size() >= word.size() && std::equal(word.begin(), word.end(), text.begin(), [](char a, char b) { return a == small(b); });
}

/// What follows blanks, a byte-order mark and comments, each from its opening to its end.
std::string_view without_comments(std::string_view text, std::span<const std::pair<std::string_view, std::string_view>> comments) {
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  while (true) {
    text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
    const auto comment = std::ranges::find_if(comments, [&](const auto& one) { return text.starts_with(one.first); });
    if (comment == comments.end()) return text;
    const std::size_t end = text.find(comment->second, comment->first.size());
    if (end == std::string_view::npos) return {};
    text.remove_prefix(end + comment->second.size());
  }
}

/// The first element of HTML or XML, or a declaration that this is HTML.
std::string_view first_tag(std::string_view text) {
  static constexpr std::array<std::pair<std::string_view, std::string_view>, 3> kComments{
      {{"<!--", "-->"}, {"<?", "?>"}, {"<!DOCTYPE svg", ">"}}};
  return without_comments(text, kComments);
}

bool is_tag(std::string_view text, std::string_view tag) {
  return begins_with(text, tag) && (text.size() == tag.size() || std::string_view(" \t\r\n>/").contains(text[tag.size()]));
}

bool is_graph(std::string_view text) {
  static constexpr std::array<std::pair<std::string_view, std::string_view>, 3> kComments{{{"/*", "*/"}, {"//", "\n"}, {"#", "\n"}}};
  text = without_comments(text, kComments);
  if (begins_with(text, "strict")) text = without_comments(text.substr(6), kComments);
  for (const std::string_view word : {"digraph", "graph"}) {
    if (!begins_with(text, word)) continue;
    const std::string_view rest = text.substr(word.size());
    const std::size_t brace = rest.find('{');
    return brace != std::string_view::npos && !rest.substr(0, brace).contains('\n') &&
           (brace == 0 || rest.front() == ' ' || rest.front() == '"');
  }
  return false;
}

bool is_tikz(std::string_view text) {
  static constexpr std::array<std::pair<std::string_view, std::string_view>, 1> kComments{{{"%", "\n"}}};
  return without_comments(text, kComments).starts_with("\\begin{tikzpicture}");
}

/// What `clio draw` says above a verdict's evidence, or a history in lecture notation in a file that is not called one.
bool is_drawing(std::string_view path, std::string_view beginning) {
  const std::string_view first = beginning.substr(0, beginning.find(' ')), rest = beginning.substr(first.size());
  if (model_named(first) != nullptr && (rest.starts_with(" is violated: ") || rest.starts_with(" holds in the order of the numbers")))
    return true;
  const Format& lecture = *format_named("lecture");
  return recognise({}, beginning) == &lecture && recognise(path, {}) == nullptr;
}

}  // namespace

const DerivedNames& names_of(Derived kind) {
  static constexpr DerivedNames kNames[] = {
      {"an HTML page", "report.html", Extensions(kPage)},
      {"a Graphviz graph", "graph.dot", Extensions(kGraph)},
      {"JUnit XML", "junit.xml", Extensions(kJunit)},
      {"a certificate", "why.cert", Extensions(kCertificate)},
      {"an SVG picture", "picture.svg", Extensions(kSvg)},
      {"a TikZ picture", "picture.tex", Extensions(kTikz)},
      {"plot data", "plots.json", Extensions(kCharts)},
      {"a drawing", "drawing.txt", Extensions(kDrawing)},
      {"a trace", "run.trace", Extensions(kTrace)},
      {"verdicts in JSON", "verdicts.json", Extensions(kVerdicts)},
      {"a list of anomalous reads", "anomalies.csv", Extensions(kAnomalies)},
      {"a history from 'clio record'", "history.jsonl", {}},
      {"a packet capture", "run.pcapng", {}},
      {"a run's coverage", "tested.json", {}},
      {"a scenario from 'clio explore'", "scenario.json", {}},
      {"results of 'clio elle-cli'", "report.json", {}},
  };
  return kNames[static_cast<std::size_t>(kind)];
}

std::string beginning_of(const std::string& path) {
  std::error_code unknown;
  if (!std::filesystem::is_regular_file(path, unknown)) return {};  // reading a pipe would take away what it holds
  std::ifstream file(path, std::ios::binary);
  std::string text(kBeginningBytes, '\0');
  file.read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<std::size_t>(file.gcount()));
  return text;
}

bool is_derived(Derived kind, std::string_view path, std::string_view beginning) {
  const auto has = [&](std::string_view part) { return beginning.contains(part); };
  switch (kind) {
    case Derived::page: return is_tag(first_tag(beginning), "<!doctype html") || is_tag(first_tag(beginning), "<html");
    case Derived::graph: return is_graph(beginning);
    case Derived::junit: return is_tag(first_tag(beginning), "<testsuites") || is_tag(first_tag(beginning), "<testsuite");
    case Derived::certificate: return beginning.starts_with("clio-certificate ");
    case Derived::svg: return is_tag(first_tag(beginning), "<svg");
    case Derived::tikz: return is_tikz(beginning);
    case Derived::charts: return beginning == "[]\n" || (beginning.starts_with("[{\"id\":\"") && beginning.contains("\"series\":["));
    case Derived::drawing: return is_drawing(path, beginning);
    case Derived::trace: return beginning.starts_with("{\"at\":") && beginning.contains("\"event\":");
    case Derived::verdicts: return beginning.starts_with(R"({"schema":1,"history":)");
    case Derived::anomalies: return AnomalyRows::has_written(beginning);
    case Derived::recorded:  // a scenario has its own description
      return beginning.starts_with("{\"clio\":") &&
             (has(R"("about":"clio record )") || (has("\"about\":") && has(R"("clock":{"uncertainty":0},"time_unit":"us")")));
    case Derived::capture: return beginning.starts_with("\n\r\r\n");
    case Derived::coverage: return beginning.starts_with("{\n \"") && has("\"exposed_us\":");
    case Derived::scenario: return has("found by clio explore.");
    case Derived::validity: return beginning.starts_with("{\"valid?\":");
  }
  return false;
}

bool holds_history(std::string_view path, std::string_view beginning) {
  return std::ranges::none_of(kDerived, [&](Derived kind) { return kind != Derived::drawing && is_derived(kind, path, beginning); }) &&
         recognise(path, beginning) != nullptr;
}

std::string what_it_holds(std::string_view path, std::string_view beginning) {
  for (const Derived kind : kDerived) {
    if (kind != Derived::drawing && is_derived(kind, path, beginning)) return std::string(names_of(kind).title);
  }
  if (const Format* format = recognise(path, beginning)) return "a history (" + std::string(format->id) + ")";
  return !beginning.contains('\0') ? "text" : "binary data";
}

}  // namespace clio
