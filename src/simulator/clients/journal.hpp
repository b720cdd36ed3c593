#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "adapters/formats/recording/recorder.hpp"

namespace clio {

/// The recording of a run that is under way: beside its history's file, "OUT.rec", until that is written. What kills the recorder leaves the journal,
/// and in it every operation that was invoked; all of Clio's commands read it.
class Journal {
 public:
  using Initial = std::vector<std::pair<Recorder::Name, Recorder::Value>>;
  /// Microseconds since the history began.
  using Clock = std::function<std::int64_t()>;

  /// `out` is where the history will go; "-" or empty: the journal is a temporary file. `initial` is what keys held before the run, `object` what they are, if Clio knows it. Times are
  /// those of `clock`, or without one microseconds since now. Throws std::system_error, also where the journal of an earlier run is still there (std::errc::file_exists).
  Journal(const std::string& out, const std::string& name, const std::string& about, Initial initial = {}, const std::string& object = {},
          Clock clock = {});

  /// Whether the journal of an earlier run is still there: for who has something to do before its own.
  [[nodiscard]] static bool left_behind(const std::string& out);

  [[nodiscard]] Recorder& recorder() { return *recorder_; }
  [[nodiscard]] const std::string& path() const { return path_; }
  /// The history is written, or nothing was recorded: the journal is not needed any more.
  void remove();

 private:
  std::string path_;
  std::unique_ptr<Recorder> recorder_;
};

}  // namespace clio
