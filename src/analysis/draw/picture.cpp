// From a history and a verdict's evidence to what there is to see.
//
// A counterexample is drawn as a history of its own (its operations alone), so that nothing else takes room; with `whole` the other operations stay, faint.
// Intervals, texts and untimed placement are those of lecture notation (adapters/formats/lecture/pieces.hpp): every picture is that notation with something on top.
//
// Tested by tests/analysis/draw/picture_test.cpp.

#include "src/analysis/draw/picture.hpp"

#include <algorithm>

#include "adapters/formats/lecture/notation.hpp"
#include "adapters/formats/lecture/pieces.hpp"
#include "checker/wording/describe.hpp"
#include "checker/history/parts.hpp"
#include "checker/textbook/steps.hpp"
#include "checker/textbook/textbook.hpp"
#include "src/analysis/judgement/asynchrony.hpp"
#include "src/analysis/judgement/violations.hpp"
#include "src/support/text/fitting.hpp"
#include "src/support/text/words.hpp"
#include "checker/history/assumed.hpp"

namespace clio::draw {
namespace {

std::string when(const History& history, OpId op) {
  if (!history.timed() || !history.header().order_for_times.empty()) return {};
  std::string text = ", called at " + std::to_string(history.call(op));
  text += history.status(op) == Status::unknown ? ", no response" : ", returned at " + std::to_string(history.response(op));
  return text;
}

std::string about(const History& history, TxnId txn) {
  const OpId first = history.first_of(txn);
  if (is_assumed(history, first)) return "assumed, not in the log";
  const std::size_t length = history.length_of(txn);
  std::string text = length == 1 ? "operation " : "operations ";
  std::vector<std::string> ids;
  for (std::size_t i = 0; i < length; ++i) ids.push_back(std::to_string(index(history.id_in_file(id_at<OpId>(index(first) + i)))));
  return text + listed(ids) + in_line(history.line(first)) + when(history, first);
}

/// `texts` is the history with short values. `own_texts`, by operation, replace lecture notation.
Piece piece_of(const History& history, const History& texts, TxnId txn, bool bracketed, const std::vector<std::string>& own_texts = {}) {
  const OpId first = history.first_of(txn);
  Piece piece{.process = history.process(first), .transaction = bracketed, .status = history.status(first)};
  std::string whole = bracketed ? "[" : "";
  piece.text = whole;
  std::size_t at = piece.text.size();
  for (std::size_t i = 0; i < history.length_of(txn); ++i) {
    const OpId op = id_at<OpId>(index(first) + i);
    const std::string text = own_texts.empty() ? printable(lecture::answer_text(texts, op)) : own_texts[index(op)];
    whole += (i == 0 ? "" : " ") + text;
    if (i >= kPartsMax) {  // all of the rest stands behind one ellipsis
      if (i == kPartsMax) piece.text += " …", at += 2;
      piece.parts.push_back({.op = op, .offset = at - 1, .width = 1});
      continue;
    }
    const std::string shown = own_texts.empty() ? clipped(text, kOperationColumnsMax) : text;
    if (i != 0) piece.text += ' ', ++at;
    piece.parts.push_back({.op = op, .offset = at, .width = columns(shown)});
    piece.text += shown;
    at += piece.parts.back().width;
  }
  const std::string end = (bracketed ? "]" : "") + std::string(lecture::outcome_text(piece.status));
  piece.text += end;
  whole += end;
  if (whole != piece.text) piece.whole = whole;
  piece.width = columns(piece.text);
  piece.about = about(history, txn);
  return piece;
}

/// `whole`: nothing smaller was asked for, so the error says how to ask for less.
Result<Picture, std::string> lanes_and_pieces(const History& history, bool whole = true, const std::vector<std::string>& own_texts = {}) {
  const std::string most = " to draw, but a picture can show only ";
  if (history.transaction_count() > kPiecesMax) {
    return Unexpected(counted(history.transaction_count(), history.transactional() ? "transaction" : "operation") + most + std::to_string(kPiecesMax) +
                      (whole ? "; select fewer with --key, --process, --from or --to, or draw only a counterexample with -m MODEL" : ""));
  }
  if (history.process_count() > kLanesMax) {
    return Unexpected(std::to_string(history.process_count()) + " processes" + most + std::to_string(kLanesMax) +
                      (whole ? "; select fewer with --process, or draw only a counterexample with -m MODEL" : ""));
  }
  const std::optional<History> shorter = with_short_values(history);
  const History& texts = shorter ? *shorter : history;
  Picture picture{.title = printable(history.header().name), .timed = history.timed()};
  for (std::size_t p = 0; p < history.process_count(); ++p) {
    const std::string name = printable(lecture::text_of(clio::shortened(history.process_name(id_at<ProcessId>(p)))));
    picture.lanes.push_back(clipped(name, kOperationColumnsMax));
    if (picture.lanes.back() != name) picture.notes.push_back(picture.lanes.back() + " is " + name);
  }
  picture.blocks = lecture::pieces_of(history).blocks;
  const bool everywhere = lecture::brackets_everywhere(history);
  for (std::size_t t = 0; t < history.transaction_count(); ++t) {
    const TxnId txn = id_at<TxnId>(t);
    picture.pieces.push_back(piece_of(history, texts, txn, everywhere || history.length_of(txn) > 1, own_texts));
    const Piece& piece = picture.pieces.back();
    picture.blocks[t].width = piece.width;
    if (!piece.whole.empty()) picture.notes.push_back(picture.lanes[index(piece.process)] + " " + piece.text + " is " + piece.whole);
  }
  return picture;
}

std::string transaction_story(const History& history, const History& texts, OpId first) {
  std::string text = describe(history, history.process(first)) + " ";
  const Piece piece = piece_of(history, texts, history.transaction(first), history.length_of(history.transaction(first)) > 1);
  return printable(text) + (piece.whole.empty() ? piece.text : piece.whole);
}

std::string model_with_bound(const History& history, const Model& model) {
  const std::string bound = bound_text(history, model);
  return std::string(model.id) + (bound.empty() ? "" : " (" + bound + ")");
}

/// The piece and the part of an operation.
std::pair<std::size_t, std::size_t> place_of(const History& history, OpId op) {
  const TxnId txn = history.transaction(op);
  return {index(txn), index(op) - index(history.first_of(txn))};
}

/// An operation's id in the drawn history, if it is drawn.
std::optional<OpId> id_among(const SubHistory& drawn, OpId op) {
  const auto found = std::lower_bound(drawn.origin.begin(), drawn.origin.end(), op);
  if (found == drawn.origin.end() || *found != op) return std::nullopt;
  return id_at<OpId>(static_cast<std::size_t>(found - drawn.origin.begin()));
}

/// Nothing unless both ends are drawn.
std::optional<Arrow> arrow_of(const SubHistory& drawn, const Edge& edge) {
  const std::optional<OpId> from = id_among(drawn, edge.from), to = id_among(drawn, edge.to);
  if (!from || !to) return std::nullopt;
  Arrow arrow{.relation = edge.relation, .label = std::string(name_of(edge.relation))};
  std::tie(arrow.from, arrow.from_part) = place_of(drawn.history, *from);
  std::tie(arrow.to, arrow.to_part) = place_of(drawn.history, *to);
  return arrow;
}

}  // namespace

std::string Step::state_and_snapshot() const {
  if (!snapshot) return state;
  return state + (*snapshot == 0 ? ", from an empty snapshot" : ", from the snapshot after step " + std::to_string(*snapshot));
}

SubHistory part_to_draw(const History& history, const Model& model, std::span<const OpId> operations) {
  return textbook::is_schedule_model(model) ? textbook::step_by_step(history, operations) : sub_history(history, operations);
}

Result<Picture, std::string> picture_of(const History& history) { return lanes_and_pieces(history); }

Result<Picture, std::string> picture_of(const History& history, const Model& model, const Counterexample& counterexample, bool whole) {
  const DrawnOperations chosen = drawn_operations(history, model, counterexample, kPiecesMax);
  const SubHistory drawn = part_to_draw(history, model, whole ? all_operations(history) : chosen.operations);
  Result<Picture, std::string> picture = lanes_and_pieces(drawn.history, whole);
  if (!picture) return picture;
  if (whole) {
    for (Piece& piece : picture->pieces) {
      piece.faint = std::none_of(piece.parts.begin(), piece.parts.end(), [&](const Part& part) {
        return std::binary_search(chosen.operations.begin(), chosen.operations.end(), part.op);
      });
    }
  }
  if (!whole && !chosen.left_out.empty()) picture->notes.push_back(chosen.left_out);
  picture->caption = violation_title(history, model, counterexample);
  picture->sentence = printable(counterexample.explanation);
  const ShortValues shown(history, counterexample.operations);
  for (const Edge& edge : counterexample.cycle) {
    Arrow arrow = arrow_of(drawn, edge).value();
    arrow.story = printable(describe(history, edge.from, shown) + " before " + describe(history, edge.to, shown) + ", " + describe_relation(history, edge) + (edge.because.empty() ? "" : ": " + edge.because));
    picture->arrows.push_back(std::move(arrow));
  }
  return picture;
}

Result<Picture, std::string> picture_with_texts(const SubHistory& drawn, const std::vector<std::string>& texts, const Counterexample& counterexample) {
  Result<Picture, std::string> picture = lanes_and_pieces(drawn.history, false, texts);
  if (!picture) return picture;
  picture->notes.clear();
  picture->blamed = id_among(drawn, counterexample.blamed);
  for (const Edge& edge : counterexample.cycle) {
    if (std::optional<Arrow> arrow = arrow_of(drawn, edge)) picture->arrows.push_back(std::move(*arrow));
  }
  return picture;
}

Result<Picture, std::string> picture_of_witness(const History& history, const Verdict& verdict) {
  Result<Picture, std::string> picture = lanes_and_pieces(history);
  if (!picture) return picture;
  const bool transactions = judged_over_transactions(*verdict.model, history.transactional());
  picture->caption = model_with_bound(history, *verdict.model) + " holds in the order of the numbers" + (verdict.model->scope == Scope::per_key && history.key_count() > 1 ? ", key by key" : "") +
                     (verdict.snapshots.empty() ? "" : " (the commit order); each transaction reads from a snapshot");
  const std::optional<History> shorter = with_short_values(history);
  const std::vector<std::string> states = states_after(history, verdict.witness, transactions);
  for (std::size_t i = 0; i < verdict.witness.size(); ++i) {
    const OpId op = verdict.witness[i];
    const auto [piece, part] = place_of(history, op);
    Step step{.piece = piece, .story = transactions ? transaction_story(history, shorter ? *shorter : history, op) : printable(describe(history, op)), .state = printable(states[i])};
    if (!transactions) step.part = part;
    if (!verdict.snapshots.empty()) step.snapshot = verdict.snapshots[i];
    picture->steps.push_back(std::move(step));
  }
  return picture;
}

}  // namespace clio::draw
