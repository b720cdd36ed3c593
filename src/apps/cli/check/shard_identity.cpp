// Tested by tests/apps/cli/merge_test.cpp.
#include "src/apps/cli/check/shard_identity.hpp"

#include <filesystem>
#include <fstream>
#include <set>
#include <vector>

#include "base/files/files.hpp"
#include "checker/history/assumed.hpp"
#include "checker/history/user_object.hpp"
#include "checker/support/running_digest.hpp"

namespace clio {
namespace {

/// The same text for 500ms and 0.5s.
std::string duration_identity(Duration duration) {
  if (duration.digits == 0) return "0";
  for (; duration.digits % 10 == 0; ++duration.exponent) duration.digits /= 10;
  return std::to_string(duration.digits) + "e" + std::to_string(duration.exponent) + (duration.in_seconds ? "s" : "");
}

}  // namespace

std::string digest_of_content(const std::string& path) {
  const Result<std::vector<std::string>, InputError> files = files_at(path, {.wanted = [](std::string_view) { return true; }});
  if (!files) return {};
  RunningDigest digest;
  std::string piece(std::size_t{1} << 20, '\0');
  for (const std::string& file : *files) {
    if (std::error_code ignored; !std::filesystem::is_regular_file(file, ignored)) return {};
    if (file != path) digest.add(std::filesystem::path(file).lexically_relative(path).string() + '\0');
    std::ifstream bytes(file, std::ios::binary);
    while (bytes.read(piece.data(), static_cast<std::streamsize>(piece.size())).gcount() > 0)
      digest.add(std::string_view(piece).substr(0, static_cast<std::size_t>(bytes.gcount())));
    if (!bytes.eof()) return {};
  }
  return digest.text();
}

std::string digest_of_options(const Format* format, const ReadOptions& reading, const Slice& slice, const Header& header) {
  RunningDigest digest;
  // Only what is set counts, so that a later option does not change the digests of shards that are stored.
  const auto add = [&](const std::string& name, const std::string& value) { digest.add(Value(Value::Array{name, value}).to_json()); };
  if (format != nullptr) add("format", std::string(format->id));
  if (reading.initial) add("initial", reading.initial->to_json());
  if (reading.read_nil) add("read-nil", *reading.read_nil == ReadOptions::ReadNil::initial ? "initial" : "unknown");
  if (reading.fail_cas) add("fail-cas", *reading.fail_cas == ReadOptions::FailCas::none ? "none" : "mismatch");
  for (const auto& [word, column] : reading.columns) add("column " + word, column);
  if (reading.staleness) add("staleness", duration_identity(*reading.staleness));
  if (reading.settled_after) add("settled-after", duration_identity(*reading.settled_after));
  if (header.version_order) add("version-order", "");
  if (is_declared_partial(header)) add("partial", std::string(name_of(header.partial)));
  if (header.user) add("object", header.user->source());
  for (const std::string& key : std::set(slice.keys.begin(), slice.keys.end())) add("key", key);
  for (const std::string& process : std::set(slice.processes.begin(), slice.processes.end())) add("process", process);
  if (slice.from) add("from", std::to_string(*slice.from));
  if (slice.to) add("to", std::to_string(*slice.to));
  return digest.text();
}

}  // namespace clio
