#include "adapters/formats/csv/csv_rows.hpp"

#include <bit>
#include <cstdint>
#include <cstring>

#include "base/text/blanks.hpp"

namespace clio::csv {
namespace {

/// Where the cell ends that goes on at `at`. Cells are short and of any length, so eight characters are looked at together: a branch for
/// each would be guessed wrong once a cell.
std::size_t end_of_cell(std::string_view text, std::size_t at, char separator) {
  constexpr std::uint64_t kOnes = 0x0101010101010101u, kHighest = 0x8080808080808080u;
  // Marks the lowest byte that is zero, and perhaps some above it.
  const auto zeros = [](std::uint64_t bytes) { return (bytes - kOnes) & ~bytes & kHighest; };
  const std::uint64_t separators = kOnes * static_cast<unsigned char>(separator);
  for (; std::endian::native == std::endian::little && text.size() - at >= 8; at += 8) {
    std::uint64_t bytes = 0;
    std::memcpy(&bytes, text.data() + at, 8);
    const std::uint64_t ends = zeros(bytes ^ separators) | zeros(bytes ^ (kOnes * '\n')) | zeros(bytes ^ (kOnes * '\r'));
    if (ends != 0) return at + static_cast<std::size_t>(std::countr_zero(ends)) / 8;
  }
  while (at < text.size() && text[at] != separator && text[at] != '\n' && text[at] != '\r') ++at;
  return at;
}

}  // namespace

bool Rows::next(std::vector<RowCell>& cells) {
  cells.clear();
  unescaped_used_ = 0;
  while (at_ < text_.size() && (text_[at_] == '\n' || text_[at_] == '\r')) end_line();
  if (at_ >= text_.size()) return false;
  line_ = next_line_;
  while (true) {
    RowCell& cell = cells.emplace_back();
    std::size_t begin = at_;
    while (separator_ != ' ' && begin < text_.size() && text_[begin] == ' ') ++begin;
    if (begin < text_.size() && text_[begin] == '"') {
      at_ = begin;
      if (!quoted_cell(cell)) return false;
    } else {
      bare_cell(cell);
    }
    while (cell.text.ends_with('\0')) cell.text.remove_suffix(1);  // what fields of a fixed width are filled up with
    if (at_ < text_.size() && text_[at_] == separator_) {
      ++at_;
      continue;
    }
    if (at_ == text_.size()) return true;
    if (text_[at_] != '\n' && text_[at_] != '\r') {
      fault_ = "found text after the closing quote of cell " + std::to_string(cells.size()) + "; expected a comma or the end of the row";
      return false;
    }
    end_line();
    return true;
  }
}

/// Takes LF, CR LF or a CR alone, as old spreadsheets write it.
void Rows::end_line() {
  if (text_[at_] == '\r' && at_ + 1 < text_.size() && text_[at_ + 1] == '\n') ++at_;
  if (text_[at_++] == '\n') ++next_line_;
}

void Rows::bare_cell(RowCell& cell) {
  const std::size_t begin = at_;
  at_ = end_of_cell(text_, at_, separator_);
  cell.text = text_.substr(begin, at_ - begin);
  const std::string_view whole = cell.text;
  cell.text = without_blanks(whole);
  if (cell.text.size() != whole.size() && (whole.front() == ' ' || whole.back() == ' ')) cell.padded = whole;
  const bool last = at_ == text_.size() || text_[at_] != separator_;
  if (last && separator_ != ';' && cell.text.ends_with(";;"))
    cell.text = cell.text.substr(0, cell.text.find_last_not_of(';') + 1);  // of a spreadsheet that parts cells by semicolons
}

bool Rows::quoted_cell(RowCell& cell) {
  cell.quoted = true;
  std::size_t begin = ++at_;
  std::string* unescaped = nullptr;
  while (at_ < text_.size()) {
    const char c = text_[at_++];
    if (c == '\n') ++next_line_;
    if (c != '"') continue;
    const bool doubled = at_ < text_.size() && text_[at_] == '"';
    const std::string_view part = text_.substr(begin, at_ - begin - (doubled ? 0 : 1));
    if (!doubled && !unescaped) {
      cell.text = part;
    } else {
      if (!unescaped) {
        if (unescaped_used_ == unescaped_.size()) unescaped_.emplace_back();
        unescaped = &unescaped_[unescaped_used_++];
        unescaped->clear();
      }
      unescaped->append(part);
    }
    if (doubled) {
      begin = ++at_;
      continue;
    }
    if (unescaped) cell.text = *unescaped;
    while (separator_ != ' ' && at_ < text_.size() && text_[at_] == ' ') ++at_;
    return true;
  }
  fault_ = "found an unterminated quoted cell; expected a closing quote (was the file truncated?)";
  return false;
}

std::string quoted_cell(std::string_view text) {
  if (text.find_first_of(",\"\r\n") == std::string_view::npos) return std::string(text);
  std::string cell = "\"";
  for (const char c : text) {
    cell += c;
    if (c == '"') cell += c;
  }
  return cell + '"';
}

}  // namespace clio::csv
