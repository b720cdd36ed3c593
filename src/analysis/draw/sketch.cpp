// The small picture below an explanation. It is only read by people, so it may leave lecture notation where that needs a second reading.
//
// Tested by tests/analysis/report/violation_text_test.cpp.
#include "src/analysis/draw/sketch.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>

#include "adapters/formats/lecture/notation.hpp"
#include "adapters/formats/lecture/pieces.hpp"
#include "checker/history/assumed.hpp"
#include "checker/wording/describe.hpp"
#include "src/analysis/draw/renderers.hpp"
#include "src/support/text/fitting.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"

namespace clio::draw {
namespace {

bool is_keyless(const History& history, OpId op) { return history.key_name(history.key(op)).is_null(); }

/// "R(x)2", but "read 2" without a key, and "R(x)[]" for an empty set or list. "-" stands only for no value.
std::string plain_operation(const History& history, OpId op, const ShortValues& short_values) {
  if (has_request(history.kind(op))) return call_text(history, op, short_values);
  const std::string text = lecture::answer_text(history, op);
  const Value& key = history.key_name(history.key(op));
  const std::size_t head = std::string_view("R()").size() + (key.is_null() ? 0 : lecture::text_of(key).size());
  std::string operand = text.substr(head);
  if (history.kind(op) == Kind::read && (operand == "-" || operand.starts_with("-:"))) {
    const Value value = history.value_at(history.value(op));
    operand.replace(0, 1, !value.is_null() ? lecture::text_of(value) : key.is_null() ? "nothing" : "-");
  }
  if (!key.is_null()) return text.substr(0, head) + operand;
  return std::string(name_of(history.kind(op))) + (operand.empty() ? "" : " ") + operand;
}

/// The single values that the operations put in or take out. A long answer is cut to the places where they stand.
std::vector<std::string> elements_of(const History& history) {
  std::vector<std::string> elements;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.kind(op) == Kind::read || has_request(history.kind(op))) continue;
    const Value value = history.value_at(history.value(op));
    elements.push_back(value.as_string() != nullptr ? printable(*value.as_string()) : lecture::text_of(value));
  }
  return elements;
}

/// "(E: enqueue, ?: no answer)": the signs other than R and W.
std::string signs_of(const History& history) {
  std::vector<std::string> signs;
  const auto add = [&](const std::string& sign) {
    if (!std::ranges::contains(signs, sign)) signs.push_back(sign);
  };
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    const Kind kind = history.kind(op);
    const std::optional<char> letter = lecture::letter_of(history.object(), kind);
    if (letter && kind != Kind::read && kind != Kind::write && !is_keyless(history, op)) {
      add(std::string(1, *letter) + ": " + (kind == Kind::cas ? "compare-and-set" : std::string(name_of(kind))));
    }
    if (history.status(op) == Status::unknown) add(is_assumed(history, op) ? "?: assumed" : "?: no response");
    if (history.status(op) == Status::fail) add("!: failed");
  }
  return signs.empty() ? "" : "(" + joined(signs, ", ") + ")";
}

std::vector<std::string> all_abridged(const std::vector<std::string>& texts, std::size_t width, const std::vector<std::string>& words) {
  std::vector<std::string> result;
  result.reserve(texts.size());
  for (const std::string& text : texts) result.push_back(abridged(text, width, texts, words));
  return result;
}

/// Nothing if an operation would be cut beyond recognition. A user's call is not cut here, as nobody knows which of its parts matter.
std::optional<std::vector<std::string>> labels_of(const History& history, const std::vector<std::string>& texts, std::size_t width) {
  std::vector<std::string> labels = all_abridged(texts, width, elements_of(history));
  for (std::size_t i = 0; i < labels.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.kind(op) == Kind::call) {
      labels[i] = texts[i];
      if (texts[i].find("…") != texts[i].rfind("…")) return std::nullopt;
    } else if (history.kind(op) != Kind::scan && is_keyless(history, op) && !labels[i].starts_with(name_of(history.kind(op)))) {
      return std::nullopt;
    }
  }
  return labels;
}

bool fits_room(std::string_view text, const SketchForm& form) {
  std::size_t lines = 0;
  for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end + 1, ++lines) {
    end = text.find('\n', begin);
    if (columns(text.substr(begin, end - begin)) > form.width) return false;
  }
  return lines <= form.lines_max;
}

}  // namespace

std::string sketch_of(const History& history, const Model& model, const Counterexample& counterexample, const std::vector<OpId>& operations,
                      const SketchForm& form) {
  constexpr std::size_t kNameColumns = 20;
  constexpr std::array<std::size_t, 4> kOperationColumns{44, 32, 24, 16};
  if (operations.empty() || operations.size() > kPiecesMax) return {};
  const SubHistory drawn = part_to_draw(history, model, operations);
  const ShortValues short_values(history, operations);
  std::vector<std::string> texts;
  std::vector<std::string> names;
  for (std::size_t i = 0; i < drawn.history.size(); ++i) {
    texts.push_back(printable(plain_operation(drawn.history, id_at<OpId>(i), short_values)));
  }
  for (std::size_t i = 0; i < drawn.history.process_count(); ++i) {
    names.push_back(printable(lecture::text_of(drawn.history.process_name(id_at<ProcessId>(i)))));
  }
  const std::string signs = signs_of(drawn.history);

  // Shorter values are easier to read than a folded picture, so folding comes last.
  for (const std::size_t fold_at : {std::size_t{0}, form.width}) {
    for (const std::size_t operation_columns : kOperationColumns) {
      const std::optional<std::vector<std::string>> labels = labels_of(drawn.history, texts, operation_columns);
      if (!labels) continue;
      Result<Picture, std::string> picture = picture_with_texts(drawn, *labels, counterexample);
      if (!picture) return {};
      picture->lanes = all_abridged(names, kNameColumns, {});
      if (!form.arrows) picture->arrows.clear();
      const TextForm plain{.width = fold_at, .sketch = true};
      if (!fits_room(text_of(*picture, plain) + (signs.empty() ? "" : signs + "\n"), form)) continue;
      const TextForm coloured{.width = fold_at, .sketch = true, .palette = form.palette};
      return text_of(*picture, coloured) + (signs.empty() ? "" : form.palette.faint(signs) + "\n");
    }
  }
  return {};
}

}  // namespace clio::draw
