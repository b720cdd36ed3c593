// Tested by tests/cli/record_safety_test.cpp.
#include "src/record/overwritten.hpp"

#include <algorithm>
#include <map>

#include "adapters/text/utf8.hpp"
#include "src/record/found_before.hpp"

namespace clio {
namespace {

constexpr std::size_t kOverwrittenKeysShown = 5;
constexpr std::size_t kOverwrittenCharactersShown = 40;

std::string first_keys_of(const std::vector<std::string>& keys) {
  const std::size_t shown = std::min(keys.size(), kOverwrittenKeysShown);
  std::string text;
  for (std::size_t i = 0; i < shown; ++i) text += (i == 0 ? "" : ", ") + keys[i];
  return shown == keys.size() ? text : text + " and " + std::to_string(keys.size() - shown) + " more";
}

}  // namespace

std::vector<std::string> Overwritten::messages() const {
  const std::string advice = "; --key-prefix chooses other keys";
  std::vector<std::string> lines;
  if (!foreign.empty()) lines.push_back("warning: this run overwrites values that Clio did not write: " + first_keys_of(foreign) + advice);
  if (!unread.empty()) lines.push_back("warning: this run overwrites keys that could not be read: " + first_keys_of(unread) + advice);
  if (!integers.empty())
    lines.push_back("this run overwrites integers, probably those of an earlier run: " + first_keys_of(integers) + advice);
  return lines;
}

Overwritten overwritten_by_run(const FoundBefore& found, const std::set<std::size_t>& written_keys,
                               const std::function<std::string(std::size_t key)>& name_of_key) {
  std::map<std::size_t, Value> foreign;
  for (const auto& [key, value] : found.foreign()) foreign.emplace(key, value);
  Overwritten overwritten;
  for (const std::size_t key : written_keys) {
    if (const auto value = foreign.find(key); value != foreign.end()) {
      overwritten.foreign.push_back(name_of_key(key) + " (" + shortened(value->second.to_json(), kOverwrittenCharactersShown) + ")");
    } else if (!found.was_read(key)) {
      overwritten.unread.push_back(name_of_key(key));
    } else if (found.held_something(key)) {
      overwritten.integers.push_back(name_of_key(key));
    }
  }
  return overwritten;
}

}  // namespace clio
