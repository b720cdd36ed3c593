// A client sends one request at a time. So a request ends before the client's next call, and begins after its previous response. The
// intervals between these bounds contain the true ones, and can therefore hide a violation, but never cause one.
//
// Tested by tests/apps/cli/single_times_test.cpp.
#include "adapters/load/single_times.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "adapters/load/user_command.hpp"
#include "adapters/load/weighing.hpp"
#include "adapters/table/advice.hpp"
#include "adapters/table/table.hpp"
#include "checker/history/parts.hpp"

namespace clio {
namespace {

/// A mark is a note whose code has this prefix, then the meaning as a digit, and then the column. Joining files changes only a note's text.
constexpr std::string_view kMarkPrefix = "single time ";

bool is_mark(const Warning& note) { return note.code.starts_with(kMarkPrefix); }

bool depends_on_times(const Model* model) { return model->needs_times || model->change != Change::none; }

/// Returns the response of each transaction if the log has the times of calls, and otherwise its call. Returns nothing if a process's
/// requests are not in time order, which only joined files can cause.
std::optional<std::vector<Time>> missing_times(const History& history, SingleTime meaning) {
  const auto last_time = [&](OpId op) { return history.response(op) == kNever ? history.call(op) : history.response(op); };
  const std::vector<OpId> all = all_operations(history);
  const Time start = std::ranges::min(history.columns().call.all()), end = last_time(std::ranges::max(all, {}, last_time));
  std::vector<Time> missing(history.transaction_count(), meaning == SingleTime::call ? end : start);
  std::vector<OpId> latest(history.process_count(), kNoOp);
  for (std::size_t txn = 0; txn < missing.size(); ++txn) {
    const OpId op = history.first_of(id_at<TxnId>(txn));
    const OpId before = std::exchange(latest[index(history.process(op))], op);
    if (before == kNoOp) continue;
    if (history.call(op) < last_time(before)) return std::nullopt;
    if (meaning == SingleTime::call) missing[index(history.transaction(before))] = history.call(op);
    if (meaning != SingleTime::call) missing[txn] = last_time(before);
  }
  return missing;
}

HistoryOrErrors bounded(const History& history, SingleTime meaning, const Header& header, const FinishHistory& finish) {
  const std::optional<std::vector<Time>> missing = missing_times(history, meaning);
  if (!missing)
    return Unexpected(
        std::vector<InputError>{{0, "a process's requests are not in time order; merge the files, and sort the rows by time"}});
  std::size_t position = 0;
  const auto extend = [&](Operation& row, HistoryBuilder& builder) {
    row.value = builder.value(history.value_at(row.value));
    row.expected = builder.value(history.value_at(row.expected));
    const Time bound = (*missing)[index(history.transaction(id_at<OpId>(position++)))];
    if (meaning != SingleTime::call) row.call = bound;
    if (meaning == SingleTime::call && row.response != kNever) row.response = bound;
  };
  return finish(retold(history, all_operations(history), header, extend).history);
}

Warning note_on(SingleTime meaning, const std::string& column) {
  const std::string advice = "which can hide violations; log the call and the return";
  const std::string bound = meaning == SingleTime::call ? "lasted until its process's next call" : "began at its process's previous return";
  std::string text =
      "the column " + table::shown(column) + " has the only time of each request, so Clio assumed that a request " + bound + ", " + advice;
  if (meaning == SingleTime::either) {
    text += ". The verdicts are the same for call times, but explanations and counts may differ; to use those, add --columns " +
            table::typed("call", column);
  }
  return {std::string(kSingleTimeNote), text, "each request has only one time, " + advice};
}

/// True if the output may depend on which of the two histories is the true one.
bool may_differ(const History& calls, const History& responses, const ReadOptions& options) {
  const auto describes_one_history = [](const UserCommand::Option& option) {
    return option.name == "--certificate" || option.name == "--anomalies";
  };
  if (std::ranges::any_of(options.command->options, describes_one_history)) return true;
  const ReadOptions::Asked& asked = *options.asked;
  std::vector<const Model*> models = asked.models;
  if (!asked.forbids_future_reads) {
    if (models.empty()) models = {calls.transactional() ? &kStrictSerializable : &kLinearizable, &kBoundedStaleness, &kEventual};
    std::erase_if(models, std::not_fn(depends_on_times));
  }
  const auto agree = [](const Verdict& one, const Verdict& other) {
    return one.answer == other.answer && (one.answer != Answer::unknown || (!one.applies && !other.applies));
  };
  return !std::ranges::equal(trial_verdicts(calls, models, asked), trial_verdicts(responses, models, asked), agree);
}

}  // namespace

bool may_try_both_times(const ReadOptions& options) {
  if (!is_for_check_command(options)) return false;
  const ReadOptions::Asked& asked = *options.asked;
  return asked.models.empty() || asked.forbids_future_reads || std::ranges::any_of(asked.models, depends_on_times);
}

void mark_single_time(Header& header, SingleTime meaning, const std::string& column) {
  add_note(header, {std::string(kMarkPrefix) + std::to_string(std::to_underlying(meaning)) + column, ""});
}

HistoryOrErrors with_request_bounds(History history, const ReadOptions& options, const FinishHistory& finish) {
  const auto mark = std::ranges::find_if(history.header().notes, is_mark);
  if (mark == history.header().notes.end()) return finish(std::move(history));
  if (options.joined_rows != nullptr) return history;  // the neighbouring request may be in another file
  const auto meaning = static_cast<SingleTime>(mark->code[kMarkPrefix.size()] - '0');
  const std::string column = mark->code.substr(kMarkPrefix.size() + 1);
  Header header = history.header();
  std::erase_if(header.notes, is_mark);
  if (!history.timed() || history.empty()) return finish(copy_with_header(history, all_operations(history), std::move(header)));
  add_note(header, note_on(meaning, column));
  if (meaning != SingleTime::either) return bounded(history, meaning, header, finish);

  HistoryOrErrors responses = bounded(history, SingleTime::response, header, finish);
  if (!responses) return responses;
  HistoryOrErrors calls = bounded(history, SingleTime::call, header, finish);
  if (!calls) return calls;
  if (!may_differ(*calls, *responses, options)) return responses;
  ReadOptions untried = options;  // both answers work
  untried.rereading = nullptr;
  return Unexpected(std::vector<InputError>{
      {0, "found only one time for each request, in the column " + table::shown(column) + ", and the result may depend on its meaning." +
              table::offer(untried, {{"it is the time of the response, as in most logs", {{"return", column}}},
                                     {"it is the time of the call", {{"call", column}}}})}});
}

}  // namespace clio
