// Judging a recording that grows.
//
// What makes a violation certain before the recording has ended? Operations that are added, and running ones that end, only add
// constraints, unless they write what a read returned. So a read is judged once every write that may explain it is there:
// - linearizable: once an operation was called after the read had been answered, by more than the clocks' uncertainty. What is called
//   later still cannot explain it. Until then the answer is open, and its operation counts as unknown.
// - the other models: once somebody has written its value. (The lines of a write stand above those of its readers, for an invocation is
// written before the operation is sent.) A value that nobody ever
//   wrote is a violation at the end.
// What is left out of a history for this or another reason takes along what it may explain (close()).
//
// Many lines are checked at a time. If they violate a model, reporting.cpp finds the operations to blame.
//
// Tested by tests/analysis/watch/.

#include "src/analysis/watch/watch.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

#include "checker/history/assumed.hpp"
#include "checker/history/parts.hpp"
#include "checker/history/scan.hpp"
#include "checker/kafka/kafka.hpp"
#include "checker/platform/platform.hpp"
#include "src/analysis/watch/closed_part.hpp"
#include "src/analysis/watch/earlier_view.hpp"

namespace clio::watch {
namespace {

// Bytes of new lines. The cost of a bisection grows with the batch, so with keep_going a batch starts small after each one, and doubles.
constexpr std::size_t kSmallestBatch = std::size_t{64} << 10, kLargestBatch = std::size_t{8} << 20;
constexpr std::uint64_t kBetweenTidying = std::uint64_t{1} << 30;
constexpr std::uint32_t kNumberMax = RecordedText::kNone - 1;  // lines and operations beyond all have this number

std::uint32_t number_of(std::uint64_t count) { return static_cast<std::uint32_t>(std::min<std::uint64_t>(count, kNumberMax)); }

}  // namespace

bool can_watch(const Model& model) {
  static constexpr std::array kWatched{&kLinearizable,   &kCache,           &kCausalConvergent, &kReadYourWrites,
                                       &kMonotonicReads, &kMonotonicWrites, &kWritesFollowReads};
  return std::ranges::any_of(kWatched, [&](const Model* watched) { return *watched == model; });
}

Watch::Watch(Settings settings)
    : settings_(std::move(settings)),
      batch_bytes_(settings_.keep_going ? kSmallestBatch : kLargestBatch),
      dropped_(settings_.text_max / 2) {
  for (const Model* model : settings_.models) standings_.push_back({.model = model});
}

void Watch::feed(std::string_view piece) {
  for (std::size_t end = piece.find('\n'); end != std::string_view::npos; end = piece.find('\n')) {
    std::string_view line = piece.substr(0, end);
    if (!partial_.empty()) line = partial_.append(line);
    piece.remove_prefix(end + 1);
    position_ += line.size() + 1;
    add_line(line);
    partial_.clear();
  }
  partial_.append(piece);
}

void Watch::add_line(std::string_view line) {
  ++lines_;
  if (line.find_first_not_of(" \t\r") == std::string_view::npos) return;
  if (ends_dropped_ && !text_.expects(line)) {
    for (Standing& standing : standings_)
      make_unknown(standing, lines_, "this line completes a long-running operation that Clio had already dropped from memory");
    return;
  }
  if (text_.add(line, number_of(lines_), number_of(operations_))) ++operations_;
}

bool Watch::due() const {
  const std::size_t added = text_.bytes() - judged_bytes_;
  return added >= std::max(judged_bytes_, std::min(batch_bytes_, settings_.text_max / 8)) || text_.bytes() >= settings_.text_max;
}

Result<std::vector<Violation>, InputError> Watch::judge(Backlog backlog) { return judge(false, backlog); }

Result<std::vector<Violation>, InputError> Watch::finish() {
  if (!partial_.empty()) {
    ++lines_;
    if (text_.add_last(partial_, number_of(lines_), number_of(operations_))) ++operations_;
    partial_.clear();
  }
  if (operations_ == 0) abandon("the recording has no operations, so nothing was checked");
  return judge(true, Backlog::none);
}

void Watch::abandon(const std::string& why) {
  for (Standing& standing : standings_) make_unknown(standing, lines_ + 1, why);
}

void Watch::doubt_untested() {
  gaps_.operations = operations_;  // many were judged more than once
  for (Standing& standing : standings_) {
    const Need* const need = standing.violations == 0 ? gaps_.first(standing.model) : nullptr;
    if (need != nullptr) make_unknown(standing, 1, untested_text(*need) + "; " + std::string(need->advice));
  }
}

void Watch::make_unknown(Standing& standing, std::uint64_t line, std::string why) {
  if (standing.unknown_from != 0) return;
  standing.unknown_from = line;
  standing.why = std::move(why);
}

void Watch::give_up_if_interrupted() {
  if (!is_interrupted()) return;
  for (Standing& standing : standings_) {
    make_unknown(standing, text_.number(std::min(judged_lines_, text_.lines() - 1)), "interrupted before all violations were reported");
    standing.judged = false;
  }
}

std::optional<InputError> Watch::refusal(const History& history) const {
  if (kafka::is_kafka(history.header()))
    return InputError{
        .line = 0, .message = "found the object kafka, which 'clio watch' does not support; use 'clio check' once the recording has ended"};
  if (is_declared_partial(history.header()))
    return InputError{.line = 0, .message = "found \"partial\", which 'clio watch' does not support; use 'clio check' instead"};
  if (history.header().version_order)
    return InputError{
        .line = 0,
        .message = "found \"version_order\", which 'clio watch' does not support; use 'clio check' once the recording has ended"};
  if (history.transactional())
    return InputError{
        .line = 0,
        .message = "found a transaction; expected single operations ('clio check' can check transactions once the recording has ended)"};
  if (history.has_scans())
    return InputError{.line = history.line(first_scan(history)),
                      .message = "found a scan, which 'clio watch' does not support; use 'clio check' once the recording has ended"};
  const bool others = std::ranges::any_of(standings_, [](const Standing& standing) { return !standing.model->needs_times; });
  if (history.object() != Object::register_ && others) {
    return InputError{.line = 0,
                      .message = "found operations on a " + std::string(name_of(history.object())) +
                                 "; expected registers (to watch other objects, pass only -m linearizable)"};
  }
  for (std::size_t i = text_.operations(); i-- > 0 && text_.invocation(i) >= judged_lines_;) {
    const OpId op = id_at<OpId>(i);
    if (history.call(op) >= horizon_) continue;
    return InputError{.line = history.line(op),
                      .message = "this invocation appears too late in the file: its time is " + std::to_string(history.call(op)) +
                                 ", but everything up to time " + std::to_string(horizon_) +
                                 " has already been checked. 'clio watch' accepts invocations that are at most " +
                                 std::to_string(settings_.late_operations) + " operations out of order; 'clio check' accepts any order"};
  }
  return std::nullopt;
}

bool Watch::answer_open(const History& history, OpId op, const Moment& moment) {
  if (moment.ended || history.status(op) != Status::ok) return false;
  const Time uncertainty = history.header().clock_uncertainty;
  return history.response(op) >= kNever - uncertainty || history.response(op) + uncertainty >= moment.next_call;
}

std::vector<bool> Watch::left_out(const BaseRelations& relations, const Moment& moment, const Model& model) const {
  const History& history = relations.history();
  std::vector<bool> out(history.size(), false);
  if (history.object() != Object::register_) return out;
  const bool real_time = model.needs_times, limited = real_time ? real_time_limited_ : others_limited_;
  bool any = false;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    bool leave = false;
    if (const std::optional<ValueId> found = real_time && !limited ? std::nullopt : found_by(history, op)) {
      const CellId cell = relations.read_cell(op);
      const bool from_nowhere = !relations.is_initial(cell) && relations.writers(cell).empty();
      if (!real_time && from_nowhere) leave = !moment.ended || moment.written.contains(packed(history.key(op), *found));
      if (limited) leave = leave || from_nowhere || dropped_.may_hold(history, history.key(op), *found);
    } else if (limited && history.kind(op) == Kind::cas && history.status(op) == Status::ok) {
      leave = true;  // what it found may have been dropped
    }
    out[i] = leave;
    any = any || leave;
  }
  if (any) close(history, out);
  return out;
}

