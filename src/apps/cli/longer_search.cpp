// Tested by tests/apps/cli/advice_test.cpp.
#include "src/apps/cli/longer_search.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>

#include "adapters/process_memory.hpp"
#include "adapters/text/shell_word.hpp"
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
  if (open.seconds) limits["--timeout"] = decimals(std::ceil(std::max(*open.seconds * kTimeFactor, kRetrySecondsMin)), 0);
  if (!open.mib) return limits;
  std::uint64_t mib = std::max(*open.mib * kMemoryFactor, kRetryMibMin);
  if (const std::uint64_t ceiling = process_memory().ceiling >> 20; ceiling != 0) mib = std::min(mib, ceiling);
  if (mib > *open.mib) limits["--memory"] = std::to_string(mib);
  return limits;
}

std::string as_given(const CLI::Option& option) {
  const std::string name = " " + option.get_name();
  if (option.get_type_size_max() == 0 || option.get_expected_max() == 0) return option.as<bool>() ? name : "";
  std::string text;
  for (const std::string& value : option.results()) text += name + (value.starts_with('-') ? "=" : " ") + shell_quoted(value);
  return text;
}

/// An inherited file descriptor, as of `<(zcat run.gz)`, is gone when the command is pasted. Standard input stands in for a single one.
std::string as_argument(const std::string& path, std::size_t paths) {
  if (path == "/dev/stdin") return "-";
  if (path.starts_with("/dev/fd/") || path.starts_with("/proc/self/fd/")) return paths == 1 ? "-" : "<(...)";
  return shell_quoted(path.starts_with('-') && path != "-" ? "./" + path : path);
}

}  // namespace

std::string longer_search(const CLI::App& check, std::span<const std::string> paths, const OpenModels& open) {
  const std::map<std::string, std::string> limits = higher_limits(open);
  if (limits.empty()) return {};
  const bool narrowed = check.count("--shard") == 0;  // --merge needs the same models from all shards
  const auto is_open = [&](const Model& model) { return std::find(open.models.begin(), open.models.end(), &model) != open.models.end(); };
  std::string command = "clio check";
  if (narrowed) command += " -m " + joined(open.models, ",", &Model::id);
  for (const auto& [name, value] : limits) command.append(" ").append(name).append(" ").append(value);
  for (const CLI::Option* option : check.get_options()) {
    const std::string name = option->get_name();
    const bool replaced = option->get_positional() || limits.contains(name) || (narrowed && name == "--model");
    const bool for_report = name == "--report" || name == "--trace" || name == "--dot" || name == "--junit" || name == "--json-file";
    const bool for_decided =
        narrowed && ((name == "--staleness" && !is_open(kBoundedStaleness)) || (name == "--settled-after" && !is_open(kEventual)));
    if (option->count() > 0 && !replaced && !for_report && !for_decided) command += as_given(*option);
  }
  for (const std::string& path : paths) command += " " + as_argument(path, paths.size());
  return Secrets(command).command();
}

}  // namespace clio
