#pragma once

#include "src/support/json/fields.hpp"
#include "src/testing/gate/results/result.hpp"

// The JSON of the values that both a gate's result and its shards contain.
namespace clio {

void convert(const JsonSlot& slot, const Model*& model);
void convert(const JsonSlot& slot, run::Grade& grade);
void convert(const JsonSlot& slot, gate::LeastBound& least);
void fields(JsonFields& json, KnownFailure& entry);

}  // namespace clio

namespace clio::gate {

void fields(JsonFields& json, AnomalousReads& counts);
/// Stores warnings as two parallel arrays, such as "warnings" and "warning_codes" for the word "warning".
void warning_fields(JsonFields& json, const std::string& singular, std::vector<Warning>& all);
void ending_field(JsonFields& json, std::optional<run::Ending>& ending);
void bucket_field(JsonFields& json, const std::string& name, Distribution& distribution);

}  // namespace clio::gate
