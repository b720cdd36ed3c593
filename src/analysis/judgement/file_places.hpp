#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace clio {

/// Where the operations of a history that was joined from several files stand. Empty for a history of one file.
struct FilePlaces {
  struct Place {
    std::uint32_t file = 0;  ///< index into `paths`
    std::uint32_t line = 0;  ///< 0 if the format has no lines
  };
  std::vector<std::string> paths;
  std::vector<Place> of_operation;  ///< by History::id_in_file()
};

}  // namespace clio
