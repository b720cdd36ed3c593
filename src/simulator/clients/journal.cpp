#include "src/simulator/clients/journal.hpp"

#include <chrono>
#include <filesystem>
#include <system_error>
#include <utility>

#include "base/files/temporary.hpp"

namespace clio {

namespace {

bool in_a_file(const std::string& out) { return !out.empty() && out != "-"; }
std::string beside(const std::string& out) { return out + ".rec"; }

}  // namespace

Journal::Journal(const std::string& out, const std::string& name, const std::string& about, Initial initial, const std::string& object, Clock clock)
    : path_(in_a_file(out) ? beside(out) : temporary_file(".rec")) {
  Recorder::Options options;
  options.name = name;
  options.about = about;
  options.object = object;
  options.initial = std::move(initial);
  options.time_unit = "us";
  options.clock = [began = std::chrono::steady_clock::now()] {
    return static_cast<std::int64_t>(std::chrono::duration_cast<std::chrono::microseconds>(std::chrono::steady_clock::now() - began).count());
  };
  if (clock) options.clock = std::move(clock);
  recorder_ = std::make_unique<Recorder>(path_, std::move(options));
}

bool Journal::left_behind(const std::string& out) {
  std::error_code unknown;
  const std::uintmax_t size = in_a_file(out) ? std::filesystem::file_size(beside(out), unknown) : 0;
  return !unknown && size > 0;
}

void Journal::remove() {
  std::error_code ignored;
  std::filesystem::remove(path_, ignored);
}

}  // namespace clio
