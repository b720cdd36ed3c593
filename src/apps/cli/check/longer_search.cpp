// Tested by tests/apps/cli/advice_test.cpp.
#include "src/apps/cli/check/longer_search.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>
#include <ranges>

#include "adapters/process_memory.hpp"
#include "src/apps/cli/options/parsed_command.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/secrets.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr double kTimeFactor = 10;
constexpr double kRetrySecondsMin = 10;
constexpr std::uint64_t kMemoryFactor = 4;
constexpr std::uint64_t kRetryMibMin = 256;

/// The new values of --timeout and --memory, for those that are worth raising.
std::map<std::string, std::string> higher_limits(const OpenModels& open) {
  std::map<std::string, std::string> limits;
  if (open.seconds) limits["--timeout"] = decimals(std::max(std::round(*open.seconds) * kTimeFactor, kRetrySecondsMin), 0);
  if (!open.mib) return limits;
  std::uint64_t mib = std::max(*open.mib * kMemoryFactor, kRetryMibMin);
  if (const std::uint64_t ceiling = process_memory().ceiling >> 20; ceiling != 0) mib = std::min(mib, ceiling);
  if (mib > *open.mib) limits["--memory"] = std::to_string(mib);
  return limits;
}

void keep_only(const std::vector<const Model*>& models, UserCommand& command) {
  command.remove("--model");
  command.set("-m", joined(models, ",", &Model::id));
  if (std::ranges::count(models, &kBoundedStaleness) == 0) command.remove("--staleness");
  if (std::ranges::count(models, &kEventual) == 0) command.remove("--settled-after");
}

}  // namespace

std::string longer_search(const CLI::App& check, std::span<const std::string> paths, const OpenModels& open) {
  const std::map<std::string, std::string> limits = higher_limits(open);
  if (limits.empty()) return {};
  UserCommand command = without_reports(parsed_command(check));
  command.arguments = as_arguments(paths);
  for (const auto& [name, value] : std::views::reverse(limits)) command.set(name, value);
  if (check.count("--shard") == 0) keep_only(open.models, command);  // --merge needs the same models from all shards
  return Secrets(command.text()).command();
}

}  // namespace clio