std::vector<Verdict> Watch::verdicts(const History& history, const Moment& moment, std::span<const Model* const> models) const {
  CheckOptions options{.limits = settings_.limits, .explain = false, .keep_witnesses = false};
  const auto judged = [&](const History& view) {
    const BaseRelations relations(view);
    const std::optional<SubHistory> part = without(view, left_out(relations, moment, *models.front()));
    return part ? check(part->history, models, options) : check(relations, models, options);
  };
  std::vector<Verdict> all = judged(history);
  if (!models.front()->needs_times || all.front().answer != Answer::violated) return all;

  // The violation is certain only if it remains when the open answers are unknown.
  std::vector<Shown> shown(history.size(), Shown::as_recorded);
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (answer_open(history, id_at<OpId>(i), moment)) shown[i] = Shown::as_unknown;
  }
  const bool any_open = std::ranges::contains(shown, Shown::as_unknown);
  if (!any_open && !real_time_limited_) return all;  // left_out() must see the view that first_lines() will show
  hide_late_unknowns(history, shown);
  if (history.object() == Object::register_) return judged(earlier_view(history, shown).history);
  // Unknown operations can make the search much harder. Nothing of other objects is dropped, so a later judgement can decide.
  const std::chrono::nanoseconds worth_it = std::chrono::seconds(1) + 10 * all.front().spent;
  options.limits = options.limits.at_most(worth_it);
  all = judged(earlier_view(history, shown).history);
  if (all.front().answer == Answer::unknown) all.front().answer = Answer::satisfied;
  return all;
}

