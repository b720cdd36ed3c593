#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace clio {

/// The file and line of each operation of a history that was joined from several files. Empty for a history from a single file.
struct FilePlaces {
  struct Place {
    std::uint32_t file = 0;  ///< index into `paths`
    std::uint32_t line = 0;  ///< 0 if the format has no lines
  };
  std::vector<std::string> paths;
  std::vector<Place> of_operation;  ///< indexed by History::id_in_file()
};

}  // namespace clio
