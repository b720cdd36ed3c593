#pragma once

#include <istream>
#include <map>
#include <string>
#include <vector>

#include "src/run/ids.hpp"

namespace clio {

/// Asks a `clio record --orders FILE` for one more run, which goes on from one of its snapshots. The asker writes the order to FILE. The
/// process reads the first order by itself, and each further one after a byte on its standard input. When a run is over, it writes the
/// run's wait status to kAnswers, as an int. A status of kOrderRefused means that no snapshot fits, and kOrderFailed that one could not be
/// taken or restored. If the servers allow no snapshot, the process makes the first run as a plain `clio record`, and ends.
struct Order {
  static constexpr int kAnswers = 3, kOrderRefused = 100, kOrderFailed = 101;

  std::map<std::string, std::string> settings = {};  ///< these two replace those of the command line
  std::string scenario = {};
  std::vector<run::Time> moments = {};  ///< at which further snapshots are worth taking, in ascending order

  /// Both ends are the same program, so the text has no version.
  [[nodiscard]] std::string text() const;
  [[nodiscard]] static Order read(std::istream& text);
};

}  // namespace clio
