#include "tests/checker/kafka/events.hpp"

#include <gtest/gtest.h>

#include "adapters/format.hpp"
#include "checker/kafka/kafka.hpp"

namespace clio::kafka_test {
namespace {

std::string in_quotes(const std::string& key) { return "\"" + key + "\" "; }

std::string map_text(const std::map<std::string, int>& offsets) {
  std::string text = "{";
  for (const auto& [key, offset] : offsets) text += in_quotes(key) + std::to_string(offset) + ", ";
  return text + "}";
}

std::string pair_text(int offset, int message) { return "[" + std::to_string(offset) + " " + std::to_string(message) + "]"; }

/// The members from :value on.
std::string members_text(const Step& step, bool completion) {
  const bool ok = completion && step.type == "ok";
  std::string text;
  if (step.f == "send") {
    return "[[:send " + in_quotes(step.key) + (ok ? pair_text(step.offset, step.message) : std::to_string(step.message)) + "]]";
  }
  if (step.f == "poll") {
    for (const auto& [key, pairs] : step.polled) {
      text += in_quotes(key) + "[";
      for (const auto& [offset, message] : pairs) text += pair_text(offset, message);
      text += "]";
    }
    return (ok ? "[[:poll {" + text + "}]]" : "[[:poll]]") + (completion && step.asked ? ", :offsets " + map_text(*step.asked) : "");
  }
  if (step.f == "crash") return "nil";
  for (const std::string& key : step.keys) text += in_quotes(key);
  return "[" + text + "]" + (step.rewinds ? ", :seek-to-beginning? true" : "") +
         (ok && !step.committed.empty() ? ", :committed " + map_text(step.committed) : "");
}

}  // namespace

std::string edn_of(const std::vector<Step>& steps) {
  std::map<int, std::string> events;
  for (const Step& step : steps) {
    const std::string rest = ", :process " + std::to_string(step.process) + ", :f :" + step.f + ", :value ";
    events[step.call] = "invoke" + rest + members_text(step, false);
    events[step.response] = step.type + rest + members_text(step, true);
  }
  std::string text;
  for (const auto& [time, event] : events) text += "{:time " + std::to_string(time) + ", :type :" + event + "}\n";
  return text;
}

History read(const std::string& text, const char* format) {
  const std::string padded = text + std::string(kPaddingBytes, '\0');
  HistoryOrErrors history = format_named(format)->read(std::string_view(padded).substr(0, text.size()), {});
  if (history) return std::move(history).value();
  ADD_FAILURE() << history.error().front().message << "\n" << text;
  return {};
}

std::set<std::string> found_in(const History& history) {
  const kafka::Report report = kafka::examine(BaseRelations(history));
  std::set<std::string> names;
  for (const kafka::Cases& cases : report.faults) names.emplace(kafka::name_of(cases.fault));
  if (!report.doubt.empty()) names.emplace("doubt");
  return names;
}

}  // namespace clio::kafka_test
