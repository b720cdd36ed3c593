// The mapping that says how a table was read.
// Tested by tests/adapters/table_guesses_test.cpp.
#include <algorithm>
#include <array>
#include <span>

#include "adapters/table/table_reader.hpp"
#include "checker/history/user_object.hpp"

namespace clio::table {

/// Records a word of the file that Clio took for one of its own without being told.
void TableReader::note_meaning(const std::string& clio, std::string_view word) {
  constexpr std::size_t kMeaningsMax = 64;  // a file has a few, unless it spells them in ever new ways
  const auto same = [&](const auto& known) { return known.second == word && known.first == clio; };
  if (word != clio && meanings_.size() < kMeaningsMax && std::ranges::none_of(meanings_, same)) meanings_.emplace_back(clio, word);
}

std::string TableReader::read_as() const {
  std::vector<std::pair<std::string, std::string>> mapping;
  const auto add_column = [&](const std::string& clio, std::size_t column) {
    const std::string& name = columns_[column].name;
    if (name != clio && columns_.has_unique_name(column)) mapping.emplace_back(clio, name);
  };
  for (std::size_t f = 0; f < names::kFields; ++f) {
    const auto field = static_cast<Field>(f);
    if (!columns_.has(field) || !names_.columns_of(field).empty()) continue;
    std::string clio(name_of(field));
    const bool by_digits = spans_ && (field == Field::call || field == Field::response) && !columns_[field].unit && !times_.dates();
    if (by_digits && times_.unit_since_1970()) clio += std::array{"_s", "_ms", "_us", "_ns"}.at(static_cast<std::size_t>(times_unit_ / 3));
    // Once it is mapped, a null in that column overrides the value of a read.
    if (field != Field::result || !columns_.has(Field::value) || results_.of_reads || calls_) add_column(clio, columns_.of(field));
  }
  for (const std::size_t column : columns_.errors()) {
    if (!names_.maps_field(columns_[column].name)) add_column("error", column);
  }

  for (const std::string& word : columns_[Field::op].words) {
    const std::optional<Kind> kind = names_.operation(word);
    if (!kind || names_.maps_operation(word)) continue;
    const std::string clio =
        calls_ ? *names_.call(word) : std::string(name_of(*kind == Kind::remove && remove_is_delete_ ? Kind::erase : *kind));
    if (clio != word && !names::is_field_name(clio)) mapping.emplace_back(clio, word);
  }
  const auto add_outcome = [&](const std::string& clio, const std::string& word) {
    // In a column of errors, a word means more once it is mapped. The same goes for an operation that is called like an outcome.
    const bool changes =
        in_errors_.contains(names::plain_word(word)) || (calls_ && names_.call(clio) == clio && !options_.object->operations().empty());
    const std::pair pair(clio, word);
    if (clio != word && !changes && !names_.maps_outcome(word) && !std::ranges::contains(mapping, pair)) mapping.push_back(pair);
  };
  for (const Field field : {Field::type, Field::status}) {
    for (const std::string& word : columns_.has(field) ? columns_[field].words : std::vector<std::string>()) {
      if (const std::optional<Outcome> said = columns_.status(columns_.of(field), word)) add_outcome(std::string(name_of(*said)), word);
    }
  }
  for (const auto& [clio, word] : meanings_) add_outcome(clio, word);
  std::erase_if(mapping, [](const auto& pair) { return pair.second.find('\n') != std::string::npos; });  // a mapping cannot hold it
  if (mapping.empty()) return {};

  constexpr std::size_t kIgnoredMax = 64;  // the others are left out without being named
  for (const std::size_t column : std::span(unknown_).first(std::min(unknown_.size(), kIgnoredMax))) {
    if (!columns_[column].used && !columns_[column].name.contains('\n')) add_column("ignore", column);
  }
  return mapping_text(options_, mapping);
}

}  // namespace clio::table
