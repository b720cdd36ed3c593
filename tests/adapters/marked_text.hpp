#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <sstream>
#include <string>
#include <string_view>

#include "adapters/format.hpp"
#include "tests/support/note_texts.hpp"

namespace clio::test {

/// Parses `text` as a history in `format`, which is a format's id. Returns the history, or the first error.
inline Result<History, std::string> read_in(std::string_view format, std::string text, const ReadOptions& options = {}) {
  const std::size_t size = text.size();
  text.append(kPaddingBytes, '"');
  HistoryOrErrors history = read_text(*format_named(format), std::string_view(text).substr(0, size), options);
  if (!history) return Unexpected(history.error().front().message);
  return std::move(history).value();
}

/// Like read_in(), but an error fails the test.
inline History history_in(std::string_view format, const std::string& text, const ReadOptions& options = {}) {
  Result<History, std::string> history = read_in(format, text, options);
  if (history) return std::move(history).value();
  ADD_FAILURE() << history.error() << "\n" << text;
  return {};
}

inline std::string error_in(std::string_view format, const std::string& text, const ReadOptions& options = {}) {
  const Result<History, std::string> history = read_in(format, text, options);
  return history ? "no error" : history.error();
}

/// Converts the history to text in `format`. Anything that the format cannot represent is omitted.
inline std::string text_in(std::string_view format, const History& history) {
  std::ostringstream out;
  static_cast<void>(format_named(format)->write(history, out, {.lossy = true}));
  return out.str();
}

/// Returns one character for each operation: 'F' if it is marked final, otherwise '.'.
inline std::string marks_of(const History& history) {
  std::string marks;
  for (std::size_t i = 0; i < history.size(); ++i) marks += history.marked_final(id_at<OpId>(i)) ? 'F' : '.';
  return marks;
}

inline bool has_note(const History& history, std::string_view part) {
  const std::vector<std::string> notes = note_texts(history.header());
  return std::ranges::any_of(notes, [&](const std::string& note) { return note.contains(part); });
}

}  // namespace clio::test
