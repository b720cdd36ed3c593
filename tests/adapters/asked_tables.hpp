#pragma once

#include <string>

#include "adapters/format.hpp"
#include "adapters/objects/shipped.hpp"
#include "checker/check.hpp"
#include "tests/adapters/followed_advice.hpp"
#include "tests/support/note_texts.hpp"

namespace clio::test {

struct TableAnswer {
  std::string verdict;  ///< the verdict, or "refused" if the table was rejected
  std::string said;     ///< the error message, or the explanation and the notes

  [[nodiscard]] bool says(const std::string& part) const { return said.contains(part); }
};

inline TableAnswer answer_to(const std::string& table, ReadOptions options = {}, const Model& model = kLinearizable) {
  options.asked = ReadOptions::Asked{.models = {&model}, .explains = true};
  const auto loaded = load_bytes("t", table, options);
  if (!loaded) return {"refused", loaded.error().front().message};
  const Verdict verdict = check(loaded->history, model);
  TableAnswer answer{std::string(name_of(verdict.answer)), verdict.counterexample ? verdict.counterexample->explanation : ""};
  for (const std::string& note : note_texts(loaded->history.header())) answer.said += "\n" + note;
  return answer;
}

/// Returns the read options for `--columns MAPPING --object OBJECT`.
inline ReadOptions typed_options(const std::string& mapping, const std::string& object = "") {
  return {.columns = typed_mapping(mapping), .object = object.empty() ? nullptr : object_at(object).value()};
}

/// Returns the verdict for the table. If the table is rejected, tries each command that the error message suggests, and returns "asks:"
/// followed by their verdicts, such as "asks: satisfied violated".
inline std::string verdicts_of_readings(const std::string& table, const Model& model = kLinearizable) {
  const TableAnswer answer = answer_to(table, {}, model);
  if (answer.verdict != "refused") return answer.verdict;
  std::string verdicts = "asks:";
  for (const TypedMapping& mapping : suggested_mappings(answer.said))
    verdicts += " " + answer_to(table, {.columns = mapping}, model).verdict;
  return verdicts;
}

}  // namespace clio::test