std::vector<Standing*> Watch::violated(const History& history, const Moment& moment) {
  std::vector<Standing*> violated;
  for (const bool real_time : {true, false}) {
    std::vector<Standing*> asked;
    std::vector<const Model*> models;
    for (Standing& standing : standings_) {
      if (!standing.judged || standing.model->needs_times != real_time) continue;
      asked.push_back(&standing);
      models.push_back(standing.model);
    }
    if (models.empty()) continue;
    const std::vector<Verdict> answers = verdicts(history, moment, models);
    for (std::size_t i = 0; i < answers.size(); ++i) {
      if (answers[i].answer == Answer::violated) violated.push_back(asked[i]);
      if (answers[i].answer != Answer::unknown) continue;
      make_unknown(*asked[i], text_.number(std::min(judged_lines_, text_.lines() - 1)), answers[i].reason);
      asked[i]->judged = false;
    }
  }
  return violated;
}

/// What the first `lines` lines of a text say. `history` is of more lines of that text.
SubHistory Watch::first_lines(const RecordedText& text, const History& history, std::size_t lines, const Model& model,
                              const Moment& moment) {
  std::vector<Shown> shown(history.size(), Shown::as_recorded);
  for (std::size_t i = 0; i < history.size(); ++i) {
    const bool open = model.needs_times && answer_open(history, id_at<OpId>(i), moment);
    if (text.completion(i).value_or(lines) < lines && !open) continue;
    shown[i] = model.needs_times || text.invocation(i) < lines ? Shown::as_unknown : Shown::not_at_all;
  }
  if (model.needs_times) hide_late_unknowns(history, shown);
  return earlier_view(history, shown);
}

/// The operations of first_lines() that the model can judge already.
SubHistory Watch::judged_part(const RecordedText& text, const History& history, std::size_t lines, const Model& model,
                              const Moment& moment) const {
  SubHistory view = first_lines(text, history, lines, model, moment);
  std::optional<SubHistory> part = without(view.history, left_out(BaseRelations(view.history), moment, model));
  if (!part) return view;
  part->origin = in_whole(view, std::move(part->origin));
  return *std::move(part);
}

