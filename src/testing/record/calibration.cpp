// Tested by tests/testing/gate/calibration_test.cpp.
#include "src/testing/record/calibration.hpp"

#include <algorithm>
#include <cstdint>
#include <vector>

#include "checker/support/listed.hpp"
#include "checker/support/number_text.hpp"
#include "src/simulator/run/coverage.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/support/text/commas.hpp"
#include "src/support/text/joined.hpp"

namespace clio {
namespace {

struct Field {
  std::string_view name;
  std::vector<std::string_view> words = {};  ///< empty: it is a number from `least` to `most`
  std::int64_t least = 0, most = 0;
  std::string_view range = {};
  bool is_time = false;
};

const std::vector<Field>& fields() {
  static const std::vector<Field> kFields{
      {"scale", {}, run::kMillisecond, 60 * run::kSecond, "a time from 1ms to 60s", true},
      {"design", {run::kWithLeader, run::kPeersTalk, run::kWithoutLeader, run::kNodesApart, run::kOneServer}},
      {"interrupts", {"yes", "no"}},
      {"slowest", {}, 100, 60 * run::kSecond, "a time from 100us to 60s", true},
      {"spread", {}, run::kMillisecond, 60 * run::kSecond, "a time from 1ms to 60s", true},
      {"lists", {"yes", "no"}},
      {"cas", {"yes", "no"}},
      {"empty", {"yes", "no"}},
      {"rejoin", {}, 0, 64, "a number of nodes"}};
  return kFields;
}

bool accepts(const Field& field, const std::string& value) {
  std::int64_t number = 0;
  return field.words.empty() ? read_number_text(value, number) && number >= field.least && number <= field.most
                             : std::ranges::count(field.words, value) > 0;
}

}  // namespace

Result<Calibration, std::string> calibration_named(std::string_view list) {
  Calibration calibration;
  for (std::string item : split_at_commas(list)) {
    std::erase(item, ' ');
    const std::size_t equals = item.find('=');
    const auto field = std::ranges::find(fields(), item.substr(0, equals), &Field::name);
    const std::string found = "found \"" + item + "\"; expected ";
    if (field == fields().end() || equals == std::string::npos)
      return Unexpected(found + "NAME=VALUE, where NAME is one of " + joined(fields(), ", ", &Field::name));
    const std::string value = field->is_time ? in_microseconds(item.substr(equals + 1)) : item.substr(equals + 1);
    if (!accepts(*field, value)) return Unexpected(found + (field->words.empty() ? std::string(field->range) : listed(field->words, "or")));
    if (!calibration.emplace(field->name, value).second) return Unexpected(found + "only one value for each name");
  }
  if (calibration.contains("scale") != calibration.contains("design") ||
      (calibration.contains("interrupts") && !calibration.contains("scale")))
    return Unexpected<std::string>("\"scale\" and \"design\" must be set together, and \"interrupts\" requires both");
  return calibration;
}

std::string calibration_text(const Calibration& calibration) {
  std::vector<std::string> items;
  for (const Field& field : fields()) {
    const auto found = calibration.find(field.name);
    if (found == calibration.end()) continue;
    std::string value = found->second;
    if (field.is_time) value = value.ends_with("000") ? value.substr(0, value.size() - 3) + "ms" : value + "us";
    items.push_back(found->first + "=" + value);
  }
  return joined(items, ",");
}

}  // namespace clio
