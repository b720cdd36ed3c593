// Tested by tests/testing/gate/result_json_test.cpp.
#include "src/testing/gate/results/result_fields.hpp"

#include "src/simulator/run/ending_json.hpp"

namespace clio {

void convert(const JsonSlot& slot, const Model*& model) {
  std::string id(model == nullptr ? "" : model->id);
  convert(slot, id);
  model = model_named(id);
  slot.require(model != nullptr, "a model that this version of Clio knows");
}

void convert(const JsonSlot& slot, run::Grade& grade) {
  std::string name(name_of(grade));
  convert(slot, name);
  const std::optional<run::Grade> named = run::grade_named(name);
  slot.require(named.has_value(), "a finding that this version of Clio knows");
  grade = *named;
}

void convert(const JsonSlot& slot, gate::LeastBound& least) {
  if (slot.out != nullptr) *slot.out = least_bound_json(least);
  if (slot.in != nullptr) least = gate::read_least_bound(*slot.in, slot.where);
}

void fields(JsonFields& json, KnownFailure& entry) {
  json.required("name", entry.name);
  json.required("log", entry.log);
  json.required("as", entry.as);
  json.required("by", entry.by);
  json.optional("only", entry.only);
  json.optional("stack", entry.stack);
}

}  // namespace clio

namespace clio::gate {

void fields(JsonFields& json, AnomalousReads& counts) {
  json.required("reads", counts.reads);
  json.optional("exact", counts.exact);
  json.optional("at_least", counts.at_least);
}

void warning_fields(JsonFields& json, const std::string& singular, std::vector<Warning>& all) {
  std::vector<std::string> texts, codes;
  for (const Warning& one : all) {
    texts.push_back(one.text);
    codes.push_back(one.code);
  }
  json.optional(singular + "s", texts);
  json.optional(singular + "_codes", codes);
  codes.resize(texts.size());
  for (std::size_t i = all.size(); i < texts.size(); ++i) all.push_back({codes[i], texts[i]});
}

void ending_field(JsonFields& json, std::optional<run::Ending>& ending) {
  if (json.is_reading()) ending = run::ending_in(*json.slot().in);
  if (!json.is_reading()) run::add_ending(*json.slot().out, ending);
}

void bucket_field(JsonFields& json, const std::string& name, Distribution& distribution) {
  std::vector<std::pair<std::uint64_t, std::uint64_t>> buckets;
  for (const auto& [upper, count] : distribution.buckets()) buckets.emplace_back(upper, count);
  json.required(name, buckets);
  if (!json.is_reading()) return;
  for (const auto& [upper, count] : buckets) distribution.add(static_cast<std::int64_t>(upper), count);
}

}  // namespace clio::gate
