// Tested by tests/adapters/unread_input_test.cpp.
#include "adapters/table/skipped_lines.hpp"

#include <algorithm>
#include <cctype>

#include "adapters/table/advice.hpp"

namespace clio::table {

std::vector<std::string_view> words_in_line(std::string_view line) {
  const auto in_word = [](unsigned char c) { return std::isalnum(c) != 0 || c >= 0x80 || c == '_' || c == '-' || c == '.' || c == '/'; };
  std::vector<std::string_view> words;
  for (std::size_t begin = 0, end = 0; begin < line.size(); begin = end + 1) {
    for (end = begin; end < line.size() && in_word(static_cast<unsigned char>(line[end]));) ++end;
    std::string_view word = line.substr(begin, end - begin);
    if (const std::size_t point = word.rfind('.'); point != std::string_view::npos && line.substr(end).starts_with('(')) {
      words.push_back(word.substr(0, point));  // x.read()
      word.remove_prefix(point + 1);
    }
    if (word.ends_with('.')) word.remove_suffix(1);
    if (word.find_first_not_of('-') != std::string_view::npos) words.push_back(word);
  }
  return words;
}

SkippedLines::Meaning SkippedLines::meaning_of(std::string_view word) {
  if (std::isdigit(static_cast<unsigned char>(word.empty() ? '0' : word.front())) != 0) return {};
  if (const auto known = meanings_.find(word); known != meanings_.end()) return known->second;
  return meanings_[std::string(word)] = {.field = names_.field(word), .operation = names_.operation(word).has_value()};
}

void SkippedLines::add(std::size_t line, std::string_view text) {
  using names::Field;
  const std::vector<std::string_view> words = words_in_line(text);
  const std::vector<std::string>& ignored = names_.columns_of(Field::ignore);
  if (std::find_first_of(words.begin(), words.end(), ignored.begin(), ignored.end()) != words.end()) return;
  const auto field = [&](std::size_t i) { return i < words.size() ? meaning_of(words[i]).field : std::nullopt; };
  const auto names_process = [&](std::string_view word) { return meaning_of(word).field == Field::process; };
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (!meaning_of(words[i]).operation) continue;
    const auto suspect = [&](std::string_view neighbour) {
      by_neighbour_.try_emplace(std::string(neighbour), Suspect{line, std::string(words[i]), std::string(neighbour)});
    };
    if (i > 0) suspect(words[i - 1]);
    if (i + 1 < words.size()) suspect(words[i + 1]);
    // Between them may stand the name of a field, known or not.
    const auto is_name = [&](std::size_t at) {
      const std::string_view behind = text.substr(static_cast<std::size_t>(words[at].data() - text.data()) + words[at].size());
      return field(at) == Field::key || behind.starts_with('=') || behind.starts_with("\":");
    };
    if (i + 2 < words.size() && is_name(i + 1)) suspect(words[i + 2]);
    if (i > 0 && field(i - 1) == Field::op && std::ranges::any_of(words, names_process)) suspect("");
  }
}

std::optional<InputError> SkippedLines::refusal(const History& history) const {
  const Suspect* first = nullptr;
  const auto look_up = [&](const Value& name) {
    const auto found = by_neighbour_.find(name.as_string() != nullptr ? *name.as_string() : name.to_json());
    if (found != by_neighbour_.end() && (first == nullptr || found->second.line < first->line)) first = &found->second;
  };
  if (by_neighbour_.empty()) return std::nullopt;
  look_up(Value(""));
  const bool keyless = history.key_count() == 1 && history.key_name(KeyId{}).is_null();
  for (std::size_t i = 0; i < (keyless ? history.process_count() : history.key_count()); ++i)
    look_up(keyless ? history.process_name(id_at<ProcessId>(i)) : history.key_name(id_at<KeyId>(i)));
  if (first == nullptr) return std::nullopt;
  const std::string beside = first->neighbour.empty() ? "" : " next to " + shown(first->neighbour);
  return InputError{
      first->line,
      "found " + shown(first->operation) + beside +
          " in a line that Clio would skip. If the line is an operation, write it in the same format as the other operations." +
          offer(options_, {{"lines with this word are not operations", {{"ignore", first->operation}}}})};
}

}  // namespace clio::table
