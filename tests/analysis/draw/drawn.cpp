#include "tests/analysis/draw/drawn.hpp"

#include <gtest/gtest.h>

#include "src/analysis/draw/renderers.hpp"
#include "src/analysis/judgement/violations.hpp"

namespace clio::test {

draw::Picture drawn(const History& history, std::string_view what, std::string_view model) {
  const auto or_fail = [](Result<draw::Picture, std::string> picture) {
    if (picture) return std::move(picture).value();
    ADD_FAILURE() << picture.error();
    return draw::Picture{};
  };
  if (what == "history") return or_fail(draw::picture_of(history));
  Question question{.warn = false};
  if (!model.empty()) question.models = {model_named(model)};
  question.options.witness = true;
  const Judgement judgement = judge("history", history, question);
  if (const Verdict* weakest = weakest_violated(judgement); weakest != nullptr && what != "witness") {
    return or_fail(draw::picture_of(history, *weakest->model, *weakest->counterexample, what == "whole"));
  }
  for (const Verdict& verdict : judgement.verdicts) {
    if (what == "witness" && verdict.answer == Answer::satisfied && !verdict.witness.empty()) return or_fail(draw::picture_of_witness(history, verdict));
  }
  ADD_FAILURE() << "there is no " << what << " to draw";
  return {};
}

std::string rendered(const draw::Picture& picture, std::string_view form) {
  if (form == "text") return draw::text_of(picture, {.width = 80});
  if (form == "ascii") return draw::text_of(picture, {.width = 80, .ascii = true});
  if (form == "narrow") return draw::text_of(picture, {.width = 40});
  if (form == "coloured") return draw::text_of(picture, {.width = 80, .palette = Palette(true)});
  if (form == "svg") return draw::svg_of(picture);
  if (form == "tikz") return draw::tikz_of(picture);
  if (form == "dot") return draw::dot_of(picture);
  ADD_FAILURE() << "no form is called " << form;
  return {};
}

}  // namespace clio::test
