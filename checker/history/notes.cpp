// Header::notes is a released list of sentences, so their codes stand in a second list. Tested by tests/adapters/lint_test.cpp.
#include <algorithm>

#include "checker/history/history.hpp"

namespace clio {

std::vector<Warning> notes_of(const Header& header) {
  const std::vector<Warning>& coded = header.coded_notes;
  std::vector<Warning> notes;
  for (const std::string& text : header.notes) {
    const auto found = std::find_if(coded.begin(), coded.end(), [&](const Warning& note) { return note.text == text; });
    notes.push_back(found != coded.end() ? *found : Warning{std::string(kReaderNote), text});
  }
  return notes;
}

const Warning* find_note(const Header& header, std::string_view code) {
  const std::vector<Warning>& coded = header.coded_notes;
  const auto found = std::find_if(coded.begin(), coded.end(), [&](const Warning& note) {
    return note.code == code && std::find(header.notes.begin(), header.notes.end(), note.text) != header.notes.end();
  });
  return found == coded.end() ? nullptr : &*found;
}

}  // namespace clio
