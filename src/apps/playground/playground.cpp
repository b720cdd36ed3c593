// Tested by tests/apps/playground/.
#include "src/apps/playground/playground.hpp"

#include <algorithm>
#include <charconv>
#include <new>
#include <nlohmann/json.hpp>
#include <optional>
#include <sstream>
#include <stdexcept>
#include <utility>
#include <vector>

#include "adapters/format.hpp"
#include "adapters/formats/lecture/diagram.hpp"
#include "adapters/formats/lecture/lecture.hpp"
#include "adapters/formats/schedule/schedule.hpp"
#include "base/files/input_text.hpp"
#include "base/text/shell_word.hpp"
#include "src/analysis/judgement/judgement.hpp"
#include "src/analysis/judgement/replica_trace.hpp"
#include "src/analysis/report/html/document.hpp"
#include "src/analysis/report/json.hpp"
#include "src/apps/playground/open_reads.hpp"

namespace clio {
namespace {

using OrderedJson = nlohmann::ordered_json;

constexpr std::size_t kOperationsMax = 100'000;
constexpr std::size_t kBytesMax = std::size_t{64} << 20;  // of a file whose operations are counted
constexpr std::size_t kEditedOperationsMax = 200;         // more are no text that somebody edits
constexpr std::size_t kShortRunMax = 40;                  // operations
constexpr std::size_t kRunEventsMax = 2000;               // of a run's trace

/// What nobody has to search for takes as long as it takes, since that is known to be short.
Question question() {
  Question question;
  question.options.limits.search_time = std::chrono::milliseconds(500);
  question.options.limits.search_memory = std::size_t{512} << 20;
  question.options.limits.explain_time = std::chrono::seconds(1);
  question.measure_staleness = true;
  return question;
}

/// Regular has to be asked for, and a typed text asks by expecting something of it.
Judgement with_regular(Judgement judgement) {
  if (!judgement.judged()) return judgement;
  const History& history = judgement.history();
  const auto& expected = history.header().expect;
  const bool asked = std::ranges::any_of(expected, [](const auto& one) { return one.first == kRegular.id; });
  if (!asked || !not_applicable(history, kRegular).empty()) return judgement;
  judgement.verdicts.push_back(check(history, kRegular, question().options));
  judgement.strongest = strongest(history, judgement.verdicts);
  judgement.weakest_violated = weakest_violated(history, judgement.verdicts);
  return judgement;
}

/// A history alone often cannot distinguish a lost write from a stale read, but the cause can.
Judgement with_lost_writes(Judgement judgement) {
  for (Verdict& verdict : judgement.verdicts) {
    std::optional<Counterexample>& found = verdict.counterexample;
    if (found && found->cause_code == CauseCode::failover) found->anomaly = Anomaly::lost_write;
  }
  return judgement;
}

std::string problem(const InputError& error) {
  OrderedJson json = OrderedJson::object();
  if (error.line != 0) json["line"] = error.line;
  std::string_view message = error.message;
  constexpr std::string_view kColumn = "column ";  // readers begin with it: "column 7: found ..."
  if (message.starts_with(kColumn)) {
    std::size_t column = 0;
    const auto [end, wrong] = std::from_chars(message.data() + kColumn.size(), message.data() + message.size(), column);
    const std::string_view rest = message.substr(static_cast<std::size_t>(end - message.data()));
    if (wrong == std::errc() && rest.starts_with(": ")) {
      json["column"] = column;
      message = rest.substr(2);
    }
  }
  json["message"] = message;
  return json_line({{"problem", std::move(json)}});
}

std::string too_large(std::string_view name, std::optional<std::size_t> operations) {
  OrderedJson json = OrderedJson::object();
  if (operations) json["operations"] = *operations;
  json["command"] = "clio check " + (name.empty() ? "FILE" : shell_quoted(name));
  return json_line({{"too_large", std::move(json)}});
}

OrderedJson operations_json(const std::vector<OperationPlace>& places) {
  const auto columns = [](const OperationPlace::Columns& c) { return OrderedJson::array({c.begin, c.end}); };
  OrderedJson list = OrderedJson::array();
  for (std::size_t id = 0; id < places.size(); ++id) {
    const OperationPlace& place = places[id];
    OrderedJson json{
        {"id", id}, {"line", place.line}, {"begin", place.operation.begin}, {"end", place.operation.end}, {"value", columns(place.value)}};
    if (place.whole.begin != place.operation.begin) json["whole"] = columns(place.whole);
    list.push_back(std::move(json));
  }
  return list;
}

HistoryOrErrors read_notation(std::string_view bytes, std::vector<OperationPlace>& places) {
  const Result<InputText, InputError> text = InputText::of(bytes);
  if (!text) return Unexpected(std::vector<InputError>{text.error()});
  return read_lecture(text->text(), {}, places);
}

/// A file's history as text to edit; nothing where it is too large or cannot be written so.
OrderedJson editable(const Loaded& loaded, std::string_view bytes) {
  if (loaded.history.size() > kEditedOperationsMax) return OrderedJson::object();
  if (loaded.format->id == "lecture") return {{"text", InputText::of(bytes)->text()}};
  std::ostringstream out;
  const std::vector<std::string> left_out = write_lecture(loaded.history, out, {.lossy = true});
  const std::string text = std::move(out).str();
  std::vector<OperationPlace> places;
  if (!read_notation(text, places)) return OrderedJson::object();
  OrderedJson json{{"text", text}};
  if (!left_out.empty()) json["leftOut"] = left_out;
  return json;
}

/// The judgement with the members of `beside` behind it.
std::string answer(const Judgement& judgement, const OrderedJson& beside) {
  if (judgement.error) return problem(*judgement.error);
  if (!judgement.judged()) return problem({.line = 0, .message = "internal error: " + judgement.internal_error});
  PageExtras extras;
  extras.figures = figures_of(judgement);
  const std::string others = json_line(beside);
  return "{\"page\":" + page_document(judgement, extras) + (beside.empty() ? "" : ",") + others.substr(1);
}

/// An order of the operations that writing and reading a history keeps.
std::vector<OpId> by_process_and_call(const History& history) {
  std::vector<OpId> order;
  for (std::size_t i = 0; i < history.size(); ++i) order.push_back(id_at<OpId>(i));
  const auto rank = [&](OpId op) { return std::pair(history.process_name(history.process(op)), history.timed() ? history.call(op) : 0); };
  std::ranges::stable_sort(order, [&](OpId a, OpId b) {
    const auto left = rank(a), right = rank(b);
    return left.first == right.first ? left.second < right.second : left.first < right.first;
  });
  return order;
}

/// The history in Clio's own spelling, with the place of each operation by its id in `history`. The page can edit only such a text.
OrderedJson plain_spelling(const History& history) {
  std::ostringstream out;
  if (history.size() > kEditedOperationsMax) return nullptr;
  (void)write_lecture(history, out, {.lossy = true});
  const std::string text = std::move(out).str();
  std::vector<OperationPlace> places;
  const HistoryOrErrors again = read_notation(text, places);
  if (!again || again->size() != history.size()) return nullptr;
  const std::vector<OpId> before = by_process_and_call(history), after = by_process_and_call(*again);
  std::vector<OperationPlace> by_id(places.size());
  for (std::size_t i = 0; i < before.size(); ++i) by_id[index(before[i])] = places[index(after[i])];
  return {{"text", text}, {"operations", operations_json(by_id)}};
}

/// A schedule has no columns that could be dragged, so its operations get no places.
std::string answer_schedule(std::string_view text) {
  const Result<InputText, InputError> input = InputText::of(text);
  if (!input) return problem(input.error());
  const HistoryOrErrors history = read_schedule(input->text());
  if (!history) return problem(history.error().front());
  if (history->size() > kOperationsMax) return too_large({}, history->size());
  return answer(judge({}, *history, question()), {{"text", text}});
}

std::string answer_typed(std::string_view text) {
  if (recognises_schedule(text)) return answer_schedule(text);
  std::vector<OperationPlace> places;
  const HistoryOrErrors history = read_notation(text, places);
  const std::string outcomes = outcomes_of_open_reads(text);
  if (!history) return outcomes.empty() ? problem(history.error().front()) : json_line({{"outcomes", outcomes}});
  if (history->size() > kOperationsMax) return too_large({}, history->size());
  const Judgement judgement = with_regular(judge({}, *history, question()));
  OrderedJson beside{{"text", text}, {"operations", operations_json(places)}};
  if (!lecture::is_plain_lecture(text)) beside["plain"] = plain_spelling(*history);
  if (!outcomes.empty()) beside["outcomes"] = outcomes;
  return answer(judgement, beside);
}

std::string answer_file(std::string_view name, std::string_view bytes) {
  if (bytes.size() > kBytesMax) return too_large(name, std::nullopt);
  Result<Loaded, std::vector<InputError>> loaded = load_bytes(std::string(name), bytes, {.asked = asked_of(question())});
  if (!loaded) return problem(loaded.error().front());
  if (loaded->history.size() > kOperationsMax) return too_large(name, loaded->history.size());
  const OrderedJson beside = editable(*loaded, bytes);
  Question asked = question();
  asked.refuses_untested = true;
  return answer(judge(std::string(name), std::move(loaded), asked), beside);
}

}  // namespace

std::string playground_answer(std::string_view name, std::string_view bytes) try {
  return name.empty() ? answer_typed(bytes) : answer_file(name, bytes);
} catch (const std::bad_alloc&) {
  return too_large(name, std::nullopt);
} catch (const std::exception& failure) {
  return problem({.line = 0, .message = failure.what()});
}

std::string playground_page(const History& history, std::string_view trace, std::string_view shown_trace) {
  Question asked = question();
  if (history.size() > kShortRunMax) asked.options.limits.search_time = asked.options.limits.explain_time = std::chrono::milliseconds(20);
  asked.replica_events = [&](const Judgement& judged) { return replica_events_in(trace, judged.history()); };
  const Judgement judgement = with_lost_writes(with_regular(judge({}, history, asked)));
  if (!judgement.judged()) throw std::runtime_error("internal error: " + judgement.internal_error);
  PageExtras extras{.limits = asked.options.limits};
  Result<Trace, InputError> read = read_trace(shown_trace, history, moments_of_violations(judgement), {.events = kRunEventsMax});
  if (read)
    extras.trace = std::move(read).value();
  else
    extras.trace_problem = read.error().message;
  extras.figures = figures_of(judgement, extras.trace);
  return page_document(judgement, extras);
}

}  // namespace clio
