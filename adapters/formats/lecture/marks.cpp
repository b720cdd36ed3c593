// The characters around the operations of a diagram: markup, rules, arrows and the time axis.
// Tested by tests/adapters/lecture_spellings_test.cpp.
#include "adapters/formats/lecture/marks.hpp"

#include <algorithm>
#include <optional>

namespace clio::lecture {
namespace {

constexpr std::size_t kTabColumns = 8;

void skip_latex_arguments(Cursor& cursor) {
  for (int depth = 0; !cursor.at_end() && (depth > 0 || cursor.peek() == '{' || cursor.peek() == '['); cursor.advance()) {
    if (cursor.peek() == '{' || cursor.peek() == '[') ++depth;
    if (cursor.peek() == '}' || cursor.peek() == ']') --depth;
  }
}

/// Goes over a LaTeX command and returns what it prints. An unknown command stays in the line, where it causes an error.
std::optional<std::string_view> take_latex_command(Cursor& cursor) {
  Cursor end = cursor;
  if (!end.take('\\')) return std::nullopt;
  const Cursor begin = end;
  while (is_ascii_letter(end.peek())) end.advance();
  if (end.byte() == begin.byte() && !end.at_end()) end.advance();
  const std::string_view name = text_between(begin, end);
  const auto among = [&](std::initializer_list<std::string_view> names) { return std::ranges::contains(names, name); };
  std::string_view printed;
  if (among({"bot", "perp"})) {
    printed = "⊥";
  } else if (among({"emptyset", "varnothing"})) {
    printed = "∅";
  } else if (among({"to", "rightarrow", "Rightarrow", "longrightarrow", "mapsto"})) {
    printed = "→";
  } else if (among({"gets", "leftarrow"})) {
    printed = "←";
  } else if (among({"_", "|"})) {
    printed = name;
  } else if (among({"quad", "qquad", " ", ",", ";", ":", "hfill"})) {
    printed = " ";
  } else if (among({"begin", "end", "cline", "cmidrule", "hspace", "caption", "label", "\\"})) {
    skip_latex_arguments(end);
    printed = " ";
  } else if (!among({"text",   "textrm",  "texttt",  "textbf",     "textit",
                     "textsf", "textsc",  "emph",    "mathrm",     "mathtt",
                     "mathbf", "mathit",  "mathsf",  "mbox",       "operatorname",
                     "hline",  "toprule", "midrule", "bottomrule", "centering",
                     "(",      ")",       "[",       "]",          "!"})) {
    return std::nullopt;
  }
  cursor = end;
  return printed;
}

/// Goes over one piece of markup and returns what stands for it.
std::optional<std::string_view> take_markup(Cursor& cursor, bool latex) {
  if (take_any(cursor, {"**", "`", "</sub>"})) return "";
  if (take_any(cursor, {"<sub>"})) return "_";
  if (take_any(cursor, {"&nbsp;"})) return " ";
  if (!latex) return std::nullopt;
  if (take_any(cursor, {"$", "{", "}"})) return "";
  if (cursor.take('~')) return " ";
  return take_latex_command(cursor);
}

bool has_latex_outside_strings(std::string_view line) {
  bool quoted = false;
  for (std::size_t at = 0; at < line.size(); ++at) {
    if (line[at] == '"') quoted = !quoted;
    if (!quoted && (line[at] == '\\' || line[at] == '$' || line.substr(at, 2) == "_{")) return true;
    if (line[at] == '\\') ++at;
  }
  return false;
}

}  // namespace

BareLine::BareLine(std::string_view line) : line_(line) {
  const auto is_special = [](char c) { return static_cast<unsigned char>(c) >= 0x80 || std::string_view("\t\\${*`<&").contains(c); };
  if (std::ranges::none_of(line, is_special)) return;
  latex_ = has_latex_outside_strings(line);
  Cursor cursor(line);
  std::size_t tab_shift = 0;
  bool quoted = false;
  while (!cursor.at_end()) {
    const Cursor begin = cursor;
    std::optional<std::string_view> kept = quoted ? std::nullopt : take_markup(cursor, latex_);
    markup_ = markup_ || kept.has_value();
    if (!kept && !quoted && take_any(cursor, {"\u00A0", "\u2007", "\u2009", "\u202F"})) kept = " ";
    if (!kept) {
      if (cursor.peek() == '"') quoted = !quoted;
      if (!quoted || !take_any(cursor, {"\\\"", "\\\\"})) cursor.advance();
      kept = text_between(begin, cursor);
    }
    text_ += *kept;
    for (std::size_t i = 0; i < character_count(*kept); ++i) columns_.push_back({begin.column() + i, begin.column() + i + tab_shift});
    if (*kept == "\t") tab_shift += kTabColumns - 1 - (begin.column() + tab_shift - 1) % kTabColumns;
  }
  columns_.push_back({cursor.column(), cursor.column() + tab_shift});
}

char32_t next_character(const Cursor& cursor) { return cursor.at_end() ? 0 : code_point_at(cursor.rest(), 0).value; }

std::string_view text_between(const Cursor& begin, const Cursor& end) { return begin.rest().substr(0, end.byte() - begin.byte()); }

bool take_any(Cursor& cursor, std::initializer_list<std::string_view> texts) {
  for (const std::string_view text : texts) {
    if (cursor.peek() != text.front() || !cursor.rest().starts_with(text)) continue;
    for (const std::size_t end = cursor.byte() + text.size(); cursor.byte() < end;) cursor.advance();
    return true;
  }
  return false;
}

bool take_word(Cursor& cursor, std::initializer_list<std::string_view> words) {
  Cursor end = cursor;
  while (is_ascii_letter(end.peek()) || end.at_digit()) end.advance();
  const std::string_view found = text_between(cursor, end);
  if (std::ranges::none_of(words, [&](std::string_view word) { return equal_but_for_case(word, found); })) return false;
  cursor = end;
  return true;
}

bool take_arrow(Cursor& cursor) {
  return take_any(cursor,
                  {"->", "-->", "=>", "==>", "–>", "—>", "−>", "→", "⇒", "⟶", "⟹", "↦", "➔", "➜", "➝", "➞", "➡", "⇨", "⇢", "⇝", "⟼"});
}

std::size_t take_rule(Cursor& cursor) {
  std::size_t count = 0;
  while (take_any(cursor, {"-", "_", "=", "─", "━", "═", "‐", "‑", "‒", "–", "—", "―", "−"})) ++count;
  return count;
}

std::size_t take_line(Cursor& cursor) {
  const std::size_t begin = cursor.column();
  if (cursor.rest().starts_with("....")) {
    while (cursor.peek() == '.') cursor.advance();
  } else if (take_rule(cursor) == 1) {
    while (cursor.peek(2) != '-' && take_any(cursor, {" -"})) continue;
  }
  if (!take_arrow(cursor)) take_any(cursor, {">", "▶", "►"});
  return cursor.column() - begin;
}

bool take_pipe(Cursor& cursor) { return take_any(cursor, {"|", "│", "┃", "║"}); }

bool is_axis_word(std::string_view word) {
  Cursor cursor(word);
  if (!take_any(cursor, {"time", "Time", "TIME", "step", "Step", "t"}) && !cursor.at_digit()) return false;
  while (cursor.at_digit() || cursor.peek() == '_' || cursor.peek() == ' ' ||
         (next_character(cursor) >= U'₀' && next_character(cursor) <= U'₉')) {
    cursor.advance();
  }
  return cursor.at_end();
}

bool is_decoration(std::string_view line) {
  Cursor cursor(line);
  cursor.skip_blanks();
  if (take_any(cursor, {"```", "~~~", "%", "//"})) return true;
  if (cursor.at_digit() && line.contains(':')) return false;  // a process with a number as its name
  while (!cursor.at_end()) {
    const Cursor begin = cursor;
    if (is_drawn(next_character(cursor)) || std::string_view(" \t-_=+|:<>.*~&()").contains(cursor.peek())) {
      cursor.advance();
    } else if (!take_word(cursor, {"real", "process", "client"})) {
      while (continues_word(next_character(cursor)) && !is_drawn(next_character(cursor))) cursor.advance();
      if (!is_axis_word(text_between(begin, cursor))) return false;
    }
  }
  return true;
}

}  // namespace clio::lecture