/// Bisects. Under real time a later line may explain an earlier one, so it hides the outcomes in later lines, but not their invocations.
std::size_t Watch::first_violated_line(const History& history, const Model& model, const Moment& moment) const {
  std::size_t holds = 1, fails = moment.lines;  // so many lines
  while (holds + 1 < fails) {
    const std::size_t half = holds + (fails - holds) / 2;
    const History beginning = first_lines(text_, history, half, model, moment).history;
    const bool violated = verdicts(beginning, moment, std::array{&model}).front().answer == Answer::violated;
    (violated ? fails : holds) = half;
  }
  return fails - 1;
}

/// All, but what was answered since the last invocation can violate no model with real time yet.
std::size_t Watch::lines_to_judge(bool ended) const {
  const bool others =
      std::ranges::any_of(standings_, [](const Standing& standing) { return standing.judged && !standing.model->needs_times; });
  return ended || others || text_.operations() == 0 ? text_.lines() : text_.invocation(text_.operations() - 1) + 1;
}

/// Invocations may be late. A backlog may hold any that refusal() accepts. Without one there is no later line to contradict a violation, so
/// it is enough to allow for the lateness that was seen, or for a clock that is behind by the uncertainty.
Time Watch::next_call(const History& history, Backlog backlog) const {
  Time certain = horizon_;
  if (history.size() > settings_.late_operations)
    certain = std::max(certain, history.call(id_at<OpId>(history.size() - 1 - settings_.late_operations)));
  if (backlog == Backlog::some || history.empty()) return certain;
  const auto distance = [](Time from, Time to) { return static_cast<std::uint64_t>(to) - static_cast<std::uint64_t>(from); };
  Time latest = certain;
  auto lateness = static_cast<std::uint64_t>(history.header().clock_uncertainty);
  for (std::size_t i = 0; i < history.size(); ++i) {
    const Time call = history.call(id_at<OpId>(i));
    if (call < certain) continue;
    latest = std::max(latest, call);
    lateness = std::max(lateness, distance(call, latest));
  }
  return static_cast<Time>(static_cast<std::uint64_t>(latest) - std::min(lateness, distance(certain, latest)));
}

Result<std::vector<Violation>, InputError> Watch::judge(bool ended, Backlog backlog) {
  if (text_.lines() == 0) return std::vector<Violation>();
  while (true) {
    const std::size_t judged = lines_to_judge(ended);
    const HistoryOrErrors history = text_.read(judged, {.object = settings_.object});
    if (!history) return Unexpected(history.error().front());
    if (std::optional<InputError> refused = refusal(*history)) return Unexpected(std::move(*refused));
    Moment moment{.lines = judged, .next_call = next_call(*history, backlog), .ended = ended};
    if (ended) cut_off_ = history->header().cut_off;
    if (gaps_.operations == 0 || !gaps_.codes.empty() || history->object() == Object::user) gaps_.add(gaps_of(*history, settings_.models));

    const std::vector<Standing*> broken = violated(*history, moment);
    if (broken.empty()) {
      if (!ended) drop(*history, moment);
      judged_lines_ = text_.lines();
      judged_bytes_ = text_.bytes();
      batch_bytes_ = std::min(2 * batch_bytes_, kLargestBatch);
      if (position_ - tidied_at_ >= kBetweenTidying) {  // else the heap grows by what lies between its holes
        platform::give_back_memory();
        tidied_at_ = position_;
      }
      return std::exchange(found_, {});
    }
    if (ended) moment.written = written_values(*history);
    if (!settings_.keep_going || !report_reads(*history, broken, moment)) {
      report_first(*history, broken, moment);
      batch_bytes_ = kSmallestBatch;
    }
    if (!settings_.keep_going) return std::exchange(found_, {});
    give_up_if_interrupted();
  }
}

}  // namespace clio::watch
