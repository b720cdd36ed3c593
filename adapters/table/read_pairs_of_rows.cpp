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

/// Tries each column that may tell requests from responses, and then the rows without an operation as responses.
std::string TableReader::look_for_pairs() {
  if (!may_be_events()) return {};
  for (const std::size_t c : unknown_) {
    const std::vector<std::string>& words = columns_[c].words;
    if (words.size() < 2 || words.size() > kFewWords || columns_[c].filled < columns_[Field::op].filled) continue;
    if (std::string question = ask_about_pairs(c); !question.empty()) return question;
  }
  return unknown_.empty() || columns_[Field::op].filled == columns_.rows() ? "" : ask_about_pairs(Columns::kNone);
}

/// Asks if each process alternates between requests and responses. Unless the column has a word such as RequestSent, its first word marks
/// requests, and the results of reads must appear only in the responses.
std::string TableReader::ask_about_pairs(std::size_t column) {
  const bool has_column = column != Columns::kNone;
  std::map<std::string, Outcome, std::less<>> events;  // by word of the column
  for (const std::string& word : has_column ? columns_[column].words : std::vector<std::string>())
    events[word] = names::event_in(word).event.value_or(Outcome::ok);
  const bool is_named = std::ranges::any_of(events, [](const auto& entry) { return entry.second == Outcome::invoke; });
  if (has_column && !is_named) events[columns_[column].words.front()] = Outcome::invoke;

  std::map<std::string, std::string> open;            // by process: the operation of its request
  std::map<std::size_t, std::set<std::string>> read;  // by column: what it has in the responses to reads
  std::set<std::size_t> elsewhere;                    // columns that are filled in requests, or contradict a write
  std::map<std::string, std::string> argument;        // by process
  std::set<std::string> written;
  std::size_t requests = 0, responses = 0, strays = 0, line = 0;
  source_.restart();
  while (next_row() && strays <= kFewWords + responses) {
    const auto event = has_column && column < cells_.size() ? events.find(cells_[column].text) : events.end();
    if (!source_.fault().empty() || !given(Field::process) || (has_column && event == events.end())) continue;
    const bool is_request = has_column ? event->second == Outcome::invoke : given(Field::op);
    const std::string process(cell(Field::process).text), operation(cell(Field::op).text);
    if (!is_request && (!open.contains(process) || (!operation.empty() && operation != open[process]))) {
      ++strays;
      continue;
    }
    const std::optional<Kind> kind = kind_of(is_request ? operation : open[process]);
    const bool is_read = kind && reads(*kind);
    if (is_request && !is_read) written.insert(argument[process] = cell(Field::value).text);
    for (std::size_t c = 0; c < cells_.size(); ++c) {
      const std::string text(cells_[c].text);
      if (is_blank(cells_[c])) continue;
      if (is_read && !is_request) read[c].insert(text);
      if (is_read ? is_request : !is_request && text != argument[process] && is_number(text)) elsewhere.insert(c);
    }
    if (is_request) open[process] = operation, ++requests;
    if (!is_request && (open.erase(process), responses++ == 0)) line = source_.line();
  }
  if (2 * responses <= requests || 4 * strays > responses) return {};

  const auto has_results = [&](const auto& entry) {
    const auto stored = std::count_if(entry.second.begin(), entry.second.end(), [&](const auto& word) { return written.contains(word); });
    return entry.first != column && !elsewhere.contains(entry.first) && stored != 0 && stored + 1 >= std::ssize(entry.second);
  };
  const auto results = std::ranges::find_if(read, has_results);
  if (!is_named && results == read.end()) return {};
  Reading paired{"each row is a request or a response", {}}, whole{"each row that names an operation describes the whole operation", {}};
  if (has_column) paired.mapping = {{"type", columns_[column].name}}, whole.mapping = {{"ignore", columns_[column].name}};
  const auto is_response = [](const auto& entry) { return entry.second != Outcome::invoke; };
  const bool has_one_response = std::count_if(events.begin(), events.end(), is_response) == 1;
  for (const auto& [word, event] : events) {
    const bool may_be_error = event == Outcome::ok && !has_one_response && !names::event_in(word).event;
    paired.mapping.emplace_back(name_of(may_be_error ? Outcome::unknown : event), word);
  }
  if (results != read.end() && !columns_[results->first].used) {
    // Other messages of a client may contain a written value by chance, as in seconds=1.
    const bool is_constant = columns_[results->first].words.size() == 1 && columns_[results->first].filled == responses;
    if (!is_named && is_constant && !names::hints_at(columns_[results->first].name, Field::result)) return {};
    paired.mapping.emplace_back("result", columns_[results->first].name);
    whole.mapping.emplace_back("ignore", columns_[results->first].name);
  }
  if (whole.mapping.empty()) return {};  // such a row is rejected when it is read
  const std::string found = "found rows that look like requests and their responses (first response: line " + std::to_string(line) + ").";
  if (has_column) return found + offer(options_, {paired, whole});
  return found +
         choice(
             "If they are requests and responses, add a column 'type' with the value 'invoke' in each request and 'ok' in each response") +
         offer(options_, {whole});
}

}  // namespace clio::table
