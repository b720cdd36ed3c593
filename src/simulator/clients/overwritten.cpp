// Tested by tests/apps/cli/record_safety_test.cpp.
#include "src/simulator/clients/overwritten.hpp"

#include <algorithm>
#include <map>

#include "base/text/utf8.hpp"
#include "src/simulator/clients/found_before.hpp"

namespace clio {
namespace {

constexpr std::size_t kOverwrittenKeysShown = 5;
constexpr std::size_t kOverwrittenCharactersShown = 40;

std::string overwriting(const std::string& what, const std::vector<std::string>& keys, const char* verb = "overwrites") {
  const std::size_t shown = std::min(keys.size(), kOverwrittenKeysShown);
  std::string text = std::string("this run ") + verb + " " + what + ": ";
  for (std::size_t i = 0; i < shown; ++i) text += (i == 0 ? "" : ", ") + keys[i];
  if (shown < keys.size()) text += " and " + std::to_string(keys.size() - shown) + " more";
  return text + "; pass --key-prefix to use other keys";
}

}  // namespace

std::string Overwritten::refusal() const {
  return overwriting("values that Clio did not write", foreign, "would overwrite") + ", or --key-prefix '' to overwrite these";
}

std::vector<Warning> Overwritten::warnings() const {
  std::vector<Warning> all;
  if (!foreign.empty()) all.push_back({"overwrites-foreign", overwriting("values that Clio did not write", foreign)});
  if (!unread.empty()) all.push_back({"overwrites-unread", overwriting("keys that could not be read", unread)});
  return all;
}

std::string Overwritten::note() const {
  return integers.empty() ? "" : overwriting("integers that an earlier run probably wrote", integers);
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
