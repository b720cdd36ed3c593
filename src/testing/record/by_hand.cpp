// Tested by tests/store/scenario_steps_test.cpp.

#include "src/testing/record/by_hand.hpp"

#include <algorithm>

#include "src/store/hand/clients.hpp"
#include "src/support/text/joined.hpp"
#include "src/testing/record/history_of_run.hpp"
#include "src/testing/record/settings.hpp"

namespace clio {

bool means_something_by_hand(std::string_view setting) { return std::ranges::contains(kHandSettings, setting); }

store::RunConfig for_run_by_hand(store::RunConfig config) {
  config.workload.keys = store::hand_keys(*config.protocol);
  config.workload.final_reads = false;
  config.duration = static_cast<store::Time>(store::kHandStepsMax + 1) * store::kMillisecond;
  return config;
}

std::vector<std::pair<std::string, std::string>> settings_by_hand(const store::RunConfig& config) {
  const store::RunConfig usual = default_config(*config.protocol);
  std::vector<std::pair<std::string, std::string>> found;
  for (const std::string_view name : kHandSettings) {
    const Setting& setting = *setting_named(name);
    const bool always = name == "protocol" || name == "nodes" || name == "clients";
    const std::string value = name == "protocol" ? std::string(config.protocol->id) : setting.get(config);
    if (always || value != setting.get(usual)) found.emplace_back(name, value);
  }
  return found;
}

Header header_by_hand(const store::RunConfig& config) {
  Header header = header_of(config);
  header.name = std::string(config.protocol->id) + ", by hand";
  header.about = "A run by hand: " + joined(settings_by_hand(config), ", ", [](const auto& one) { return one.first + " " + one.second; });
  return header;
}

std::string playground_fragment(const store::RunConfig& config, std::span<const store::Step> steps) {
  const auto setting = [](const auto& one) { return one.first == "protocol" ? one.second : one.first + "=" + one.second; };
  std::string text = joined(steps, ";", [](const store::Step& step) { return store::text_of(step); });
  std::ranges::replace(text, ' ', '+');
  return "#/store/" + joined(settings_by_hand(config), ",", setting) + "/" + text;
}

}  // namespace clio
