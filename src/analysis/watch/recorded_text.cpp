// Lines of a recording, paired by their ids. Only the id is looked at here; what else is right or wrong of a line is the reader's business.
// Cost: O(bytes).

#include "src/analysis/watch/recorded_text.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <map>

#include "adapters/formats/recording/recording.hpp"
#include "base/json/strict_json.hpp"
#include "checker/support/assert.hpp"

namespace clio::watch {

struct RecordedText::Event {
  enum class Sort : std::uint8_t { other, invocation, completion } sort = Sort::other;
  Value id{};
};

RecordedText::Event RecordedText::event_of(std::string_view line) {
  using Sort = Event::Sort;
  constexpr std::string_view kInvoke = "{\"invoke\":", kComplete = "{\"complete\":";
  const bool invocation = line.starts_with(kInvoke);
  if (invocation || line.starts_with(kComplete)) {  // as recorders write them
    const std::string_view rest = line.substr((invocation ? kInvoke : kComplete).size());
    std::int64_t id = 0;
    const auto [end, wrong] = std::from_chars(rest.data(), rest.data() + rest.size(), id);
    const auto length = static_cast<std::size_t>(end - rest.data());
    if (wrong == std::errc() && id >= 0 && length < rest.size() && *end == ',' && (rest.front() != '0' || length == 1))
      return {.sort = invocation ? Sort::invocation : Sort::completion, .id = id};
  }
  const Result<Json, JsonFault> json = parse_json(line);
  if (!json || json->type != Json::Type::object) return {};
  const Json* const invoked = json->find("invoke");
  const Json* const completed = json->find("complete");
  if ((invoked == nullptr) == (completed == nullptr)) return {};
  return {.sort = invoked != nullptr ? Sort::invocation : Sort::completion, .id = (invoked != nullptr ? invoked : completed)->scalar};
}

bool RecordedText::expects(std::string_view line) const {
  const Event event = event_of(line);
  return event.sort != Event::Sort::completion || ids_.running(event.id).fault == events::Fault::none;
}

std::uint32_t RecordedText::append(std::string_view line, std::uint32_t number) {
  const auto position = static_cast<std::uint32_t>(lines_.size());
  static constexpr std::array<char, kPaddingBytes + 1> kEnd{'\n'};
  const std::size_t begin = bytes();
  text_.resize(begin);
  text_.append(line).append(kEnd.data(), kEnd.size());
  lines_.push_back({.begin = begin});
  numbers_.push_back(number);
  return position;
}

void RecordedText::pair(std::uint32_t invocation, std::uint32_t completion) {
  lines_[invocation].other = completion;
  lines_[completion].other = invocation;
}

bool RecordedText::add(std::string_view line, std::uint32_t number, std::uint32_t operation) {
  const Event event = event_of(line);
  const std::uint32_t position = append(line, number);
  if (event.sort == Event::Sort::invocation) {
    lines_[position].operation = operation;
    invocations_.push_back(position);
    ids_.invoke(event.id, position);
  } else if (event.sort == Event::Sort::completion) {
    const events::Match match = ids_.complete(event.id, position + 1);
    if (match.fault == events::Fault::none) pair(match.operation, position);
  }
  return event.sort == Event::Sort::invocation;
}

bool RecordedText::add_last(std::string_view line, std::uint32_t number, std::uint32_t operation) {
  if (parse_json(line).has_value()) return add(line, number, operation);
  append(line, number);  // the reader says whether it is torn or wrong
  return false;
}

std::string_view RecordedText::line(std::size_t line) const {
  const std::size_t end = line + 1 < lines_.size() ? lines_[line + 1].begin : bytes();
  return std::string_view(text_).substr(lines_[line].begin, end - 1 - lines_[line].begin);
}

HistoryOrErrors RecordedText::read(std::size_t lines, const ReadOptions& options) const {
  const std::size_t end = lines < lines_.size() ? lines_[lines].begin : bytes();
  return read_part_of_recording(std::string_view(text_).substr(0, end), std::span(numbers_).first(lines), options);
}

std::optional<std::size_t> RecordedText::completion(std::size_t operation) const {
  const std::uint32_t position = lines_[invocations_[operation]].other;
  return position == kNone ? std::nullopt : std::optional<std::size_t>(position);
}

std::optional<std::size_t> RecordedText::completed_by(std::size_t line) const {
  if (lines_[line].operation != kNone || lines_[line].other == kNone) return std::nullopt;
  return std::ranges::lower_bound(invocations_, lines_[line].other) - invocations_.begin();
}

std::size_t RecordedText::bytes_of(std::size_t operation) const {
  const std::optional<std::size_t> completed = completion(operation);
  return line(invocations_[operation]).size() + 1 + (completed ? line(*completed).size() + 1 : 0);
}

std::string RecordedText::unknown_completion(std::size_t operation, Time time) const {
  const std::string id = event_of(line(invocations_[operation])).id.to_json();
  return "{\"complete\":" + id + ",\"status\":\"unknown\",\"time\":" + std::to_string(time) + "}";
}

void RecordedText::make_unknown(std::size_t operation, Time time) {
  add(unknown_completion(operation, time), numbers_[invocations_[operation]], kNone);
}

void RecordedText::forget_results(const History& history, std::span<const OpId> operations) {
  std::map<std::size_t, std::string> replacements;  // by line
  for (const OpId op : operations) replacements[lines_[invocations_[index(op)]].other] = unknown_completion(index(op), history.call(op));
  std::string text;
  text.reserve(text_.capacity());
  auto next = replacements.begin();
  for (std::size_t i = 0; i < lines_.size(); ++i) {
    const bool is_replaced = next != replacements.end() && next->first == i;
    const std::string_view content = is_replaced ? std::string_view((next++)->second) : line(i);
    lines_[i].begin = text.size();
    text.append(content).push_back('\n');
  }
  text_ = std::move(text.append(kPaddingBytes, '\0'));
}

RecordedText RecordedText::part(const std::vector<bool>& operations) const {
  CLIO_ASSERT(operations.size() == invocations_.size());
  RecordedText part;
  part.text_.reserve(text_.size());
  part.lines_.reserve(lines_.size());
  part.numbers_.reserve(lines_.size());
  std::vector<std::uint32_t> places(lines_.size(), kNone);  // there
  std::size_t operation = 0;
  for (std::size_t i = 0; i < lines_.size(); ++i) {
    const bool invocation = lines_[i].operation != kNone, completion = !invocation && lines_[i].other != kNone;
    if ((invocation && !operations[operation++]) || (completion && places[lines_[i].other] == kNone)) continue;
    places[i] = part.append(line(i), numbers_[i]);
    if (completion) part.pair(places[lines_[i].other], places[i]);
    if (!invocation) continue;
    part.lines_[places[i]].operation = lines_[i].operation;
    part.invocations_.push_back(places[i]);
    if (lines_[i].other == kNone) part.ids_.invoke(event_of(line(i)).id, places[i]);
  }
  return part;
}

void RecordedText::add_operation(const RecordedText& other, std::size_t operation) {
  const std::size_t invoked = other.invocations_[operation];
  add(other.line(invoked), other.numbers_[invoked], other.lines_[invoked].operation);
  if (const std::optional<std::size_t> completed = other.completion(operation))
    add(other.line(*completed), other.numbers_[*completed], kNone);
}

RecordedText RecordedText::joined(const RecordedText& some, const RecordedText& all, std::size_t lines) {
  struct Piece {
    const RecordedText* text;
    std::size_t line;
  };
  std::vector<Piece> pieces;
  for (std::size_t line = 0; line < some.lines(); ++line) pieces.push_back({&some, line});
  for (std::size_t line = 0; line < lines; ++line) pieces.push_back({&all, line});
  std::ranges::stable_sort(pieces, [](const Piece& a, const Piece& b) { return a.text->number(a.line) < b.text->number(b.line); });
  RecordedText text;
  for (const Piece& piece : pieces)
    text.add(piece.text->line(piece.line), piece.text->number(piece.line), piece.text->lines_[piece.line].operation);
  return text;
}

}  // namespace clio::watch
