#include "tests/support/histories.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "adapters/formats/lecture/lecture.hpp"
#include "adapters/formats/schedule/schedule.hpp"
#include "tests/support/paths.hpp"

namespace clio::test {

History history_of(std::string_view lecture_notation) {
  std::string padded(lecture_notation);
  padded.append(kPaddingBytes, '\0');
  const std::string_view text = std::string_view(padded).substr(0, lecture_notation.size());
  HistoryOrErrors read = recognises_schedule(text) ? read_schedule(text) : read_lecture(text);
  if (!read) {
    ADD_FAILURE() << "line " << read.error().front().line << ": " << read.error().front().message << "\n" << lecture_notation;
    return {};
  }
  // Tests type what a recorder would write. Those about typed texts use load_bytes().
  if (read->header().typed.as == Typed::As::diagram) const_cast<Header&>(read->header()).typed = {};
  return std::move(read).value();
}

std::string corpus_file(const std::string& name) {
  std::ostringstream text;
  text << std::ifstream(source_dir() + "/tests/fuzz/corpus/" + name, std::ios::binary).rdbuf();
  return text.str();
}

std::string peer_histories() {
  const char* const elsewhere = std::getenv("CLIO_PEER_HISTORIES");
  const std::filesystem::path folder = elsewhere ? std::filesystem::path(elsewhere)
                                                 : std::filesystem::path(source_dir()) / ".." / "shared" / "peer-histories";
  return std::filesystem::is_directory(folder) ? folder.lexically_normal().string() : std::string();
}

}  // namespace clio::test
