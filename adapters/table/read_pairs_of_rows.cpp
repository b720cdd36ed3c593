// Rows that are requests and responses, in words that Clio does not know. As whole operations, the requests would be judged as reads that
// returned whatever stands in them. Tested by tests/adapters/misread_tables_test.cpp.
#include <algorithm>

#include "adapters/names/hints.hpp"
#include "adapters/table/advice.hpp"
#include "adapters/table/table_reader.hpp"

namespace clio::table {

bool TableReader::may_be_events() const {
  return !columns_.events() && !(columns_.has(Field::call) && columns_.has(Field::response)) && !columns_.has(Field::duration);
}

/// The mapping for operations such as put_start and put_done; empty unless all have that form.
std::vector<std::pair<std::string, std::string>> TableReader::events_in_operations() const {
  const Column& column = columns_[Field::op];
  if (!may_be_events() || column.more || !names_.columns_of(Field::type).empty()) return {};
  Mapping mapping{{"type", column.name}, {"op", column.name}};
  std::set<Outcome> events;
  for (const std::string& word : column.words) {
    if (is_skipped(word)) continue;
    const auto [event, operation] = names::event_in(word);
    if (!event || operation.empty() || (calls_ && names_.has_operation(word))) return {};
    events.insert(*event);
    mapping.emplace_back(name_of(*event), word);
    const std::optional<Kind> kind = names_.operation(operation);
    if (kind && !names_.maps_operation(word)) mapping.emplace_back(calls_ ? *names_.call(operation) : std::string(name_of(*kind)), word);
  }
  return events.contains(Outcome::invoke) && events.size() > 1 ? mapping : Mapping();
}

/// Asks if the rows of each process alternate between a request and its response. The evidence is a column with words such as RequestSent
/// and ReplyReceived, or rows without an operation that contain what the read before them may have returned.
std::string TableReader::look_for_pairs() {
  if (!may_be_events()) return {};
  const auto event_of = [](std::string_view word) { return names::event_in(word).event; };
  const auto names_events = [&](std::size_t c) {
    const std::vector<std::string>& words = columns_[c].words;
    const auto has = [&](Outcome event) {
      return std::any_of(words.begin(), words.end(), [&](const auto& word) { return event_of(word) == event; });
    };
    return words.size() <= kFewWords && columns_[c].filled >= columns_[Field::op].filled && has(Outcome::invoke) && has(Outcome::ok);
  };
  const auto named = std::find_if(unknown_.begin(), unknown_.end(), names_events);
  if (named == unknown_.end() && (unknown_.empty() || columns_[Field::op].filled == columns_.rows())) return {};

  struct Cells {
    std::set<std::string> of_requests, of_responses, of_reads;  // the last: of the responses to reads
  };
  std::map<std::size_t, Cells> seen;  // by unknown column
  std::map<std::string, bool> open;   // by process: whether its request is a read
  std::set<std::string> written;
  std::size_t requests = 0, responses = 0, strays = 0, line = 0;
  source_.restart();
  while (next_row()) {
    if (!source_.fault().empty() || !given(Field::process)) continue;
    const std::optional<Outcome> event = named == unknown_.end()  ? (given(Field::op) ? Outcome::invoke : Outcome::ok)
                                         : *named < cells_.size() ? event_of(cells_[*named].text)
                                                                  : std::nullopt;
    const std::string process(cell(Field::process).text);
    const bool is_request = event == Outcome::invoke, is_response = event && !is_request && open.contains(process);
    for (const std::size_t c : unknown_) {
      if (c >= cells_.size() || is_blank(cells_[c]) || (!is_request && !is_response)) continue;
      (is_request ? seen[c].of_requests : seen[c].of_responses).emplace(cells_[c].text);
      if (is_response && open[process]) seen[c].of_reads.emplace(cells_[c].text);
    }
    if (is_request) {
      ++requests;
      const std::optional<Kind> kind = kind_of(cell(Field::op).text);
      open[process] = kind && reads(*kind);
      if (!open[process]) written.emplace(cell(Field::value).text);
    } else if (is_response) {
      if (responses++ == 0) line = source_.line();
      open.erase(process);
    } else if (event) {
      ++strays;
    }
  }
  if (2 * responses <= requests || 4 * strays > responses) return {};

  Mapping events, ignored;
  for (const auto& [c, cells] : seen) {
    const auto is_written = [&](const std::string& word) { return written.contains(word); };
    const auto is_of_requests = [&requested = cells.of_requests](const std::string& word) { return requested.contains(word); };
    const auto stored = static_cast<std::size_t>(std::count_if(cells.of_reads.begin(), cells.of_reads.end(), is_written));
    const bool has_results = cells.of_requests.empty() && stored != 0 && stored + 1 >= cells.of_reads.size();
    const bool tells_apart = columns_[c].filled >= requests + responses && columns_[c].words.size() <= kFewWords &&
                             std::none_of(cells.of_responses.begin(), cells.of_responses.end(), is_of_requests);
    if (named != unknown_.end() ? c == *named : tells_apart && cells.of_requests.size() == 1) {
      events.emplace_back("type", columns_[c].name);
      for (const std::string& word : cells.of_requests) events.emplace_back("invoke", word);
      for (const std::string& word : cells.of_responses) events.emplace_back(name_of(event_of(word).value_or(Outcome::ok)), word);
      if (named != unknown_.end()) ignored.emplace_back("ignore", columns_[c].name);
    } else if (has_results) {
      events.emplace_back("result", columns_[c].name);
      ignored.emplace_back("ignore", columns_[c].name);
    }
  }
  if (ignored.empty()) return {};
  const std::string found = "found rows that look like requests and their responses (first response: line " + std::to_string(line) + ").";
  const Reading whole{"each row with an operation is complete", ignored};
  if (std::none_of(events.begin(), events.end(), [](const auto& pair) { return pair.first == "type"; }))
    return found + choice("If they are, add a column 'type' that says invoke in each request and ok in each response") +
           offer(options_, {whole});
  return found + offer(options_, {{"each row is a call or an answer", events}, whole});
}

}  // namespace clio::table
