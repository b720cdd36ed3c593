#pragma once

#include <string>
#include <vector>

#include "checker/history/history.hpp"

namespace clio {

inline std::vector<std::string> note_texts(const Header& header) {
  std::vector<std::string> texts;
  texts.reserve(header.notes.size());
  for (const Warning& note : header.notes) texts.push_back(note.text);
  return texts;
}

}  // namespace clio
